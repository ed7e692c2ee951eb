#pragma once
// Detectors on recorded arrivals: what they would have done.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "recordings/crashes.hpp"
#include "recordings/many_traces.hpp"
#include "recordings/trace_scan.hpp"
#include "sim/replay/replay.hpp"
#include "sweep/rows.hpp"

namespace flatline::study {

inline constexpr const char* kLastHeartbeatFile = "last_heartbeat.csv";

/// A file of deadlines (trace/time/deadlines.hpp), and what its detector is called.
struct LabelledFile {
  std::string label, path;
};

/// NAME of a detector that is written LABEL=NAME or NAME.
std::string name_in(const std::string& detector);

/// What a user asks to be judged.
struct ReplayRequest {
  std::vector<std::string> detectors;  ///< NAME or LABEL=NAME; the registry has them all.
  std::vector<std::string> settings;   ///< KEY=VALUE
  std::vector<std::string> axes;       ///< NAME=values
  std::string interval;                ///< The sender's; empty: the trace may tell it.
  std::string unit;                    ///< Of bare numbers; may be empty.
  std::vector<LabelledFile> deadlines = {};
};

class GivenDetector;

/// The same as a plan of one world.
struct Judged {
  sweep::Plan plan;
  sweep::World world;
  Duration interval{};  ///< As given; 0: not.
  ReplayRequest request = {};
  std::vector<std::shared_ptr<GivenDetector>> given = {};  ///< One for each file of deadlines.
};

/// Reads the request, no trace. Throws Failure(kUsage).
Judged judged_of(const ReplayRequest& request);

/// The sender's interval: as `given`, else as the trace tells, else 0. Throws Failure(kUsage) if a
/// detector needs one and there is none.
Duration interval_for(const std::vector<sim::JudgedSetting>& settings, Duration given,
                      const trace::TraceFacts& facts);
/// Throws Failure(kUsage) if a detector needs send times; for a trace that has none.
void refuse_send_times(const std::vector<sim::JudgedSetting>& settings);

/// Every arrival of the traces as CSV, in the order in which a replay judges them: sender, seq,
/// sent_s, arrival_s. It comes in pieces. Throws Failure.
void write_arrivals(const std::vector<TraceInput>& inputs,
                    const std::function<void(const std::string&)>& write);

/// Those settings on one or more traces. Each sender is judged by itself; sums and rates are over
/// all of them. Crashes are taken out first.
class Replay {
 public:
  /// Looks through the trace for what it tells, and for where all detectors are warm. Throws
  /// Failure.
  Replay(Judged judged, const TraceInput& input);
  Replay(Judged judged, std::vector<TraceInput> inputs);

  [[nodiscard]] const sweep::Plan& plan() const { return judged_.plan; }
  /// Equal where the rows are; `version` is that of flatline and its plug-ins.
  [[nodiscard]] std::string identity(const std::string& version) const;
  /// The SHA-256 of each file that is read, by its path.
  [[nodiscard]] const std::map<std::string, std::string>& inputs() const { return digests_; }
  /// What was read, and what a user should know of it.
  [[nodiscard]] std::vector<std::string> remarks() const;
  /// The remarks that cast doubt on the figures, such as on rows that were left out.
  [[nodiscard]] std::vector<std::string> doubts() const;
  /// The first doubt by which there may be more false alarms than are counted; may be empty.
  [[nodiscard]] std::string doubt_on_rates() const;

  /// Goes through all arrivals; rows() and files() need it. Only counting is faster.
  void run(bool times_detection = true);
  [[nodiscard]] results::Table rows() const;
  [[nodiscard]] const qos::Tally& tally() const { return tally_; }
  /// kLastHeartbeatFile: for each cell the detection time from the last heartbeat. It reads the
  /// traces once more.
  [[nodiscard]] results::Table last_heartbeat_times() const;
  /// The same as rows() of each trace, if there are several.
  [[nodiscard]] const std::vector<TraceResult>& traces() const { return traces_; }
  /// REQUIRES: this outlives the result.
  [[nodiscard]] results::FinishedFiles files();

 private:
  /// One sender's heartbeats.
  struct Part {
    TraceInput input;
    TraceScan scan;
    Duration interval{};
    sim::TraceSpan span = {};
    std::size_t trace = 0, sender = 0;  ///< Among all traces, and among the senders of all.

    [[nodiscard]] sim::Arrivals arrivals() const;
  };

  /// Gives a scenario the length and the interval of these parts.
  static void fit_to(std::span<const Part> parts, scenario::Scenario& scenario);
  void add_parts(std::size_t trace, std::size_t& senders);
  void find_span(Part& part) const;
  /// Files of deadlines have rows for each sender.
  void turn_to(const Part& part) const;
  [[nodiscard]] TraceResult result_of(std::span<const Part> parts, const qos::Tally& tally) const;

  Judged judged_;
  std::vector<TraceInput> inputs_;
  std::map<std::string, std::string> digests_;
  std::vector<TraceResult> traces_;
  std::vector<sim::JudgedSetting> settings_;
  std::vector<Part> parts_;
  std::vector<std::string> left_out_;  ///< Why other senders are not judged.
  RecordedCrashes crashes_;
  qos::Tally tally_;
  std::vector<sim::TimelineEntry> timeline_;
};

/// What the folder of a replay keeps as scenario.json: the trace, its digest, and the options.
std::string replay_json(const std::string& name, const std::string& why,
                        const ReplayRequest& request, const std::vector<TraceInput>& inputs);

/// A file that a stored replay reads.
struct StoredFile {
  std::string path, sha256;
  std::optional<std::string> label = {};  ///< Of the detector, if it has deadlines; else a trace.
};
/// Those that the scenario.json of a replay names. Throws Failure.
std::vector<StoredFile> files_of_replay(const std::string& scenario);
/// Where it was, beside the scenario, or at its old path seen from a folder above the scenario: the
/// first of these with its digest, else the first that exists, else where it was.
std::string where_is(const StoredFile& file, const std::string& scenario);

/// The arguments of the replay that a file stores, its traces first; nothing if it stores none.
/// Throws Failure, also if the trace is no longer the same.
std::optional<std::vector<std::string>> stored_replay(const std::string& path);

}  // namespace flatline::study
