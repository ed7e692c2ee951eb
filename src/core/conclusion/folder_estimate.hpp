#pragma once
// The estimate that comes by itself where the count of a sweep is too short to choose. It is a
// cache in the results folder, and cells.csv stays counted.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/doubts.hpp"
#include "flatline/results/table.hpp"

namespace flatline::study {

/// The plan with the "down_to" that these targets need. Empty if it has one already, cannot be
/// estimated, or would take too long. That forecast counts work, so it holds on every machine.
std::optional<sweep::Plan> plan_of_own_estimate(const sweep::Plan& plan, const Judging& judging);

/// Whether some setting has too few false alarms for a rate. `rows` are those of the grid.
bool has_few_alarms(const report::Grid& grid, const results::Table& rows);

class FolderEstimate {
 public:
  /// Empty if the folder gets none. `plan` is the folder's. Throws Failure.
  static std::optional<FolderEstimate> of(const std::string& folder, const sweep::Plan& plan,
                                          const Judging& judging);

  [[nodiscard]] bool is_complete() const;
  /// Estimates what the cache lacks, and keeps it there, also if the effort is stopped. A folder
  /// that cannot be written only loses time.
  void complete(const Effort& effort);

  /// It has the estimate's "down_to".
  [[nodiscard]] const sweep::Plan& plan() const { return plan_; }
  /// The rows have the columns of a sweep with "down_to". REQUIRES: is_complete().
  [[nodiscard]] report::TableLots rows() const;
  /// Conclusion::meeting of the count, which decides the exit code.
  [[nodiscard]] std::size_t meeting() const { return meeting_; }

 private:
  void read_cache();
  [[nodiscard]] std::string csv() const;

  std::string folder_, key_;
  sweep::Plan plan_;
  results::Table counted_;
  std::vector<std::string> lines_;  // by world; empty until it is estimated
  std::size_t meeting_ = 0;
};

}  // namespace flatline::study
