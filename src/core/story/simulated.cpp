// Says what was simulated, so that the reader of a page needs no JSON.
//
// A sentence is built from pieces, and each value is a piece of its own. The worlds of a sweep then
// give sentences that differ only in some pieces, and those become lists: "lose 1 % or 5 %".

#include <algorithm>
#include <set>

#include "base/evenly.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "random/kept_laws.hpp"
#include "report/text/text.hpp"
#include "story/story.hpp"
#include "story/words.hpp"
#include "sweep/axes.hpp"
#include "world/own_cuts.hpp"

namespace flatline::story {
namespace {

// Fixed words and values take turns, and the first piece is fixed.
using Pieces = std::vector<std::string>;

void append(Pieces& pieces, const Pieces& more) {
  if (pieces.size() % 2 == 1) pieces.emplace_back();
  pieces.insert(pieces.end(), more.begin(), more.end());
}

std::string exactly(Duration time) {
  return exact_time(time.seconds(), 4);
}

std::string format_percent(double share) {
  return share == 0 ? "nothing" : format_number(100 * share, 3) + " %";
}

std::string format_length(const random::Distribution& length) {
  using random::Family;
  const Duration least = length.value + length.plus;
  if (length.family == Family::constant) return exactly(least);
  if (length.family == Family::uniform)
    return exactly(least) + " to " + exactly(length.second + length.plus);
  if (length.family == Family::exponential) return exactly(least) + " on average";
  if (length.family == Family::lognormal) return "about " + exactly(least);
  const Result<random::Sampler> sampler = random::compile(length);
  if (length.family == Family::mixture)
    return round_time(sampler.value().mean_seconds()) + " on average";
  const Duration median{sampler.value()(std::uint64_t{1} << 63U)};
  return "about " + round_time(median.seconds());
}

// The 99th percentile, because the tail causes the false alarms.
std::string format_tail(const random::Distribution& length) {
  const random::Sampler sampler = random::compile(length).value();
  const Duration low{sampler(UINT64_MAX / 100)}, high{sampler(UINT64_MAX / 100 * 99)};
  return round_time(std::max(low, high).seconds());
}

// Who watches whom. There is one call for each protocol.
struct WatchWords {
  const scenario::Scenario& scenario;

  [[nodiscard]] std::string who(const std::vector<NodeId>& nodes) const {
    return format_nodes(scenario, nodes);
  }
  [[nodiscard]] static std::string verb(const std::vector<NodeId>& nodes, const std::string& verb) {
    return " " + verb + (nodes.size() == 1 ? "s " : " ");
  }
  [[nodiscard]] Pieces members(const std::string& words) const {
    return {"", who(scenario.push.from), " " + words + " every ", exactly(scenario.push.interval)};
  }

  Pieces operator()(const protocol::PushSettings& /*unset*/) const {
    const protocol::PushSettings& push = scenario.push;
    if (push.from == push.to) return members("send each other a heartbeat");
    return {"",           who(push.from), verb(push.from, "send") + "a heartbeat to ",
            who(push.to), " every ",      exactly(push.interval)};
  }
  Pieces operator()(const protocol::PullSettings& pull) const {
    Pieces out{"",           who(pull.from), verb(pull.from, pull.fall == 1 ? "ping" : "check"),
               who(pull.to), " every ",      exactly(pull.interval)};
    if (pull.asks.timeout.ns > 0)
      append(out,
             {" and" + verb(pull.from, "wait"), exactly(pull.asks.timeout), " for the answer"});
    return out;
  }
  Pieces operator()(const protocol::AllToAllSettings& /*all*/) const {
    return members("send each other a heartbeat");
  }
  Pieces operator()(const protocol::RingSettings& ring) const {
    Pieces out = members("in a ring send a heartbeat");
    append(out, {" to the next ", std::to_string(ring.successors)});
    return out;
  }
  Pieces operator()(const protocol::TreeSettings& tree) const {
    Pieces out = members("send a heartbeat");
    append(out, {" within groups of ", std::to_string(tree.group), " and between their leaders"});
    return out;
  }
  Pieces operator()(const protocol::GossipSettings& gossip) const {
    Pieces out = members("gossip");
    if (gossip.fail_after)
      append(out, {" and mark a member dead after ", exactly(*gossip.fail_after), " without news"});
    return out;
  }
  Pieces operator()(const protocol::SwimSettings& swim) const {
    Pieces out = members("probe each other with SWIM");
    if (swim.suspicion && swim.suspicion->ns > 0)
      append(out, {" and call a suspect dead after ", exactly(*swim.suspicion)});
    return out;
  }
  Pieces operator()(const protocol::MemberlistSettings& /*list*/) const {
    return members("probe each other with memberlist");
  }
  Pieces operator()(const protocol::RaftSettings& raft) const {
    return {"",
            who(raft.members),
            " elect a leader with Raft, with a heartbeat every ",
            exactly(raft.beats_every()),
            " and an election timeout of ",
            exactly(raft.election_timeout)};
  }
  Pieces operator()(const protocol::LeaseSettings& lease) const {
    return {"",
            who(lease.holders),
            verb(lease.holders, "ask"),
            who(lease.grantors),
            " for a lease of ",
            exactly(lease.ttl),
            ", which the holder renews every ",
            exactly(lease.pace())};
  }
  Pieces operator()(const protocol::SessionSettings& session) const {
    return {"",
            who(session.watched),
            verb(session.watched, "keep") + "a session with ",
            who(session.servers),
            ", which expires after ",
            exactly(session.timeout)};
  }
  Pieces operator()(const protocol::QuorumSettings& quorum) const {
    return {"",
            who(quorum.monitors),
            verb(quorum.monitors, "ping"),
            quorum.monitors == quorum.of ? "each other" : who(quorum.of),
            " with a timeout of ",
            exactly(quorum.patience()),
            ", and a verdict needs ",
            std::to_string(quorum.votes_needed()),
            " of their votes"};
  }
  Pieces operator()(const protocol::ControllerSettings& controller) const {
    return {"",
            who(controller.watched),
            verb(controller.watched, "report") + "to ",
            who(controller.controller),
            " every ",
            exactly(controller.interval),
            ", with a grace period of ",
            exactly(controller.grace)};
  }
  Pieces operator()(const protocol::VrrpSettings& /*vrrp*/) const {
    return members("choose a master with VRRP, which sends an advertisement");
  }
  Pieces operator()(const protocol::TotemSettings& totem) const {
    return {"", who(totem.members), " pass a token around a ring, with a timeout of ",
            exactly(totem.token_timeout())};
  }
};

Pieces watch_pieces(const scenario::Scenario& scenario) {
  Pieces out = std::visit(WatchWords{scenario}, scenario.watch);
  const std::string runs =
      scenario.replications > 1 ? std::to_string(scenario.replications) + " runs of " : "";
  append(out, {", for " + runs, span_said(scenario.duration.seconds()), "."});
  return out;
}

Pieces loss_pieces(const world::Loss& loss) {
  if (!loss.bursts) return {"", format_percent(loss.probability)};
  const auto& bursts = *loss.bursts;
  Pieces out;
  if (bursts.loss_good > 0) out = {"", format_percent(bursts.loss_good), ", but "};
  append(out, {"", format_percent(bursts.loss_bad), " in bursts of ",
               bursts.laws ? format_length(bursts.laws->bad) : exactly(bursts.bad_mean), " (with ",
               bursts.laws ? format_length(bursts.laws->good) : exactly(bursts.good_mean),
               " between them)"});
  return out;
}

double mean_delay_of(const world::LinkRule& rule) {
  return rule.delay ? random::compile(*rule.delay).value().mean_seconds() : 0;
}

// What an entry of "links" changes.
Pieces entry_pieces(const scenario::Scenario& scenario, const world::LinkRule& rule) {
  const auto who = [&](const std::vector<NodeId>& nodes) {
    return nodes.empty() ? "any node" : format_nodes(scenario, nodes);
  };
  std::vector<Pieces> changes;
  if (rule.transport)
    changes.push_back({"use ", rule.transport == world::Transport::tcp ? "TCP" : "UDP"});
  if (rule.loss) append(changes.emplace_back(Pieces{"lose "}), loss_pieces(*rule.loss));
  if (rule.delay && rule.both_ways)
    changes.push_back({"have a round trip of about ", round_time(2 * mean_delay_of(rule))});
  if (rule.delay && !rule.both_ways) changes.push_back({"take ", format_length(*rule.delay)});
  if (rule.queue) changes.push_back({"have a queue"});
  Pieces out{rule.both_ways ? ". Between " : ". From ", who(rule.from),
             rule.both_ways ? " and " : " to ", who(rule.to), ", they "};
  for (std::size_t c = 0; c < changes.size(); ++c) {
    append(out, {c == 0 ? "" : c + 1 == changes.size() ? " and " : ", "});
    append(out, changes[c]);
  }
  return changes.empty() ? Pieces() : out;
}

double mean_loss_of(const world::LinkRule& rule) {
  if (!rule.loss || !rule.loss->bursts) return rule.loss ? rule.loss->probability : 0;
  const auto& bursts = *rule.loss->bursts;
  const double good_s = bursts.good_mean.seconds(), bad_s = bursts.bad_mean.seconds();
  return good_s + bad_s > 0
             ? (bursts.loss_good * good_s + bursts.loss_bad * bad_s) / (good_s + bad_s)
             : bursts.loss_bad;
}

// Of many entries, those that lose most and the slowest decide.
Pieces other_links(const scenario::Scenario& scenario) {
  constexpr std::size_t kMostEntries = 4;
  const std::vector<world::LinkRule>& all = scenario.world.links;
  std::set<std::size_t> named;
  for (const auto badness : {mean_loss_of, mean_delay_of}) {
    std::vector<std::pair<double, std::size_t>> ranked;
    ranked.reserve(all.size());
    for (const world::LinkRule& rule : all) ranked.emplace_back(-badness(rule), ranked.size());
    std::ranges::sort(ranked);
    if (all.size() > kMostEntries) ranked.resize(kMostEntries / 2);
    for (const auto& [rank, entry] : ranked) {
      if (rank < 0 || all.size() <= kMostEntries) named.insert(entry);
    }
  }
  Pieces out;
  for (const std::size_t entry : named) append(out, entry_pieces(scenario, all[entry]));
  if (named.size() < all.size())
    append(out, {". The scenario has ", std::to_string(all.size()), " entries of links in all"});
  return out;
}

Pieces link_pieces(const scenario::Scenario& scenario) {
  const world::Model& model = scenario.world;
  const world::LinkRule& link = model.default_link;
  Pieces out{model.links.empty() ? "Links use " : "By default, links use ",
             link.transport == world::Transport::tcp ? "TCP" : "UDP", ", lose "};
  append(out, loss_pieces(link.loss.value_or(world::Loss{})));
  const auto delay = link.delay.value_or(random::Distribution::constant(world::kDefaultDelay));
  append(out, {" and take ", model.zones ? "as long as their zones need" : format_length(delay)});
  if (link.queue && link.queue->bytes_per_second > 0) append(out, {", behind a queue"});
  append(out, other_links(scenario));
  append(out, {model.clocks.empty() ? "." : ". Clocks are not exact."});
  return out;
}

// A crash of a group or a rack is one entry for each of its nodes.
bool is_same_crash(const world::ScheduledCrash& a, const world::ScheduledCrash& b) {
  return std::tie(a.at, a.recover_after, a.repeat.every, a.repeat.times) ==
         std::tie(b.at, b.recover_after, b.repeat.every, b.repeat.times);
}

// REQUIRES: the fault is a crash at a set time.
const world::ScheduledCrash& crash_of(const world::Faults& faults,
                                      const world::FaultIn<const world::Faults>& fault) {
  return *std::ranges::find_if(faults.scheduled_crashes, [&](const world::ScheduledCrash& crash) {
    return &crash.node == fault.node;
  });
}

// A stall of several places at set times has an entry for each.
bool is_same_stall(const world::ScheduledStall& a, const world::ScheduledStall& b) {
  return a.whole_host && b.whole_host &&
         std::tie(a.at, a.repeat.every, a.repeat.times) ==
             std::tie(b.at, b.repeat.every, b.repeat.times) &&
         format_length(world::lengths_of(a)) == format_length(world::lengths_of(b));
}

// REQUIRES: the fault is a stall at a set time.
const world::ScheduledStall& stall_of(const world::Faults& faults,
                                      const world::FaultIn<const world::Faults>& fault) {
  return *std::ranges::find(faults.scheduled_stalls, fault.together,
                            [](const world::ScheduledStall& one) { return &one.nodes; });
}

std::string format_targets(const scenario::Scenario& scenario,
                           const world::FaultIn<const world::Faults>& fault) {
  const auto by_role = [&](std::vector<NodeId> nodes, world::Side side = world::Side::a) {
    if (*fault.leader == side) nodes.back() = kTheLeader;
    return nodes;
  };
  if (fault.node != nullptr) {
    const world::ScheduledCrash& own = crash_of(scenario.world.faults, fault);
    std::vector<NodeId> nodes;
    for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes) {
      if (is_same_crash(crash, own))
        nodes.push_back(crash.leader == world::Side::none ? crash.node : kTheLeader);
    }
    return " of " + format_nodes(scenario, nodes);
  }
  if (fault.together != nullptr) {
    const auto places =
        std::ranges::count_if(scenario.world.faults.scheduled_stalls, [&](const auto& one) {
          return is_same_stall(one, stall_of(scenario.world.faults, fault));
        });
    return (places > 1 ? " of each of " + std::to_string(places) + " places such as " : " of ") +
           format_nodes(scenario, by_role(*fault.together));
  }
  if (fault.sides != nullptr) {
    const bool is_each = world::cuts_each(scenario.world.faults, fault.sides);
    return " " +
           format_sides(scenario, by_role(fault.sides->a),
                        {{}, by_role(fault.sides->b, world::Side::b), fault.sides->direction}) +
           (is_each ? ", each node by itself," : "");
  }
  const world::FaultTarget& target = *fault.target;
  std::vector<std::string> parts;
  if (!target.nodes.empty())
    parts.push_back((target.nodes.size() > 1 ? "each of " : "") +
                    format_nodes(scenario, by_role(target.nodes)));
  constexpr std::size_t kMostPlaces = 3;
  std::vector<std::string> places;
  places.reserve(target.places.size());
  for (const world::Place& place : target.places) places.push_back(place.name);
  if (places.size() > kMostPlaces)
    places = {report::plural(places.size(), "place") + " such as " + places.front()};
  if (!places.empty())
    parts.push_back((target.places.size() > 1 ? "each of " : "") + joined(places, " and "));
  return " of " + joined(parts, " and ");
}

// How long the node stays down, for a crash from which it returns.
std::string format_down_time(const world::Faults& faults,
                             const world::FaultIn<const world::Faults>& fault) {
  if (fault.node != nullptr) {
    const std::optional<Duration> down = crash_of(faults, fault).recover_after;
    return down ? exactly(*down) : "";
  }
  for (const world::RandomCrashes& crashes : faults.random_crashes) {
    if (&crashes.target == fault.target) return format_length(crashes.down);
  }
  return "";
}

// The size of a fault that is not its length.
Pieces size_pieces(const world::Faults& faults, const world::FaultIn<const world::Faults>& fault) {
  for (const world::ClockStep& step : faults.clock_steps) {
    if (&step.target == fault.target)
      return {step.by.ns < 0 ? ", back by " : ", forward by ",
              exactly(std::max(step.by, -step.by))};
  }
  for (const world::RouteChange& change : faults.route_changes) {
    if (&change.sides == fault.sides) return {", which adds ", format_length(change.extra)};
  }
  for (const world::Overload& overload : faults.overloads) {
    if (&overload.target == fault.target)
      return {", which falls behind by ", readable_time(overload.growth), " a second"};
  }
  return {};
}

Pieces fault_pieces(const scenario::Scenario& scenario) {
  constexpr std::size_t kMostFaults = 5;
  auto faults = world::list_of(scenario.world.faults);
  std::erase_if(faults, [](const auto& fault) { return fault.is_timing_only; });
  if (faults.empty()) return {};
  // list_of() begins with the crashes at set times, in their order.
  const std::vector<world::ScheduledCrash>& crashes = scenario.world.faults.scheduled_crashes;
  std::size_t kept = 0;
  for (std::size_t f = 0; f < faults.size(); ++f) {
    if (f == 0 || f >= crashes.size() || !is_same_crash(crashes[f - 1], crashes[f]))
      faults[kept++] = faults[f];
  }
  faults.resize(kept);
  const auto repeats = std::ranges::unique(faults, [&](const auto& a, const auto& b) {
    return a.together != nullptr && b.together != nullptr &&
           is_same_stall(stall_of(scenario.world.faults, a), stall_of(scenario.world.faults, b));
  });
  faults.erase(repeats.begin(), repeats.end());
  std::stable_sort(faults.begin(), faults.end(), [](const auto& a, const auto& b) {
    return a.at.value_or(kLongestTime) < b.at.value_or(kLongestTime);
  });
  Pieces out{"Faults: "};
  for (std::size_t f = 0; f < std::min(faults.size(), kMostFaults); ++f) {
    const auto& fault = faults[f];
    const std::string kind = facts_of_kind(fault.kind).noun.one;
    append(out, {(f > 0 ? "; a" : "a") + std::string(kind.starts_with('o') ? "n " : " ") + kind,
                 format_targets(scenario, fault)});
    if (fault.at) {
      append(out, {" at ", report::clock_time(fault.at->seconds(), scenario.duration.seconds())});
      if (fault.repeat->every.ns > 0) append(out, {" and every ", exactly(fault.repeat->every)});
      if (fault.repeat->every.ns > 0 && fault.repeat->times > 0)
        append(out, {" (", std::to_string(fault.repeat->times), " times)"});
    } else if (fault.variation->between) {
      append(out, {" after gaps of ", format_length(*fault.variation->between)});
    } else {
      append(out, {" about every ", exactly(*fault.mean_time_between)});
    }
    const std::string length = fault.set_length != nullptr ? exactly(*fault.set_length)
                               : fault.length != nullptr
                                   ? format_length(*fault.length)
                                   : format_down_time(scenario.world.faults, fault);
    const bool has_own = fault.has_own_lengths && fault.together->size() > 1;
    if (!length.empty())
      append(out, {has_own ? ", each for its own length of " : ", for ", length});
    if (fault.length != nullptr && fault.length->family == random::Family::lognormal)
      append(out, {" (1 in 100 is over ", format_tail(*fault.length), ")"});
    append(out, size_pieces(scenario.world.faults, fault));
  }
  if (faults.size() > kMostFaults)
    append(out, {"; and " + std::to_string(faults.size() - kMostFaults) + " more"});
  append(out, {"."});
  return out;
}

std::string format_alternatives(std::vector<std::string> values) {
  constexpr std::size_t kMostListed = 5;
  if (values.size() <= kMostListed) return joined(values, " or ");
  return values[0] + ", " + values[1] + " ... " + values.back();
}

// Worlds with the same fixed words share a sentence.
std::string merged_sentences(const std::vector<sweep::World>& worlds,
                             Pieces (*pieces_of)(const scenario::Scenario&)) {
  constexpr std::size_t kMostSentences = 4;
  std::vector<std::vector<std::vector<std::string>>> sentences;
  for (const sweep::World& world : worlds) {
    const Pieces pieces = pieces_of(world.scenario);
    auto sentence = std::find_if(sentences.begin(), sentences.end(), [&](const auto& known) {
      bool is_same = known.size() == pieces.size();
      for (std::size_t i = 0; is_same && i < pieces.size(); i += 2)
        is_same = known[i].front() == pieces[i];
      return is_same;
    });
    if (sentence == sentences.end()) sentence = sentences.emplace(sentences.end(), pieces.size());
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      if (!std::ranges::contains((*sentence)[i], pieces[i])) (*sentence)[i].push_back(pieces[i]);
    }
  }
  std::string out;
  for (std::size_t s = 0; s < std::min(sentences.size(), kMostSentences); ++s) {
    if (s > 0) out += sentences[s].empty() ? " Or: no faults." : out.empty() ? "" : " Or: ";
    for (const std::vector<std::string>& values : sentences[s]) out += format_alternatives(values);
  }
  return sentences.size() > kMostSentences ? out + " There are further variants." : out;
}

}  // namespace

std::vector<std::string> simulated_in(const std::vector<sweep::World>& worlds) {
  const random::KeptLaws kept;
  std::vector<std::string> lines{merged_sentences(worlds, watch_pieces) + " " +
                                 merged_sentences(worlds, link_pieces)};
  if (std::string faults = merged_sentences(worlds, fault_pieces); !faults.empty())
    lines.push_back(std::move(faults));
  return lines;
}

std::vector<std::string> simulated_in(const sweep::Plan& plan) {
  constexpr std::size_t kMostWorlds = 100;
  std::vector<sweep::World> worlds;
  for (const std::size_t w : evenly(plan.worlds.size(), kMostWorlds)) {
    sweep::World world = plan.world(w);
    const std::vector<sweep::Cell> cells = std::exchange(world.cells, {});
    const bool is_shared = !cells.front().values.empty();
    // The first and the last cell tell whether a shared world has both pings and checks.
    for (const sweep::Cell* cell : {&cells.front(), &cells.back()}) {
      take_values_of(*cell, plan, world);
      worlds.push_back(world);
      if (!is_shared) break;
      // The waits of pings on a connection share it too, and are too many to name.
      auto& pull = std::get<protocol::PullSettings>(worlds.back().scenario.watch);
      if (pull.asks.connected) pull.asks.timeout = {};
    }
  }
  std::vector<std::string> lines = simulated_in(worlds);
  if (plan.worlds.size() > kMostWorlds) lines.back() += " The sweep may have further values.";
  return lines;
}

}  // namespace flatline::story
