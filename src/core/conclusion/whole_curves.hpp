#pragma once
// Measures the lines of a sweep between its listed settings, and finds the best value on them.

#include <optional>
#include <vector>

#include "conclusion/doubts.hpp"
#include "report/choice/conclusion.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {

/// Adds Conclusion::lines, the values that are not listed, and the step that follows from them.
/// Lines that the folder has are not measured again.
void add_curves(report::Conclusion& conclusion, const FolderTable& table, const Judging& judging,
                const Effort& effort);
/// The same for rows in memory. Lines that the conclusion has are not measured again.
void add_curves(report::Conclusion& conclusion, const sweep::Plan& plan, const Judging& judging,
                const Effort& effort);

/// The part of that work's progress that the lines get. The values that are not listed get the
/// rest.
inline constexpr double kShareOfLines = 0.5;

/// Gives a detector any value of a line's dial.
class LineDial {
 public:
  /// Empty unless the line's settings share a simulation, and differ in one continuous parameter.
  static std::optional<LineDial> of(const sweep::Plan& plan, const report::Grid& grid,
                                    const report::DialLine& line);

  /// Empty if the detector refuses the value.
  [[nodiscard]] std::optional<sweep::Cell> at(double value) const;
  /// With one of the listed settings as its cell.
  [[nodiscard]] const sweep::World& world() const { return world_; }

 private:
  sweep::World world_;
  std::size_t parameter_ = 0;
};

/// As in report::Conclusion.
struct UnlistedValues {
  std::optional<report::Unlisted> between, safer;
};

/// REQUIRES: the conclusion has its lines, and `judging` has targets.
UnlistedValues unlisted_values(const report::Conclusion& conclusion, const sweep::Plan& plan,
                               const Judging& judging, const Effort& effort);

}  // namespace flatline::study
