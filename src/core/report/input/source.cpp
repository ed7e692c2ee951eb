#include "flatline/report/source.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "flatline/report/rates.hpp"
#include "report/adapter/json_members.hpp"

namespace flatline::report {
namespace {

Problem not_json(const std::string& file) {
  Problem problem;
  problem.file = file;
  problem.message = "is not a JSON object";
  problem.expected = "a file that flatline wrote";
  return problem;
}

struct FaultWords {
  const char* key;
  std::string one, many;
  std::vector<std::string> causes;
};

const std::vector<FaultWords>& fault_words() {
  static const std::vector<FaultWords> kFaults{
      {"stall", "stall", "stalls", {"sender_stall", "monitor_stall", "host_stall"}},
      {"partition", "partition", "partitions", {"partition"}},
      {"crash", "crash", "crashes", {"restart"}},
      {"hold_up", "hold-up", "hold-ups", {"hold_up"}},
      {"overload", "overload", "overloads", {"overload"}},
      {"route_change", "route change", "route changes", {"delay"}},
      {"clock_step", "clock step", "clock steps", {"clock"}},
      {"gray_failure", "gray failure", "gray failures", {}}};
  return kFaults;
}

// Whether an axis may move a fault in time, or change its length.
bool moves_faults(const Json& scenario) {
  for (const auto& axis : member_of(scenario, "sweep").items()) {
    const std::string& name = axis.key();
    const std::string last = name.substr(name.find_last_of("./") + 1);
    if (last == "at" || last == "length" || last == "recover_after" || last == "faults")
      return true;
  }
  return false;
}

bool happens_once(const Json& fault) {
  return fault.contains("at") &&
         (!(seconds_of(fault, "every") > 0) || member_of(fault, "times") == 1);
}

void read_faults_of_kind(const Json& scenario, const FaultWords& kind, Source& out) {
  OneOffs once{"", kind.causes, true, {}};
  for (const Json& entry : member_of(scenario, "faults")) {
    const Json& fault = member_of(entry, kind.key);
    if (!fault.is_object()) continue;
    if (out.faults.empty() || out.faults.back() != kind.many) out.faults.push_back(kind.many);
    if (!happens_once(fault)) {
      once.is_only_source = false;
      continue;
    }
    const double at = seconds_of(fault, "at");
    const char* length = fault.contains("length") ? "length" : "recover_after";
    once.spans.emplace_back(at, at + (fault.contains(length) ? seconds_of(fault, length) : 0));
  }
  if (once.spans.empty() || kind.causes.empty()) return;
  // Links delay messages, a record of delays brings stalls, and clocks may drift.
  if (kind.causes.front() == "delay" ||
      (kind.one == "stall" && out.scenario.find("_stalls\"") != std::string::npos) ||
      (kind.causes.front() == "clock" && !member_of(scenario, "clocks").empty()))
    once.is_only_source = false;
  const bool moves = moves_faults(scenario);
  once.name = once.spans.size() > 1
                  ? "the " + std::to_string(once.spans.size()) + " scripted " + kind.many
              : moves ? "the scripted " + kind.one
                      : "the " + kind.one + " at " + span_said(once.spans.front().first);
  const auto is_open = [](const auto& span) { return !(span.second >= span.first); };
  if (moves || std::any_of(once.spans.begin(), once.spans.end(), is_open)) once.spans.clear();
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
  for (const FaultWords& kind : fault_words()) read_faults_of_kind(scenario, kind, out);
}

}  // namespace

Result<Source> read_source(const std::string& folder) {
  const Result<results::Manifest> manifest = results::read_manifest(folder);
  if (!manifest) return manifest.problems();
  const Result<std::string> scenario = results::read_file(folder + "/scenario.json");
  if (!scenario) return scenario.problems();
  return read_source(manifest.value(), scenario.value());
}

Result<Source> read_source(const results::Manifest& manifest, const std::string& scenario_text) {
  const Json scenario = Json::parse(scenario_text, nullptr, false, true);
  if (!scenario.is_object()) return not_json("scenario.json");
  Source out;
  out.name = manifest.name;
  out.why = text_of(scenario, "why");
  out.expect = text_of(scenario, "expect");
  out.command = manifest.command;
  out.version = manifest.version;
  out.duration = manifest.duration;
  out.seed = std::to_string(manifest.seed);
  out.replications = manifest.replications;
  out.scenario_sha256 = manifest.scenario_sha256;
  out.digest = manifest.digest;
  out.complete = manifest.complete;
  out.has_detection = manifest.has_detection();
  out.earlier = manifest.edition < results::kEdition;
  out.scenario = scenario_text;
  out.replayed = manifest.engine == "replay";
  out.conditions = manifest.conditions;
  out.product = manifest.product;
  read_world(scenario, out);
  out.facts = {{"flatline version", manifest.version}};
  if (!out.replayed) out.facts.emplace_back("Seed", out.seed);
  out.facts.emplace_back("Duration", manifest.duration);
  if (!out.replayed) {
    out.facts.emplace_back("Replications", std::to_string(manifest.replications));
  }
  const std::string type = manifest.build_type.empty() ? "" : ", " + manifest.build_type;
  out.facts.insert(out.facts.end(), {{"Engine", manifest.engine},
                                     {"Rows", std::to_string(manifest.rows)},
                                     {"Digest of the rows", manifest.digest},
                                     {"Compiler", manifest.compiler + type}});
  return out;
}

}  // namespace flatline::report
