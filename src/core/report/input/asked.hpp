#pragma once
// The targets that a user sets, in the terms of the report. The caller supplies the functions that
// judge them.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "flatline/base/preference.hpp"
#include "report/input/rows.hpp"
#include "report/text/rates.hpp"

namespace flatline::report {

/// From best to worst. A row has the standing of its worst target.
enum class Standing : std::uint8_t {
  met,              ///< The whole confidence interval lies within the limit.
  undecided,        ///< The limit lies inside the interval. A longer simulation can decide.
  beyond_evidence,  ///< Only a longer recording of the real network can decide.
  missed            ///< The whole confidence interval lies beyond the limit.
};

/// "met", "beyond_evidence".
std::string_view name_of(Standing standing);

/// The period in which the user counts false alarms.
struct RatePeriod {
  std::string name;  ///< "a day", "in 1000 hours". Empty: each rate takes the one that suits it.
  double once = 0;   ///< The rate of one event in it, per second.
};

/// An upper limit on a measure.
struct Limit {
  Measure measure = Measure::detection_p99;
  double most = 0;    ///< In the unit of the measure.
  std::string state;  ///< Empty: the state that results::judged_state() picks.
  /// A rate in the unit that was typed: "once in 1000 hours in the cluster". May be empty.
  std::string said = {};
  RatePeriod period = {};

  [[nodiscard]] bool is_rate() const {
    return measure == Measure::alarms_of_node || measure == Measure::alarms_of_cluster;
  }
};

/// One of what a limit counts, in seconds or per second.
inline double unit_of(const Limit& limit) {
  if (!limit.is_rate()) return 1;
  return limit.measure == Measure::alarms_of_cluster ? kOnceAWeek : kOnceAMonth;
}

/// A setting's standing against the limit that it misses most, or meets most narrowly.
struct Fit {
  Standing standing = Standing::met;
  std::uint32_t limit = 0;             ///< Index in Asked::limits.
  double excess = 0;                   ///< The measured value divided by the limit.
  Estimate measured = {};              ///< In the unit of the limit.
  double rarest = kAbsent;             ///< The lowest rate that the record can tell, in that unit.
  Standing recurring = Standing::met;  ///< Against all limits, if no one-off fault tripped it.

  /// From the best fit to the worst.
  [[nodiscard]] auto rank() const { return std::tuple(standing, recurring, excess); }
};

using flatline::Preference;

struct Asked {
  std::vector<Limit> limits;
  /// Judges the rows of one setting. REQUIRES: it is set if there are limits.
  std::function<Fit(std::span<const Row>)> judge;
  /// Advice on how to decide an open limit, from its index and its measured value: "simulate 3
  /// times as long to know (--set duration=3d)". May be unset.
  std::function<std::string(std::size_t, const Estimate&)> to_decide;
  /// The main parameter of a kind of detector, or an empty text. May be unset.
  std::function<std::string(const std::string&)> dial_of;
  /// Why the run cannot tell how soon a crash is noticed; empty if it can.
  std::string no_crashes;
  /// The upper bound on a row's false alarms per hour if there were no one-off faults. It applies
  /// to a row whose false alarms, if any, all come from such faults. NaN if unknown. May be unset.
  /// Only tables up to edition 5 need it.
  std::function<double(const Row&)> bound_without_one_offs;
  /// The pause that the setting of a cell survives: "0.8 s". Set for products only.
  std::function<std::string(std::int64_t)> survives;
  /// The cell that headroom has chosen. It wins if it meets the targets.
  std::optional<std::int64_t> preferred = {};
  /// Nothing: quiet if the time has a limit, and otherwise fast.
  std::optional<Preference> prefer = {};

  /// Whether there is more than one limit on a time, or more than one on a rate.
  [[nodiscard]] bool has_further_limits() const {
    const auto on_rates = std::ranges::count_if(limits, &Limit::is_rate);
    return on_rates > 1 || std::ssize(limits) - on_rates > 1;
  }
};

}  // namespace flatline::report
