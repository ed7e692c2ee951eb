#pragma once
// Chooses which setting of a sweep to recommend, by its targets, detection time and false alarms.

#include <array>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

using Candidates = std::vector<const MeasuredSetting*>;

inline constexpr double kRoundingOfLimit = 1 + 1e-4;

/// Those that give a setting its role in the shortlist.
inline constexpr std::array kPreferences{Preference::fast, Preference::quiet, Preference::cheap};
/// The same, after the rule that holds without --prefer.
inline constexpr std::array kRules{Preference::safe, Preference::fast, Preference::quiet,
                                   Preference::cheap};
/// A setting is much quieter than another if it has at most this share of its false alarms.
inline constexpr double kMuchQuieter = 1.0 / 3;

/// REQUIRES: `points` outlives the result.
inline Candidates candidates_in(const std::deque<MeasuredSetting>& points) {
  Candidates out;
  for (const MeasuredSetting& point : points) out.push_back(&point);
  return out;
}

inline bool is_usable(const MeasuredSetting& point) {
  return !point.always_suspects && !point.is_ruled_out;
}
/// Whether it is usable, and meets the targets.
inline bool is_met(const MeasuredSetting& point) {
  return is_usable(point) && point.judged.verdict == Verdict::met;
}

/// Whether the choice surely meets the targets, or the limit that holds without any. With costs, no
/// such limit holds.
inline bool is_proved(const Choice& choice) {
  return choice.ground == Ground::met || choice.ground == Ground::surely_quiet ||
         choice.ground == Ground::least_loss;
}

/// The first limit whose state no setting has, or null.
const Limit* limit_without_state(const Grid& grid, const Asked& asked);

/// The candidate with the shortest detection time. Times within 3 % count as equal. A tie goes to
/// fewer messages, and then to fewer false alarms. The order of the candidates decides nothing.
/// REQUIRES: there is a candidate.
const MeasuredSetting* fastest_of(const Grid& grid, const Candidates& candidates);

/// What --prefer says, or else `safe`.
Preference preference_of(const Asked& asked);

/// The candidates that tie for the best by this preference. The time then decides among them.
Candidates finalists_of(const Grid& grid, const Asked& asked, Preference prefer,
                        const Candidates& all);

/// The settings that surely meet the targets, or the limit that holds without any.
Candidates proved_among(const Asked& asked, const Candidates& all);

/// Rates below this one, per second, count as equal. Absent if rates are only counted.
double negligible_rate(const Grid& grid, const Asked& asked);

/// Chooses among settings that meet all targets. REQUIRES: there is a candidate.
const MeasuredSetting* pick(const Grid& grid, const Asked& asked, Preference prefer,
                            const Candidates& candidates);

/// Whether changing from `own` to `best` would gain too little time to be worth it.
bool loses_about_as_little(const MeasuredSetting& own, const MeasuredSetting& best);

/// Orders settings by detection time. Unknown times come last.
bool is_sooner(const MeasuredSetting& a, const MeasuredSetting& b);

/// False alarms per second: 0 if none was seen, and infinite if nothing is known.
double measured_rate(const MeasuredSetting& point);

/// Whether `a` is clearly better than `b`. A small difference counts as a tie.
bool is_faster(const MeasuredSetting& a, const MeasuredSetting& b);
bool is_quieter(const MeasuredSetting& a, const MeasuredSetting& b);
bool is_cheaper(const MeasuredSetting& a, const MeasuredSetting& b);

/// Whether the rate's whole confidence interval is at most `most` per second.
bool surely_keeps(const MeasuredSetting& point, double most);
/// Whether the measured rate is at most `most` per second, or no false alarm was seen.
bool seems_to_keep(const MeasuredSetting& point, double most);

/// The limits on the two measures that the grid shows: the detection time in seconds, and the false
/// alarms per second. NaN if there is no such limit.
double time_limit(const Grid& grid, const Asked& asked);
double rate_limit(const Grid& grid, const Asked& asked);

/// Whether the grid's time or rate is what this limit judges.
bool is_shown_limit(const Grid& grid, const Limit& limit);

/// rate_limit(), or once a month without targets.
double quiet_limit(const Grid& grid, const Asked& asked);

/// Whether a setting waits no longer than the longest silence of the record behind its scenario.
bool fails_on_record(const Grid& grid, const MeasuredSetting& point);

/// Whether the record behind a sweep's scenario can prove no rate. The choice then goes by the
/// length of its wait, whatever the preference is.
bool is_beyond_record(const Grid& grid, const Asked& asked, const Choice& choice);

/// The cell `preferred`, which headroom has chosen, wins if it meets the targets. If `all` are only
/// some settings, `whole` has the others too.
Choice choose(const Grid& grid, const Asked& asked, const Candidates& all,
              std::optional<std::int64_t> preferred = {}, const Candidates* whole = nullptr);

}  // namespace flatline::conclusion
