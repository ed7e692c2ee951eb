// Counts the voters that each crash of a scenario leaves.
#include "scenario/lost_majority.hpp"

#include <algorithm>
#include <set>

#include "base/text.hpp"

namespace flatline::scenario {
namespace {

struct Electorate {
  std::vector<NodeId> voters, replaceable;
  const char* name = "";
  Duration wait{};  // No failover begins sooner after a crash.
  std::size_t needed = voters.size() / 2 + 1;
  bool is_refilled = false;  // A replica takes the place of a voter that has crashed.

  [[nodiscard]] std::string after(const std::string& crash, const std::set<NodeId>& down) const {
    const auto is_down = [&](NodeId node) { return down.contains(node); };
    const auto left =
        voters.size() - static_cast<std::size_t>(std::ranges::count_if(voters, is_down));
    if (left >= needed || std::ranges::none_of(replaceable, is_down)) return "";
    return "The " + std::string(2 * left > voters.size() ? "quorum" : "majority") +
           " is lost: " + crash + " leaves " + std::to_string(left) + " of " +
           std::to_string(voters.size()) + " " + name + ", and a failover needs " +
           std::to_string(needed) + ".";
  }
};

std::optional<Electorate> electorate_of(const protocol::Protocol& watch) {
  using Product = protocol::QuorumSettings::Product;
  if (const auto* raft = std::get_if<protocol::RaftSettings>(&watch))
    return Electorate{raft->members, raft->members, "members", raft->election_timeout};
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&watch))
    return Electorate{lease->grantors, lease->holders, "grantors", lease->ttl};
  const auto* quorum = std::get_if<protocol::QuorumSettings>(&watch);
  if (quorum == nullptr || quorum->product == Product::orleans) return std::nullopt;
  const bool is_cluster = quorum->product == Product::redis_cluster;
  Electorate out{quorum->monitors, quorum->of, is_cluster ? "masters" : "sentinels",
                 quorum->patience()};
  out.needed = std::max<std::size_t>(out.needed, quorum->votes_needed());
  out.is_refilled = is_cluster;
  return out;
}

// A crash of the leader takes one more member, unless a later crash may name the same one.
std::set<NodeId> down_at(Duration at, const world::Faults& faults, const Electorate& electorate) {
  std::set<NodeId> down;
  std::set<Duration> of_leader;
  const auto lasts = [&](const world::ScheduledCrash& crash) {
    return crash.at <= at && (!electorate.is_refilled || crash.at + electorate.wait > at) &&
           (!crash.recover_after || crash.at + *crash.recover_after > at + electorate.wait);
  };
  Duration last_named{-1};
  for (const world::ScheduledCrash& crash : faults.scheduled_crashes) {
    if (!lasts(crash)) continue;
    if (crash.leader != world::Side::none) {
      of_leader.insert(crash.at);
    } else {
      down.insert(crash.node);
      last_named = std::max(last_named, crash.at);
    }
  }
  auto more = std::distance(of_leader.upper_bound(last_named), of_leader.end());
  for (const NodeId node : electorate.replaceable)
    more -= more > 0 && down.insert(node).second ? 1 : 0;
  return down;
}

}  // namespace

std::string lost_majority(const Scenario& scenario) {
  const std::optional<Electorate> electorate = electorate_of(scenario.watch);
  if (!electorate) return "";
  const world::Faults& faults = scenario.world.faults;
  std::string found = electorate->after("a single crash", {electorate->replaceable.front()});
  for (const world::RandomCrashes& fault : faults.random_crashes) {
    for (const world::Place& place : fault.target.places) {
      if (found.empty())
        found =
            electorate->after("a crash of " + place.name, {place.nodes.begin(), place.nodes.end()});
    }
  }
  std::set<Duration> times;
  for (const world::ScheduledCrash& crash : faults.scheduled_crashes) times.insert(crash.at);
  for (const Duration at : times) {
    if (found.empty())
      found = electorate->after("the crash at " + format_duration(at),
                                down_at(at, faults, *electorate));
  }
  return found;
}

}  // namespace flatline::scenario
