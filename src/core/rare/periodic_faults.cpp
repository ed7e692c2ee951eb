#include "rare/periodic_faults.hpp"

#include <algorithm>

#include "flatline/world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/own_cuts.hpp"

namespace flatline::rare {
namespace {

bool is_constant(const random::Distribution* distribution) {
  return distribution == nullptr || distribution->family == random::Family::constant;
}

}  // namespace

std::size_t count_periodic_faults(const scenario::Scenario& steady) {
  const protocol::PushSettings& push = steady.push;
  const auto strikes_any = [](const world::FaultTarget& target, const std::vector<NodeId>& nodes) {
    return std::find_first_of(nodes.begin(), nodes.end(), target.nodes.begin(),
                              target.nodes.end()) != nodes.end();
  };
  std::size_t count = push.phase == protocol::Phase::synchronised ? 1 : 0;
  for (const auto& fault : list_of(steady.world.faults)) {
    const bool is_regular =
        fault.at || (fault.variation->between && is_constant(&*fault.variation->between) &&
                     is_constant(fault.length));
    if (!is_regular) continue;
    // Each node of a target has its own periodic schedule, so one fault can count twice.
    const bool strikes_both = fault.target != nullptr && strikes_any(*fault.target, push.to) &&
                              (push.to.size() > 1 || strikes_any(*fault.target, push.from));
    const bool cuts_monitors = cuts_each(steady.world.faults, fault.sides) && push.to.size() > 1 &&
                               strikes_any({fault.sides->a, {}}, push.to);
    count += strikes_both || cuts_monitors ? 2 : 1;
  }
  return count;
}

std::size_t count_periodic_links(const scenario::Scenario& steady) {
  const bool has_several_links =
      steady.push.most_monitors() > 1 || steady.push.asks || has_tcp(steady.world);
  const auto of_rule = [&](const world::LinkRule& rule) -> std::size_t {
    if (!rule.loss || !rule.loss->bursts || !rule.loss->bursts->laws) return 0;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    if (!is_constant(&bursts.laws->good) || !is_constant(&bursts.laws->bad)) return 0;
    return bursts.shared.empty() && has_several_links ? 2 : 1;
  };
  std::size_t count = of_rule(steady.world.default_link);
  for (const world::LinkRule& rule : steady.world.links) count += of_rule(rule);
  return count;
}

}  // namespace flatline::rare
