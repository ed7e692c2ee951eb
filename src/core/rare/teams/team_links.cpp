// Tabulates the loss and delay of a team's links, and decides which of them can cause false alarms.
#include "rare/teams/team_links.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "rare/model_queries.hpp"
#include "world/network.hpp"

namespace flatline::rare {

TeamLinks::TeamLinks(const TeamWorld& team) : kind_of_(world::kinds_of_nodes(team.scenario.world)) {
  kinds_ = *std::ranges::max_element(kind_of_) + 1;
  std::vector<std::vector<NodeId>> examples(kinds_);
  for (const NodeId node : team.members) examples[kind_of_[node.value]].push_back(node);
  const world::LinkTable table(team.scenario.world);
  std::map<std::tuple<const void*, double, const void*, bool>, std::size_t> places;
  place_of_.resize(kinds_ * kinds_);
  for (std::size_t way = 0; way < place_of_.size(); ++way) {
    const std::vector<NodeId>&from = examples[way / kinds_], &to = examples[way % kinds_];
    if (from.empty() || to.empty() || from.front() == to.back()) continue;
    const world::LinkLaw given = table.law(from.front(), to.back());
    // Only links with equal tables share an entry, so no result depends on an address.
    const std::tuple key(static_cast<const void*>(&given.delay.table()), given.loss,
                         given.bursts ? &given.bursts->bad.table() : nullptr,
                         given.draws_each_delay() && given.order == world::Order::any);
    const auto [place, is_new] = places.emplace(key, links_.size());
    if (is_new || given.bursts) add(team, given);
    place_of_[way] = given.bursts ? links_.size() - 1 : place->second;
  }
  std::ranges::sort(late_after_);
  for (Link& link : links_) {
    for (const Duration late : late_after_) link.delays.add(link.delays.above(late));
  }
}

void TeamLinks::add(const TeamWorld& team, const world::LinkLaw& given) {
  // Delays matter if they add a tenth to the loss. Rarer ones than kNever cannot meet often enough.
  constexpr double kOfLoss = 0.1, kNever = 1e-9;
  Link& link = links_.emplace_back(Link{given.bursts ? given.bursts->law.loss_good : given.loss,
                                        given.bursts, false, Tails(given.delay)});
  link.has_brief_contacts = given.bursts && given.bursts->law.shared.empty() &&
                            meets_at_random(team.family) && team.members.size() > 3 &&
                            given.transport != world::Transport::tcp;
  has_brief_contacts_ = has_brief_contacts_ || link.has_brief_contacts;
  loses_ = loses_ || link.loss > 0 || link.has_brief_contacts || given.queue.buffer_bytes > 0;
  // Far apart, a slight delay is enough to miss the wait for an answer. Some protocols wait for
  // none.
  loses_ = loses_ || (may_ask(team.family) && given.shift >= team.pace / 4 &&
                      given.delay.min_ns() < given.delay.max_ns());
  const bool keeps_order = !given.draws_each_delay() || given.order == world::Order::fifo;
  const auto occurs = [&](Duration late) { return link.delays.above(late).share > kNever; };
  if (given.correlation_time.ns > 0 && occurs(team.pace / 4)) lasting_delay_ = kLongestTime;
  for (Duration late = team.pace; keeps_order && late < kLongestTime / 4 && occurs(late);
       late += late / 2)
    lasting_delay_ = std::max(lasting_delay_, late + late / 2);
  for (const Duration late : {team.pace / 4, team.pace, team.pace * 4}) {
    const double share = link.delays.above(late).share;
    if (share > std::max(kNever, kOfLoss * link.loss) && !std::ranges::contains(late_after_, late))
      late_after_.push_back(late);
  }
}

bool has_too_many_kinds(const scenario::Scenario& scenario) {
  return std::ranges::any_of(world::kinds_of_nodes(scenario.world),
                             [](auto kind) { return kind >= TeamLinks::kMostKinds; });
}

scenario::Scenario without_bursts(scenario::Scenario scenario) {
  // A link over TCP sends again only if it can lose.
  static constexpr double kHardlyEver = 1e-15;
  for_each_rule(scenario.world, [](world::LinkRule& rule) {
    if (has_bursts(rule))
      rule.loss = world::Loss{std::max(kHardlyEver, rule.loss->bursts->loss_good), {}};
  });
  return scenario;
}

}  // namespace flatline::rare
