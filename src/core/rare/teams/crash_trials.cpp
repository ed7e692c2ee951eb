// Crashes members of a team on purpose. In a calm cluster that tells how long the team waits. Amid
// the scenario's faults it gives detection times where the ordinary run has too few crashes.

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "base/budgets.hpp"
#include "random/kept_laws.hpp"
#include "rare/episodes.hpp"
#include "rare/model_queries.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "rare/teams/team_faults.hpp"
#include "scenario/small_cluster.hpp"
#include "sim/short_run.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

// A calm team that has not elected a leader or noticed a crash after so many paces never will.
constexpr std::int64_t kMostPaces = 5000;
// In crashes. With few more than kCrashesForBound, the upper bound is just the slowest crash. So
// the trials continue beyond kEnough, up to kMost, while their work is below
// budget::kCheapCrashesNs, or below budget::kPatientCrashesNs if a verdict waits for the bound.
constexpr std::uint32_t kEnough = 450, kMost = 2000;

// Members that crash together.
struct Victims {
  std::vector<NodeId> nodes;
  double weight = 0;
  bool is_timing_only = false;
  bool with_leader = false;  // whoever that is
};

// The crashes that the scenario's faults name. Without any, each watched member crashes alone.
std::vector<Victims> crash_plan(const TeamWorld& team, const world::Faults& faults) {
  std::vector<Victims> plan;
  const auto add = [&](Victims one) {
    std::erase_if(one.nodes,
                  [&](NodeId node) { return !std::ranges::contains(team.members, node); });
    const auto is_watched = [&](NodeId node) { return std::ranges::contains(team.watched, node); };
    if ((one.with_leader || std::ranges::any_of(one.nodes, is_watched)) &&
        one.nodes.size() < team.members.size())
      plan.push_back(std::move(one));
  };
  for (const world::RandomCrashes& fault : faults.random_crashes) {
    const world::Process process =
        world::random_process(fault.mean_time_between, fault.variation, fault.down);
    const double in_run = team.scenario.duration.seconds() / std::max(process.mean_gap_s, 1e-9);
    for (const NodeId node : fault.target.nodes) add({{node}, in_run, fault.is_timing_only});
    for (const world::Place& place : fault.target.places) add({place.nodes, in_run});
  }
  std::map<Duration, std::vector<NodeId>> by_instant;
  std::set<Duration> of_leader;
  for (const world::ScheduledCrash& fault : faults.scheduled_crashes) {
    std::vector<NodeId>& nodes = by_instant[fault.at];
    if (fault.leader != world::Side::none) {
      of_leader.insert(fault.at);
    } else if (!std::ranges::contains(nodes, fault.node)) {
      nodes.push_back(fault.node);
    }
  }
  for (const auto& [at, nodes] : by_instant) add({nodes, 1, false, of_leader.contains(at)});
  for (std::size_t i = 0, n = plan.empty() ? team.watched.size() : 0; i < n; ++i)
    plan.push_back({{team.watched[i]}, 1});
  return plan;
}

// A large team takes long to warm up, and hardly notices that one member in twenty is down. So the
// crashes that a product has only for timing share an experiment, and so do fewer of the single
// crashes of some hundred members. In a ring they would be one event, and a controller would make
// them wait for each other.
std::size_t victims_at_once(const TeamWorld& team, const std::vector<Victims>& plan) {
  constexpr std::size_t kOneIn = 20, kOneInLarge = 50, kLarge = 200;
  if (team.has_leader() || std::holds_alternative<protocol::TotemSettings>(team.scenario.watch))
    return 1;
  if (std::ranges::all_of(plan, &Victims::is_timing_only))
    return std::max<std::size_t>(1, plan.size() / kOneIn);
  const bool are_apart =
      plan.size() >= kLarge &&
      !std::holds_alternative<protocol::ControllerSettings>(team.scenario.watch) &&
      !world::has_shared_queue(team.scenario.world) &&
      std::ranges::all_of(plan, [](const Victims& one) { return one.nodes.size() == 1; });
  return are_apart ? std::min(plan.size(), team.watched.size()) / kOneInLarge + 1 : 1;
}

// Runs from `now` on until each of the `open` rows has detected all victims, or until `limit`. It
// leaves the rows that have not, and returns the instant of the last detection.
SimInstant await(sim::ShortRun& run, const std::vector<NodeId>& victims, Duration pace,
                 SimInstant now, SimInstant limit, std::vector<sim::JudgedRow>& open) {
  SimInstant last = now;
  while (now < limit && !open.empty()) {
    run.run_until(now = std::min(now + pace, limit));
    const auto is_done = [&](const sim::JudgedRow& row) {
      return std::ranges::all_of(victims,
                                 [&](NodeId one) { return run.is_detected(one, row.state); });
    };
    if (std::erase_if(open, is_done) > 0) last = now;
  }
  return last;
}

// What a few crashes in a calm cluster show. They wait long, and so reach every state that they
// can.
struct CalmCrashes {
  CalmCrashes(TeamWorld& team, const OpenEndedWorld& world, double budget_ns) {
    constexpr std::uint32_t kElections = 8, kCrashes = 3;
    // Timers that began together need a few more elections' time to drift apart.
    for (std::uint32_t number = 0; team.has_leader() && number < kElections; ++number) {
      TeamScript script(nullptr, team.draws_of(number));
      sim::ShortRun run(world.prepared, team.settings, number, &script);
      std::int64_t paces = 1;
      for (; paces < kMostPaces && !run.leader(); ++paces)
        run.run_until(SimInstant{} + team.pace * paces);
      team.warm_up = std::max(team.warm_up, team.pace * (3 * paces + 10));
    }
    // Equal members that neither probe nor gossip have to find each other first, as in a ring. No
    // verdict shows when they have, but it takes them about as long as to get over a crash.
    const bool gathers = team.family == Family::other &&
                         team.scenario.team->whom() == protocol::TeamSettings::Watched::each_other;
    constexpr std::int64_t kPacesToGather = 100;
    for (std::uint32_t number = 0; number < kCrashes && work < budget_ns; ++number) {
      SequentialDraws draws = team.draws_of(number);
      TeamScript script(nullptr, draws);
      sim::ShortRun run(world.prepared, team.settings, number, &script);
      const SimInstant crash = team.settled_at(draws) + team.pace * (gathers ? kPacesToGather : 0);
      run.run_until(crash);
      if (team.has_leader() && !run.leader()) continue;
      const NodeId victim = run.leader().value_or(team.watched[draws.below(team.watched.size())]);
      run.crash(victim);
      std::vector<sim::JudgedRow> open = team.rows;
      patience = std::max(
          patience,
          await(run, {victim}, team.pace, crash, crash + team.pace * kMostPaces, open) - crash);
      for (const sim::JudgedRow& row : team.rows) {
        const auto is_same = [&](const sim::JudgedRow& other) { return other.state == row.state; };
        if (std::ranges::none_of(open, is_same) && std::ranges::none_of(reached, is_same))
          reached.push_back(row);
      }
      work += team.work_of(run.finish());
    }
    if (gathers) team.warm_up += patience * 2;
  }

  Duration patience{};
  std::vector<sim::JudgedRow> reached;
  double work = 0;
};

// Each experiment meets the other faults as they are at a random instant of an endless run. Where a
// member leads, one cluster has many experiments, so that each finds it with a past.
class CrashExperiments {
 public:
  // With `links`, their outages are faults, and `world` has no bursts.
  CrashExperiments(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks* links,
                   const CalmCrashes& calm, std::vector<Victims> plan)
      : team_(team),
        world_(world),
        links_(links),
        calm_(calm),
        faults_(team, world, links, calm.patience, kNegligible),
        plan_(std::move(plan)),
        usual_wait_(calm.patience * 3 / 2 + team.pace * 5) {}

  // Other faults may end a leader's term more often than crashes do, and so decide who leads. Up to
  // `most` of them then come before each experiment.
  void give_past(double most) {
    double crashes = 0, others = 0;
    for (std::size_t b = 0; b < faults_.bands().size(); ++b) {
      const LengthBand& band = faults_.bands()[b];
      const bool is_crash = faults_.fault_of(b).is_crash();
      past_rates_.push_back(!is_crash && band.inner.above > calm_.patience / 2 ? band.per_second
                                                                               : 0);
      others += past_rates_.back();
      crashes += is_crash ? band.per_second / static_cast<double>(team_.members.size()) : 0;
    }
    past_ = others < most * crashes ? others / crashes : most;
  }

  qos::Tally run(std::uint32_t number) {
    // The faults may name only members that never lead.
    if (number == kClustersWithoutCrash && crashes_ == 0) plan_ = crash_plan(team_, {});
    SequentialDraws draws = team_.draws_of(number);
    TeamScript script(links_, team_.draws_of(~number));
    const std::vector<Slot> slots = slots_in(script, draws);
    sim::ShortRun run(world_.prepared, team_.settings, number, &script);
    std::vector<sim::JudgedRow> never;
    SimInstant free{};
    for (const Slot& slot : slots) {
      if (slot.crash < free || !never.empty()) continue;
      run.run_until(slot.crash);
      free = experiment(run, slot, draws, never) + team_.pace * kPacesToReturn;
    }
    qos::Tally tally = run.finish();
    work_ += team_.work_of(tally) + script.work();
    // Leaving out the crashes that outlasted the wait would make the others look like all.
    for (const sim::JudgedRow& row : never) {
      for (qos::RowBatch& batch : tally.rows[row.tallied].batches) {
        batch.never_ns += batch.censored;
        batch.unseen_ns -= batch.censored;
      }
    }
    return tally;
  }

  [[nodiscard]] std::uint32_t crashes() const { return crashes_; }
  [[nodiscard]] double work() const { return work_; }
  static constexpr std::uint32_t kClustersWithoutCrash = 10;

 private:
  static constexpr double kNegligible = 1e-10;  // occurrences a second: one in 300 years
  static constexpr std::int64_t kPacesToReturn = 10;

  struct Slot {
    SimInstant crash{}, over{};  // `over`: of the other faults
    bool is_timed = true;
    std::vector<CalmCut> cuts;  // from the crash on
  };

  // The faults that are not brief: those that a crash meets, and those that come while they last.
  Strikes long_faults(SequentialDraws& draws) const {
    const SimInstant usual = SimInstant{} + usual_wait_;
    Strikes out = faults_.around(nullptr, usual, false, draws);
    SimInstant over{};
    for (const Strike& one : out) over = std::max(over, faults_.over(one));
    over = std::min(over, SimInstant{} + faults_.longest_lead({})) + usual_wait_;
    if (out.empty()) return out;
    std::ranges::copy_if(faults_.around(nullptr, over, false, draws), std::back_inserter(out),
                         [&](const Strike& one) { return one.when.start >= usual; });
    return out;
  }

  std::vector<Slot> slots_in(TeamScript& script, SequentialDraws& draws) const {
    // The intervals need at least 20 independent clusters.
    const std::size_t count = team_.has_leader() ? 1 + kEnough / qos::BatchPlan::kBatches : 1;
    std::vector<Slot> slots;
    for (SimInstant start = team_.settled_at(draws); slots.size() < count;) {
      start = faults_.play_past(past_rates_, static_cast<std::size_t>(past_ + draws.uniform()),
                                start, std::array{&script}, draws);
      // The members of a new cluster began together, so its first crash only gives it a past.
      Slot& slot = slots.emplace_back();
      slot.is_timed = !team_.has_leader() || slots.size() > 1;
      Strikes others = slot.is_timed ? long_faults(draws) : Strikes();
      slot.cuts = faults_.cut_calm(others, faults_.longest());
      Duration busy{};
      for (const Strike& other : others) busy = std::max(busy, faults_.over(other) - SimInstant{});
      const Strikes brief = faults_.around(nullptr, SimInstant{} + busy + usual_wait_, true, draws);
      others.insert(others.end(), brief.begin(), brief.end());
      const SimInstant crash = slot.crash = start + lead_in(others);
      slot.over = crash + busy;
      for (const Strike& other : others) faults_.play(other, crash, script);
      // Nobody has to wait for the end of a long fault if no experiment follows.
      if (busy > usual_wait_ * 4 || !team_.has_room_at(crash)) break;
      start = crash + busy + usual_wait_ + team_.pace * kPacesToReturn + draws.within(team_.pace);
    }
    return slots;
  }

  // If the team has a leader, only a crash that includes the leader has a detection time.
  const Victims* pick(const sim::ShortRun& run, SequentialDraws& draws) const {
    const std::optional<NodeId> leader = run.leader();
    std::vector<double> weights;
    double sum = 0;
    for (const Victims& one : plan_) {
      const bool counts =
          !team_.has_leader() ||
          (leader && (one.with_leader || std::ranges::contains(one.nodes, *leader)));
      sum += weights.emplace_back(counts ? one.weight : 0);
    }
    return sum > 0 ? &plan_[draws.pick(weights, sum)] : nullptr;
  }

  // The victims stay down until they are detected, whatever the scenario's `down` is. Returns when
  // they are back. If that is never, `never` gets the rows that missed them.
  SimInstant experiment(sim::ShortRun& run, const Slot& slot, SequentialDraws& draws,
                        std::vector<sim::JudgedRow>& never) {
    constexpr std::int64_t kPatiences = 30, kLongWaits = 3;
    const Victims* const picked = slot.is_timed ? pick(run, draws) : nullptr;
    // A leader that the scenario's crashes spare makes way for another.
    std::vector<NodeId> victims = picked != nullptr ? picked->nodes : std::vector<NodeId>();
    if (run.leader() && !std::ranges::contains(victims, *run.leader()))
      victims.push_back(*run.leader());
    // Each further victim meets the team as if it were the only one.
    const std::size_t own = victims.size();
    for (std::size_t i = 1; picked != nullptr && i < at_once_; ++i) {
      const NodeId node = pick(run, draws)->nodes.front();
      if (!std::ranges::contains(victims, node)) victims.push_back(node);
    }
    const auto further = static_cast<std::uint32_t>(victims.size() - own);
    std::erase_if(victims, [&](NodeId node) { return !run.is_up(node); });
    std::vector<NodeId> awaited = victims;
    std::erase_if(awaited, [&](NodeId node) {
      return team_.has_leader() ? node != run.leader()
                                : !std::ranges::contains(team_.watched, node);
    });
    if (awaited.empty()) return slot.crash;
    for (const NodeId node : victims) run.crash(node, picked != nullptr);
    crashes_ += picked != nullptr ? 1 + further : 0;
    for (const auto& [end, skipped] : slot.cuts)
      run.skip(slot.crash + (end - SimInstant{}), skipped);
    // A failover may be tried again only after minutes. Once a few crashes have outlasted so long a
    // wait, the others need not show that again.
    const SimInstant limit =
        std::min(slot.over, slot.crash + time_of(team_.pace.seconds() * kLongestTrial)) +
        std::max(calm_.patience * kPatiences,
                 undetected_ < kLongWaits ? faults_.longest() : Duration{});
    std::vector<sim::JudgedRow> open = calm_.reached;
    const SimInstant last = await(run, awaited, team_.pace, slot.crash, limit, open);
    // A team that has a new leader has skipped the states that are still open.
    const auto is_last = [](const sim::JudgedRow& row) { return row.state == State::replaced; };
    const bool is_over =
        std::ranges::any_of(calm_.reached, is_last) && std::ranges::none_of(open, is_last);
    if (!open.empty() && !is_over) {
      ++undetected_;
      // A pair also sees nothing if its monitor is among the victims.
      std::ranges::copy_if(open, std::back_inserter(never), [&](const sim::JudgedRow& row) {
        return victims.size() == 1 || row.state > State::dead;
      });
      return limit + kLongestTime;
    }
    for (const NodeId node : victims) run.restart(node);
    return open.empty() ? last : limit;
  }

  const TeamWorld& team_;
  const OpenEndedWorld& world_;
  const TeamLinks* links_;
  const CalmCrashes& calm_;
  TeamFaults faults_;
  std::vector<Victims> plan_;
  Duration usual_wait_;
  std::vector<double> past_rates_;  // by band
  double past_ = 0;                 // faults before each experiment, on average
  std::size_t at_once_ = victims_at_once(team_, plan_);
  std::uint32_t crashes_ = 0, undetected_ = 0;
  double work_ = calm_.work;
};

// Whether the scenario may treat members differently, so that some lead longer than others.
bool is_uneven(const TeamWorld& team) {
  const world::Model& model = team.scenario.world;
  const auto spares_some = [&](const auto& fault) {
    if (fault.kind == world::FaultKind::crash) return false;
    return fault.target != nullptr ? fault.target->nodes.size() < team.members.size() : true;
  };
  return std::ranges::any_of(list_of(model.faults), spares_some);
}

// Whether a burst of loss can take several heartbeats. A short run by itself would meet too few of
// those, because it is over, or has stopped waiting, before the next one comes.
bool has_outages(const TeamWorld& team) {
  const auto is_long = [&](const world::LinkRule& rule) {
    return has_bursts(rule) && (rule.loss->bursts->laws || rule.loss->bursts->bad_mean > team.pace);
  };
  return world::any_link_rule(team.scenario.world, is_long) && !has_too_many_kinds(team.scenario);
}

// Detectors report their verdicts only later, so ever longer runs are tried until all detect.
std::optional<Duration> patience_of_detectors(const TeamWorld& team, const OpenEndedWorld& calm) {
  Duration longest{};
  for (std::int64_t paces = 64; paces < kMostPaces; paces *= 4) {
    sim::ShortRun run(calm.prepared, team.settings, 0, nullptr);
    run.run_until(SimInstant{} + team.warm_up);
    run.crash(team.watched.front());
    run.run_until(SimInstant{} + team.warm_up + team.pace * paces);
    const qos::Tally tally = run.finish();
    bool is_open = false;
    for (std::size_t row = 0; row < tally.pair_rows; ++row) {
      const qos::RowBatch& batch = tally.rows[row].batches.front();
      is_open = is_open || batch.censored > 0;
      if (batch.crashes_detected == 0) continue;
      const Duration mean{
          static_cast<std::int64_t>(batch.crash_detection_ns / batch.crashes_detected)};
      longest = std::max(longest, mean + team.pace);
    }
    if (!is_open) return longest;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Duration> measure_patience(TeamWorld& team, const OpenEndedWorld& calm) {
  if (!team.scenario.team) return patience_of_detectors(team, calm);
  const Duration patience = CalmCrashes(team, calm, HUGE_VAL).patience;
  return patience.ns > 0 ? std::optional(patience) : std::nullopt;
}

double expected_crashes_ns(const scenario::Scenario& scenario) {
  constexpr double kOfMember = 8e3, kOverTcp = 6;  // in a trial
  return std::max(budget::kCheapCrashesNs,
                  kEnough * kOfMember *
                      static_cast<double>(with_few_watched(scenario).push.to.size()) *
                      (world::has_tcp(scenario.world) ? kOverTcp : 1));
}

std::optional<qos::Tally> crash_experiments(const scenario::Scenario& whole,
                                            const std::vector<scenario::JudgedSetting>& settings,
                                            double budget_ns, bool is_patient,
                                            std::int64_t wanted) {
  const random::KeptLaws kept;
  const scenario::Scenario scenario = with_few_watched(whole), recurring = recurring_part(scenario);
  TeamWorld team(recurring, settings);
  const std::optional links = has_outages(team) ? std::optional(TeamLinks(team)) : std::nullopt;
  const OpenEndedWorld world(links ? without_bursts(recurring) : recurring);
  const CalmCrashes calm(team, world, budget_ns / 4);
  if (calm.reached.empty()) return std::nullopt;
  CrashExperiments experiments(team, world, links ? &*links : nullptr, calm,
                               crash_plan(team, scenario.world.faults));
  // A fault of the past costs about as much as a calm crash. It gets only what the budget can
  // spare.
  if (team.has_leader() && is_uneven(team)) {
    experiments.give_past(std::clamp(budget_ns / kEnough / calm.work - 1, 0.0,
                                     static_cast<double>(team.members.size())));
  }
  const double cheap_ns = is_patient ? budget::kPatientCrashesNs : budget::kCheapCrashesNs;
  qos::Tally all;
  for (std::uint32_t number = 0; number == 0 || experiments.work() < budget_ns; ++number) {
    const std::uint32_t crashes = experiments.crashes();
    const bool is_enough =
        crashes >= kMost || (crashes >= kEnough && experiments.work() > cheap_ns);
    if (is_enough && crashes >= wanted) break;
    if (number == 2 * CrashExperiments::kClustersWithoutCrash && crashes == 0) break;
    qos::Tally one = experiments.run(number);
    one.first_batch = number % one.all_batches;
    one.first_mistakes = {};
    all.merge(one);
  }
  return experiments.crashes() > 0 ? std::optional(std::move(all)) : std::nullopt;
}

}  // namespace flatline::rare
