// Turns the faults that name the leader into faults of the members that lead at their times.
#include "sim/leader_faults.hpp"

#include <algorithm>
#include <span>

#include "sim/event/event_engine.hpp"
#include "world/fault_list.hpp"
#include "world/late_faults.hpp"

namespace flatline::sim {
namespace {

using ListedFault = world::FaultIn<world::Faults>;
using Leaders = std::map<Duration, NodeId>;

bool strikes_leader(const world::Faults& faults, world::FaultKind kind) {
  return std::ranges::any_of(list_of(faults), [&](const auto& fault) {
    return fault.kind == kind && fault.names_leader();
  });
}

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
  if (strikes_leader(faults, world::FaultKind::partition))
    faults.scheduled_partitions.push_back({{all, all}, kLongestTime, seconds(1)});
  if (strikes_leader(faults, world::FaultKind::overload))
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

// The faults at other times than those of `leaders` never begin.
scenario::Scenario aimed_at(const Leaders& leaders, scenario::Scenario scenario) {
  for (const Unaimed& one : put_off(scenario)) {
    if (const auto leader = leaders.find(*one.fault.at); leader != leaders.end())
      one.aim_at(leader->second);
  }
  return scenario;
}

std::optional<NodeId> victim_at(const Leaders& leaders, Duration at) {
  const auto leader = leaders.find(at);
  return leader == leaders.end() ? std::nullopt : std::optional(leader->second);
}

// A run that is only asked who leads.
class LeaderRun {
 public:
  LeaderRun(scenario::Scenario scenario, Duration warm_up, std::uint32_t replication)
      : scenario_(std::move(scenario)),
        world_(scenario_, warm_up),
        stage_(world_, {}, replication) {}

  [[nodiscard]] Stage& stage() { return stage_; }
  /// Who leads now, or has led last.
  [[nodiscard]] std::optional<NodeId> leader() const {
    return engine_ ? engine_->ledger().last_leader() : std::nullopt;
  }
  std::optional<NodeId> leader_before(Duration at, const std::atomic<bool>* stop) {
    if (!engine_) {
      engine_ = std::make_unique<EventEngine>(stage_, coupled(scenario_, {stage_.replication}),
                                              stage_.end, tally_, Judging::together, nullptr);
    }
    engine_->advance(SimInstant{} + at, stop, nullptr);
    return leader();
  }

 private:
  scenario::Scenario scenario_;
  PreparedWorld world_;
  Stage stage_;
  qos::Tally tally_ = stage_.make_tally();
  std::unique_ptr<EventEngine> engine_;
};

// The faults of a run in which one member is the victim at all `times`.
struct OneVictim {
  OneVictim(scenario::Scenario aimed, const Stage& stage)
      : scenario(std::move(aimed)),
        truth(scenario.world, stage.streams, stage.world->warm_up(), stage.end) {}

  scenario::Scenario scenario;
  world::Truth truth;
};

// Adds guesses for the first of `times` to the leaders that are known for all earlier faults.
Leaders with_guesses(Leaders known, std::span<const Duration> times, const PreparedWorld& world,
                     std::uint32_t replication, const std::atomic<bool>* stop) {
  if (times.empty()) return known;
  const world::Faults& faults = world.scenario().world.faults;
  const bool has_crashes = strikes_leader(faults, world::FaultKind::crash);
  world::LateFaults late{{},
                         {},
                         has_crashes,
                         has_crashes || strikes_leader(faults, world::FaultKind::stall),
                         strikes_leader(faults, world::FaultKind::partition)};
  std::map<std::optional<NodeId>, OneVictim> truths;
  std::map<std::size_t, std::optional<NodeId>> victims{{0, std::nullopt}};  // by period
  LeaderRun run(aimed_at(known, world.scenario()), world.warm_up(), replication);
  for (const Duration at : times) late.starts.push_back(SimInstant{} + at);
  late.truth_of = [&](std::size_t period) -> const world::Truth& {
    const std::optional<NodeId> victim = victims.try_emplace(period, run.leader()).first->second;
    if (!truths.contains(victim)) {
      Leaders all = known;
      for (const Duration at : victim ? times : times.first(0)) all[at] = *victim;
      truths.try_emplace(victim, aimed_at(all, world.scenario()), run.stage());
    }
    return truths.at(victim).truth;
  };
  late.attach_to(run.stage().truth);
  Leaders out = known;
  for (std::size_t i = 0; i < times.size(); ++i) {
    const std::optional<NodeId> leader = run.leader_before(times[i], stop);
    if (leader) out[times[i]] = *leader;
    if (victims.try_emplace(i + 1, leader).first->second != leader) break;
  }
  return out;
}

}  // namespace

std::unique_ptr<const AimedWorld> aim_at_leaders(const PreparedWorld& world,
                                                 std::uint32_t replication,
                                                 const std::atomic<bool>* stop) {
  const std::vector<Duration> times = leader_fault_times(world.scenario());
  if (times.empty()) return nullptr;
  Leaders leaders;
  // The last victim needs no guess. Where guesses soon fail, few are made.
  std::size_t reach = times.size();
  for (std::span<const Duration> left = times; !left.empty() && (stop == nullptr || !*stop);) {
    const Leaders guesses = with_guesses(leaders, left.first(std::min(reach, left.size() - 1)),
                                         world, replication, stop);
    LeaderRun run(aimed_at(guesses, world.scenario()), world.warm_up(), replication);
    reach = 0;
    for (bool is_right = true; is_right && !left.empty(); left = left.subspan(1)) {
      const std::optional<NodeId> leader = run.leader_before(left.front(), stop);
      if (leader) leaders[left.front()] = *leader;
      is_right = leader == victim_at(guesses, left.front());
      reach += 2;
    }
  }
  auto out = std::make_unique<AimedWorld>(
      AimedWorld{aimed_at(leaders, world.scenario()), std::nullopt, leaders});
  out->prepared.emplace(out->scenario, world.warm_up(), world.mistakes(), world.times_detection());
  return out;
}

double runs_to_aim(const scenario::Scenario& scenario) {
  double runs = 0;
  for (const Duration at : leader_fault_times(scenario))
    runs += at.seconds() / scenario.duration.seconds();
  // The guesses leave out overloads, so they fail whenever one unseats the leader.
  return strikes_leader(scenario.world.faults, world::FaultKind::overload) ? runs
                                                                           : std::min(runs, 2.0);
}

std::optional<Duration> fault_before_any_leader(const scenario::Scenario& scenario,
                                                Duration warm_up) {
  const std::vector<Duration> times = leader_fault_times(scenario);
  if (times.empty()) return std::nullopt;
  for (std::uint32_t replication = 0; replication < scenario.replications; ++replication) {
    LeaderRun run(aimed_at({}, scenario), warm_up, replication);
    for (Duration until = scenario.push.interval;
         !run.leader_before(std::min(until, times.front()), nullptr); until = until * 2) {
      if (until >= times.front()) return times.front();
    }
  }
  return std::nullopt;
}

}  // namespace flatline::sim
