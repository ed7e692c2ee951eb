#pragma once
// The forms of alarms that are no logs: how each is recognised, and its reader.

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "trace/alarms/alarm_table.hpp"

namespace flatline::trace {

/// What files say of their nodes, before it becomes alarms.
struct SignsRead {
  SignBook signs;
  AlarmLog log;  ///< All but what SignBook::tell() fills in.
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

/// Answers of Prometheus and its kin.
std::unique_ptr<AlarmForm> samples_form();
/// Events and nodes of Kubernetes, as JSON or YAML.
std::unique_ptr<AlarmForm> kubernetes_form();
/// Tables, JSON objects of outages, and the rows of kubectl get events. `may_be_quiet`: a header
/// alone is a record without an alarm.
std::unique_ptr<AlarmForm> table_form(bool may_be_quiet);

bool is_kubernetes(std::string_view line);
bool is_kubernetes_yaml(std::string_view line);
bool is_samples(std::string_view line);
bool is_alarm_table(std::span<const std::string_view> lines);

/// The refusal of events in which no node is given up.
Problem no_node_in(const std::string& path);

}  // namespace flatline::trace
