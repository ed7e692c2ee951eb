#include "conclusion/table/plan_facts.hpp"

#include <algorithm>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "scenario/connected.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {

namespace {

std::optional<Pulling> pulling_of(const sweep::Plan& plan,
                                  const std::vector<sweep::ParameterColumn>& columns) {
  const auto pull = sweep::only_pull(plan);
  if (!pull) return std::nullopt;
  const auto key = [&](const char* name, std::string text) {
    PullKey out{std::nullopt, std::move(text)};
    for (std::size_t p = 0; p < columns.size(); ++p) {
      if (columns[p].axis != nullptr && columns[p].axis->sets_in_pull(name)) out.axis = p;
    }
    return out;
  };
  const auto sets_kind = [](const sweep::ParameterColumn& one) {
    return one.axis != nullptr &&
           (one.axis->key() == "connection" || one.axis->key() == "transport");
  };
  return Pulling{key("interval", exact_time(pull->interval.seconds())),
                 key("timeout", exact_time(pull->asks.timeout.seconds())),
                 key("fall", std::to_string(pull->fall)),
                 key("rise", std::to_string(pull->rise)),
                 sweep::summary_of(plan).has_only_pings,
                 sweep::is_counter_idle(plan),
                 pull->asks.connected && std::ranges::none_of(columns, sets_kind)};
}

// It equals no value of a table if the scenario has none at this place.
GridValue value_at_place(const scenario::Node& root, const std::string& place) {
  const scenario::Node* const node = scenario::node_at(root, place);
  if (node == nullptr) return {};
  if (const auto time = parse_duration(node->text)) return {node->text, time.value().seconds(), ""};
  const auto number = parse_number(node->text);
  return {node->text, number ? number.value() : kAbsent, ""};
}

double stated_interval_s(const scenario::Node& root) {
  const std::string& protocol = root.find("watch")->members.front().name;
  const scenario::Key* const key = scenario::tuned_key(protocol, Tunes::interval);
  return key == nullptr
             ? kAbsent
             : value_at_place(root, "/watch/" + protocol + "/" + std::string(key->name)).number;
}

}  // namespace

Facts facts_of(const sweep::Plan& plan) {
  const Result<scenario::Node> written =
      scenario::parse_node(scenario::resolved_json(plan.base), "");
  const sweep::PlanSummary& all = sweep::summary_of(plan);
  const std::vector<sweep::ParameterColumn> columns = sweep::parameters_of(plan);
  Facts out;
  out.is_planned = true;
  // The setting of a fitted scenario is only an example.
  out.has_current = all.is_swept && plan.base.has_current.value_or(!plan.base.evidence);
  bool sweeps_transport = false;
  for (const sweep::ParameterColumn& column : columns) {
    const sweep::PlacedAxis* axis = column.axis;
    const std::string key = axis != nullptr ? axis->key() : column.name;
    out.columns.push_back({{column.heading(), column.label, column.name, column.is_time, false,
                            axis != nullptr && !axis->is_setting},
                           key,
                           column.is_count});
    if (written && axis != nullptr && axis->is_setting) {
      const std::vector<std::string>& places = axis->places_in(0);
      out.columns.back().today =
          value_at_place(written.value(), (places.empty() ? axis->places : places).front());
    }
    sweeps_transport = sweeps_transport || key == "transport";
  }
  if (written && all.entries.all.empty()) out.own_interval_s = stated_interval_s(written.value());
  out.is_run = !all.is_swept;
  out.pull = pulling_of(plan, columns);
  out.names_pull = std::ranges::any_of(
      plan.judges, [](const auto& judge) { return !judge.by_protocol && judge.label == "pull"; });
  out.has_roles = all.has_roles;
  out.misses_gray_failures = all.misses_gray_failures && !all.detects_gray_failures;
  out.two_holders = all.two_holders;
  out.lost_majority = all.lost_majority;
  out.entries = all.entries;
  out.is_connected = all.has_only_connections;
  if (!all.has_roles && !scenario::connects_anew(plan.base))
    out.idle_interval_s = plan.base.push.interval.seconds();
  out.idles_over_udp = all.has_udp && !all.has_tcp;
  if (all.loses_or_cuts && !sweeps_transport) {
    out.has_tcp = all.has_tcp;
    out.has_udp = all.has_udp;
  }
  if (std::ranges::any_of(all.samples, [](const auto& one) { return one.first < one.second; }))
    out.sample_nodes = plan.base.sample_nodes;
  out.fewest_nodes = static_cast<double>(*all.nodes.begin());
  if (plan.base.evidence) {
    out.rarest = plan.base.evidence->rarest_per_hour / 3600;
    out.recorded_interval_s = plan.base.push.interval.seconds();
  }
  if (plan.base.evidence && plan.base.evidence->longest_silence)
    out.longest_silence_s = plan.base.evidence->longest_silence->seconds();
  if (plan.base.down_to)
    out.down_to = scenario::parse_down_to(*plan.base.down_to).value() * kOnceAMonth;
  return out;
}

results::Source source_of(const sweep::Plan& plan, const results::Manifest& manifest) {
  results::Source source = results::source_of(manifest, plan.resolved);
  source.why = plan.base.why;
  source.expect = plan.base.expect;
  for (const scenario::Target& target : plan.base.targets) source.targets.push_back(target.text);
  source.nodes = static_cast<double>(*summary_of(plan).nodes.rbegin());
  return source;
}

}  // namespace flatline::conclusion
