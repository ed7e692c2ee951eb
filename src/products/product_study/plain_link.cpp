// Tells whether a scenario is simple enough for the closed formulas of the module `oracle`.
#include "product_study/plain_link.hpp"

#include <algorithm>

#include "world/fault_list.hpp"

namespace flatline::study {
namespace {

// Gray failures leave the heartbeats alone.
bool has_faults(const world::Faults& faults) {
  return std::ranges::any_of(list_of(faults), [](const auto& fault) {
    return fault.kind != world::FaultKind::gray_failure;
  });
}

}  // namespace

std::optional<oracle::DelayLaw> law_of(const random::Distribution& law) {
  using random::Family;
  const double value = law.value.seconds(), plus = law.plus.seconds();
  switch (law.family) {
    case Family::constant:
      return oracle::DelayLaw::constant(value + plus);
    case Family::exponential:
      return oracle::DelayLaw::exponential(value).shifted(plus);
    case Family::lognormal:
      return oracle::DelayLaw::lognormal(value, law.shape).shifted(plus);
    case Family::gamma:
      return oracle::DelayLaw::gamma(law.shape, value).shifted(plus);
    case Family::uniform:
      return oracle::DelayLaw::uniform(value, law.second.seconds()).shifted(plus);
    default:
      return std::nullopt;
  }
}

bool has_plain_links(const scenario::Scenario& scenario) {
  const world::LinkRule& link = scenario.world.default_link;
  const bool is_plain = link.delay && !link.stretches && !link.queue &&
                        link.duplicate.value_or(0) == 0 &&
                        link.correlation_time.value_or(Duration{}).ns == 0 &&
                        link.transport.value_or(world::Transport::udp) == world::Transport::udp &&
                        link.order.value_or(world::Order::any) == world::Order::any;
  return is_plain && scenario.world.links.empty() && !scenario.world.zones &&
         scenario.world.clocks.empty();
}

bool has_plain_heartbeats(const scenario::Scenario& scenario) {
  const protocol::PushSettings& push = scenario.push;
  return has_plain_links(scenario) && !has_faults(scenario.world.faults) && !scenario.team &&
         !push.asks && !push.gossips && push.jitter_of == protocol::JitterOf::none &&
         push.to.size() == 1;
}

}  // namespace flatline::study
