#pragma once
// Measures and judges a scenario's grid of detector settings for `tune`, as `flatline sweep` does.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "flatline/results/table.hpp"
#include "report/choice/robustness.hpp"
#include "sweep/estimated.hpp"
#include "tune/request/question.hpp"
#include "tune/search/space.hpp"

namespace flatline::study {

/// Gives the plan of a scenario a "down_to" if the estimate serves it: the scenario's own, or else
/// one for its targets. A very long run is then shortened, as in a sweep.
void plan_with_estimate(TuneRequest& request);

/// Lets trials take the estimate where it serves, and the grid of a scenario that
/// plan_with_estimate() has prepared. REQUIRES: the request outlives the options.
void use_estimate(const TuneRequest& request, TrialOptions& options);

/// Sets options.counted_grid if a sweep of the scenario counts its false alarms. `given` is the
/// plan before plan_with_estimate(). REQUIRES: it outlives the options.
void use_count(const TuneRequest& request, const sweep::Plan& given, TrialOptions& options);

/// The grid is measured when its first figures are needed.
class SweptGrid {
 public:
  /// REQUIRES: the plan outlives this.
  SweptGrid(const sweep::Plan& plan, TrialOptions options);

  /// Whether setting `i` of the line is on the grid.
  [[nodiscard]] bool has(const Site& site, const Line& line, std::size_t i) const;
  /// Under the worst of the conditions. REQUIRES: has(). Throws Failure.
  /// If the grid is not measured yet and may be rough, only the `wanted` rates get work.
  Figures figures(const Site& site, const Line& line, std::size_t i,
                  const std::vector<sweep::WantedRate>& wanted = {});
  /// Under each condition, with its "KEY=VALUE". REQUIRES: figures() has been called.
  [[nodiscard]] std::map<std::string, Figures> by_condition(const Site& site,
                                                            const Line& line) const;
  /// The scenario has no "down_to", so no sweep of it has these figures.
  void allow_rough_figures() { may_be_rough_ = true; }

  struct Decision {
    std::optional<Place> place;               ///< Empty if the sweep finds no setting usable.
    Standing standing = Standing::undecided;  ///< Without one-off faults.
    std::string on_one_offs;                  ///< What the sweep says about them. May be empty.
    bool is_open = false;  ///< Rarer false alarms could change the choice or its verdict.
    std::shared_ptr<const report::Robustness> robustness = {};
    std::string headline = {};
  };
  /// The choice of a sweep for the targets of the question. Nothing if the space has more than the
  /// grid. Throws Failure.
  std::optional<Decision> decide(const TuneRequest& request, const Question& question,
                                 const Space& space);

 private:
  void measure(const std::vector<sweep::WantedRate>& wanted = {});

  const sweep::Plan& plan_;
  TrialOptions options_;
  std::map<std::string, std::vector<std::size_t>> cells_;  // of each setting, one per condition
  bool may_be_rough_ = false;
  results::Table table_;
  std::vector<Figures> figures_;  // by cell; empty until it is measured
};

}  // namespace flatline::study
