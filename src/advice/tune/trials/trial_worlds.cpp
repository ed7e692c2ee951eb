// The estimate gives the rates wherever it serves. A scenario that it refuses is counted if that
// takes little time. Otherwise the estimate still serves its faults, unless it refuses those too.

#include "tune/trials/trial_worlds.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "base/budgets.hpp"
#include "base/months.hpp"
#include "base/words.hpp"
#include "conclusion/table/one_offs.hpp"
#include "flatline/sim/run.hpp"
#include "random/part.hpp"
#include "rare/obstacles.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "scenario/few_nodes.hpp"
#include "scenario/small_cluster.hpp"
#include "sim/prices.hpp"
#include "sweep/axes.hpp"
#include "sweep/measure.hpp"
#include "sweep/reported_rows.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

using scenario::Scenario;

constexpr std::size_t kNodes = 32;  // that are simulated of many equal ones, in one run or several
constexpr double kFewestBeats = 2e5, kFewestOfPair = 200;
// Without a limit to decide, the counts of a trial get a part of their budget.
constexpr double kPartWithoutLimit = 0.2;

// Whether a fault is scheduled or follows the time of day. Only whole runs then represent the
// scenario.
bool follows_the_clock(const world::Faults& faults) {
  const auto all = list_of(faults);
  return std::any_of(all.begin(), all.end(), [](const auto& fault) {
    return fault.kind != world::FaultKind::gray_failure && (fault.at || fault.variation->diurnal);
  });
}

// Whether heartbeats are lost or late by chance, so that several in a row may be.
bool is_unsteady(const world::Model& model, Duration interval) {
  constexpr double kHardlyEver = 1e-9;
  const auto is_late = [&](const random::Distribution& delay) {
    double share = 0;
    for (const auto& part : random::plain_parts(delay))
      share += part.weight * random::share_above(random::compile(part.of).value(), interval / 2);
    return share > kHardlyEver;
  };
  const auto loses = [](const world::Loss& loss) { return loss.bursts || loss.probability > 0; };
  const auto holds = [&](const world::LinkRule& link) {
    return link.queue || (link.loss && loses(*link.loss)) || (link.delay && is_late(*link.delay));
  };
  return any_link_rule(model, holds);
}

Scenario with_few_nodes(Scenario scenario, bool samples_team) {
  if (scenario.team && !samples_team) return scenario;
  keep_few(scenario, kNodes);
  if (scenario.team) return scenario;
  scenario.node_sample = nullptr;
  drop_unused_nodes(scenario);
  return scenario;
}

// The time of one node that a count needs. It tells the limit to a tenth, and the count of the
// links only has to show that they use up no more than a seventh of it.
double seconds_to_count(const Scenario& scenario, Purpose purpose, const TrialOptions& options) {
  constexpr double kAlarms = 400, kAlarmsOfLinks = 25, kMonthsWithoutLimit = 50;
  if (options.monthly == 0) return kMonthsWithoutLimit * kMonth;
  const double enough =
      (purpose == Purpose::count ? kAlarms : kAlarmsOfLinks) * kMonth / options.monthly;
  return scenario.evidence ? std::min(enough, kRecords * scenario.evidence->record.seconds())
                           : enough;
}

// Sets runs that add up to `share` of `node_seconds`. Their number does not depend on the share.
void set_length(Scenario& scenario, double node_seconds, double share) {
  constexpr double kMostRuns = 2000;
  const auto nodes = static_cast<double>(watched_at_once(scenario));
  const double seconds = node_seconds / nodes;
  // Clocks drift further apart in a longer run.
  if (follows_the_clock(scenario.world.faults) || !scenario.world.clocks.empty()) {
    scenario.replications = static_cast<std::uint32_t>(
        std::clamp(std::ceil(share * seconds / scenario.duration.seconds()), 1.0, kMostRuns));
    return;
  }
  // A pair may keep one phase for a whole run, so a few pairs need several runs.
  const double runs = std::ceil(kNodes / nodes);
  const double length_s = std::max(share * std::min(seconds / runs, (kLongestTime / 2).seconds()),
                                   kFewestOfPair * scenario.push.interval.seconds());
  scenario.replications = static_cast<std::uint32_t>(runs);
  scenario.duration = Duration{std::llround(length_s * 1e9)};
}

// The ordinary run gives the detection times, and checks the estimate. It may keep the scenario's
// length, as far as that needs it.
void set_ordinary_run(Scenario& scenario, bool keeps_length, double share) {
  if (scenario.team) {
    // Crash experiments give its detection times.
    const std::int64_t intervals = keeps_length ? 1000 : 100;
    if (rare::last_set_time(scenario) == Duration{})
      scenario.duration = std::min(scenario.duration, scenario.push.interval * intervals);
    return;
  }
  const auto nodes = static_cast<double>(watched_at_once(scenario));
  const double pairs = nodes * static_cast<double>(scenario.push.most_monitors());
  const double runs = std::ceil(kNodes / nodes);
  const double interval_s = scenario.push.interval.seconds();
  const double own = pairs * scenario.replications * scenario.duration.seconds() / interval_s;
  const double each =
      share * std::clamp(keeps_length ? own : 0, kFewestBeats, budget::kTuneTimingHeartbeats) /
      (pairs * runs);
  const double length_s =
      std::min(std::max(each, kFewestOfPair) * interval_s, (kLongestTime / 2).seconds());
  scenario.replications = static_cast<std::uint32_t>(runs);
  // Whether a fault at a set time recurs depends on the length of the run.
  if (rare::last_set_time(scenario) == Duration{}) {
    scenario.duration = Duration{std::llround(length_s * 1e9)};
  } else if (length_s < scenario.duration.seconds()) {
    scenario.replications =
        static_cast<std::uint32_t>(std::ceil(runs * length_s / scenario.duration.seconds()));
  }
}

sweep::World trial_world(const WeightedWorld& weighted, const std::vector<sweep::Cell>& cells,
                         const TrialRun& run, const TrialOptions& options) {
  constexpr std::uint64_t kOtherSeed = 0x9e3779b97f4a7c15ULL;
  const Scenario& given = weighted.world.scenario;
  const bool is_short = run.purpose == Purpose::timing || run.purpose == Purpose::estimate;
  // News takes longer among all members than in a sample. Only a product has a run for times alone.
  const bool samples_team = options.is_of_product ? run.purpose != Purpose::timing : !is_short;
  sweep::World world{{}, with_few_nodes(given, samples_team), {}, cells};
  Scenario& scenario = world.scenario;
  scenario.down_to.reset();
  scenario = rare::without_one_offs(std::move(scenario));
  if (run.purpose == Purpose::count_of_links) scenario.world.faults = {};
  world.times_detection = is_short && options.needs_times;
  world.only_counts = options.only_counts || options.is_of_product || weighted.share < 1;
  if (is_short) {
    set_ordinary_run(scenario, !options.is_of_product && !scenario.evidence, weighted.share);
  } else {
    // The crashes that a product has only for timing are no part of its life.
    std::erase_if(scenario.world.faults.random_crashes,
                  [](const world::RandomCrashes& one) { return one.is_timing_only; });
    const double work = budget::kTuneCountsNs * (options.monthly > 0 ? 1 : kPartWithoutLimit) /
                        static_cast<double>(run.conditions);
    const double affordable = work / ns_of_node_second(scenario, run.judges);
    double wanted = seconds_to_count(scenario, run.purpose, options);
    // Beyond kRecords the interval is that of the record, but cheap further time steadies a choice.
    constexpr double kMostRecords = 1000, kCheapPart = 0.08;
    if (scenario.evidence)
      wanted = std::max(wanted, std::min(kMostRecords * scenario.evidence->record.seconds(),
                                         kCheapPart * affordable));
    set_length(scenario, std::min(wanted, affordable), weighted.share);
  }
  // All trials of a record get the same faults, because its own uncertainty hides their luck.
  if (!scenario.evidence) scenario.seed += run.number * kOtherSeed;
  for (sweep::Cell& cell : world.cells) {
    // A detector that the search has added has no entry, and its rows need no label of their own.
    if (cell.detector >= scenario.detectors.size()) cell.detector = 0;
  }
  world.warm_up = warm_up_for_cells(world);
  return world;
}

// By row of a tally, "restart" if a node that restarts once is given up after its return. Only a
// run shows that.
std::vector<std::vector<std::string>> tripped_by_restart(sweep::World world) {
  constexpr std::int64_t kIntervalsAfter = 1000;
  Scenario& scenario = world.scenario;
  std::vector<std::vector<std::string>> out(sweep::tallied_rows(judged_rows(world)));
  world::Faults& faults = scenario.world.faults;
  faults.scheduled_crashes = std::exchange(faults, {}).scheduled_crashes;
  if (!rare::has_one_offs(scenario)) return out;
  Duration back{};
  for (const auto& one : faults.scheduled_crashes)
    if (one.recover_after) back = std::max(back, one.at + *one.recover_after + one.slow_start);
  scenario.duration = std::min(scenario.duration, back + scenario.push.interval * kIntervalsAfter);
  const qos::Tally struck = sweep::count_world(world).value();
  scenario = rare::without_one_offs(std::move(scenario));
  const qos::Tally calm = sweep::count_world(world).value();
  const auto alarms = [](const qos::RowTally& row) {
    return std::reduce(row.causes.begin(), row.causes.end());
  };
  for (std::size_t row = 0; row < out.size(); ++row) {
    if (alarms(struck.rows[row]) > alarms(calm.rows[row])) out[row] = {"restart"};
  }
  return out;
}

}  // namespace

double ns_of_node_second(const Scenario& scenario, std::size_t judges) {
  constexpr double kOfStream = 12, kOfTimeout = 5, kOfWindow = 80;
  const bool has_window = std::ranges::any_of(scenario.detectors, [](const auto& one) {
    return detect::samples_wanted(*one.info, one.setting) > 0;
  });
  const double of_beat =
      sim::needs_events(scenario) || scenario.push.asks ? sim::price::kExchangeNs : kOfStream;
  const auto pairs = static_cast<double>(scenario.push.from.size() * scenario.push.most_monitors());
  return (of_beat + (has_window ? kOfWindow : kOfTimeout) * static_cast<double>(judges)) * pairs /
         scenario.push.interval.seconds() / static_cast<double>(watched_at_once(scenario));
}

Method method_for(const std::vector<ClusterSetup>& setups, const TrialOptions& options) {
  if (options.only_counts) return Method::count;
  rare::Reach reach = rare::Reach::all;
  bool is_refused = false;
  double count_ns = 0;
  for (const ClusterSetup& setup : setups) {
    for (const WeightedWorld& weighted : setup.worlds) {
      // Only the counts of several hosts add up.
      if (weighted.share < 1) return Method::count;
      const Scenario few = with_few_nodes(weighted.world.scenario, options.is_of_product);
      reach = std::max(reach, rare::reach_in(few));
      is_refused = is_refused || reach != rare::Reach::all || few.evidence;
      count_ns += seconds_to_count(few, Purpose::count, options) * ns_of_node_second(few, 1);
    }
  }
  if (reach == rare::Reach::nothing || (is_refused && count_ns <= budget::kTuneCountsNs))
    return Method::count;
  return reach == rare::Reach::all ? Method::estimate : Method::estimate_and_count;
}

std::vector<std::vector<sweep::World>> trial_worlds(const ClusterSetup& setup,
                                                    const std::vector<sweep::Cell>& cells,
                                                    const TrialRun& run,
                                                    const TrialOptions& options) {
  std::vector<std::vector<sweep::World>> out;
  for (const WeightedWorld& weighted : setup.worlds) {
    out.resize(std::max(out.size(), weighted.condition + 1));
    std::vector<sweep::World>& hosts = out[weighted.condition];
    hosts.push_back(trial_world(weighted, cells, run, options));
    // Each host gets its own faults. All setups get the same ones.
    hosts.back().scenario.seed += std::uint64_t{hosts.size() - 1} << 32;
  }
  return out;
}

Duration warm_up_for_cells(const sweep::World& world) {
  std::int64_t samples = 0;
  for (const sweep::Cell& cell : world.cells)
    samples = std::max(samples, detect::samples_wanted(*cell.judged.info, cell.judged.setting));
  return world.scenario.warm_up.value_or(
      std::max(sim::automatic_warm_up(samples, world.scenario.push.interval),
               sweep::time_to_elect(world.scenario)));
}

bool may_alarm_by_itself(const Scenario& scenario) {
  const world::Model& model = scenario.world;
  const auto may_alarm = [](const auto& fault) { return fault.kind != world::FaultKind::crash; };
  return is_unsteady(model, scenario.push.interval) || model.default_link.stretches ||
         model.zones || !model.clocks.empty() ||
         std::ranges::any_of(list_of(model.faults), may_alarm);
}

std::vector<std::string> tripping_one_offs(const ClusterSetup& setup,
                                           const std::vector<sweep::Cell>& cells,
                                           const std::string& state, bool is_estimated) {
  std::vector<std::vector<std::string>> names(cells.size());
  for (const WeightedWorld& weighted : setup.worlds) {
    const Scenario& scenario = weighted.world.scenario;
    if (!rare::has_one_offs(scenario) && rare::last_set_time(scenario) == Duration{}) continue;
    sweep::World world{{}, scenario, {}, cells};
    world.warm_up = warm_up_for_cells(world);
    const auto add = [&](const std::vector<std::vector<std::string>>& tripped) {
      for (const sim::JudgedRow& row : judged_rows(world)) {
        for (const std::string& fault : tripped[row.tallied]) {
          const std::string name = results::format_triggering_fault(fault);
          if (name_of(row.state) == state && !std::ranges::contains(names[row.setting], name))
            names[row.setting].push_back(name);
        }
      }
    };
    add(rare::tripped_in_trials(scenario, settings_in(cells), world.warm_up));
    if (is_estimated) add(rare::tripped_by(scenario, settings_in(cells), world.warm_up));
    add(tripped_by_restart(world));
  }
  std::vector<std::string> out;
  out.reserve(names.size());
  for (const std::vector<std::string>& own : names) out.push_back(joined(own, " and "));
  return out;
}

}  // namespace flatline::study
