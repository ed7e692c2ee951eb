// Remarks on keys of connections that any scenario accepts, although only some can use them.
#pragma once

#include <algorithm>
#include <string>

#include "flatline/scenario/scenario.hpp"
#include "world/link_rules.hpp"

namespace flatline::scenario {

/// A sentence on keys redial_* that change nothing, whatever the axes choose. Else empty.
inline std::string unused_redial(const Scenario& scenario) {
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

/// The same on the key `questions`.
inline std::string unused_questions(const Scenario& scenario) {
  const bool has_key =
      scenario.push.questions.value_or(protocol::Questions::none) != protocol::Questions::none;
  return has_key && !world::has_tcp(scenario.world)
             ? "Over UDP, the key questions loses no question. The protocol pull does."
             : "";
}

}  // namespace flatline::scenario
