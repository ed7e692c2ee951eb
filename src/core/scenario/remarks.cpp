#include "scenario/remarks.hpp"

#include <algorithm>

#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::scenario {
namespace {

bool is_cut_off(const random::Distribution& distribution) {
  if (distribution.family == random::Family::mixture)
    return std::ranges::any_of(distribution.mixture,
                               [](const auto& part) { return is_cut_off(part.of); });
  if (distribution.family == random::Family::constant ||
      distribution.family == random::Family::empirical)
    return false;
  const Result<random::Sampler> sampler = random::compile(distribution);
  return sampler && sampler.value().max_ns() >= kLongestTime.ns;
}

bool has_cut_tail(const world::Model& model) {
  const auto of_link = [](const world::LinkRule& link) {
    return link.delay && is_cut_off(*link.delay);
  };
  const auto of_fault = [](const auto& fault) { return fault.length && is_cut_off(*fault.length); };
  const auto of_crash = [](const auto& crashes) { return is_cut_off(crashes.down); };
  return world::any_link_rule(model, of_link) ||
         std::ranges::any_of(world::list_of(model.faults), of_fault) ||
         std::ranges::any_of(model.faults.random_crashes, of_crash) ||
         (model.reconnect && is_cut_off(model.reconnect->takes));
}

// Only the detector of a monitor reads a wall clock, so the step of any other clock changes
// nothing.
std::string unread_clock_step(const Scenario& scenario) {
  const auto varies_clock = [](const Axis& axis) { return axis.name.ends_with("clock"); };
  const bool is_read =
      std::ranges::any_of(scenario.detectors, [](const auto& one) { return one.wall_clock; }) ||
      std::ranges::any_of(scenario.sweep.axes, varies_clock);
  for (const world::ClockStep& step : scenario.world.faults.clock_steps) {
    if (!is_read)
      return R"(The clock_step has no effect, because no detector has "clock": "wall".)";
    std::vector<NodeId> nodes = step.target.nodes;
    for (const world::Place& place : step.target.places)
      nodes.insert(nodes.end(), place.nodes.begin(), place.nodes.end());
    if (std::ranges::any_of(
            nodes, [&](NodeId node) { return std::ranges::contains(scenario.push.from, node); }))
      return "The clock_step has no effect on a sender's time stamps, because only a monitor's "
             "wall clock is simulated. For a sender that is behind, set the monitor's clock "
             "forward.";
  }
  return "";
}

// The remark comes only if the keys change nothing, whatever the axes choose.
std::string unused_redial(const Scenario& scenario) {
  const auto is_swept = [&](const char* key) {
    return std::ranges::any_of(scenario.sweep.axes, [&](const Axis& axis) {
      return axis.name.find(key) != std::string::npos;
    });
  };
  const world::Model& model = scenario.world;
  const auto has_key = [](const world::LinkRule& rule) {
    return rule.tcp && (rule.tcp->redial_after || rule.tcp->redial_least_age ||
                        rule.tcp->redial_pause || rule.tcp->redial_attempt);
  };
  if (!world::any_link_rule(model, has_key) && !is_swept("redial_")) return "";
  const std::string start = "The keys redial_* have no effect ";
  const auto is_over_udp = [&](const world::LinkRule& rule) {
    return has_key(rule) && rule.transport == world::Transport::udp;
  };
  if (!is_swept("transport") &&
      (!world::has_tcp(model) || std::ranges::any_of(model.links, is_over_udp)))
    return start + R"(over UDP. They need "transport": "tcp".)";
  const auto& asks = scenario.push.asks;
  if (asks && !is_swept("watch") && (asks->connected || asks->connects_anew() || !has_tcp(model)))
    return start + "with pull, only with push and in teams.";
  const bool has_quorum =
      std::holds_alternative<protocol::QuorumSettings>(scenario.watch) || is_swept("watch");
  const auto is_idle = [&](const world::LinkRule& rule) {
    return has_key(rule) && !rule.tcp->redial_after && !(has_quorum && rule.tcp->redial_least_age);
  };
  if (is_swept("redial_after") || (has_quorum && is_swept("redial_least_age"))) return "";
  const bool lacks = world::any_link_rule(model, is_idle) || !world::any_link_rule(model, has_key);
  return lacks ? start + R"(without redial_after in the same "tcp".)" : "";
}

std::string unused_questions(const Scenario& scenario) {
  const bool has_key =
      scenario.push.questions.value_or(protocol::Questions::none) != protocol::Questions::none;
  return has_key && !world::has_tcp(scenario.world)
             ? "Over UDP, the key questions loses no question. The protocol pull does."
             : "";
}

std::string fixed_heartbeats(const Scenario& scenario) {
  const auto* raft = std::get_if<protocol::RaftSettings>(&scenario.watch);
  if (raft == nullptr || raft->product != protocol::RaftSettings::Product::hashicorp) return "";
  const auto is_interval = [](const Axis& axis) { return axis.name.ends_with("interval"); };
  if (raft->beats_every() == raft->election_timeout / 10 &&
      std::ranges::none_of(scenario.sweep.axes, is_interval))
    return "";
  return "hashicorp/raft has no setting for heartbeat_interval: it is a tenth of the election "
         "timeout. The leader also sends every 50 to 100 ms (CommitTimeout), which is fixed here.";
}

// Users who wrote a fault "pause" take an axis of that name for its length.
std::string axis_of_guard(const Scenario& scenario) {
  if (scenario.world.faults.random_stalls.empty() ||
      !std::ranges::contains(scenario.sweep.axes, "pause", &Axis::name))
    return "";
  return "The axis pause is a setting of the detectors' guard. The length of a pause is "
         "pause_length.";
}

}  // namespace

std::vector<std::string> remarks_on_keys(const Scenario& scenario) {
  std::vector<std::string> all{unread_clock_step(scenario), unused_redial(scenario),
                               unused_questions(scenario), fixed_heartbeats(scenario),
                               axis_of_guard(scenario)};
  if (has_cut_tail(scenario.world))
    all.emplace_back("A distribution has so heavy a tail that it is cut off at 36 years.");
  if (scenario.evidence && !scenario.evidence->doubt.empty())
    all.push_back("Doubt about the record: " + scenario.evidence->doubt);
  std::erase(all, "");
  return all;
}

}  // namespace flatline::scenario
