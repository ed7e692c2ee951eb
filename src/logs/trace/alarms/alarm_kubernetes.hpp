#pragma once
// Kubernetes' events and conditions of nodes.

#include <cstddef>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_signs.hpp"

namespace flatline::trace {

/// What Kubernetes reports about a node. Reports within the same second are sorted in this order.
enum class NodeEvent : std::uint8_t {
  cordoned,   ///< Lasts until the node is uncordoned.
  leaves,     ///< The node shuts down, or an autoscaler removes it.
  not_ready,  ///< The node says so itself, so it is alive.
  given_up,   ///< The controller has heard nothing for the grace period.
  restarted,
  ready,
  alive,  ///< Any other report of its state.
  stays,  ///< The node is uncordoned, or its shutdown or removal is called off.
  removed,
};

struct NodeReport {
  std::int64_t at_ns = 0;
  /// Kubernetes counts repeated events, and keeps only the first and the last time. `first_ns` is
  /// the first time, and `number` is the count at this report.
  std::int64_t first_ns = 0, number = 1;
  NodeEvent news = NodeEvent::ready;
  std::uint8_t reason = 0;  ///< Each reason is counted by itself.
  bool is_old = false;      ///< The state dates from before the record.
  bool is_planned = false;  ///< The node was cordoned or being deleted then.
  std::uint32_t file = 0;
  std::int64_t line = 0;
  std::string boot_id{};
};

class KubernetesReader {
 public:
  /// Sets the file and line of the objects that are taken next.
  void at(const std::string& path, std::int64_t line);
  /// Takes an event or a node, as `kubectl get ... -o json` gives them. Returns true for every
  /// Kubernetes object except a list, even if the object is about no node.
  bool take(const nlohmann::json& object);
  /// The same for an event in another format, seen `count` times from `first_ns` to `last_ns`.
  void take_event(std::string_view reason, std::string_view node, std::string_view message,
                  std::string_view component, std::int64_t first_ns, std::int64_t last_ns,
                  std::int64_t count);
  /// Returns the events ("signs") of all nodes. Call finish() after the last object was taken.
  SignCollector finish();

  /// The other results of finish(): form, remarks and doubts.
  [[nodiscard]] const AlarmLog& log() const { return log_; }
  [[nodiscard]] std::int64_t left_out() const { return log_.left_out; }
  /// Whether events of pods say that their node is not ready.
  [[nodiscard]] bool has_pods_not_ready() const { return has_pods_not_ready_; }
  /// Whether reports were dropped because they need more than 200 MiB. Refuse the record then.
  [[nodiscard]] bool is_full() const;

 private:
  void take_node(const nlohmann::json& node);
  void take_json_event(const nlohmann::json& event);
  void add(std::string_view node, NodeReport report);
  void doubt_record();

  SignCollector signs_;
  AlarmLog log_;
  std::map<std::string, std::vector<NodeReport>, std::less<>> reports_;  // by node
  std::vector<std::string> files_;
  std::int64_t line_ = 0;
  std::size_t bytes_ = 0;
  std::int64_t events_ = 0, not_ready_events_ = 0, node_objects_ = 0;
  // Over all events: the earliest first time, and the earliest last time.
  std::int64_t counted_from_ns_ = INT64_MAX, kept_from_ns_ = INT64_MAX;
  bool has_pods_not_ready_ = false;
};

/// What add_report_signs() noticed.
struct ReportFindings {
  std::int64_t without_length = 0;  ///< Alarms.
  std::int64_t own_words = 0;       ///< Times that a node itself said that it is not ready.
  std::int64_t early_returns = 0;   ///< Returns that are stamped before their alarm.
  bool hides_restarts = false;      ///< Alarms without a length may be restarts or planned.
};

/// Adds the signs of one node to `out` (alarm_node_reports.cpp).
void add_report_signs(const std::string& node, std::vector<NodeReport> reports,
                      const std::vector<std::string>& files, SignCollector& out,
                      ReportFindings& findings);

}  // namespace flatline::trace
