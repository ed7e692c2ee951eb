// One-off faults strike at a set time and have no rate. This file separates them from the recurring
// faults, and finds the settings that each one trips. For that, it compares short runs with and
// without the fault, at many phases between two heartbeats.
#include "rare/one_offs.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <map>
#include <set>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/sim/run.hpp"
#include "random/kept_laws.hpp"
#include "rare/groups.hpp"
#include "rare/scripted.hpp"
#include "rare/subset.hpp"
#include "rare/tails.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/fault_facts.hpp"
#include "scenario/node_sample.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/process.hpp"

namespace flatline::rare {
namespace {

using scenario::facts_of_kind;
using scenario::JudgedSetting;
using scenario::Scenario;
using world::FaultKind;
using Fault = world::FaultIn<world::Faults>;

// A fault is tried on this many pairs, so that it starts at many phases between two heartbeats.
constexpr std::size_t kPairs = 32;
constexpr std::int64_t kFaultPhases = 16;
constexpr double kLongestInIntervals = 1e5;

// A suspicion during such a fault is correct, and no false alarm.
bool is_failure(const Fault& fault) {
  return fault.kind == FaultKind::crash || facts_of_kind(fault.kind).causes().empty();
}

// `place` is that of the fault in list_of(faults), which begins with the scheduled crashes.
template <typename Of>
bool is_scripted_once(const world::Faults& faults, std::size_t place,
                      const world::FaultIn<Of>& fault) {
  if (!fault.at || (fault.repeat->every.ns > 0 && fault.repeat->times != 1)) return false;
  return fault.kind == FaultKind::crash ? faults.scheduled_crashes[place].recover_after.has_value()
                                        : !facts_of_kind(fault.kind).causes().empty();
}

std::string name_of(const Fault& fault) {
  const bool repeats = fault.repeat->every.ns > 0 && fault.repeat->times > 1;
  return std::string(facts_of_kind(fault.kind).stored.one) + " at " + format_duration(*fault.at) +
         (repeats ? " (" + std::to_string(fault.repeat->times) + " times)" : "");
}

template <typename Keeps>
void keep_only(world::Faults& faults, const Keeps& keeps) {
  const std::vector<Fault> all = list_of(faults);
  for (std::size_t f = all.size(); f-- > 0;) {
    if (!keeps(f, all[f])) all[f].remove();
  }
}

bool strikes(const Fault& fault, NodeId node) {
  if (fault.together != nullptr) return std::ranges::contains(*fault.together, node);
  if (fault.target == nullptr) return false;
  return std::ranges::contains(fault.target->nodes, node) ||
         std::any_of(
             fault.target->places.begin(), fault.target->places.end(),
             [&](const world::Place& place) { return std::ranges::contains(place.nodes, node); });
}

// A sample of the senders that the fault strikes directly, and of those that it affects through a
// monitor or through the reverse direction of a link.
std::vector<std::size_t> senders_for(const Fault& fault, const protocol::PushSettings& push) {
  std::array<std::vector<std::size_t>, 2> concerned;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const NodeId sender = push.from[s];
    const std::vector<NodeId> monitors = push.monitors_of(s);
    const auto any = [&](const auto& is) { return std::ranges::any_of(monitors, is); };
    const auto cuts = [&](const std::vector<NodeId>& own, const std::vector<NodeId>& other) {
      return std::ranges::contains(own, sender) &&
             any([&](NodeId monitor) { return std::ranges::contains(other, monitor); });
    };
    if (fault.sides != nullptr ? cuts(fault.sides->a, fault.sides->b)
                               : strikes(fault, sender) && !monitors.empty())
      concerned[0].push_back(s);
    else if (fault.sides != nullptr ? cuts(fault.sides->b, fault.sides->a)
                                    : any([&](NodeId monitor) { return strikes(fault, monitor); }))
      concerned[1].push_back(s);
  }
  std::vector<std::size_t> out;
  const std::size_t most = std::max<std::size_t>(2, kPairs / push.most_monitors());
  for (const std::vector<std::size_t>& senders : concerned) {
    for (const std::size_t i : evenly(senders.size(), most)) out.push_back(senders[i]);
  }
  return out;
}

Duration longest_of(const Fault& fault, Duration interval) {
  Duration longest = fault.set_length != nullptr ? *fault.set_length : Duration{};
  if (fault.length != nullptr) longest = {random::compile(*fault.length).value().max_ns()};
  return std::min(longest, time_of(kLongestInIntervals * interval.seconds()));
}

// Some faults that are tried together: their indices in list_of(), and their names.
struct FaultTrial {
  std::vector<std::size_t> places;
  std::vector<std::string> names;
};

// The sets of faults to try: each one-off fault alone, and then each chain of faults that follow
// each other closely. `places` are the indices of the one-off faults in `all`.
std::vector<FaultTrial> trials_of(const std::vector<Fault>& all, std::vector<std::size_t> places,
                                  Duration interval, Duration patience) {
  std::ranges::stable_sort(places, {}, [&](std::size_t f) { return all[f].at; });
  std::vector<FaultTrial> trials, chains;
  Duration end{};
  for (const std::size_t f : places) {
    trials.push_back({{f}, {name_of(all[f])}});
    if (chains.empty() || *all[f].at > end + patience + interval) chains.emplace_back();
    chains.back().places.push_back(f);
    chains.back().names.push_back(name_of(all[f]));
    end = std::max(end, *all[f].at + longest_of(all[f], interval));
  }
  std::copy_if(chains.begin(), chains.end(), std::back_inserter(trials),
               [](const auto& chain) { return chain.places.size() > 1; });
  return trials;
}

// Whether a trial has a false alarm that the same run without faults lacks. A route change counts
// as delay, which also occurs without faults, so the totals are compared too. If members act on
// each other, the two runs drift apart, and a higher total counts only against a total of 0.
bool has_new_alarm(const qos::RowTally& with, const qos::RowTally& calm, bool is_coupled) {
  for (std::size_t c = 0; c < qos::kCauses; ++c) {
    const auto cause = static_cast<qos::Cause>(c);
    const bool is_of_link = cause == qos::Cause::loss || cause == qos::Cause::delay;
    if (!is_of_link && with.causes[c] > calm.causes[c]) return true;
  }
  const std::int64_t usual = calm.batches.front().mistakes;
  return with.batches.front().mistakes > usual && (!is_coupled || usual == 0);
}

// Strikes some senders with the faults of a scenario, and notes the rows that this trips.
class FaultTrials {
 public:
  FaultTrials(const Scenario& alone, const std::vector<JudgedSetting>& settings, Duration warm_up,
              std::set<std::size_t> senders, bool is_coupled)
      : settings_(settings),
        warm_up_(warm_up),
        senders_(std::move(senders)),
        is_coupled_(is_coupled),
        open_(alone, settings, evenly(settings.size(), settings.size())) {
    for (const Subset::Row& row : open_.rows)
      tripped_.resize(std::max(tripped_.size(), row.among_all + 1));
  }

  // Returns whether some row is still not tripped. `is_as_before`: without its faults, the scenario
  // is that of the last call.
  bool strike(const Scenario& alone, bool is_as_before) {
    if (!is_as_before) calm_runs_.clear();
    const sim::PreparedWorld struck(alone, warm_up_, 0, false);
    for (const std::size_t sender : senders_) {
      const qos::Tally with = run(struck, sender, alone);
      std::set<std::size_t> open;
      for (const auto& [setting, state, own, row] : open_.rows) {
        if (!tripped_[row] && with.rows[own].batches.front().mistakes > 0)
          tripped_[row] =
              has_new_alarm(with.rows[own], calm_run(alone, sender).rows[own], is_coupled_);
        if (!tripped_[row]) open.insert(setting);
      }
      if (open.empty()) return false;
      if (open.size() == open_.settings.size()) continue;
      // The settings that trip first err most often, and their false alarms are most of the work.
      open_ = Subset(alone, settings_, {open.begin(), open.end()});
      calm_runs_.clear();
    }
    return true;
  }

  [[nodiscard]] const std::vector<bool>& tripped() const { return tripped_; }

 private:
  [[nodiscard]] qos::Tally run(const sim::PreparedWorld& world, std::size_t sender,
                               const Scenario& alone) const {
    return is_coupled_
               ? sim::run_events(world, open_.settings, {0, 0, alone.push.from.size()}, nullptr)
               : sim::run_steered(world, open_.settings, {0, sender, sender + 1}, nullptr);
  }

  const qos::Tally& calm_run(const Scenario& alone, std::size_t sender) {
    if (const auto known = calm_runs_.find(sender); known != calm_runs_.end()) return known->second;
    Scenario without = alone;
    without.world.faults = {};
    const sim::PreparedWorld spared(without, warm_up_, 0, false);
    return calm_runs_.emplace(sender, run(spared, sender, without)).first->second;
  }

  const std::vector<JudgedSetting>& settings_;
  Duration warm_up_;
  std::set<std::size_t> senders_;
  bool is_coupled_;
  Subset open_;                                  // the settings with a row that is not tripped
  std::map<std::size_t, qos::Tally> calm_runs_;  // by sender
  std::vector<bool> tripped_;
};

// How often the senders are tried with new draws. A small chance for each node is certain for some
// node of a fleet, so a sample gets more trials than its fleet has nodes.
std::int64_t rounds_for(const Scenario& alone, const std::set<std::size_t>& senders,
                        std::size_t settings, Duration warm_up) {
  constexpr double kFewestTrials = 256, kOfFleetNode = 2, kOfSetting = 100;
  const bool is_sample = std::ranges::any_of(
      senders, [&](std::size_t s) { return weight_of(alone, alone.push.from[s]) > 1; });
  const double wanted = std::max(
      kFewestTrials, is_sample ? kOfFleetNode * static_cast<double>(watched_in_all(alone)) : 0);
  const double each = ((alone.duration + warm_up).seconds() / alone.push.interval.seconds() +
                       kOfSetting * static_cast<double>(settings)) *
                      static_cast<double>(alone.push.most_monitors());
  const double trials = std::min(wanted, budget::kOneOffTrialHeartbeats / each);
  return std::max<std::int64_t>(2, std::llround(trials / static_cast<double>(senders.size())));
}

// For each row, whether the faults of the scenario cause a false alarm. REQUIRES: all faults have a
// set time.
std::vector<bool> rows_tripped(Scenario alone, const std::vector<JudgedSetting>& settings,
                               Duration warm_up, Duration patience, Duration longest) {
  const std::vector<Fault> faults = list_of(alone.world.faults);
  const Duration interval = alone.push.interval;
  const Duration first = *std::ranges::min_element(faults, {}, &Fault::at)->at;
  // The faults move earlier by whole intervals, so they keep their phase to the heartbeats.
  // A fault of the leader must leave time for the first election.
  constexpr std::int64_t kToElect = 1000;
  const std::int64_t intervals = first.ns / interval.ns;
  const bool needs_leader = std::ranges::any_of(faults, &Fault::names_leader);
  const Duration sooner =
      interval * (intervals - (needs_leader ? std::min(intervals, kToElect) : 1));
  Duration end{};
  std::set<std::size_t> senders;
  for (const Fault& fault : faults) {
    *fault.set_time -= sooner;
    end = std::max(end, *fault.set_time + std::min(longest, longest_of(fault, interval)));
    for (const std::size_t sender : senders_for(fault, alone.push)) senders.insert(sender);
  }
  const Duration whole = alone.duration;
  alone.duration = end + time_of(3 * (patience + interval * 3).seconds());
  alone.replications = qos::BatchPlan::kBatches;
  const bool is_coupled = rare::is_coupled(alone) || world::has_shared_queue(alone.world);
  if (is_coupled) senders = {0};
  // Few pairs have few phases, so the faults then move through an interval. The trials of a whole
  // cluster together last at most as long as its ordinary run.
  const std::int64_t phases = std::clamp<std::int64_t>(
      is_coupled ? whole.ns / (alone.duration + warm_up).ns
                 : kFaultPhases / std::max<std::int64_t>(1, std::ssize(senders)),
      1, kFaultPhases);
  FaultTrials trials(alone, settings, warm_up, senders, is_coupled);
  Duration start = first - sooner;
  const auto move_to = [&](Duration time) {
    for (const Fault& fault : faults) *fault.set_time += time - start;
    start = time;
  };
  for (std::int64_t phase = 0; phase < phases; ++phase) {
    if (!trials.strike(alone, true)) return trials.tripped();
    move_to(start + interval / phases);
  }
  if (is_coupled) return trials.tripped();
  // A fault does most harm if it begins just when a heartbeat is due. Every other round tries that,
  // with a little lead in half of them, because a clock may be fast.
  constexpr std::int64_t kLeadsInInterval = 256;
  const Duration due = interval * 2 - Duration{warm_up.ns % interval.ns};
  const std::int64_t rounds = rounds_for(alone, senders, settings.size(), warm_up);
  for (std::int64_t round = 0; round < rounds; ++round) {
    ++alone.seed;
    alone.push.phase = round % 2 == 0 ? protocol::Phase::synchronised : protocol::Phase::spread;
    move_to(round % 4 == 2 ? due - interval / kLeadsInInterval : due);
    if (!trials.strike(alone, false)) break;
  }
  return trials.tripped();
}

// For each row, the names of the trials that trip it. A fault is simulated for at most `longest`.
std::vector<std::vector<std::string>> names_by_row(const Scenario& scenario,
                                                   const std::vector<JudgedSetting>& settings,
                                                   const std::vector<FaultTrial>& trials,
                                                   Duration warm_up, Duration patience,
                                                   Duration longest) {
  // The tally of a team has rows that no table shows.
  std::vector<std::vector<std::string>> out;
  for (const sim::JudgedRow& row : sim::rows_of(settings, sim::has_several_monitors(scenario.push)))
    out.resize(std::max(out.size(), row.tallied + 1));
  for (const FaultTrial& trial : trials) {
    const std::vector<std::string>& names = trial.names;
    Scenario alone = scenario;
    keep_only(alone.world.faults,
              [&](std::size_t f, const Fault&) { return std::ranges::contains(trial.places, f); });
    const std::vector<bool> tripped =
        rows_tripped(std::move(alone), settings, warm_up, patience, longest);
    for (std::size_t row = 0; row < std::min(tripped.size(), out.size()); ++row) {
      const bool is_named = std::ranges::find_first_of(out[row], names) != out[row].end();
      if (tripped[row] && !is_named) out[row].push_back(joined(names, " with "));
    }
  }
  return out;
}

}  // namespace

bool has_one_offs(const Scenario& scenario) {
  const auto all = list_of(scenario.world.faults);
  for (std::size_t f = 0; f < all.size(); ++f) {
    if (is_scripted_once(scenario.world.faults, f, all[f])) return true;
  }
  return false;
}

std::vector<ScriptedFaults> one_offs_in(const Scenario& scenario) {
  world::Faults faults = scenario.world.faults;
  const std::vector<Fault> all = list_of(faults);
  std::vector<ScriptedFaults> out;
  for (std::size_t f = 0; f < all.size(); ++f) {
    const Fault& fault = all[f];
    if (!is_scripted_once(faults, f, fault)) continue;
    if (out.empty() || out.back().kind != fault.kind)
      out.push_back({fault.kind, name_of(fault), facts_of_kind(fault.kind).causes(), {}});
    ScriptedFaults& own = out.back();
    const std::pair span(fault.at->seconds(),
                         (*fault.at + longest_of(fault, scenario.push.interval)).seconds());
    // One fault of several places has an entry for each.
    if (!std::ranges::contains(own.spans, span)) own.spans.push_back(span);
    if (own.spans.size() > 1)
      own.name =
          std::to_string(own.spans.size()) + " one-off " + facts_of_kind(fault.kind).stored.many;
  }
  return out;
}

Scenario without_one_offs(Scenario scenario) {
  keep_only(scenario.world.faults, [&](std::size_t f, const Fault& fault) {
    return !is_scripted_once(scenario.world.faults, f, fault);
  });
  return scenario;
}

std::vector<std::vector<std::string>> tripped_in_trials(const Scenario& scenario,
                                                        const std::vector<JudgedSetting>& settings,
                                                        Duration warm_up) {
  const random::KeptLaws kept;
  world::Faults faults = scenario.world.faults;
  const std::vector<Fault> all = list_of(faults);
  const Duration interval = scenario.push.interval;
  // A false alarm can begin after the fault: TCP backs off, and a suspicion takes time to run out.
  constexpr double kFewestIntervals = 30, kMostIntervals = 1000;
  double intervals = kFewestIntervals;
  std::vector<std::size_t> places;
  for (std::size_t f = 0; f < all.size(); ++f) {
    if (is_failure(all[f]) || !is_scripted_once(faults, f, all[f])) continue;
    places.push_back(f);
    intervals = std::clamp(longest_of(all[f], interval).seconds() / interval.seconds(), intervals,
                           kMostIntervals);
  }
  const Duration patience = std::min(time_of(intervals * interval.seconds()), scenario.duration);
  constexpr std::size_t kMostApart = 8;
  std::vector<FaultTrial> trials{{places, {kSomeOneOffs}}};
  if (places.size() <= kMostApart) trials = trials_of(all, places, interval, patience);
  return names_by_row(scenario, settings, trials, warm_up, patience, scenario.duration);
}

Scenario recurring_part(Scenario scenario) {
  keep_only(scenario.world.faults, [&](std::size_t, const Fault& fault) {
    return (fault.kind == FaultKind::crash || !is_failure(fault)) && !fault.is_timing_only &&
           !fault.names_leader() && fault.recurs(scenario.duration);
  });
  for (const Fault& fault : list_of(scenario.world.faults)) {
    if (fault.at) fault.repeat->times = 0;
  }
  return scenario;
}

bool strikes_leader_for_ever(Scenario scenario) {
  return std::ranges::any_of(list_of(scenario.world.faults), [&](const Fault& fault) {
    return fault.names_leader() && fault.recurs(scenario.duration);
  });
}

Scenario steady_part(Scenario scenario) {
  scenario = recurring_part(std::move(scenario));
  scenario.world.faults.scheduled_crashes.clear();
  scenario.world.faults.random_crashes.clear();
  return scenario;
}

bool restarts_may_alarm(const Scenario& scenario, double wait_s) {
  constexpr double kFew = 1e-3;  // of the crashes
  const world::Faults faults = recurring_part(scenario).world.faults;
  const Duration wait = time_of(std::isnan(wait_s) ? 0 : wait_s) + scenario.push.interval;
  const auto at_set_times = [&](const world::ScheduledCrash& crash) {
    return crash.slow_start.ns > 0 || crash.recover_after <= wait;
  };
  const auto at_random = [&](const world::RandomCrashes& crash) {
    return (crash.slow_start && random::compile(*crash.slow_start).value().max_ns() > 0) ||
           Tails(random::compile(crash.down).value()).above(wait).share < 1 - kFew;
  };
  return std::ranges::any_of(faults.scheduled_crashes, at_set_times) ||
         std::ranges::any_of(faults.random_crashes, at_random);
}

double late_returns_per_second(const Scenario& scenario, double wait_s) {
  const world::Faults faults = recurring_part(scenario).world.faults;
  const Duration wait = time_of(std::isfinite(wait_s) ? wait_s : 0);
  double of_set_times = 0, at_random = 0;
  for (const world::ScheduledCrash& crash : faults.scheduled_crashes) {
    if (crash.recover_after < wait &&
        *crash.recover_after + crash.slow_start + scenario.push.interval > wait)
      of_set_times = std::max(of_set_times, 1 / crash.repeat.every.seconds());
  }
  for (const world::RandomCrashes& crash : faults.random_crashes) {
    if (!crash.slow_start) continue;
    const Tails down(random::compile(crash.down).value());
    const Duration slow = time_of(random::compile(*crash.slow_start).value().mean_seconds());
    at_random +=
        (down.above(std::max(nanoseconds(-1), wait - slow - scenario.push.interval)).share -
         down.above(wait).share) /
        *world::random_process(crash.mean_time_between, crash.variation, crash.down).cycle_s();
  }
  return of_set_times + at_random;
}

Duration last_set_time(const Scenario& scenario) {
  world::Faults faults = scenario.world.faults;
  Duration last{};
  for (const Fault& fault : list_of(faults)) {
    if (!fault.at) continue;
    const auto [every, times] = *fault.repeat;
    const bool ends = times > 1 && !fault.recurs(scenario.duration);
    last = std::max(last, ends ? *fault.at + every * times : *fault.at);
  }
  return last;
}

std::vector<std::vector<std::string>> tripped_by(const Scenario& scenario,
                                                 const std::vector<JudgedSetting>& settings,
                                                 Duration warm_up) {
  const random::KeptLaws kept;
  world::Faults faults = scenario.world.faults;
  const std::vector<Fault> all = list_of(faults);
  std::vector<std::size_t> places;
  for (std::size_t f = 0; f < all.size(); ++f) {
    if (!is_failure(all[f]) && !all[f].recurs(scenario.duration)) places.push_back(f);
  }
  if (places.empty()) return names_by_row(scenario, settings, {}, warm_up, {}, {});
  const Scenario steady = steady_part(scenario);
  const std::vector<Duration> each = is_coupled(steady)
                                         ? std::vector{patience_of_team(steady, settings)}
                                         : patience_of(steady, classes_of(steady), settings);
  const Duration patience = *std::max_element(each.begin(), each.end());
  return names_by_row(scenario, settings, trials_of(all, places, scenario.push.interval, patience),
                      warm_up, patience, kLongestTime);
}

}  // namespace flatline::rare
