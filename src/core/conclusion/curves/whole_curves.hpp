#pragma once
// Measures the lines of a sweep between its listed settings, and finds the best value on them.

#include <optional>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "conclusion/trials/findings.hpp"

namespace flatline::conclusion {

/// The lines, and the values that are not listed. Lines that the folder has are not measured again.
/// REQUIRES: the table has its plan.
Curves curves_of(const Conclusion& conclusion, const Question& question, Findings& findings,
                 const sweep::Control& control);

/// The part of that work's progress that the lines get. The values that are not listed get the
/// rest.
inline constexpr double kShareOfLines = 0.5;

/// Gives a detector any value of a line's parameter.
class LineParameter {
 public:
  /// Empty unless the line's settings share a simulation, and differ in one continuous parameter.
  static std::optional<LineParameter> of(const sweep::Plan& plan, const Grid& grid,
                                         const MeasuredLine& line);

  /// Empty if the detector refuses the value.
  [[nodiscard]] std::optional<sweep::Cell> at(double value) const;
  /// With one of the listed settings as its cell.
  [[nodiscard]] const sweep::World& world() const { return world_; }

 private:
  sweep::World world_;
  std::size_t parameter_ = 0;
};

}  // namespace flatline::conclusion
