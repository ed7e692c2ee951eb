// Reads the facts that a report needs from the stored scenario.json, for results without a plan.
#include "conclusion/table/stored_facts.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "base/text.hpp"
#include "results/json_members.hpp"

namespace flatline::conclusion {
namespace {

using results::Json, results::link_rules_in, results::member_of, results::seconds_of,
    results::text_of;

// The released defaults of `pull`. A stored scenario spells them out.
constexpr int kUsualFall = 3, kUsualRise = 2;

bool has_axis_of(const std::vector<results::Parameter>& parameters,
                 const std::set<std::string>& keys) {
  return std::ranges::any_of(parameters, [&](const results::Parameter& parameter) {
    return parameter.label.empty() && keys.contains(key_of_axis(parameter));
  });
}

PullKey pull_key(const Json& pull, const char* key,
                 const std::vector<results::Parameter>& parameters) {
  const double time = seconds_of(pull, key);
  PullKey out{std::nullopt, time > 0 ? exact_time(time) : text_of(pull, key)};
  for (std::size_t p = 0; p < parameters.size(); ++p) {
    const std::string& column = parameters[p].column;
    if (parameters[p].label.empty() && key_of_axis(parameters[p]) == key &&
        (!column.starts_with('/') || column.starts_with("/watch/pull/")))
      out.axis = p;
  }
  return out;
}

std::optional<Pulling> pulling_in(const Json& scenario,
                                  const std::vector<results::Parameter>& parameters) {
  const Json& pull = member_of(member_of(scenario, "watch"), "pull");
  if (!pull.is_object() || has_axis_of(parameters, {"watch", "pull"})) return std::nullopt;
  Pulling out{pull_key(pull, "interval", parameters), pull_key(pull, "timeout", parameters),
              pull_key(pull, "fall", parameters), pull_key(pull, "rise", parameters)};
  out.is_ping = out.fall.axis ? member_of(member_of(scenario, "sweep"),
                                          parameters[*out.fall.axis].column.c_str()) == Json{1}
                              : member_of(pull, "fall") == 1;
  out.is_counter_idle = !member_of(scenario, "detectors").empty() && !out.wait.axis &&
                        !out.fall.axis && !out.rise.axis && member_of(pull, "fall") == kUsualFall &&
                        member_of(pull, "rise") == kUsualRise;
  return out;
}

// "tcp" or "udp"; empty if the links differ.
std::string transport_in(const Json& scenario) {
  std::string usual = text_of(member_of(scenario, "link"), "transport");
  for (const Json* rule : link_rules_in(scenario)) {
    if (rule->contains("transport") && text_of(*rule, "transport") != usual) return "";
  }
  return usual;
}

bool loses_or_cuts(const Json& scenario, const std::vector<results::Parameter>& parameters) {
  for (const Json* rule : link_rules_in(scenario)) {
    const Json& loss = member_of(*rule, "loss");
    if ((!loss.is_null() && loss != 0) || member_of(member_of(*rule, "queue"), "buffer_bytes") > 0)
      return true;
  }
  const Json& faults = member_of(scenario, "faults");
  const auto is_cut = [](const Json& fault) { return fault.contains("partition"); };
  return std::ranges::any_of(faults, is_cut) || has_axis_of(parameters, {"loss"});
}

}  // namespace

Facts stored_facts(const std::string& scenario_text,
                   const std::vector<results::Parameter>& parameters) {
  Facts out;
  for (const results::Parameter& parameter : parameters) {
    const std::string key = parameter.label.empty() ? key_of_axis(parameter) : parameter.name;
    out.columns.push_back(
        {parameter, key,
         !parameter.is_time && !parameter.is_condition && !key.ends_with("threshold")});
  }
  const Json scenario = Json::parse(scenario_text, nullptr, false, true);
  if (!scenario.is_object()) return out;
  for (const Json& detector : member_of(scenario, "detectors"))
    out.names_pull = out.names_pull || text_of(detector, "label") == "pull";
  out.pull = pulling_in(scenario, parameters);
  if (const Json& most = member_of(scenario, "sample_nodes"); most.is_number_integer())
    out.sample_nodes = most.get<std::int64_t>();
  if (!scenario.contains("link") || has_axis_of(parameters, {"transport", "link", "links"}))
    return out;
  const std::string transport = transport_in(scenario);
  out.is_connected = transport == "tcp";
  for (const Json& way : member_of(scenario, "watch")) {
    if (text_of(way, "connection") == "each_check") out.is_connected = false;
    const double interval_s = seconds_of(way, "interval");
    if (out.is_connected && interval_s > 0) out.idle_interval_s = interval_s;
  }
  if (!loses_or_cuts(scenario, parameters)) return out;
  out.has_tcp = transport != "udp";
  out.has_udp = transport != "tcp";
  return out;
}

double rate_down_to(const std::string& text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) return kAbsent;
  const auto count = parse_number(std::string_view(text).substr(0, slash));
  const std::string period = text.substr(slash + 1);
  auto time = parse_duration(period);
  if (!time.ok()) time = parse_duration("1 " + period);
  return count.ok() && time.ok() && time.value().ns > 0 ? count.value() / time.value().seconds()
                                                        : kAbsent;
}

std::string key_of_axis(const results::Parameter& parameter) {
  const std::string key = parameter.column.substr(parameter.column.find_last_of('/') + 1);
  return parameter.is_time ? key.substr(0, key.size() - 2) : key;
}

}  // namespace flatline::conclusion
