#pragma once
// The formats of alarms other than logs: a test that recognises each, and its reader.

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "trace/alarms/alarm_samples.hpp"
#include "trace/alarms/alarm_signs.hpp"
#include "trace/text/line_reader.hpp"

namespace flatline::trace {

/// What the files say about their nodes, before it is turned into alarms.
struct SignsRead {
  SignCollector signs;
  AlarmLog log;  ///< Lacks the fields that SignCollector::write_to() fills in.
};

/// Reads all files of one form, in the order of their names.
class AlarmForm {
 public:
  AlarmForm() = default;
  AlarmForm(const AlarmForm&) = delete;
  AlarmForm& operator=(const AlarmForm&) = delete;
  virtual ~AlarmForm() = default;

  /// `lines` stands at the top of the file.
  virtual std::optional<Problem> read(LineReader lines, Format format) = 0;
  /// REQUIRES: a file was read.
  virtual Result<SignsRead> finish() = 0;
};

/// Replies of Prometheus and of compatible programs.
std::unique_ptr<AlarmForm> samples_form();
/// Events and nodes of Kubernetes, as JSON or YAML.
std::unique_ptr<AlarmForm> kubernetes_form();
/// Tables, JSON objects of outages, and the rows of kubectl get events. With `may_be_quiet`, a
/// table with only a header is a valid record without alarms.
std::unique_ptr<AlarmForm> table_form(bool may_be_quiet);

bool is_kubernetes(std::string_view line);
bool is_kubernetes_yaml(std::string_view line);
bool is_samples(std::string_view line);
bool is_alarm_table(std::span<const std::string_view> lines);

/// The error for events in which no node is declared dead.
Problem no_node_in(const std::string& path);

/// Whether a line is a row of `kubectl get events`, or its header.
bool is_event_row(std::string_view line);
/// Whether the file has a JSON object for each outage or change, as alerting tools export them.
bool are_alarm_objects(const LineReader& lines);

}  // namespace flatline::trace
