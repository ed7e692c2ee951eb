#pragma once
// The rule by which a silence in recorded heartbeats is a crash, and no false alarm. All commands
// take it from here.

#include <optional>
#include <string>
#include <vector>

#include "recordings/observed.hpp"
#include "recordings/silence_events.hpp"

namespace flatline::study {

/// The median of a sender's gaps, which silences hardly change; 0 if it has no gap.
Duration usual_gap_of(const TraceInput& sender);

/// A longer silence is a crash: `crash_after`, or else an hour and at least ten intervals.
Duration longest_absence(Duration interval, std::optional<Duration> crash_after);
/// The same for a sender with this usual gap. Throws Failure(kUsage) if that gap would be a crash.
Duration longest_absence(const TraceInput& sender, Duration usual_gap);
/// Throws as longest_absence() does, like all that follows.
bool has_crash(const TraceInput& sender, const TraceScan& scan);

CrashCutter cutter_of(const TraceInput& sender, Duration usual_gap);
/// The sender's heartbeats with an ordinary gap in the place of each crash.
TraceInput without_crashes(TraceInput sender);

/// What a recording has that is taken for crashes only because it lasted so long.
struct RecordedCrashes {
  std::vector<SilenceEvent> events;  ///< The longest first.
  Duration limit{};                  ///< Each lasted longer.
  bool are_alarms = false;
  /// The default rule decided, but the senders may only have been late.
  bool are_doubtful = false;

  /// Counts them. Empty if there are none.
  [[nodiscard]] std::string sentence() const;
  [[nodiscard]] std::optional<trace::Doubt> doubt() const;
};
RecordedCrashes crashes_in(const std::vector<TraceInput>& senders);
/// In a log of alarms, only those by --crash-after. The log's own remarks tell of the others.
RecordedCrashes crashes_in(const Observed& observed, trace::Kind used);

/// An alarm in the form of a silence.
SilenceEvent event_of(const trace::AlarmLog& log, const trace::Alarm& alarm);

}  // namespace flatline::study
