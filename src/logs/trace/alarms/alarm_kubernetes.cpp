// Reads Kubernetes' Event and Node objects into reports on when each node was not ready.

#include "trace/alarms/alarm_kubernetes.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "trace/alarms/alarm_documents.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

using nlohmann::json;
// Paths of keys into an object. The API events.k8s.io uses other keys, hence the alternatives.
using FieldPath = std::initializer_list<const char*>;
using FieldPaths = std::initializer_list<FieldPath>;

const json& inside(const json& object, FieldPath path) {
  static const json nothing;
  const json* at = &object;
  for (const char* name : path) {
    const auto found = at->find(name);
    if (found == at->end()) return nothing;
    at = &*found;
  }
  return *at;
}

// The text at the first of these paths that has one.
std::string_view words(const json& object, FieldPaths places) {
  for (const FieldPath path : places) {
    const json& found = inside(object, path);
    if (found.is_string() && !found.get_ref<const std::string&>().empty())
      return found.get_ref<const std::string&>();
  }
  return {};
}

std::int64_t whole(const json& object, FieldPath path) {
  const json& found = inside(object, path);
  return found.is_number_integer() ? found.get<std::int64_t>() : 0;
}

// The time at the first of these paths that has one. Clients write an unset time as the year 1.
std::optional<std::int64_t> instant(const json& object, FieldPaths places) {
  for (const FieldPath path : places) {
    std::string_view text = words(object, {path});
    if (const auto found = take_date(text); found && *found > 0) return found;
  }
  return std::nullopt;
}

// What an event says of its node, by its reason.
constexpr auto kReasons = std::to_array<std::pair<std::string_view, NodeEvent>>({
    // Kubernetes: the node lifecycle controller, and the kubelet
    {"NodeNotReady", NodeEvent::given_up},
    {"RemovingNode", NodeEvent::removed},
    {"DeletingNode", NodeEvent::removed},
    {"NodeReady", NodeEvent::ready},
    {"NodeHasSufficientMemory", NodeEvent::alive},
    {"NodeHasNoDiskPressure", NodeEvent::alive},
    {"NodeHasSufficientPID", NodeEvent::alive},
    {"Starting", NodeEvent::restarted},
    {"Rebooted", NodeEvent::restarted},
    {"NodeNotSchedulable", NodeEvent::cordoned},
    {"NodeSchedulable", NodeEvent::stays},
    {"Shutdown", NodeEvent::leaves},
    {"NodeShutdown", NodeEvent::leaves},
    // Cluster Autoscaler
    {"ScaleDown", NodeEvent::leaves},
    {"ScaleDownFailed", NodeEvent::stays},
    // Karpenter
    {"DisruptionTerminating", NodeEvent::leaves},
    {"InstanceTerminating", NodeEvent::leaves},
    {"InstanceStopping", NodeEvent::leaves},
    {"SpotInterrupted", NodeEvent::leaves},
    {"TerminatingOnInterruption", NodeEvent::leaves},
    // AWS Node Termination Handler
    {"SpotInterruption", NodeEvent::leaves},
    {"Cordon", NodeEvent::cordoned},
    {"CordonAndDrain", NodeEvent::cordoned},
    {"Uncordon", NodeEvent::stays},
});

// Whether the node is cordoned or being removed.
bool is_leaving(const json& node) {
  const json& taints = inside(node, {"spec", "taints"});
  return inside(node, {"spec", "unschedulable"}) == true ||
         !words(node, {{"metadata", "deletionTimestamp"}}).empty() ||
         std::any_of(taints.begin(), taints.end(), [](const json& taint) {
           const std::string_view key = text_in(taint, "key");
           return key == "ToBeDeletedByClusterAutoscaler" ||
                  key.starts_with("karpenter.sh/disrupt");
         });
}

}  // namespace

void KubernetesReader::at(const std::string& path, std::int64_t line) {
  if (files_.empty() || files_.back() != path) files_.push_back(path);
  line_ = line;
}

bool KubernetesReader::is_full() const {
  return bytes_ > kMostDocumentBytes;
}

void KubernetesReader::add(std::string_view node, NodeReport report) {
  if (is_full()) return;
  report.file = static_cast<std::uint32_t>(files_.size() - 1);
  report.line = line_;
  bytes_ += 2 * sizeof(NodeReport) + node.size() + report.boot_id.size();
  reports_[std::string(node)].push_back(std::move(report));
}

bool KubernetesReader::take(const json& object) {
  if (object.contains("reason") &&
      (object.contains("involvedObject") || object.contains("regarding"))) {
    take_json_event(object);
    return true;
  }
  // A list has no name, nor does the wrapper that `--output-watch-events` puts around an object.
  if (words(object, {{"metadata", "name"}}).empty()) return false;
  // The items of the API's own lists have no kind.
  const std::string_view kind = text_in(object, "kind");
  if (kind == "Node" || (kind.empty() && inside(object, {"status", "nodeInfo"}).is_object())) {
    take_node(object);
  } else {
    ++log_.left_out;
  }
  return true;
}

void KubernetesReader::take_json_event(const json& event) {
  const json& whom = inside(event, {event.contains("regarding") ? "regarding" : "involvedObject"});
  const std::string_view reason = text_in(event, "reason"), kind = text_in(whom, "kind");
  const auto created = instant(event, {{"metadata", "creationTimestamp"}});
  const auto last = instant(event, {{"series", "lastObservedTime"},
                                    {"lastTimestamp"},
                                    {"deprecatedLastTimestamp"},
                                    {"eventTime"},
                                    {"firstTimestamp"},
                                    {"metadata", "creationTimestamp"}});
  if (kind != "Node" || !last) {
    has_pods_not_ready_ = has_pods_not_ready_ || (kind == "Pod" && reason == "NodeNotReady");
    ++log_.left_out;
    return;
  }
  const std::int64_t first = std::min(
      *last, instant(event, {{"firstTimestamp"}, {"deprecatedFirstTimestamp"}, {"eventTime"}})
                 .value_or(*last));
  const std::string_view component = words(event, {{"source", "component"},
                                                   {"deprecatedSource", "component"},
                                                   {"reportingComponent"},
                                                   {"reportingController"}});
  // A kubelet stamps its events by its own clock. That clock is ahead if the API server seems to
  // have stored the event before it happened. Both times are cut to whole seconds.
  constexpr std::int64_t kRoundingNs = 1'000'000'000;
  const bool is_ahead = created && first - *created > kRoundingNs && component == "kubelet";
  const std::int64_t ahead = is_ahead ? first - *created : 0;
  take_event(reason, text_in(whom, "name"), words(event, {{"message"}, {"note"}}), component,
             first - ahead, *last - ahead,
             std::max({whole(event, {"count"}), whole(event, {"deprecatedCount"}),
                       whole(event, {"series", "count"})}));
}

void KubernetesReader::take_event(std::string_view reason, std::string_view node,
                                  std::string_view message, std::string_view component,
                                  std::int64_t first_ns, std::int64_t last_ns, std::int64_t count) {
  ++events_;
  if (reason == "NodeNotReady") ++not_ready_events_;
  signs_.extend_span(last_ns);
  kept_from_ns_ = std::min(kept_from_ns_, last_ns);
  const auto found = std::find_if(kReasons.begin(), kReasons.end(),
                                  [&](const auto& one) { return one.first == reason; });
  // kube-proxy also sends "Starting".
  const bool is_other =
      reason == "Starting" && (component == "kube-proxy" || !message.contains("kubelet"));
  if (found == kReasons.end() || node.empty() || is_other) {
    ++log_.left_out;
    return;
  }
  NodeReport report{first_ns, first_ns, 1, found->second,
                    static_cast<std::uint8_t>(found - kReasons.begin())};
  if (report.news == NodeEvent::given_up && component == "kubelet")
    report.news = NodeEvent::not_ready;
  if (reason == "Shutdown" && message.contains("cancellation")) report.news = NodeEvent::stays;
  // Only the first time of an alarm extends the record. A kubelet keeps counting its other events
  // for as long as it runs.
  report.is_old = report.news != NodeEvent::given_up && first_ns < last_ns;
  if (!report.is_old) counted_from_ns_ = std::min(counted_from_ns_, first_ns);
  add(node, report);
  if (first_ns >= last_ns) return;
  constexpr std::int64_t kMostCounted = 100'000;
  report.at_ns = last_ns;
  report.number = std::clamp<std::int64_t>(count, 2, kMostCounted);
  report.is_old = false;
  add(node, report);
}

void KubernetesReader::take_node(const json& node) {
  const std::string_view name = words(node, {{"metadata", "name"}});
  ++node_objects_;
  const bool is_first = !reports_.contains(name);
  for (const json& condition : inside(node, {"status", "conditions"})) {
    if (const auto heard = instant(condition, {{"lastHeartbeatTime"}})) signs_.extend_span(*heard);
    const auto since = instant(condition, {{"lastTransitionTime"}});
    // The controller also sets "Unknown" for a node that has never reported. That is no alarm.
    if (text_in(condition, "type") != "Ready" || !since ||
        text_in(condition, "reason") == "NodeStatusNeverUpdated")
      continue;
    const std::string_view status = text_in(condition, "status");
    NodeReport report{*since, *since, 1,
                      status == "Unknown" ? NodeEvent::given_up
                      : status == "False" ? NodeEvent::not_ready
                                          : NodeEvent::ready};
    report.is_old = is_first;
    report.is_planned = is_leaving(node);
    report.boot_id = words(node, {{"status", "nodeInfo", "bootID"}});
    add(name, report);
    report.news = NodeEvent::leaves;
    if (text_in(condition, "message").contains("node is shutting down")) add(name, report);
  }
  if (is_full() || !reports_.contains(name)) return;
  signs_.in_zone(
      name, words(inside(node, {"metadata", "labels"}),
                  {{"topology.kubernetes.io/zone"}, {"failure-domain.beta.kubernetes.io/zone"}}));
}

void KubernetesReader::doubt_record() {
  const auto doubt = [&](std::string text, bool may_be_more) {
    log_.doubts.push_back({std::move(text), may_be_more, !may_be_more});
  };
  if (events_ == 0 && node_objects_ == static_cast<std::int64_t>(reports_.size()))
    doubt(
        "A list of nodes shows only their present state, and no alarm that has ended. Record "
        "the changes with kubectl get nodes -o json --watch.",
        true);
  if (counted_from_ns_ < kept_from_ns_ && kept_from_ns_ - kLongestAbsence.ns > counted_from_ns_)
    doubt(
        "Kubernetes keeps an event for an hour after its last repetition. Some counts begin "
        "much earlier, and the alarms of other nodes in that time are gone.",
        true);
  if (has_pods_not_ready_ && not_ready_events_ == 0 && node_objects_ == 0)
    doubt(
        "Events of pods say that a node was not ready, but no event of a node says so. Ask for "
        "all namespaces: kubectl get events -A -o json.",
        true);
}

SignCollector KubernetesReader::finish() {
  log_.form = events_ > 0 ? "events of Kubernetes" : "nodes of Kubernetes";
  log_.product = "kubernetes";
  doubt_record();
  ReportFindings findings;
  for (auto& [node, reports] : reports_)
    add_report_signs(node, std::move(reports), files_, signs_, findings);
  reports_.clear();
  const std::int64_t alarms = signs_.count(Sign::down) + signs_.count(Sign::flapped);
  if (alarms > 1 && events_ == not_ready_events_ && node_objects_ == 0) {
    log_.tells_ends = false;
    log_.doubts.push_back(
        {"All events have the reason NodeNotReady, so no alarm has an end. Ask for all events of "
         "nodes: --field-selector involvedObject.kind=Node.",
         false, true});
  } else if (findings.hides_restarts) {
    log_.doubts.push_back(
        {"Kubernetes counts some restarts or cordons without their times. They may be the cause of "
         "alarms that count as false.",
         false, true});
  }
  if (findings.early_returns > 0)
    log_.doubts.push_back(
        {"A node is ready again some seconds before it is given up, so its clock is behind. The "
         "lengths of its alarms are too short or not known.",
         false, false});
  if (findings.without_length > 0)
    log_.repairs.push_back({"alarms whose end the events do not tell", findings.without_length, 0});
  if (findings.own_words > 0)
    log_.repairs.push_back({"words of a node itself that it is not ready, which no timeout changes",
                            findings.own_words, 0});
  return std::move(signs_);
}

}  // namespace flatline::trace
