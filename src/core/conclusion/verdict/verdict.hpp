#pragma once
// How a setting stands to the user's limits.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "qos/intervals.hpp"

namespace flatline::conclusion {

/// From best to worst. A row has the verdict of its worst target.
enum class Verdict : std::uint8_t {
  met,              ///< The whole confidence interval lies within the limit.
  undecided,        ///< The limit lies inside the interval. A longer simulation can decide.
  beyond_evidence,  ///< Only a longer recording of the real network can decide.
  missed            ///< The whole confidence interval lies beyond the limit.
};

/// "met", "beyond_evidence".
std::string_view name_of(Verdict verdict);

/// The verdict of one target on a setting, and the figure that it rests on.
struct Judgement {
  Verdict verdict = Verdict::met;
  Verdict recurring = Verdict::met;  ///< The same if no one-off fault tripped the setting.
  Verdict at_best = Verdict::met;    ///< The verdict that no figure, however good, improves.
  std::size_t target = 0;            ///< In Question::targets.
  /// Among the setting's rows. Empty: the setting has no such state, and misses the target.
  std::optional<std::size_t> row = {};
  qos::Estimate measured = {};        ///< In the unit of the target.
  std::optional<double> rarest = {};  ///< The lowest rate that a record can tell, in that unit.
  double excess = 0;                  ///< The measured value divided by the limit.

  /// From the best to the worst.
  [[nodiscard]] auto rank() const { return std::tuple(verdict, recurring, excess); }
};

/// The worse of the two, with the worse `recurring` of both.
Judgement worse_of(const Judgement& a, const Judgement& b);

}  // namespace flatline::conclusion
