#pragma once
// Measures and judges a scenario's grid of detector settings for `tune`, as `flatline sweep` does.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "results/rows.hpp"
#include "tune/settings/space.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// Null if the scenario lists no values, or if no sweep would answer the request. `given` is the
/// plan before prepared().
std::shared_ptr<SweptGrid> grid_of(const TuneRequest& request, const sweep::Plan& given,
                                   const TrialOptions& options);

/// What a sweep says of its choice.
struct SweepChoice {
  std::optional<Place> place;  ///< Empty if the sweep finds no setting usable.
  Verdict standing = Verdict::missed;
  std::string cautions;  ///< On one-off faults and useless settings. May be empty, like the rest.
  std::string headline = {};
  std::string step = {};  ///< On a value that is not listed, or on how to decide an open verdict.
  std::optional<conclusion::Headroom> headroom = {};
  std::vector<conclusion::GroupRate> groups = {};
  std::optional<conclusion::Incident> incident = {};
};

/// The grid is measured when its first figures are needed.
class SweptGrid {
 public:
  SweptGrid(sweep::Plan plan, TrialOptions options);

  /// Whether the grid gives the figures of setting `i` of the range. A grid that is only counted
  /// gives none before it has chosen, because a search counts for longer.
  [[nodiscard]] bool has(const ClusterSetup& setup, const SettingRange& range, std::size_t i) const;
  /// Under the worst of the conditions. REQUIRES: has(). Throws Failure.
  Figures figures(const ClusterSetup& setup, const SettingRange& range, std::size_t i);
  /// Under each condition, with its "KEY=VALUE". REQUIRES: figures() has been called.
  [[nodiscard]] std::map<std::string, Figures> by_condition(const ClusterSetup& setup,
                                                            const SettingRange& range) const;

  /// Nothing if the space has more than the grid. Throws Failure.
  std::optional<SweepChoice> choose(const TuneRequest& request, const Space& space);

 private:
  void measure();

  sweep::Plan plan_;
  TrialOptions options_;
  std::map<std::string, std::vector<std::size_t>> cells_;  // of each setting, one per condition
  results::Rows table_;
  std::vector<Figures> figures_;  // by cell; empty until it is measured
};

}  // namespace flatline::study
