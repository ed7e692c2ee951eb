// Turns the faults that name the leader into faults of the members that lead at their times.
#include "sim/leader_faults.hpp"

#include <algorithm>

#include "flatline/world/fault_list.hpp"
#include "sim/event/event_engine.hpp"

namespace flatline::sim {
namespace {

using ListedFault = world::FaultIn<world::Faults>;

std::vector<Duration> leader_fault_times(const scenario::Scenario& scenario) {
  std::vector<Duration> times;
  if (!scenario.team) return times;
  for (const auto& fault : list_of(scenario.world.faults)) {
    if (!fault.names_leader()) continue;
    for (std::int64_t i = 0; i < fault.repeat->count(scenario.duration - *fault.at); ++i)
      times.push_back(*fault.at + fault.repeat->every * i);
  }
  std::ranges::sort(times);
  times.erase(std::unique(times.begin(), times.end()), times.end());
  return times;
}

// Gives each repetition an entry of its own, because each may strike another member.
void split_repetitions(world::Faults& faults, Duration duration) {
  std::vector<ListedFault> all = list_of(faults);
  for (std::size_t f = 0; f < all.size(); ++f) {
    if (!all[f].names_leader()) continue;
    if (all[f].repeat->count(duration - *all[f].at) > 1) {
      all[f].duplicate();
      all = list_of(faults);
      ListedFault& rest = all[f + 1];
      rest.at = *rest.set_time += rest.repeat->every;
      if (rest.repeat->times > 0) --rest.repeat->times;
      if (rest.target != nullptr) rest.target->stream += '+';
    }
    *all[f].repeat = {};
  }
}

// A fault that is put off for ever, until its victim is known.
struct Unaimed {
  ListedFault fault;
  world::Side side = world::Side::none;

  void aim_at(NodeId leader) const {
    if (fault.node != nullptr) *fault.node = leader;
    std::vector<NodeId>* own = fault.target != nullptr ? &fault.target->nodes : fault.together;
    if (fault.sides != nullptr) {
      own = side == world::Side::a ? &fault.sides->a : &fault.sides->b;
      std::vector<NodeId>& other = side == world::Side::a ? fault.sides->b : fault.sides->a;
      if (other == std::vector{leader}) return;
      std::erase(other, leader);
    }
    if (own != nullptr) {
      own->pop_back();
      std::erase(*own, leader);
      own->push_back(leader);
    }
    *fault.set_time = *fault.at;
  }
};

std::vector<Unaimed> put_off(scenario::Scenario& scenario) {
  world::Faults& faults = scenario.world.faults;
  split_repetitions(faults, scenario.duration);
  // A link takes other draws if it is ever cut or overloaded. Faults that never begin make that so
  // for all links, or the choice of a victim would change the past that led to it.
  const std::vector<NodeId>& all = scenario.team->members;
  const auto is_aimed = [&](world::FaultKind kind) {
    return std::ranges::any_of(list_of(faults), [&](const ListedFault& fault) {
      return fault.kind == kind && fault.names_leader();
    });
  };
  if (is_aimed(world::FaultKind::partition))
    faults.scheduled_partitions.push_back({{all, all}, kLongestTime, seconds(1)});
  if (is_aimed(world::FaultKind::overload))
    faults.overloads.push_back(
        {{all, "overload/"},
         {kLongestTime, {}, {}, {}, random::Distribution::constant(seconds(1))}});
  std::vector<Unaimed> out;
  for (const ListedFault& fault : list_of(faults)) {
    if (!fault.names_leader()) continue;
    out.push_back({fault, std::exchange(*fault.leader, world::Side::none)});
    *fault.set_time = kLongestTime;
  }
  return out;
}

// Who leads just before `at`, or has led last. With `is_any_enough`, the first leader ends the run.
std::optional<NodeId> leader_by(const PreparedWorld& world, std::uint32_t replication, Duration at,
                                bool is_any_enough, const std::atomic<bool>* stop) {
  Stage stage(world, {}, replication);
  qos::Tally tally = stage.make_tally();
  EventEngine engine(stage, coupled(world.scenario(), {replication}), stage.end, tally,
                     Judging::together, nullptr);
  for (Duration until = is_any_enough ? world.scenario().push.interval : at;; until = until * 2) {
    engine.advance(SimInstant{} + std::min(until, at), stop, nullptr);
    const std::optional<NodeId> leader = engine.ledger().last_leader();
    if (leader || until >= at) return leader;
  }
}

}  // namespace

std::unique_ptr<const AimedWorld> aim_at_leaders(const PreparedWorld& world,
                                                 std::uint32_t replication,
                                                 const std::atomic<bool>* stop) {
  const std::vector<Duration> times = leader_fault_times(world.scenario());
  if (times.empty()) return nullptr;
  auto out = std::make_unique<AimedWorld>(AimedWorld{world.scenario()});
  const std::vector<Unaimed> faults = put_off(out->scenario);
  for (const Duration at : times) {
    const auto leader = leader_by({out->scenario, world.warm_up()}, replication, at, false, stop);
    if (!leader) continue;
    out->leaders[at] = *leader;
    for (const Unaimed& one : faults) {
      if (one.fault.at == at) one.aim_at(*leader);
    }
  }
  out->prepared.emplace(out->scenario, world.warm_up(), world.mistakes(), world.times_detection());
  return out;
}

double runs_to_aim(const scenario::Scenario& scenario) {
  double runs = 0;
  for (const Duration at : leader_fault_times(scenario))
    runs += at.seconds() / scenario.duration.seconds();
  return runs;
}

std::optional<Duration> fault_before_any_leader(const scenario::Scenario& scenario,
                                                Duration warm_up) {
  const std::vector<Duration> times = leader_fault_times(scenario);
  if (times.empty()) return std::nullopt;
  scenario::Scenario spared = scenario;
  put_off(spared);
  const PreparedWorld world(spared, warm_up);
  for (std::uint32_t replication = 0; replication < scenario.replications; ++replication) {
    if (!leader_by(world, replication, times.front(), true, nullptr)) return times.front();
  }
  return std::nullopt;
}

}  // namespace flatline::sim
