#pragma once
// Inspects a scenario's link rules and distributions, for the estimator of rare false alarms.

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Calls use(rule) for the default link and then for each entry of `links`. `Model` may be const.
template <typename Model, typename Use>
void for_each_rule(Model& model, const Use& use) {
  use(model.default_link);
  for (auto& rule : model.links) use(rule);
}

inline bool has_bursts(const world::LinkRule& rule) {
  return rule.loss && rule.loss->bursts;
}

/// The messages that the connections of a pair carry in one interval.
inline std::size_t messages_of_heartbeat(const protocol::PushSettings& push) {
  using protocol::Questions;
  return push.questions == Questions::mutual          ? 4
         : push.questions == Questions::from_monitors ? 2
                                                      : 1;
}

inline double mean_s(const random::Distribution& distribution) {
  return random::compile(distribution).value().mean_seconds();
}

}  // namespace flatline::rare
