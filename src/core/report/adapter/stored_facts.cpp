#include "report/input/facts.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "flatline/base/text.hpp"
#include "report/adapter/json_members.hpp"

namespace flatline::report {
namespace {

// The defaults of protocol::PullSettings. A stored scenario spells them out.
constexpr int kUsualFall = 3, kUsualRise = 2;

// "/link/loss" and "interval_s" give "loss" and "interval".
std::string key_of_axis(const Parameter& parameter) {
  const std::string key = parameter.column.substr(parameter.column.find_last_of('/') + 1);
  return parameter.is_time ? key.substr(0, key.size() - 2) : key;
}

bool has_axis_of(const std::vector<Parameter>& parameters, const std::set<std::string>& keys) {
  return std::any_of(parameters.begin(), parameters.end(), [&](const Parameter& parameter) {
    return parameter.label.empty() && keys.contains(key_of_axis(parameter));
  });
}

PullKey pull_key(const Json& pull, const char* key, const std::vector<Parameter>& parameters) {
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

std::optional<Pulling> pulling_in(const Json& scenario, const std::vector<Parameter>& parameters) {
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

std::vector<const Json*> link_rules_in(const Json& scenario) {
  std::vector<const Json*> out{&member_of(scenario, "link")};
  for (const Json& rule : member_of(scenario, "links")) out.push_back(&rule);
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

bool loses_or_cuts(const Json& scenario, const std::vector<Parameter>& parameters) {
  for (const Json* rule : link_rules_in(scenario)) {
    const Json& loss = member_of(*rule, "loss");
    if ((!loss.is_null() && loss != 0) || member_of(member_of(*rule, "queue"), "buffer_bytes") > 0)
      return true;
  }
  const Json& faults = member_of(scenario, "faults");
  const auto is_cut = [](const Json& fault) { return fault.contains("partition"); };
  return std::any_of(faults.begin(), faults.end(), is_cut) || has_axis_of(parameters, {"loss"});
}

std::string transport_said(const std::string& transport) {
  if (transport == "udp") return "The links use UDP. For TCP, simulate with --set transport=tcp.";
  if (transport == "tcp") return "The links use TCP, which sends lost messages again.";
  return R"(The links use TCP or UDP, as "link" and "links" say.)";
}

}  // namespace

std::string Situation::worded(std::string text) const {
  if (!disconnects) return text;
  for (const auto& [usual, own] :
       {std::pair<std::string_view, std::string_view>{"false alarm", "disconnect"},
        {"False alarm", "Disconnect"},
        {"is called dead", "is disconnected"}}) {
    for (std::size_t at = text.find(usual); at != std::string::npos; at = text.find(usual, at))
      text.replace(at, usual.size(), own);
  }
  return text;
}

Situation situation_in(const std::string& scenario_text, const std::vector<Parameter>& parameters) {
  const Json scenario = Json::parse(scenario_text, nullptr, false, true);
  Situation out;
  if (!scenario.is_object()) return out;
  for (const Json& detector : member_of(scenario, "detectors"))
    out.names_pull = out.names_pull || text_of(detector, "label") == "pull";
  out.pull = pulling_in(scenario, parameters);
  out.sample_nodes = text_of(scenario, "sample_nodes");
  if (!scenario.contains("link") || has_axis_of(parameters, {"transport", "link", "links"}))
    return out;
  const std::string transport = transport_in(scenario);
  // Who judges the answers by a detector of their own closes the connection, too.
  out.disconnects =
      transport == "tcp" && out.pull && (out.pull->is_ping || out.pull->is_counter_idle);
  if (loses_or_cuts(scenario, parameters)) out.transport = transport_said(transport);
  return out;
}

bool may_be_counter(std::string_view kind, std::string_view label) {
  return kind == "health_check" && label == "pull";
}

}  // namespace flatline::report
