// Prepares a team's scenario for short runs: their warm-up, their cost, and the classes of members.
#include "rare/teams/team_world.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <tuple>
#include <variant>

#include "rare/groups.hpp"
#include "rare/node_kinds.hpp"
#include "world/link_rules.hpp"
#include "world/network.hpp"

namespace flatline::rare {
namespace {

using Watched = protocol::TeamSettings::Watched;

scenario::Scenario without_end(scenario::Scenario scenario) {
  constexpr std::int64_t kPaces = 50 * kLongestTrial;
  scenario.duration = std::min(scenario.push.interval, kLongestTime / 4 / kPaces) * kPaces;
  // With so many replications a tally has one batch, which is quickest to make.
  scenario.replications = qos::BatchPlan::kBatches;
  // The ordinary run checks the estimate, so the two must not share their draws.
  scenario.seed = random::rehash(scenario.seed);
  return scenario;
}

// One bad member, or one server among many clients, must not hide in a sample of all members. But
// each class needs trials of its own, so there may only be a few.
std::vector<std::size_t> classes_in(const TeamWorld& team) {
  constexpr std::size_t kMostClasses = 6;
  const world::Cluster& cluster = team.scenario.world.cluster;
  const std::vector<std::size_t> kinds = world::kinds_of_nodes(team.scenario.world);
  std::vector<bool> is_watched(cluster.size());
  for (const NodeId node : team.watched) is_watched[node.value] = true;
  std::vector<std::size_t> class_of(cluster.size());
  for (int traits = 3; traits > 0; --traits) {
    std::map<std::tuple<bool, std::size_t, std::string>, std::size_t> classes;
    for (const NodeId node : team.members) {
      const std::string name = cluster.name(node);
      const std::tuple key(bool{is_watched[node.value]}, traits > 1 ? kinds[node.value] : 0,
                           traits > 2 ? name.substr(0, name.find('/')) : "");
      class_of[node.value] = classes.emplace(key, classes.size()).first->second;
    }
    if (classes.size() <= kMostClasses) break;
  }
  return class_of;
}

}  // namespace

Family family_of(const scenario::Scenario& scenario) {
  const protocol::Protocol& watch = scenario.watch;
  if (scenario.push.gossips) return Family::exchange_gossip;
  if (std::holds_alternative<protocol::GossipSettings>(watch)) return Family::push_gossip;
  if (std::holds_alternative<protocol::RaftSettings>(watch)) return Family::raft;
  if (std::holds_alternative<protocol::VrrpSettings>(watch)) return Family::vrrp;
  // No tilt silences most connections of a holder and spares the rest.
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&watch))
    return lease->grantors.size() > 1 && world::has_tcp(scenario.world) ? Family::other
                                                                        : Family::lease;
  if (std::holds_alternative<protocol::SessionSettings>(watch)) return Family::session;
  if (const auto* quorum = std::get_if<protocol::QuorumSettings>(&watch))
    return quorum->product == protocol::QuorumSettings::Product::sentinel ? Family::sentinel
                                                                          : Family::other;
  // Copies load the links, so that one false alarm can cause others.
  if (const auto* controller = std::get_if<protocol::ControllerSettings>(&watch))
    return controller->copy ? Family::other : Family::controller;
  return std::holds_alternative<protocol::SwimSettings>(watch) ||
                 std::holds_alternative<protocol::MemberlistSettings>(watch)
             ? Family::probes
             : Family::other;
}

OpenEndedWorld::OpenEndedWorld(scenario::Scenario given)
    : scenario(without_end(std::move(given))), prepared(scenario, {}, SIZE_MAX / 2, false) {}

double judged_members(const scenario::Scenario& scenario, std::size_t settings) {
  // Fewer verdicts in a round save little beside the gossip itself, and make the rates noisier.
  constexpr double kVerdicts = 3000;
  const auto all = static_cast<double>(scenario.push.from.size());
  const double enough = kVerdicts / static_cast<double>(scenario.push.to.size() * settings + 1);
  return scenario.push.hearers.empty() && 2 * enough < all ? std::max(1.0, enough) : all;
}

std::vector<double> watch_sample(scenario::Scenario& scenario, std::size_t settings) {
  protocol::PushSettings& push = scenario.push;
  std::vector<double> weights(scenario.world.cluster.size(), 1);
  const auto all = static_cast<double>(push.from.size());
  const double share = push.gossips ? judged_members(scenario, settings) / all : 1;
  if (share == 1) return weights;
  std::vector<NodeId> sample;
  for (std::vector<NodeId> kind : kinds_of_watched(scenario)) {
    // The others hear of a seed sooner, so it would look too quiet.
    std::stable_partition(kind.begin(), kind.end(), [&](NodeId node) {
      return !std::ranges::contains(push.gossips->seeds, node);
    });
    const auto size = static_cast<double>(kind.size());
    const double count = std::max(1.0, std::round(share * size));
    kind.resize(static_cast<std::size_t>(count));
    for (const NodeId node : kind) weights[sample.emplace_back(node).value] = size / count;
  }
  for (const NodeId node : sample) weights[node.value] *= static_cast<double>(sample.size()) / all;
  push.from = std::move(sample);
  return weights;
}

TeamWorld::TeamWorld(const scenario::Scenario& given,
                     const std::vector<scenario::JudgedSetting>& judged)
    : scenario(given),
      settings(judged),
      members(given.push.to),
      rows(sim::rows_of(judged, sim::has_several_monitors(given.push))),
      family(family_of(given)),
      pace(given.push.interval),
      watched(given.push.from),
      weight_of(given.world.cluster.size(), 1) {
  if (given.team && given.team->whom() == Watched::some)
    std::erase_if(watched,
                  [&](NodeId node) { return !std::ranges::contains(given.team->watched, node); });
  class_of = classes_in(*this);
  forgets = !given.team &&
            std::ranges::all_of(judged, [&](const auto& one) { return can_forget(given, one); });
  // A mean of so many gaps is within a few per cent of that of a full window. The rest of the
  // noise makes a detector trip a little more often, so the estimate errs on the safe side.
  constexpr std::int64_t kMostSamples = 150, kOfTeam = 2, kOfGossip = 10;
  std::int64_t samples = 0;
  for (const scenario::JudgedSetting& one : judged)
    samples = std::max(samples, given.team ? 0 : detect::samples_wanted(*one.info, one.setting));
  const bool gossips = family == Family::push_gossip || family == Family::exchange_gossip;
  warm_up = pace * (std::min(samples, kMostSamples) * 3 / 2 + (gossips ? kOfGossip : kOfTeam));
  // Full exchanges spread suspicions after a partition, and the first comes only after an interval.
  if (const auto* memberlist = std::get_if<protocol::MemberlistSettings>(&given.watch)) {
    const auto size = static_cast<std::uint32_t>(members.size());
    warm_up += std::min(memberlist->push_pull_interval * protocol::push_pull_scale(size),
                        pace * kMostSamples);
  }
}

SequentialDraws TeamWorld::draws_of(std::uint32_t run) const {
  return SequentialDraws(random::StreamFactory(scenario.seed, run).stream("short runs"));
}

// Members probe each other in passes, and the place in a pass matters in a small team.
SimInstant TeamWorld::settled_at(SequentialDraws& draws) const {
  constexpr std::int64_t kMostPaces = 10;
  return SimInstant{} + warm_up +
         draws.within(pace * std::min<std::int64_t>(std::ssize(members), kMostPaces));
}

// The factors were measured on a core with 2 GHz.
double TeamWorld::work_of(const qos::Tally& tally) const {
  const auto size = static_cast<double>(members.size());
  const double judges = scenario.team ? 0 : static_cast<double>(settings.size());
  const double judged = judges > 0 ? static_cast<double>(watched.size()) : 0;
  const double of_start = 20'000 + size * (3000 + judged * (3000 + 200 * judges));
  const double of_message = world::has_tcp(scenario.world) ? 600 : 100;
  const double of_byte = 0.7 + (4 + judges) * judged / size;
  return of_start + of_message * static_cast<double>(tally.messages) +
         of_byte * static_cast<double>(tally.bytes);
}

double TeamWorld::watched_by(const sim::JudgedRow& row) const {
  const auto nodes = static_cast<double>(has_leader() ? 1 : watched.size());
  if (row.state != State::suspected && row.state != State::dead) return nodes;
  const bool has_roles = scenario.team && scenario.team->whom() == Watched::some;
  return nodes *
         static_cast<double>(members.size() - (has_roles ? scenario.team->watched.size() : 1));
}

bool TeamWorld::has_leader() const {
  return scenario.team &&
         (scenario.team->whom() == Watched::leader || scenario.team->whom() == Watched::holder);
}

bool TeamWorld::has_past() const {
  const auto* session = std::get_if<protocol::SessionSettings>(&scenario.watch);
  return has_leader() || (session != nullptr && session->servers.size() > 1);
}

bool TeamWorld::has_room_at(SimInstant start) const {
  return start.ns / pace.ns < kLongestTrial && start.ns < kLongestTime.ns / 16;
}

}  // namespace flatline::rare
