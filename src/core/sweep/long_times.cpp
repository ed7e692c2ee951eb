// Runs one node of each kind for ever longer times, until the detection times are precise.
#include "sweep/long_times.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include "base/budgets.hpp"
#include "detect/program.hpp"
#include "rare/groups.hpp"
#include "rare/scripted.hpp"
#include "rare/senders.hpp"
#include "rare/subset.hpp"
#include "results/consequence.hpp"
#include "sim/prices.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sweep/axes.hpp"
#include "sweep/measure.hpp"
#include "sweep/rows.hpp"
#include "sweep/work_size.hpp"
#include "sweep/world_measurer.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

// Each run takes so many times the work of the one before.
constexpr double kLonger = 5;
// An interval may be so wide, as a share of its upper end. Beyond budget::kCheapLongRunNs, kRough
// is enough.
constexpr double kFine = 0.1, kRough = 0.35;

// A quantile jumps from one heartbeat to the next, so a part of an interval does not count.
double width_of(const qos::Estimate& time, Duration interval) {
  constexpr double kOfInterval = 0.1;
  if (!time.mean) return 0;
  if (std::isinf(*time.mean)) return time.lo ? HUGE_VAL : 0;
  if (!time.lo || !time.hi) return HUGE_VAL;
  return *time.hi > 0 ? (*time.hi - *time.lo - kOfInterval * interval.seconds()) / *time.hi : 0;
}

// How vague the times of a row are.
struct Widths {
  double p99 = 0, mean = 0;
  bool is_main = false;  // The row that a target judges by default, or that of the majority.
  double fine_until_ns = budget::kCheapLongRunNs;

  // The other states get only the cheap runs.
  [[nodiscard]] bool are_worth(double work_ns) const {
    return work_ns <= (is_main ? fine_until_ns : budget::kCheapLongRunNs)
               ? std::max(p99, mean) > kFine
               : is_main && p99 > kRough;
  }
};

Widths widths_of(const std::vector<qos::Estimate>& measures, Duration interval) {
  const auto at = [&](const char* name) { return measures[qos::measure_index(name)]; };
  // A run that is too short to time any crash gets a cheap one.
  if (!at("detection_time_mean_s").mean && !at("detection_time_p99_s").mean) return {0, HUGE_VAL};
  // A setting that mostly suspects is of no use, whatever its times are.
  if (at("already_suspected").mean > 0.5) return {};
  return {width_of(at("detection_time_p99_s"), interval),
          width_of(at("detection_time_mean_s"), interval)};
}

// What it adds to each of the first heartbeats of a run that the times of several monitors are
// combined. The stream engine times only a sample of the later ones.
double combining_ns(const scenario::Scenario& scenario) {
  constexpr double kOfHeartbeat = 75;
  const bool streams = !sim::needs_events(scenario) && !scenario.push.asks;
  return streams && sim::has_several_monitors(scenario.push) ? kOfHeartbeat : 0;
}

// By row of a tally.
std::vector<Widths> widths_in(const World& world, const qos::Tally& count) {
  const std::vector<sim::JudgedRow> rows = judged_rows(world);
  const WorldMeasurer measurer(world, count);
  std::vector<Widths> out(count.rows.size());
  for (std::size_t first = 0, end = 0; first < rows.size(); first = end) {
    std::vector<std::string> states;
    for (; end < rows.size() && rows[end].setting == rows[first].setting; ++end) {
      states.emplace_back(name_of(rows[end].state));
      out[rows[end].tallied] = widths_of(measurer.measure(rows[end].tallied, 0, {}).measures,
                                         world.scenario.push.interval);
      out[rows[end].tallied].is_main = rows[end].state == State::majority;
      if (combining_ns(world.scenario) > 0) out[rows[end].tallied].fine_until_ns *= kLonger;
    }
    out[rows[first + results::decisive_state(states, "").value_or(0)].tallied].is_main = true;
  }
  return out;
}

// Of the settings that cost `solving_ns`, those with a row that is worth so much work.
std::vector<std::size_t> vague_settings(const World& world, const std::vector<Widths>& widths,
                                        double solving_ns, double work_ns) {
  std::vector<std::size_t> out;
  for (const sim::JudgedRow& row : judged_rows(world)) {
    if (rare::work_of_solving(world.cells[row.setting].judged) == solving_ns &&
        widths[row.tallied].are_worth(work_ns) && (out.empty() || out.back() != row.setting))
      out.push_back(row.setting);
  }
  return out;
}

// Without its duration.
World world_for_times(World world) {
  // Each replication has one set of phases for the pings of several monitors, or for ticks.
  constexpr std::uint32_t kManyPhases = 200;
  scenario::Scenario& scenario = world.scenario;
  scenario = rare::recurring_part(std::move(scenario));
  scenario.down_to.reset();
  scenario.times_all.reset();
  if (!scenario.push.gossips && !world::has_shared_queue(scenario.world))
    rare::sample_senders(scenario, 0);
  const State widest = sim::has_several_monitors(scenario.push) ? State::all : State::suspected;
  const bool keeps_phases = std::ranges::any_of(world.cells, [&](const Cell& cell) {
    return sim::phases_of(scenario, cell.judged, widest) == sim::Phases::kept;
  });
  scenario.replications = keeps_phases ? kManyPhases : qos::BatchPlan::kBatches;
  return world;
}

// The work of one heartbeat of one setting. Calm time cannot be skipped on a link with a past.
double heartbeat_ns(const scenario::Scenario& scenario) {
  const auto has_past = [](const world::LinkRule& rule) {
    return rule.transport == world::Transport::tcp || rule.correlation_time > Duration{} ||
           rule.stretches;
  };
  return sim::needs_events(scenario) || scenario.push.asks ? sim::price::kExchangeNs
         : any_link_rule(scenario.world, has_past)         ? 60
                                                           : 15;
}

double heartbeats_for(const scenario::Scenario& scenario, double work_ns, double solving_ns) {
  constexpr double kAllTimed = 4e6;
  const double plain_ns = heartbeat_ns(scenario) + solving_ns, more_ns = combining_ns(scenario);
  return std::max(work_ns / (plain_ns + more_ns), (work_ns - kAllTimed * more_ns) / plain_ns);
}

double pairs_in(const scenario::Scenario& scenario) {
  return static_cast<double>(scenario.push.from.size() * scenario.push.most_monitors());
}

// Other settings of the sweep may need a far longer one.
Duration warm_up_for(const World& world, const std::vector<Cell>& cells) {
  std::int64_t samples = 0;
  for (const Cell& cell : cells)
    samples = std::max(samples, detect::samples_wanted(*cell.judged.info, cell.judged.setting));
  return world.scenario.warm_up.value_or(
      std::min(world.warm_up, sim::automatic_warm_up(samples, world.scenario.push.interval)));
}

// Sets the duration and the replications, or returns false if so little work is too short for a
// fault at set times.
bool set_length(scenario::Scenario& scenario, std::uint32_t replications, double heartbeats) {
  const double all_s = heartbeats / pairs_in(scenario) * scenario.push.interval.seconds();
  Duration period = nanoseconds(1);
  for (const auto& fault : list_of(scenario.world.faults)) {
    if (fault.at) period = std::max(period, fault.repeat->every);
  }
  // Each replication begins the timetable anew, so only whole periods give a fault its true share.
  const double periods = std::floor(all_s / period.seconds());
  if (periods < 1) return false;
  scenario.replications = static_cast<std::uint32_t>(std::min<double>(replications, periods));
  const double each =
      std::min(periods / scenario.replications, (kLongestTime / 2).seconds() / period.seconds());
  scenario.duration = period * std::max<std::int64_t>(1, static_cast<std::int64_t>(each));
  return true;
}

double alarms_in(const qos::Tally& tally) {
  std::int64_t alarms = 0;
  for (const qos::RowTally& row : tally.rows)
    alarms = std::accumulate(row.causes.begin(), row.causes.end(), alarms);
  return static_cast<double>(alarms);
}

// Times the settings that cost `solving_ns`. Returns false if the work is stopped.
bool time_settings(const World& world, const std::vector<Widths>& counted, double solving_ns,
                   double most_ns, Budget& budget, const Control& control,
                   std::vector<qos::MeasuredRow>& out) {
  const scenario::Scenario& scenario = world.scenario;
  std::vector<Widths> known = counted;
  World longer = world_for_times(world);
  const std::uint32_t replications = longer.scenario.replications;
  double alarms_per_s = 0;  // in the last run
  double done_s = scenario.duration.seconds() * scenario.replications;
  for (double work_ns = budget::kFirstLongRunNs; work_ns <= budget::kLastLongRunNs;
       work_ns *= kLonger) {
    const std::vector<std::size_t> open = vague_settings(world, known, solving_ns, work_ns);
    if (open.empty()) break;
    const rare::Subset some(scenario, settings_in(world.cells), open);
    longer.cells.clear();
    for (const std::size_t setting : open) longer.cells.push_back(world.cells[setting]);
    longer.warm_up = warm_up_for(world, longer.cells);
    // No run is shorter than its warm-up. A step that is not far too short is stretched.
    constexpr double kJustEnough = 1.1;
    const double heartbeats = heartbeats_for(scenario, work_ns, solving_ns);
    const double fewest = kJustEnough * pairs_in(longer.scenario) * replications *
                          longer.warm_up.seconds() / scenario.push.interval.seconds();
    if (fewest >= kLonger * heartbeats ||
        !set_length(longer.scenario, replications, std::max(heartbeats, fewest)))
      continue;
    const Duration duration = longer.scenario.duration;
    const double run_s = duration.seconds() * longer.scenario.replications;
    if (duration < longer.warm_up || (run_s < 2 * done_s && duration < scenario.duration * 2))
      continue;
    const double all_ns = std::max(work_ns * static_cast<double>(solving_ns > 0 ? open.size() : 1),
                                   count_ns(longer)) +
                          sim::price::kTimedAlarmNs * alarms_per_s * run_s;
    if (all_ns > most_ns) break;
    done_s = run_s;
    const std::optional<qos::Tally> tally = count_world(longer, control);
    if (!tally) return false;
    budget.spend(all_ns);
    alarms_per_s = alarms_in(*tally) / run_s;
    const WorldMeasurer measurer(longer, *tally);
    for (const auto& [setting, state, own, row] : some.rows) {
      if (!known[row].are_worth(budget::kFirstLongRunNs)) continue;
      qos::MeasuredRow found = measurer.measure(own, kDetectionPoints, {});
      Widths widths = widths_of(found.measures, scenario.push.interval);
      widths.is_main = counted[row].is_main;
      widths.fine_until_ns = counted[row].fine_until_ns;
      // A vague count may also have had far more or less than its share of a fault.
      const bool is_better = widths.p99 <= std::max(kFine, counted[row].p99) ||
                             counted[row].p99 > kRough || std::isinf(counted[row].mean);
      known[row] = is_better ? widths : counted[row];
      out[row] = is_better ? std::move(found) : qos::MeasuredRow{};
    }
  }
  return true;
}

}  // namespace

std::optional<std::vector<qos::MeasuredRow>> long_times(const World& world, const qos::Tally& count,
                                                        double most_ns, Budget& budget,
                                                        const Control& control) {
  std::vector<qos::MeasuredRow> out(count.rows.size());
  const auto is_program = [](const Cell& cell) { return detect::is_program(*cell.judged.info); };
  if (world.scenario.team || world.scenario.evidence || !world.times_detection ||
      world.only_counts || std::ranges::any_of(world.cells, is_program))
    return out;
  const std::vector<Widths> counted = widths_in(world, count);
  std::set<double> costs;
  for (const sim::JudgedRow& row : judged_rows(world)) {
    if (counted[row.tallied].are_worth(budget::kFirstLongRunNs))
      costs.insert(rare::work_of_solving(world.cells[row.setting].judged));
  }
  for (const double solving_ns : costs) {
    if (!time_settings(world, counted, solving_ns, most_ns, budget, control, out))
      return std::nullopt;
  }
  return out;
}

}  // namespace flatline::sweep
