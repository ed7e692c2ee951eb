// The faults, nodes and texts of a stored scenario.
#include <algorithm>

#include "base/rates.hpp"
#include "qos/fault_kinds.hpp"
#include "results/json_members.hpp"
#include "results/source.hpp"

namespace flatline::results {

namespace {

// The short name pause_length stands for the key "length".
bool sweeps_any(const Json& scenario, std::initializer_list<const char*> keys) {
  for (const auto& axis : member_of(scenario, "sweep").items()) {
    const std::string name = axis.key().substr(axis.key().find_last_of("./") + 1);
    for (const std::string prefix : {"", "pause_", "partition_", "crash_"}) {
      if (std::ranges::any_of(keys, [&](const char* key) { return name == prefix + key; }))
        return true;
    }
  }
  return false;
}

bool has_recorded_stalls(const Json& scenario) {
  const auto rules = link_rules_in(scenario);
  return std::ranges::any_of(rules, [](const Json* rule) {
    const Json& stretches = member_of(*rule, "stretches");
    return stretches.contains("sender_stalls") || stretches.contains("monitor_stalls");
  });
}

bool happens_once(const Json& fault) {
  return fault.contains("at") &&
         (!(seconds_of(fault, "every") > 0) || member_of(fault, "times") == 1);
}

void read_faults_of_kind(const Json& scenario, const qos::FaultFacts& kind, Source& out) {
  const std::string key(kind.key), one = kind.stored.one, many = kind.stored.many;
  OneOffs once{"", kind.cause_names(), true, {}};
  for (const Json& entry : member_of(scenario, "faults")) {
    const Json& fault = member_of(entry, kind.key);
    if (!fault.is_object()) continue;
    if (out.faults.empty() || out.faults.back() != many) out.faults.push_back(many);
    const std::string place =
        "/faults/" + std::to_string(&entry - &scenario["faults"][0]) + "/" + key;
    if (!happens_once(fault) || member_of(scenario, "sweep").contains(place + "/every") ||
        sweeps_any(scenario, {"times", "faults"})) {
      once.is_only_source = false;
      continue;
    }
    const double at = seconds_of(fault, "at");
    const char* length = fault.contains("length") ? "length" : "recover_after";
    once.spans.emplace_back(at, at + (fault.contains(length) ? seconds_of(fault, length) : 0));
  }
  if (once.spans.empty() || kind.cause_count == 0) return;
  const qos::Cause cause = kind.first_causes.front();
  // Links delay messages, a record of delays brings stalls, and clocks may drift.
  if (cause == qos::Cause::delay ||
      (cause == qos::Cause::sender_stall && has_recorded_stalls(scenario)) ||
      (cause == qos::Cause::clock && !member_of(scenario, "clocks").empty()))
    once.is_only_source = false;
  const bool moves = sweeps_any(scenario, {"at", "length", "recover_after"});
  once.name = once.spans.size() > 1
                  ? "the " + std::to_string(once.spans.size()) + " one-off " + many
              : moves ? "the one-off " + one
                      : "the " + one + " at " + span_said(once.spans.front().first);
  const auto is_open = [](const auto& span) { return !(span.second >= span.first); };
  if (moves || std::ranges::any_of(once.spans, is_open)) once.spans.clear();
  out.one_offs.push_back(std::move(once));
}

void read_world(const Json& scenario, Source& out) {
  for (const Json& group : member_of(scenario, "nodes")) {
    const Json& count = group.is_object() ? member_of(group, "count") : group;
    if (count.is_number()) out.nodes += count.get<double>();
  }
  for (const Json& target : member_of(scenario, "targets")) {
    if (target.is_string()) out.targets.push_back(target.get<std::string>());
  }
  for (const qos::FaultFacts& kind : qos::kFaultKinds) read_faults_of_kind(scenario, kind, out);
}

}  // namespace

Result<Source> read_source(const std::string& folder) {
  const Result<Manifest> manifest = read_manifest(folder);
  if (!manifest) return manifest.problems();
  const Result<std::string> scenario = read_text(folder + "/scenario.json");
  if (!scenario) return scenario.problems();
  return read_source(manifest.value(), scenario.value());
}

Result<Source> read_source(const Manifest& manifest, const std::string& scenario_text) {
  const Json scenario = Json::parse(scenario_text, nullptr, false, true);
  if (!scenario.is_object())
    return Problem{
        "scenario.json", 0, {}, "is not a JSON object", "a file that flatline wrote", {}};
  Source out = source_of(manifest, scenario_text);
  out.why = text_of(scenario, "why");
  out.expect = text_of(scenario, "expect");
  read_world(scenario, out);
  return out;
}

}  // namespace flatline::results
