#pragma once
// Compares the detectors or protocols of a sweep by their false alarms at equal detection time.

#include <cstdint>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

struct Conclusion;

/// How one detector stands to the base.
struct Compared {
  enum class Result : std::uint8_t {
    fewer,        ///< It has at most half the false alarms, and surely fewer.
    similar,      ///< Both rates are well known, and it has more than half.
    more,         ///< It has at least twice as many, and surely more.
    never_meets,  ///< The two could not be compared, and no setting of it meets the limits.
    unknown
  };
  std::uint32_t detector = 0;
  Result result = Result::unknown;
  double ratio = kAbsent;  ///< Its rate over that of the base, if both have a figure.
};

struct Comparison {
  std::uint32_t base = 0;  ///< The first fixed timeout that can be compared, or else the choice's.
  std::vector<Compared> others;
};

/// Compares them near the detection time of the choice, and under its worst condition. `others` is
/// empty without a choice, or with a single detector.
Comparison compare_detectors(const Conclusion& conclusion);

}  // namespace flatline::conclusion
