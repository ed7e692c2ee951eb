#pragma once
// One look through a trace, which every study of it begins with.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "fit/clock.hpp"
#include "flatline/base/time.hpp"
#include "recordings/crash_cutter.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/heartbeats/senders.hpp"
#include "trace/observe.hpp"
#include "trace/pauses/pauses.hpp"

namespace flatline::study {

/// How a trace is read.
struct TraceInput {
  std::string path;
  trace::ArrivalOptions columns;
  std::string clocks;  ///< "auto", "one" or "two"
  /// One sender's heartbeats, if they are read already (senders_of); else those of the file.
  std::shared_ptr<const trace::SenderTrace> heard = nullptr;
  /// The file's SHA-256, which all its senders share; empty until somebody asks.
  std::shared_ptr<std::string> digest = std::make_shared<std::string>();
  /// What the file holds, if it is read already (observed.hpp). At most one of the two is set.
  std::shared_ptr<const trace::HeardFile> heartbeats = nullptr;
  std::shared_ptr<const trace::HostPauses> pauses = nullptr;
  std::optional<Duration> crash_after = {};  ///< As the user gave it; see crashes.hpp.
  std::optional<CrashCutter> cutter = {};    ///< Every reading passes through a copy of it.

  /// Looks into the file only if it is not read yet. Throws Failure.
  [[nodiscard]] trace::Format format() const;
  /// The digest; the file is read for it only once. Throws Failure.
  [[nodiscard]] const std::string& sha256() const;
};

/// The heartbeats of a file, each sender's for itself, in the order in which senders appear; the
/// file itself if it holds something else. Senders count as hosts of one network. Throws
/// Failure(kInvalid).
std::vector<TraceInput> senders_of(const TraceInput& input);
/// The logs of pauses in these files, one for each host, with the name of its first file. Throws
/// Failure(kInvalid).
std::vector<std::pair<std::string, trace::PauseLog>> pause_logs_of(
    const std::vector<TraceInput>& files);
/// What names a trace for people: its sender, else its file.
std::string name_of(const TraceInput& input);

/// Gives the arrivals one after the other, nothing at the end. Throws Failure(kInvalid) if the file
/// cannot be read.
class ArrivalStream {
 public:
  explicit ArrivalStream(const TraceInput& input);
  Result<std::optional<trace::ArrivalAt>> next();
  /// Complete once next() has given nothing.
  [[nodiscard]] trace::TraceFacts facts() const;

 private:
  std::shared_ptr<const trace::SenderTrace> heard_;
  std::optional<trace::PackedArrivals::Cursor> cursor_;
  std::optional<trace::ArrivalReader> reader_;
  std::optional<CrashCutter> cutter_;
};

/// Calls take(arrival, line) for every arrival; gives what the file says of itself. Throws
/// Failure(kInvalid).
trace::TraceFacts for_each_arrival(
    const TraceInput& input, const std::function<void(const trace::Arrival&, std::int64_t)>& take);

/// What one look through a trace tells. Memory does not grow with the trace.
struct TraceScan {
  trace::TraceFacts facts;
  std::int64_t arrivals = 0;
  LocalInstant first{}, last{};
  Duration longest_silence{};
  bool has_seq = false, has_sent = false, has_waited = false;
  std::int64_t lowest = 0;         ///< Of the numbers.
  std::int64_t distinct_span = 0;  ///< Numbers from the lowest to the highest, both counted.
  std::int64_t skipped = 0;        ///< Of these, never sent.
  bool one_clock = true;
  fit::ClockLine line;  ///< Only if not one_clock.
  LocalInstant first_sent{};

  /// When a beat was sent, by the receiver's clock.
  [[nodiscard]] LocalInstant left(const trace::Arrival& arrival) const;
  /// Mean time between two places of the sender's grid; 0 if there is one only.
  [[nodiscard]] Duration mean_interval() const;
};
/// Fails (kInvalid) on a trace with less than two arrivals at different times, and on a sequence
/// number that is farther from the one before than any loss explains.
TraceScan scan(const TraceInput& input);

/// Fails (kInvalid) on a trace whose sender waits for answers: it says nothing of silences.
void expect_silences(const std::string& path, const trace::TraceFacts& facts);

/// What a user should know of a trace, a sentence each.
std::vector<std::string> remarks_on(const TraceScan& scan);
/// "repaired: ... (3, first in line 7)"
std::string remark_on(const trace::Repair& repair);
std::string remark_on(const trace::OtherWords& others);

}  // namespace flatline::study
