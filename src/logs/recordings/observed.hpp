#pragma once
// Reads the recordings that a user gives to a command, such as logs of heartbeats, pauses or
// alarms, and keeps what was found so that the command reads its files only once.

#include <string>
#include <vector>

#include "recordings/alarm_log.hpp"
#include "recordings/trace_scan.hpp"
#include "trace/observe.hpp"

namespace flatline::study {

class Observed {
 public:
  /// Reads the files with the options of the first. Throws Failure. REQUIRES: there is a file.
  Observed(std::vector<TraceInput> files, const AlarmInput& input, bool lists_lines = false);

  [[nodiscard]] const std::vector<TraceInput>& files() const { return files_; }
  [[nodiscard]] const trace::Observations& found() const { return found_; }
  /// The kind of recording that the command uses, among the kinds that the files hold.
  [[nodiscard]] trace::Kind kind() const { return found_.kind(); }
  /// REQUIRES: found().alarms.
  [[nodiscard]] const trace::AlarmLog& alarms() const;
  /// Returns one input for each file of heartbeats, each host with pauses, or each matrix of round
  /// trips. An input carries the data that was already read.
  [[nodiscard]] std::vector<TraceInput> traces(trace::Kind of) const;
  /// One input for each sender in the files of heartbeats. Throws Failure.
  [[nodiscard]] std::vector<TraceInput> senders() const;
  /// Throws Failure(kInvalid) if kind() does not show what happened over time.
  void require_times() const;
  /// A sentence for each kind that the files hold besides `used`.
  [[nodiscard]] std::vector<std::string> left_aside(trace::Kind used) const;

 private:
  std::vector<TraceInput> files_;
  trace::Observations found_;
};

/// The texts of the doubts for the JSON, without duplicates.
std::vector<std::string> texts_of(const std::vector<trace::Doubt>& doubts);
/// The doubts as sentences of an answer.
std::vector<std::string> sentences_on(const std::vector<trace::Doubt>& doubts);
/// Whether one of the doubts says that the true rate may be higher, or lower.
bool may_be_more(const std::vector<trace::Doubt>& doubts);
bool may_be_fewer(const std::vector<trace::Doubt>& doubts);

}  // namespace flatline::study
