#pragma once
// What a user asks of a setting, in the terms of this room. The room tune does the judging.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "flatline/report/rows.hpp"

namespace flatline::report {

/// From best to worst. A row stands as its worst target does.
enum class Standing : std::uint8_t {
  met,              ///< Surely: the whole interval lies within the bound.
  undecided,        ///< The bound lies in the interval: a longer simulation tells.
  beyond_evidence,  ///< Only a longer record of the real network could tell.
  missed            ///< Surely.
};

/// "met", "beyond_evidence".
std::string_view name_of(Standing standing);

/// A measure that must not pass a bound.
struct Limit {
  Measure measure = Measure::detection_p99;
  double most = 0;    ///< In the unit of the measure.
  std::string state;  ///< Empty: the state that counts.

  [[nodiscard]] bool is_rate() const {
    return measure == Measure::alarms_of_node || measure == Measure::alarms_of_cluster;
  }
};

/// How a setting stands to the limit that it is furthest from.
struct Fit {
  Standing standing = Standing::met;
  std::uint32_t limit = 0;  ///< Index in Asked::limits.
  double excess = 0;        ///< The measured value over the bound.
};

/// Watched nodes whose links or faults differ. The rate of one node is their average.
struct UnlikeNodes {
  std::size_t count = 0;  ///< 0 if all are alike.
  std::string option;     ///< Watches the rarest kind alone. Empty if no option can do that.
};

struct Asked {
  std::vector<Limit> limits;
  /// Judges the rows of one setting. REQUIRES: it is set if there are limits.
  std::function<Fit(std::span<const Row>)> judge;
  /// What would decide an open limit, given its index and its measure: "simulate 3 times as long to
  /// know (--set duration=3d)". May be unset.
  std::function<std::string(std::size_t, const Estimate&)> to_decide;
  /// The parameter that a kind of detector is tuned by, or nothing. May be unset.
  std::function<std::string(const std::string&)> dial_of;
  /// Why the run cannot tell how soon a crash is noticed; empty if it can.
  std::string no_crashes;
  bool can_estimate = false;  ///< --down-to serves this scenario, so advice may name it.
  UnlikeNodes unlike;
  /// The upper bound, an hour, that a row would have without the one-off faults, if these made all
  /// of its false alarms or it has none. NaN if that is not known. May be unset.
  std::function<double(const Row&)> bound_without_one_offs;
  /// The pause that the setting of a cell survives: "0.8 s". Set for products only.
  std::function<std::string(std::int64_t)> survives;
};

}  // namespace flatline::report
