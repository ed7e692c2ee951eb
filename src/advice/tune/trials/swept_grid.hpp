#pragma once
// Measures and judges a scenario's grid of detector settings for `tune`, as `flatline sweep` does.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "flatline/results/table.hpp"
#include "sweep/estimated.hpp"
#include "tune/settings/space.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// The grid of a prepared request, with estimated rates. Null if the scenario lists no values, or
/// if no such sweep would answer the request. `given` is the plan before prepared(). REQUIRES: the
/// request outlives the result.
std::shared_ptr<SweptGrid> estimated_grid(const TuneRequest& request, const sweep::Plan& given,
                                          const TrialOptions& options);

/// The same with counted rates. REQUIRES: `given` outlives the result.
std::shared_ptr<SweptGrid> counted_grid(const TuneRequest& request, const sweep::Plan& given,
                                        const TrialOptions& options);

/// The grid is measured when its first figures are needed.
class SweptGrid {
 public:
  /// REQUIRES: the plan outlives this.
  SweptGrid(const sweep::Plan& plan, TrialOptions options, bool may_be_rough);

  /// Whether setting `i` of the range is on the grid.
  [[nodiscard]] bool has(const ClusterSetup& setup, const SettingRange& range, std::size_t i) const;
  /// Under the worst of the conditions. REQUIRES: has(). Throws Failure.
  /// If the grid is not measured yet and may be rough, only the `wanted` rates get work.
  Figures figures(const ClusterSetup& setup, const SettingRange& range, std::size_t i,
                  const std::vector<sweep::WantedRate>& wanted = {});
  /// Under each condition, with its "KEY=VALUE". REQUIRES: figures() has been called.
  [[nodiscard]] std::map<std::string, Figures> by_condition(const ClusterSetup& setup,
                                                            const SettingRange& range) const;

  struct Decision {
    std::optional<Place> place;               ///< Empty if the sweep finds no setting usable.
    Standing standing = Standing::undecided;  ///< Without one-off faults.
    std::string cautions;  ///< On one-off faults and useless settings. May be empty.
    bool is_open = false;  ///< Rarer false alarms could change the choice or its verdict.
    std::optional<report::Headroom> headroom = {};
    std::vector<report::GroupRate> groups = {};
    std::optional<report::Incident> incident = {};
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
  bool may_be_rough_;
  std::map<std::string, std::vector<std::size_t>> cells_;  // of each setting, one per condition
  results::Table table_;
  std::vector<Figures> figures_;  // by cell; empty until it is measured
};

}  // namespace flatline::study
