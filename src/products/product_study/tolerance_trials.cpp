// Tests whether one pause or network cut of a given length causes a false alarm. Each trial is a
// short simulation of a few of the scenario's nodes, without loss and without other faults.

#include "product_study/tolerance_trials.hpp"

#include <algorithm>
#include <cmath>
#include <variant>

#include "base/failure.hpp"
#include "random/part.hpp"
#include "results/consequence.hpp"
#include "scenario/few_nodes.hpp"
#include "scenario/small_cluster.hpp"
#include "sim/outset.hpp"

namespace flatline::study {
namespace {

using Whom = protocol::TeamSettings::Watched;

constexpr std::size_t kMostVictims = 6;
constexpr std::size_t kMostMonitors = 32;  // more of them move a verdict by under 1 %
constexpr std::uint32_t kTrialWorlds = 1U << 16;

Duration trial_time(double seconds) {
  return {std::llround(std::min(seconds, (kLongestTime / 4).seconds()) * 1e9)};
}

template <typename T>
std::vector<T> evenly_from(const std::vector<T>& all, std::size_t most) {
  std::vector<T> few;
  const std::size_t count = std::min(most, all.size());
  few.reserve(count);
  for (std::size_t i = 0; i < count; ++i) few.push_back(all[i * all.size() / count]);
  return few;
}

template <typename T>
T in_turn(const std::vector<T>& all, std::size_t turn) {
  const std::vector<T> few = evenly_from(all, kMostVictims);
  return few[turn % few.size()];
}

std::vector<NodeId> all_but(std::vector<NodeId> nodes, const std::vector<NodeId>& left_out) {
  std::erase_if(nodes, [&](NodeId node) { return std::ranges::contains(left_out, node); });
  return nodes;
}

// The nodes that are watched, or that can lead.
std::vector<NodeId> watched_in(const scenario::Scenario& scenario) {
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&scenario.watch))
    return lease->holders;
  if (!scenario.team) return scenario.push.from;
  return scenario.team->whom() == Whom::some ? scenario.team->watched : scenario.team->members;
}

void quieten(world::LinkRule& link) {
  constexpr std::size_t kMostValues = 1000;
  link.loss.reset();
  link.stretches.reset();
  if (link.queue) link.queue->buffer_bytes = 0;
  // Each TrialWorld sorts the recorded delays again, so a long recording is thinned out.
  if (link.delay && link.delay->values.size() > kMostValues)
    link.delay = random::longest_between(random::compile(*link.delay).value(), 1, 0, kMostValues);
}

scenario::Scenario quiet_copy(scenario::Scenario scenario) {
  scenario.seed = 1;
  scenario.replications = kTrialWorlds;
  scenario.times_all = true;
  scenario.world.faults = {};
  quieten(scenario.world.default_link);
  for (world::LinkRule& link : scenario.world.links) quieten(link);
  scenario.node_sample = nullptr;
  keep_few_of_team(scenario);
  keep_few_senders(scenario, kMostVictims);
  drop_unused_nodes(scenario);
  return scenario;
}

std::optional<sim::JudgedRow> row_in(const scenario::Scenario& scenario,
                                     const std::vector<sim::JudgedSetting>& judged,
                                     std::string_view state) {
  const auto rows = sim::rows_of(judged, sim::has_several_monitors(scenario.push));
  std::vector<std::string> states;
  states.reserve(rows.size());
  for (const sim::JudgedRow& row : rows) states.emplace_back(name_of(row.state));
  const auto place = results::decisive_state(states, state);
  return place ? std::optional(rows[*place]) : std::nullopt;
}

bool is_of_pairs(State state) {
  return state == State::suspected || state == State::dead;
}

// The number of heartbeats that fill a detector's windows and win its trust. The largest count
// among its parameters is an upper bound.
std::int64_t heartbeats_to_settle(const sim::JudgedSetting& judged) {
  std::int64_t most = std::max(judged.trust_after, samples_wanted(*judged.info, judged.setting));
  for (const auto& value : judged.setting) {
    const auto* count = value ? std::get_if<std::int64_t>(&*value) : nullptr;
    if (count != nullptr) most = std::max(most, *count);
  }
  return most;
}

}  // namespace

InterruptionTrials::InterruptionTrials(const scenario::Scenario& scenario, const std::string& state,
                                       Interruption interruption, const std::atomic<bool>* stop)
    : whole_(scenario), quiet_(quiet_copy(scenario)), interruption_(interruption), stop_(stop) {
  if (scenario.detectors.empty()) fail(kInvalid, "the scenario has no detector");
  judged_ = {scenario.detectors.front()};
  const auto row = row_in(scenario, judged_, state);
  if (!row) fail(kInvalid, scenario.detectors.front().label + " has no state \"" + state + "\"");
  state_ = row->state;
  const protocol::PushSettings& push = quiet_.push;
  for (std::size_t sender = 0; sender < push.from.size(); ++sender) {
    const std::vector<NodeId>& to = push.hearers.empty() ? push.to : push.hearers[sender];
    if (to.size() > 1 || (to.size() == 1 && to.front() != push.from[sender]))
      senders_.push_back(sender);
  }
}

bool InterruptionTrials::has_leader() const {
  return quiet_.team && quiet_.team->has_leader();
}

Tolerance::Role InterruptionTrials::role_of(Victim victim) const {
  using When = Tolerance::Role::When;
  Tolerance::Role role;
  std::vector<NodeId> watched = watched_in(whole_);
  if (victim == Victim::monitor) {
    // If all nodes run, the trials of a watched node already count its alarms about other nodes.
    role.nodes = runs_all_nodes() ? all_but(whole_.team ? whole_.team->members : watched, watched)
                                  : whole_.push.to;
  } else if (const auto* vrrp = std::get_if<protocol::VrrpSettings>(&whole_.watch);
             vrrp != nullptr && vrrp->preempt && vrrp->priority_step > 0) {
    // The first router always takes the lead back.
    const std::vector<NodeId> first{watched.front()};
    role.nodes = victim == Victim::watched ? first : all_but(watched, first);
  } else if (has_leader()) {
    role.when = victim == Victim::watched ? When::leading : When::following;
    if (victim == Victim::watched || watched.size() > 1) role.nodes = std::move(watched);
  } else if (victim == Victim::watched) {
    role.nodes = std::move(watched);
  }
  std::sort(role.nodes.begin(), role.nodes.end());
  return role;
}

double InterruptionTrials::share_of(Victim victim) const {
  const auto count = [](const auto& all) { return static_cast<double>(all.size()); };
  const auto nodes = static_cast<double>(scenario::watched_at_once(whole_));
  if (runs_all_nodes()) {
    const bool are_apart = quiet_.team && quiet_.team->whom() == Whom::some;
    const double monitors = are_apart ? count(quiet_.team->members) - count(quiet_.team->watched)
                                      : count(quiet_.push.to) - 1;
    // A stopped monitor raises alarms about all nodes, but a trial may have only a sample of them.
    const double of = are_apart && victim == Victim::monitor ? count(quiet_.team->watched) : nodes;
    return 1 / (of * (is_of_pairs(state_) ? monitors : 1));
  }
  if (victim == Victim::watched) return 1 / nodes;
  const double monitors =
      is_of_pairs(state_) ? 1 : count(whole_.push.monitors_of(senders_.front()));
  return monitors / count(whole_.push.to);
}

void InterruptionTrials::prepare(double verdict_s, double longest_s) {
  constexpr std::int64_t kLeastBeats = 16, kEnoughBeats = 200, kBeatsOfAllMonitors = 1500;
  constexpr double kToElect = 3, kToGather = 2;
  const double interval = interval_s();
  // A very long window is filled in part only: the rest hardly changes what the detector expects.
  const std::int64_t most =
      runs_all_nodes()
          ? kEnoughBeats
          : std::max(kEnoughBeats, kBeatsOfAllMonitors / std::ssize(monitors_of(senders_.front())));
  const auto beats = static_cast<double>(
      kLeastBeats + (quiet_.team ? 0 : std::min(most, heartbeats_to_settle(judged_.front()))));
  // A team's timers start together, and some last until the verdict. The phases must span them.
  phases_ = trial_time(interval * (quiet_.team ? std::ceil(verdict_s / interval) : 1));
  end_after(longest_s + verdict_s);
  const auto begin_after = [&](double seconds) {
    warm_up_ = trial_time(std::max(beats * interval, seconds));
    worlds_.clear();
    leaders_.clear();
  };
  begin_after(runs_all_nodes() && !has_leader() ? kToGather * verdict_s : 0);
  // Some teams elect at once, others only after a timeout.
  if (has_leader() && !(leader_in(0) && leader_in(1) && leader_in(2)))
    begin_after(kToElect * verdict_s);
}

void InterruptionTrials::end_after(double seconds) {
  constexpr double kMoreIntervals = 4;
  quiet_.duration = phases_ + trial_time(seconds + kMoreIntervals * interval_s());
  worlds_.clear();
}

std::optional<NodeId> InterruptionTrials::leader_in(std::uint32_t replication) {
  const auto [entry, is_new] = leaders_.try_emplace(replication);
  if (is_new) {
    const TrialWorld& any = world_for({quiet_.team->members.front()});
    entry->second = sim::leader_at_outset(*any.world, replication, stop_);
    spent_s_ += last_run_s_ * warm_up_.seconds() / (warm_up_ + quiet_.duration).seconds();
  }
  return entry->second;
}

std::vector<NodeId> InterruptionTrials::monitors_of(std::size_t sender) const {
  const std::vector<NodeId> all = quiet_.push.monitors_of(sender);
  if (is_of_pairs(state_)) return {all[sender % all.size()]};
  return evenly_from(all, kMostMonitors);
}

std::optional<InterruptionTrials::Choice> InterruptionTrials::choose(Victim victim,
                                                                     std::uint32_t trial) {
  if (has_leader() && victim != Victim::monitor) return choose_by_leader(victim, trial);
  if (runs_all_nodes()) {
    std::vector<NodeId> nodes = watched_in(quiet_);
    if (victim == Victim::monitor) nodes = all_but(quiet_.team->members, nodes);
    return Choice{in_turn(nodes, trial), 0, trial};
  }
  const std::size_t sender = in_turn(senders_, trial);
  if (victim == Victim::watched) return Choice{quiet_.push.from[sender], sender, trial};
  return Choice{monitors_of(sender).front(), sender, trial};
}

// Tries several worlds, because an election may be slow in one. Nothing if none has a leader.
std::optional<InterruptionTrials::Choice> InterruptionTrials::choose_by_leader(
    Victim victim, std::uint32_t trial) {
  constexpr std::uint32_t kAttempts = 8;
  const std::vector<NodeId> candidates = watched_in(quiet_);
  for (std::uint32_t world = trial; world < kTrialWorlds; world += kTrialWorlds / kAttempts) {
    const std::optional<NodeId> leader = leader_in(world);
    if (!leader) continue;
    return Choice{
        victim == Victim::watched ? *leader : in_turn(all_but(candidates, {*leader}), trial), 0,
        world};
  }
  return std::nullopt;
}

InterruptionTrials::TrialWorld& InterruptionTrials::world_for(const Choice& choice) {
  constexpr std::size_t kListed = 1000;  // mistakes
  const auto [entry, is_new] = worlds_.try_emplace({choice.victim.value, choice.sender});
  TrialWorld& setup = entry->second;
  if (!is_new) return setup;
  setup.scenario = quiet_;
  protocol::PushSettings& push = setup.scenario.push;
  if (!runs_all_nodes()) {
    push.to = monitors_of(choice.sender);
    push.from = {quiet_.push.from[choice.sender]};
    push.hearers.clear();
  }
  world::Faults& faults = setup.scenario.world.faults;
  if (interruption_ == Interruption::stop) {
    faults.scheduled_stalls.push_back({{choice.victim}});
  } else {
    const std::vector<NodeId>& others = quiet_.team ? quiet_.team->members : push.to;
    faults.scheduled_partitions.push_back({{{choice.victim}, all_but(others, {choice.victim})}});
  }
  // A node with a single monitor has no rows for the joint states of several monitors.
  const auto row = row_in(setup.scenario, judged_, name_of(state_));
  setup.row = (row ? row : row_in(setup.scenario, judged_, {}))->tallied;
  setup.world.emplace(setup.scenario, warm_up_, kListed, false);
  return setup;
}

InterruptionTrials::Outcome InterruptionTrials::run(Victim victim, std::uint32_t trial,
                                                    double length_s) {
  constexpr double kSpread = 0.6180339887498949;  // golden ratio: spreads the phases evenly
  const std::optional<Choice> choice = choose(victim, trial);
  if (stop_ != nullptr && stop_->load()) fail(kInterrupted, "interrupted");
  if (!choice) return {true, 0, {}};
  TrialWorld& setup = world_for(*choice);
  const scenario::Scenario& scenario = setup.scenario;
  Duration begin = trial_time(std::fmod(0.5 + kSpread * trial, 1) * phases_.seconds());
  if (!runs_all_nodes() && !scenario.push.asks)
    begin += sim::phase_at_outset(scenario, choice->replication, scenario.push.from.front());
  // A prepared world fixes the nodes of a scheduled fault, but reads its times again in each run.
  const auto schedule = [&](auto& faults) {
    for (auto& fault : faults) {
      fault.at = begin;
      fault.length = std::max(nanoseconds(1), trial_time(length_s));
    }
  };
  schedule(setup.scenario.world.faults.scheduled_stalls);
  schedule(setup.scenario.world.faults.scheduled_partitions);
  const sim::Block block{choice->replication, 0, scenario.push.from.size()};
  const qos::Tally tally = sim::needs_events(scenario)
                               ? sim::run_events(*setup.world, judged_, block, stop_)
                               : sim::run_stream(*setup.world, judged_, block, stop_);
  if (stop_ != nullptr && stop_->load()) fail(kInterrupted, "interrupted");
  count_work(setup, tally);
  return outcome_of(tally, setup, victim, *choice, begin);
}

InterruptionTrials::Outcome InterruptionTrials::outcome_of(const qos::Tally& tally,
                                                           const TrialWorld& setup, Victim victim,
                                                           const Choice& choice,
                                                           Duration begin) const {
  Outcome outcome;
  const qos::RowBatch& batch = tally.rows[setup.row].batches.front();
  outcome.alarms = batch.mistakes;
  // A detector that never trusted the node counts no mistake, but the trial is not survived.
  const bool is_unanswered = quiet_.push.asks && batch.unknown_ns > 0 &&
                             batch.unknown_ns == tally.common.front().both_up_ns;
  outcome.has_alarm =
      !quiet_.team && batch.mistakes == 0 && (batch.suspected_ns > 0 || is_unanswered);
  // With gossip, the news of a node may still arrive in the warm-up of a longer trial.
  outcome.is_never_trusted = outcome.has_alarm && !runs_all_nodes();
  // A pairwise state is the view of a single monitor, so one monitor is chosen as the witness.
  std::optional<NodeId> witness;
  if (runs_all_nodes() && is_of_pairs(state_) && victim == Victim::watched) {
    const auto& team = quiet_.team;
    const std::vector<NodeId> monitors =
        team ? all_but(team->members, team->watched) : quiet_.push.to;
    const std::vector<NodeId> others = all_but(monitors, {choice.victim});
    witness = others[choice.replication / kMostVictims % others.size()];
  }
  for (const qos::Mistake& mistake : tally.first_mistakes.of(setup.row)) {
    if (victim == Victim::watched && mistake.monitored != choice.victim) continue;
    if (witness && mistake.monitor != *witness) continue;
    outcome.has_alarm = true;
    if (!outcome.onset_s && mistake.start.ns > begin.ns)
      outcome.onset_s = Duration{mistake.start.ns - begin.ns}.seconds();
  }
  return outcome;
}

void InterruptionTrials::count_work(const TrialWorld& setup, const qos::Tally& tally) {
  constexpr double kOfRun = 6e-6, kOfNode = 2e-8, kOfParty = 6e-6;
  constexpr double kOfPlainBeat = 3e-8, kOfEvent = 1e-7, kOfRedisEvent = 2e-7;
  const scenario::Scenario& scenario = setup.scenario;
  const protocol::PushSettings& push = scenario.push;
  const auto* quorum = std::get_if<protocol::QuorumSettings>(&scenario.watch);
  const bool is_redis =
      quorum != nullptr && quorum->product == protocol::QuorumSettings::Product::redis_cluster;
  const bool is_plain = !sim::needs_events(scenario) &&
                        samples_wanted(*judged_.front().info, judged_.front().setting) == 0;
  const double lasts = (warm_up_ + scenario.duration).seconds();
  const auto parties = static_cast<double>(push.to.size() * (scenario.team ? 1 : push.from.size()));
  const double beats = parties * lasts / interval_s();
  const double event = is_redis ? kOfRedisEvent : kOfEvent;
  const double messages = static_cast<double>(tally.messages) * lasts / scenario.duration.seconds();
  last_run_s_ = kOfRun + kOfNode * scenario.world.cluster.size() + kOfParty * parties +
                beats * (is_plain ? kOfPlainBeat : event) +
                (sim::needs_events(scenario) ? event * messages : 0);
  spent_s_ += last_run_s_;
}

}  // namespace flatline::study
