// Describes each recurring fault for the confidence intervals: its frequency, reach and likely
// harm.
#include "sim/uncertainty/troubles.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "flatline/sim/run.hpp"
#include "random/exponential_times.hpp"
#include "random/kept_laws.hpp"
#include "sim/uncertainty/affected_pairs.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "sim/uncertainty/phases.hpp"
#include "world/fault_list.hpp"

namespace flatline::sim {
namespace {

using random::Distribution;
using What = AffectedPairs::What;

// How often a fault comes.
struct Recurrence {
  Duration mean_time_between{};
  const world::Variation& variation;
};

// The number of places that a fault strikes independently, and the pairs and nodes that it
// affects there.
struct AffectedCounts {
  double places = 0;
  double pairs = 0, nodes = 0;  // summed over all places

  void add(double struck_pairs, double struck_nodes) {
    if (struck_pairs <= 0) return;
    ++places;
    pairs += struck_pairs;
    nodes += struck_nodes;
  }
};

// The correlation time of a two-state Markov chain with these mean sojourn times.
double memory_of_states(double one_s, double other_s) {
  return one_s > 0 && other_s > 0 ? 1 / (1 / one_s + 1 / other_s) : 0;
}

// The mean of 1 + amplitude cos(2 pi (t - peak) / period) while the run lasts.
double season_of(const world::Diurnal& law, double duration_s) {
  const double turn = 2 * M_PI / law.period.seconds();
  const double peak = law.peak.seconds();
  return 1 + law.amplitude * (std::sin(turn * (duration_s - peak)) + std::sin(turn * peak)) /
                 (turn * duration_s);
}

class FaultCollector {
 public:
  explicit FaultCollector(const scenario::Scenario& scenario)
      : scenario_(scenario), pairs_(scenario, What::pairs), nodes_(scenario, What::nodes) {}

  std::vector<NamedTrouble> take() {
    add_faults();
    add_bursts_of_loss();
    if (!scenario_.team) add_set_times_and_monitors();
    return std::move(all_);
  }

 private:
  void add_faults() {
    // This binding fails to compile if Faults gets a new member, which may need a loop below.
    const auto& [set_crashes, crashes, set_stalls, stalls, set_partitions, partitions,
                 route_changes, hold_ups, overloads, gray_failures, clock_steps] =
        scenario_.world.faults;
    const double interval_s = scenario_.push.interval.seconds();
    // A monitor's own stall causes false alarms only if its timers fire before it reads the waiting
    // heartbeats.
    const bool monitors_err = scenario_.push.timers_first;
    for (const auto& each : crashes) {
      // A node that restarts before its crash is detected causes a false alarm if the deadline
      // passes before its first new heartbeat arrives.
      const double silent_s =
          interval_s + (each.slow_start ? DurationStatistics(*each.slow_start).mean_s() : 0);
      qos::Trouble* const trouble =
          add("crashes", {each.mean_time_between, each.variation}, each.down,
              affected(each.target, false),
              [down = DurationStatistics(each.down), silent_s](double noticed_s) {
                return down.longer(noticed_s - silent_s) - down.longer(noticed_s);
              });
      if (trouble == nullptr) continue;
      // Suspecting a crashed node is correct, so only the silence after the restart counts.
      trouble->longest_s = silent_s;
      trouble->exceeded_s = {};
      trouble->built_up = 1;
      all_.back().cycle_s = 0;
    }
    for (const auto& each : stalls)
      add_silence("stalls", {each.mean_time_between, each.variation}, each.length,
                  affected(each.target, monitors_err));
    for (const auto& each : partitions)
      add_silence("partitions", {each.mean_time_between, each.variation}, each.length,
                  each.each ? affected_one_by_one(each.sides) : affected(each.sides));
    for (const auto& each : hold_ups) {
      if (each.strikes.at) continue;
      qos::Trouble* const trouble = add_silence("hold-ups of links", recurrence(each.strikes),
                                                each.strikes.length, affected(each.sides));
      if (trouble != nullptr) trouble->delays_detection = true;
    }
    for (const auto& each : route_changes) {
      if (each.strikes.at) continue;
      qos::Trouble* const trouble = add(
          "changes of routes", recurrence(each.strikes), each.strikes.length, affected(each.sides),
          [extra = DurationStatistics(each.extra), interval_s](double noticed_s) {
            return extra.longer(noticed_s - interval_s);
          });
      if (trouble == nullptr) continue;
      trouble->memory_s = DurationStatistics(each.strikes.length).mean_s();
      trouble->delays_detection = true;
    }
    for (const auto& each : overloads) {
      if (each.strikes.at) continue;
      qos::Trouble* const trouble =
          add("times of overload", recurrence(each.strikes), each.strikes.length,
              affected(each.target, true),
              [length = DurationStatistics(each.strikes.length), growth = each.growth, interval_s](
                  double noticed_s) { return length.longer((noticed_s - interval_s) / growth); });
      if (trouble == nullptr) continue;
      trouble->memory_s = DurationStatistics(each.strikes.length).mean_s();
      trouble->delays_detection = true;
    }
  }

  using Fault = world::FaultIn<const world::Faults>;
  enum class Absence : std::uint8_t { pause, down };

  void add_set_times_and_monitors() {
    const world::Faults& faults = scenario_.world.faults;
    const std::vector<Fault> all = list_of(faults);
    // A deploy has an entry for each node. They are alike if their three times are.
    std::map<std::array<Duration, 3>, std::vector<Fault>> deploys;
    for (std::size_t f = 0; f < all.size(); ++f) {
      const Fault& fault = all[f];
      if (!fault.recurs(scenario_.duration) || fault.is_timing_only) continue;
      // The list begins with the crashes: first those at set times.
      const std::size_t set_crashes = faults.scheduled_crashes.size();
      if (fault.kind == world::FaultKind::crash && f < set_crashes) {
        const world::ScheduledCrash& crash = faults.scheduled_crashes[f];
        deploys[{crash.repeat.every, crash.recover_after.value_or(Duration{}), crash.slow_start}]
            .push_back(fault);
      } else if (fault.kind == world::FaultKind::crash) {
        const world::RandomCrashes& crashes = faults.random_crashes[f - set_crashes];
        add_of_monitors({fault}, crashes.down, Absence::down);
        if (crashes.slow_start) add_of_monitors({fault}, *crashes.slow_start, Absence::pause);
      } else if (fault.silences()) {
        const Distribution length =
            fault.length != nullptr ? *fault.length : Distribution::constant(*fault.set_length);
        if (fault.at) add_at_set_times(fault, length);
        if (fault.kind == world::FaultKind::stall) add_of_monitors({fault}, length, Absence::pause);
      }
    }
    for (const auto& [times, crashes] : deploys) add_deploy(crashes, times[1], times[2]);
  }

  void add_deploy(const std::vector<Fault>& crashes, Duration down, Duration slow_start) {
    add_of_monitors(crashes, Distribution::constant(down), Absence::down);
    if (slow_start.ns > 0)
      add_of_monitors(crashes, Distribution::constant(slow_start), Absence::pause);
    AffectedCounts struck;
    for (const Fault& crash : crashes) add_place(struck, {*crash.node}, false);
    const double silent_s = (down + slow_start + scenario_.push.interval).seconds();
    qos::Trouble* const trouble =
        add_any(crashes, Distribution::constant(down + slow_start), struck,
                [down_s = down.seconds(), silent_s](double noticed_s) {
                  return down_s < noticed_s && noticed_s < silent_s ? 1.0 : 0.0;
                });
    // A node sends at once after its restart, so each later crash meets the same phase.
    if (trouble != nullptr) trouble->phases = 1;
  }

  // The groups of nodes that the fault strikes at once.
  static std::vector<std::vector<NodeId>> places_of(const Fault& fault) {
    if (fault.node != nullptr) return {{*fault.node}};
    if (fault.together != nullptr) return {*fault.together};
    std::vector<std::vector<NodeId>> places;
    places.reserve(fault.target->nodes.size() + fault.target->places.size());
    for (const NodeId each : fault.target->nodes) places.push_back({each});
    for (const auto& place : fault.target->places) places.push_back(place.nodes);
    return places;
  }

  // As add(), for a random fault, or for faults at set times that are alike. No message names them.
  qos::Trouble* add_any(const std::vector<Fault>& faults, const Distribution& length,
                        const AffectedCounts& affected, std::function<double(double)> alarms) {
    const Fault& fault = faults.front();
    const world::Variation none;
    const Duration mean_length{std::llround(DurationStatistics(length).mean_s() * 1e9)};
    const Recurrence recurrence =
        fault.at ? Recurrence{std::max(Duration{}, fault.repeat->every - mean_length), none}
                 : Recurrence{*fault.mean_time_between, *fault.variation};
    qos::Trouble* const trouble = add("", recurrence, length, affected, std::move(alarms));
    if (trouble == nullptr) return nullptr;
    all_.back().cycle_s = all_.back().period_s = all_.back().out_of_reach_s = 0;
    if (!fault.at) return trouble;
    // Beyond a few periods, the last one makes no difference.
    constexpr double kManyPeriods = 20;
    const double periods = scenario_.duration.seconds() / fault.repeat->every.seconds();
    double met = 0;
    for (const Fault& one : faults)
      met += static_cast<double>(one.repeat->count(scenario_.duration - *one.at));
    met /= static_cast<double>(faults.size());
    trouble->built_up = 1;
    if (periods < kManyPeriods || std::abs(met - periods) > 1) trouble->season = met / periods;
    trouble->phases = has_drawn_phases(scenario_.push) ? affected.nodes * scenario_.replications
                                                       : std::numeric_limits<double>::infinity();
    return trouble;
  }

  void add_at_set_times(const Fault& fault, const Distribution& length) {
    AffectedCounts struck;
    if (fault.sides != nullptr) {
      struck = affected(*fault.sides);
    } else {
      for (const std::vector<NodeId>& place : places_of(fault))
        add_place(struck, place, scenario_.push.timers_first);
    }
    qos::Trouble* const trouble =
        add_any({fault}, length, struck, [length = DurationStatistics(length)](double noticed_s) {
          return length.longer(noticed_s);
        });
    if (trouble != nullptr)
      trouble->delays_detection =
          fault.kind == world::FaultKind::hold_up || fault.kind == world::FaultKind::overload;
  }

  // A monitor that pauses or is down detects nothing. That concerns a row if too few are left.
  void add_of_monitors(const std::vector<Fault>& faults, const Distribution& length,
                       Absence absence) {
    AffectedCounts struck;
    double most = 0;  // of one node's monitors
    for (const Fault& fault : faults) {
      for (const std::vector<NodeId>& place : places_of(fault)) {
        const double pairs = pairs_.watching(place), nodes = nodes_.watching(place);
        struck.add(pairs, std::min(pairs, nodes));
        if (pairs > 0) most = std::max(most, static_cast<double>(place.size()));
      }
    }
    qos::Trouble* const trouble = add_any(faults, length, struck, [](double) { return 0.0; });
    if (trouble == nullptr) return;
    if (faults.front().at) {
      if (!most_absent_) most_absent_ = most_absent_at_set_times();
      most = std::max(most, *most_absent_);
    }
    trouble->delays_detection = true;
    trouble->ends_waits = absence == Absence::down;
    // Faults that fill so much of the time often strike several monitors at once.
    constexpr double kOften = 0.03;
    const bool overlap =
        trouble->times * DurationStatistics(length).mean_s() > kOften * struck.places * run_s();
    const double share = overlap ? 1 : most / static_cast<double>(fewest_monitors());
    trouble->concerns = [share, is_pause = absence == Absence::pause,
                         is_alone = !has_several_monitors(scenario_.push)](qos::Quorum quorum) {
      if (quorum == qos::Quorum::pair) return is_pause || is_alone;
      if (quorum == qos::Quorum::majority) return 2 * share >= 1;
      return share >= 1 || (is_pause && quorum == qos::Quorum::all);
    };
  }

  // How many monitors are down or pause at once, by faults that repeat at set times.
  [[nodiscard]] double most_absent_at_set_times() const {
    std::map<Duration, std::vector<std::pair<Duration, double>>> changes;  // by period
    const auto add = [&](const std::vector<NodeId>& nodes, Duration at, Duration length,
                         Duration every) {
      const auto monitors = static_cast<double>(
          std::ranges::count_if(nodes, [&](NodeId node) { return pairs_.watches(node); }));
      if (every.ns == 0 || monitors == 0) return;
      // Two periods also have those that reach into the next.
      for (const Duration from : {Duration{at.ns % every.ns}, Duration{at.ns % every.ns} + every})
        changes[every].insert(changes[every].end(), {{from, monitors}, {from + length, -monitors}});
    };
    for (const world::ScheduledCrash& crash : scenario_.world.faults.scheduled_crashes)
      add({crash.node}, crash.at, crash.recover_after.value_or(Duration{}) + crash.slow_start,
          crash.repeat.every);
    const random::KeptLaws kept;  // Each place has an entry, with the same distribution.
    const auto longest_of = [](const world::ScheduledStall& stall) {
      const Duration longest{random::compile(stall.random_length->of).value().max_ns()};
      return std::min(longest, stall.repeat.every - nanoseconds(1));
    };
    for (const world::ScheduledStall& stall : scenario_.world.faults.scheduled_stalls)
      add(stall.nodes, stall.at, stall.random_length ? longest_of(stall) : stall.length,
          stall.repeat.every);
    double all = 0;
    for (auto& [every, own] : changes) {
      std::ranges::sort(own);
      double absent = 0, most = 0;
      for (const auto& [at, more] : own) most = std::max(most, absent += more);
      all += most;
    }
    return all;
  }

  [[nodiscard]] std::size_t fewest_monitors() const {
    const protocol::PushSettings& push = scenario_.push;
    std::size_t fewest = push.to.size() - (pairs_.watched(push.to) > 0 ? 1 : 0);
    for (const std::vector<NodeId>& monitors : push.hearers) {
      if (!monitors.empty()) fewest = std::min(fewest, monitors.size());
    }
    return std::max<std::size_t>(1, fewest);
  }

  static Recurrence recurrence(const world::Strikes& strikes) {
    return {strikes.mean_time_between, strikes.variation};
  }

  // Each run begins with a whole gap between two occurrences. Unless the gaps are exponential, a
  // short run therefore has fewer occurrences than the long-run rate predicts. More replications do
  // not change that.
  void begin_with_gap(NamedTrouble& out, const Distribution& gap, double cycle_s) const {
    constexpr int kFewCycles = 10;
    const double duration_s = scenario_.duration.seconds();
    if (gap.family == random::Family::exponential || duration_s >= kFewCycles * cycle_s) return;
    const DurationStatistics statistics(gap);
    const double begin_s = scenario_.warm_up.value_or(Duration{}).seconds();
    double strikes = 0;
    for (int before = 0; before * cycle_s < begin_s + duration_s && before < kFewCycles; ++before)
      strikes += statistics.longer(begin_s - before * cycle_s) -
                 statistics.longer(begin_s + duration_s - before * cycle_s);
    out.trouble.season = std::min(1.0, strikes * cycle_s / duration_s);
    if (out.trouble.season < 1.0 / 2) out.out_of_reach_s = cycle_s;
  }

  // Adds a fault during which no heartbeat arrives.
  qos::Trouble* add_silence(const char* what, const Recurrence& recurrence,
                            const Distribution& length, const AffectedCounts& affected) {
    return add(what, recurrence, length, affected,
               [length = DurationStatistics(length)](double noticed_s) {
                 return length.longer(noticed_s);
               });
  }

  // Returns null if the fault affects no watched pair. The pointer is valid until the next
  // fault is added.
  qos::Trouble* add(const char* what, const Recurrence& recurrence, const Distribution& length,
                    const AffectedCounts& affected, std::function<double(double)> alarms) {
    if (affected.places <= 0) return nullptr;
    NamedTrouble& out = all_.emplace_back();
    out.what = what;
    qos::Trouble& trouble = out.trouble;
    const DurationStatistics statistics(length);
    const double length_s = statistics.mean_s();
    const double between_s = recurrence.variation.between
                                 ? DurationStatistics(*recurrence.variation.between).mean_s()
                                 : recurrence.mean_time_between.seconds();
    out.cycle_s = (between_s + length_s) / affected.places;
    trouble.times = run_s() / out.cycle_s;
    trouble.longest_s = statistics.mean_of_longest_s(qos::kMayBeMissed / trouble.times);
    trouble.exceeded_s = [statistics](double share) { return statistics.exceeded_s(share); };
    trouble.pairs = affected.pairs / affected.places;
    trouble.nodes = affected.nodes / affected.places;
    trouble.alarms = std::move(alarms);
    // A run lacks the rest of the occurrences that would have begun before its warm-up.
    const double duration_s = scenario_.duration.seconds();
    trouble.built_up = duration_s / (duration_s + length_s / 2);
    if (const auto& gap = recurrence.variation.between)
      begin_with_gap(out, *gap, between_s + length_s);
    if (const auto& bursty = recurrence.variation.bursty)
      trouble.memory_s = memory_of_states(bursty->calm_mean.seconds(), bursty->busy_mean.seconds());
    if (const auto& diurnal = recurrence.variation.diurnal) {
      out.period_s = diurnal->period.seconds();
      trouble.season = season_of(*diurnal, scenario_.duration.seconds());
    }
    return &trouble;
  }

  void add_bursts_of_loss() {
    std::map<std::string, std::pair<const world::Loss*, AffectedCounts>> shared;
    const auto add_rule = [&](const world::LinkRule& rule, double pairs, double nodes) {
      if (!rule.loss || !rule.loss->bursts || pairs <= 0) return;
      const std::string& name = rule.loss->bursts->shared;
      if (name.empty()) {
        // Each pair has bursts of its own.
        add_bursts(*rule.loss->bursts, {pairs, pairs, pairs});
        return;
      }
      auto& [loss, affected] = shared[name];
      loss = &*rule.loss;
      affected.places = 1;
      affected.pairs += pairs;
      affected.nodes += nodes;
    };
    const auto& push = scenario_.push;
    add_rule(scenario_.world.default_link, pairs_.between(push.from, push.to),
             nodes_.between(push.from, push.to));
    for (const world::LinkRule& rule : scenario_.world.links) {
      const auto way = rule.both_ways ? world::Direction::both : world::Direction::a_to_b;
      const world::PartitionSides sides{rule.from, rule.to, way};
      add_rule(rule, pairs_.between(sides), nodes_.between(sides));
    }
    for (const auto& [name, burst] : shared) add_bursts(*burst.first->bursts, burst.second);
  }

  void add_bursts(const world::GilbertElliott& law, const AffectedCounts& affected) {
    const double good_s =
        law.laws ? DurationStatistics(law.laws->good).mean_s() : law.good_mean.seconds();
    const double bad_s =
        law.laws ? DurationStatistics(law.laws->bad).mean_s() : law.bad_mean.seconds();
    if (good_s <= 0 || bad_s <= 0) return;
    const double interval_s = scenario_.push.interval.seconds();
    NamedTrouble& out = all_.emplace_back();
    out.what = "bursts of loss";
    out.cycle_s = (good_s + bad_s) / affected.places;
    qos::Trouble& trouble = out.trouble;
    trouble.times = run_s() / out.cycle_s;
    trouble.pairs = affected.pairs / affected.places;
    trouble.nodes = affected.nodes / affected.places;
    const DurationStatistics statistics(law.laws ? law.laws->bad
                                                 : random::exponential_law(law.bad_mean));
    trouble.longest_s = statistics.mean_of_longest_s(qos::kMayBeMissed / trouble.times);
    // A longer burst means a longer silence only if the burst loses every message.
    if (law.loss_bad >= 1)
      trouble.exceeded_s = [statistics](double share) { return statistics.exceeded_s(share); };
    trouble.memory_s = memory_of_states(good_s, bad_s);
    if (law.laws) begin_with_gap(out, law.laws->good, good_s + bad_s);
    // A false alarm needs one heartbeat that arrives, followed by `in_a_row` lost ones.
    trouble.alarms = [=, loss = law.loss_bad](double noticed_s) {
      const double in_a_row = std::max(0.0, std::floor(noticed_s / interval_s + 0.5));
      if (loss >= 1) return std::exp(-noticed_s / bad_s);
      return std::pow(loss, in_a_row) * ((1 - loss) * bad_s / interval_s + 1);
    };
  }

  [[nodiscard]] double run_s() const {
    return scenario_.duration.seconds() * scenario_.replications;
  }
  void add_place(AffectedCounts& out, const std::vector<NodeId>& place, bool monitors_err) const {
    out.add(pairs_.watched(place) + (monitors_err ? pairs_.watching(place) : 0),
            nodes_.watched(place) + (monitors_err ? nodes_.watching(place) : 0));
  }
  [[nodiscard]] AffectedCounts affected(const world::FaultTarget& target, bool monitors_err) const {
    AffectedCounts out;
    for (const NodeId each : target.nodes) add_place(out, {each}, monitors_err);
    for (const auto& place : target.places) add_place(out, place.nodes, monitors_err);
    return out;
  }
  [[nodiscard]] AffectedCounts affected(const world::PartitionSides& sides) const {
    AffectedCounts out;
    out.add(pairs_.between(sides), nodes_.between(sides));
    return out;
  }
  [[nodiscard]] AffectedCounts affected_one_by_one(const world::PartitionSides& sides) const {
    const std::vector<double> pairs = pairs_.between_each(sides),
                              nodes = nodes_.between_each(sides);
    AffectedCounts out;
    for (std::size_t i = 0; i < pairs.size(); ++i) out.add(pairs[i], nodes[i]);
    return out;
  }

  const scenario::Scenario& scenario_;
  AffectedPairs pairs_, nodes_;
  std::vector<NamedTrouble> all_;
  std::optional<double> most_absent_;  // from most_absent_at_set_times()
};

}  // namespace

std::vector<NamedTrouble> troubles_of(const scenario::Scenario& scenario) {
  return FaultCollector(scenario).take();
}

}  // namespace flatline::sim
