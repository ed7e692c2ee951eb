#pragma once
// The grid of a scenario, measured and judged as `flatline sweep` does it.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "flatline/results/table.hpp"
#include "tune/request/question.hpp"

namespace flatline::study {

/// Gives the plan of a scenario a "down_to" if the estimate serves it: the scenario's own, or else
/// one for its targets. A very long run is then shortened, as in a sweep.
void plan_with_estimate(TuneRequest& request);

/// Lets trials take the estimate where it serves, and the grid of a scenario that
/// plan_with_estimate() has prepared. REQUIRES: the request outlives the options.
void use_estimate(const TuneRequest& request, TrialOptions& options);

/// The grid is measured when its first figures are needed.
class SweptGrid {
 public:
  /// REQUIRES: the plan has "down_to", and outlives this.
  SweptGrid(const sweep::Plan& plan, TrialOptions options);

  /// Whether setting `i` of the line is on the grid.
  [[nodiscard]] bool has(const Site& site, const Line& line, std::size_t i) const;
  /// Under the worst of the conditions. REQUIRES: has(). Throws Failure.
  Figures figures(const Site& site, const Line& line, std::size_t i);
  /// Whether the conclusion of a sweep names this setting, for the targets of the question.
  /// REQUIRES: has(), and each call has the same question. Throws Failure.
  bool is_concluded(const Question& question, const Site& site, const Line& line, std::size_t i);

 private:
  void measure();

  const sweep::Plan& plan_;
  TrialOptions options_;
  std::map<std::string, std::vector<std::size_t>> cells_;  // of each setting, one per condition
  results::Table table_;
  std::vector<Figures> figures_;          // by cell; empty until it is measured
  std::optional<std::size_t> concluded_;  // a cell; beyond the last if no setting is of use
};

}  // namespace flatline::study
