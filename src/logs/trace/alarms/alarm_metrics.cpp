// Decides from a Prometheus series' labels which node it describes, and what its values mean.

#include "trace/alarms/alarm_metrics.hpp"

#include <algorithm>
#include <initializer_list>

#include "trace/table/column_words.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

using MetricWords = std::initializer_list<std::string_view>;

constexpr std::size_t kMostNamed = 5;

// The first of these labels that a series has names its node.
const MetricWords kWhose{"node",     "nodename", "kubernetes_node", "kubernetes_io_hostname",
                         "hostname", "host",     "server",          "member",
                         "peer",     "instance", "target",          "pod",
                         "name",     "backend",  "service",         "job"};
// These labels name the exporter of the series, or the place where it was stored.
const MetricWords kExporter{"instance", "pod",      "container",  "uid",     "namespace",
                            "service",  "endpoint", "prometheus", "replica", "prometheus_replica"};

bool is_among(std::string_view word, MetricWords words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// Parts of the names of alerts and metrics.
const WordList kDeathAlerts("alert of death within"), kOtherAlerts("alert of other things within");
const WordList kHealthMetrics("metric of health within"),
    kOtherMetrics("metric of other things within");

std::string_view first_label(const SeriesLabels& labels, MetricWords names) {
  for (const std::string_view name : names) {
    if (!label_of(labels, name).empty()) return name;
  }
  return {};
}

// "InstanceDown" and "KubeNodeNotReady", but not "KubePodNotReady" or "NodeDiskFull".
bool is_alert_of_death(std::string_view name) {
  const std::string words = column_words(name);
  return kDeathAlerts.is_within(words) && !kOtherAlerts.is_within(words);
}

// Metrics of roles, counters and parts of a node can also be 0 or 1, and are ruled out.
bool is_metric_of_health(std::string_view name) {
  const std::string words = column_words(name);
  return kHealthMetrics.is_within(words) && !kOtherMetrics.is_within(words);
}

// For a metric with one series for each state. The series of the current state is 1.
SampleMeaning meaning_of_state(std::string_view label) {
  const std::string state = column_words(label);
  if (is_among(state, {"down", "critical", "failed", "dead", "unreachable", "offline"}))
    return SampleMeaning::down;
  if (is_among(state, {"maint", "maintenance"})) return SampleMeaning::planned;
  return is_among(state, {"up", "passing", "healthy", "alive", "online", "ready"})
             ? SampleMeaning::ready
             : SampleMeaning::nothing;
}

SampleMeaning meaning_of_condition(const SeriesLabels& labels) {
  if (label_of(labels, "condition") != "Ready") return SampleMeaning::nothing;
  const std::string_view status = label_of(labels, "status");
  if (status.empty()) return SampleMeaning::either;
  // The node itself reports the status "false", so it is alive.
  if (status == "false") return SampleMeaning::nothing;
  return status == "unknown" ? SampleMeaning::down : SampleMeaning::ready;
}

SampleMeaning meaning_of(const SeriesLabels& labels) {
  const std::string_view metric = label_of(labels, "__name__");
  if (const std::string_view alert = label_of(labels, "alertname");
      metric == kAlerts || !alert.empty()) {
    // Kubernetes has already declared the node dead while the alert is still pending.
    const bool waits =
        label_of(labels, "alertstate") == "pending" && !alert.starts_with("KubeNode");
    return waits ? SampleMeaning::nothing : SampleMeaning::down;
  }
  if (metric == "kube_lease_renew_time") {
    // Leases in other namespaces belong to leader elections.
    return is_among(label_of(labels, "namespace"), {"", "kube-node-lease"})
               ? SampleMeaning::renewed
               : SampleMeaning::nothing;
  }
  if (metric == "kube_node_spec_unschedulable") return SampleMeaning::cordoned;
  if (metric == "etcd_server_leader_changes_seen_total") return SampleMeaning::leaders;
  if (metric == "haproxy_server_check_up_down_total") return SampleMeaning::flaps;
  if (metric.find("boot_time") != std::string_view::npos ||
      metric.find("start_time") != std::string_view::npos)
    return SampleMeaning::started;
  if (!label_of(labels, "condition").empty()) return meaning_of_condition(labels);
  if (!metric.empty() && !is_metric_of_health(metric)) return SampleMeaning::nothing;
  if (metric == "up" || metric.ends_with("_up") || metric.ends_with("_success"))
    return SampleMeaning::up;
  const std::string_view state = label_of(labels, first_label(labels, {"state", "status"}));
  if (state == "unknown" && metric.empty()) return SampleMeaning::down;
  return state.empty() ? SampleMeaning::either : meaning_of_state(state);
}

}  // namespace

std::string_view label_of(const SeriesLabels& labels, std::string_view name) {
  const auto found = labels.find(name);
  return found == labels.end() ? std::string_view() : std::string_view(found->second);
}

SeriesKey key_of(const SeriesLabels& labels) {
  if (labels.empty() || labels.contains("shows"))
    return {"", "", SampleMeaning::marker, std::string(label_of(labels, "shows"))};
  SeriesKey key{"", "", meaning_of(labels), std::string(label_of(labels, "__name__"))};
  const std::string_view whose =
      key.meaning == SampleMeaning::renewed ? "lease" : first_label(labels, kWhose);
  key.node = label_of(labels, whose);
  if (key.node.empty()) key.meaning = SampleMeaning::nothing;
  if (key.meaning == SampleMeaning::nothing) return key;
  if (!label_of(labels, "condition").empty()) key.metric = kNodeConditions;
  if (!label_of(labels, "alertname").empty()) key.metric = kAlerts;
  // The servers of two backends of HAProxy may have the same name.
  const std::string_view backend = label_of(labels, first_label(labels, {"proxy", "backend"}));
  if (whose == "server" && !backend.empty()) key.node = std::string(backend) + "/" + key.node;
  // A restarted exporter continues a state, but begins a new counter. So only counters are kept
  // apart by exporter.
  const bool counts = key.meaning == SampleMeaning::flaps;
  for (const auto& [name, value] : labels) {
    if (name != whose && name != "alertstate" && (counts || !is_among(name, kExporter)))
      key.who.append(name).append("=").append(value).append(" ");
  }
  return key;
}

std::string_view zone_in(const SeriesLabels& labels) {
  return label_of(
      labels,
      first_label(labels, {"zone", "availability_zone", "topology_kubernetes_io_zone",
                           "label_topology_kubernetes_io_zone", "az", "rack", "datacenter", "dc"}));
}

std::string_view product_in(const SeriesLabels& labels) {
  const std::string_view metric = label_of(labels, "__name__");
  if (metric.starts_with("kube_node") || !label_of(labels, "condition").empty() ||
      label_of(labels, "alertname").starts_with("KubeNode"))
    return "kubernetes";
  if (metric.starts_with("haproxy_server_")) return "haproxy";
  return metric.starts_with("etcd_server_leader_") ? "etcd" : "";
}

void remember(std::set<std::string, std::less<>>& names, std::string_view name) {
  constexpr std::size_t kLongest = 120;
  std::string text(name.substr(0, kLongest));
  std::replace_if(text.begin(), text.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  names.insert(name.size() > kLongest ? text + "..." : text);
  if (names.size() > kMostNamed + 1) names.erase(std::prev(names.end()));
}

std::string some_of(const std::set<std::string, std::less<>>& names) {
  std::string out;
  std::size_t count = 0;
  for (const std::string& name : names) {
    if (count > 0) out += ", ";
    if (++count > kMostNamed) return out + "...";
    out += name;
  }
  return out;
}

bool AlertFilter::passes(std::string_view name) {
  if (name.empty() || is_alert_of_death(name)) return true;
  remember(others_, name);
  return false;
}

bool AlertFilter::passes_series(std::string_view series) {
  constexpr std::string_view kLabel = "alertname=";
  const std::size_t at = series.find(kLabel);
  if (at == std::string_view::npos) return true;
  series.remove_prefix(at + kLabel.size());
  while (series.starts_with('"')) series.remove_prefix(1);
  return passes(series.substr(0, series.find_first_of("\",}")));
}

void AlertFilter::remark(std::vector<Repair>& out) const {
  if (others_.empty()) return;
  out.push_back(
      {"Alerts whose names do not say that a node is down are left out: " + some_of(others_), 0,
       0});
}

}  // namespace flatline::trace
