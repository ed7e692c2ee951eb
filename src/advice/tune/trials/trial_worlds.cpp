// Splits a scenario for a trial by occurrence, because an ordinary run would hardly meet its rare
// faults. One long world has all frequent faults, and each short world has one rare fault once.

#include "tune/trials/trial_worlds.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/random/part.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/study/few_nodes.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/occurrences/analytic_bound.hpp"
#include "rare/occurrences/occurrences.hpp"
#include "rare/occurrences/random_faults.hpp"
#include "study/small_cluster.hpp"
#include "tune/trials/one_offs.hpp"

namespace flatline::study {
namespace {

using scenario::Scenario;

// Several runs keep all threads busy; few, because each has its warm-up.
constexpr std::uint32_t kRuns = 4;
constexpr std::int64_t kFewestIntervals = 200;
constexpr double kWarmIntervals = 400;  // the longest warm-up before an occurrence
constexpr double kOfValue = 5;          // the cost of each setting that is judged separately
constexpr double kMostDays = 30;        // the most repetitions of a scenario with scheduled faults
constexpr double kCalmIntervals = 1e5;  // the first length of the frequent part
constexpr std::size_t kAlike = 4;       // nodes that are kept of each group of equivalent ones
constexpr double kCoarse = 0.1;         // a precision that gives only an overview
constexpr std::uint32_t kFirstCrashes = 40;
constexpr double kCrashesOfTeam = 100;  // crashes that are simulated to time detection

// Whether a fault is scheduled or follows the time of day. Only whole runs then represent the
// scenario.
bool follows_the_clock(const world::Faults& faults) {
  const auto all = list_of(faults);
  return std::any_of(all.begin(), all.end(), [](const auto& fault) {
    return fault.kind != world::FaultKind::gray_failure && (fault.at || fault.variation->diurnal);
  });
}

// Sets the length and number of runs so that they add up to `node_seconds`.
void set_extent(Scenario& scenario, double node_seconds) {
  const double seconds = node_seconds / static_cast<double>(watched_at_once(scenario));
  if (follows_the_clock(scenario.world.faults)) {
    const double runs = std::ceil(seconds / scenario.duration.seconds());
    scenario.replications = static_cast<std::uint32_t>(std::clamp(runs, 1.0, 1e6));
    return;
  }
  const double longest = (kLongestTime / 2).seconds();
  const double runs = std::max<double>(kRuns, std::ceil(seconds / longest));
  scenario.replications = static_cast<std::uint32_t>(std::min(runs, 1e6));
  const Duration part{static_cast<std::int64_t>(std::min(longest, seconds / runs) * 1e9)};
  scenario.duration =
      std::min(kLongestTime / 2, std::max(part, scenario.push.interval * kFewestIntervals));
}

// Whether heartbeats are lost or late one by one, so that several in a row may be.
bool is_unsteady(const world::Model& model, Duration interval) {
  constexpr double kHardlyEver = 1e-9;
  const auto is_late = [&](const random::Distribution& delay) {
    double share = 0;
    for (const auto& part : random::plain_parts(delay))
      share += part.weight * random::share_above(random::compile(part.of).value(), interval / 2);
    return share > kHardlyEver;
  };
  const auto loses = [](const world::Loss& loss) {
    return (loss.bursts ? loss.bursts->loss_good : loss.probability) > 0;
  };
  const auto holds = [&](const world::LinkRule& link) {
    return link.queue || (link.loss && loses(*link.loss)) || (link.delay && is_late(*link.delay));
  };
  return holds(model.default_link) || std::any_of(model.links.begin(), model.links.end(), holds);
}

// The first length of the frequent part, summed over all watched nodes.
double first_seconds(const Scenario& scenario) {
  double cycle_s = 0;
  for (const world::RandomCrashes& crashes : scenario.world.faults.random_crashes)
    cycle_s = std::max(cycle_s, crashes.mean_time_between.seconds());
  return scenario.team && cycle_s > 0 ? kCrashesOfTeam * cycle_s
                                      : kCalmIntervals * scenario.push.interval.seconds();
}

// The longest useful length of the frequent part. If heartbeats otherwise arrive in time, a longer
// run shows nothing new.
double seconds_that_tell(const Scenario& scenario) {
  const world::Faults& faults = scenario.world.faults;
  if (is_unsteady(scenario.world, scenario.push.interval) || follows_the_clock(faults) ||
      !faults.route_changes.empty())
    return 1e300;
  return first_seconds(scenario);
}

// The longest wait of any cell, in seconds. It is read from the detector's first parameter.
double patience_of(const sweep::World& world) {
  const double interval = world.scenario.push.interval.seconds();
  double most = 0;
  for (const sweep::Cell& cell : world.cells) {
    if (cell.judged.setting.empty() || !cell.judged.setting.front()) continue;
    const detect::Value& value = *cell.judged.setting.front();
    if (const auto* time = std::get_if<Duration>(&value)) most = std::max(most, time->seconds());
    if (const auto* count = std::get_if<std::int64_t>(&value))
      most = std::max(most, static_cast<double>(*count) * interval);
  }
  return most;
}

// No pause of this length makes a false alarm by itself, nor do two that meet.
Duration harmless_in(const sweep::World& world) {
  constexpr double kOfInterval = 0.125;
  const double interval = world.scenario.push.interval.seconds();
  double shortest = 1e9;  // the shortest silence that any setting tolerates
  for (const sweep::Cell& cell : world.cells) {
    const bool is_plain = cell.judged.info->name == "fixed_timeout" && cell.judged.setting.front();
    const auto* timeout = is_plain ? std::get_if<Duration>(&*cell.judged.setting.front()) : nullptr;
    shortest = std::min(shortest, timeout != nullptr ? timeout->seconds() : interval);
  }
  const double length = std::max(kOfInterval * interval, (shortest - 2 * interval) / 3);
  return Duration{static_cast<std::int64_t>(length * 1e9)};
}

// Makes crashes long and rare enough to be timed. A crash gives no detection time if it ends before
// it is detected, or if another member is down.
void outlast(world::Faults& faults, Duration patience) {
  constexpr std::int64_t kDownInPatiences = 6, kApartInDowns = 40;
  const Duration down = patience * kDownInPatiences;
  for (world::RandomCrashes& crashes : faults.random_crashes) {
    if (random::compile(crashes.down).value().mean_seconds() >= down.seconds()) continue;
    crashes.down = random::Distribution::constant(down);
    crashes.mean_time_between = std::max(crashes.mean_time_between, down * kApartInDowns);
  }
}

// If only crashes make members suspect each other, this gives each run one crash: of a fixed
// member, or of a few in a large team. Returns whether it did.
bool crashes_once(Scenario& calm, const rare::SplitOptions& scope, Duration& warm_up) {
  world::Faults& faults = calm.world.faults;
  if (!rare::AnalyticBound(calm).is_silent() || faults.random_crashes.size() != 1) return false;
  world::RandomCrashes& crashes = faults.random_crashes.front();
  if (crashes.target.nodes.empty() || !crashes.target.places.empty()) return false;
  const std::size_t few = rare::at_once_among(crashes.target.nodes.size());
  crashes.target.nodes.resize(few);
  const Duration down{
      static_cast<std::int64_t>(random::compile(crashes.down).value().mean_seconds() * 1e9)};
  warm_up = scope.warm_up;
  crashes.variation = {rare::any_time_between(warm_up, warm_up + scope.phases), {}, {}};
  crashes.down = random::Distribution::constant(kLongestTime / 4);
  calm.duration = scope.phases + down;
  calm.replications =
      std::max(rare::worlds_at_least(calm), kFirstCrashes / static_cast<std::uint32_t>(few));
  return true;
}

rare::SplitOptions split_options_of(const sweep::World& world, double node_seconds,
                                    const TrialOptions& options) {
  const auto time = [](double seconds) {
    return Duration{static_cast<std::int64_t>(std::min(seconds, 1e8) * 1e9)};
  };
  const double interval = world.scenario.push.interval.seconds();
  rare::SplitOptions scope;
  scope.node_seconds = node_seconds;
  scope.rarest = options.rarest;
  scope.warm_up = std::min(world.warm_up, time(kWarmIntervals * interval));
  if (world.scenario.team) {
    const double patience = patience_of(world);
    scope.shortest = time(std::max(interval, patience / 2));
    // Other members react during the pause, and their last messages come soon after it.
    scope.patience =
        time(2 + 10 * interval + patience) + rare::longest_reconnect(world.scenario.world);
    scope.phases = time(1 + 10 * interval);
    scope.warm_up = std::max(scope.warm_up, time(5 + 2 * patience));
    scope.bands = 6;
    if (options.precision >= kCoarse) scope.strikes /= 2;
    return scope;
  }
  double check = 0;
  for (const sweep::Cell& cell : world.cells)
    check = std::max(check, cell.judged.check_every.value_or(Duration{}).seconds());
  scope.patience =
      time(5 * interval + 2 * check + 1) + rare::longest_reconnect(world.scenario.world);
  // All phases of a check come equally often.
  scope.phases = time(check > 0 ? check * std::ceil(20 * interval / check) : 10 * interval);
  if (options.precision >= kCoarse) scope.bands = 6;
  scope.shortest = harmless_in(world);
  return scope;
}

}  // namespace

Duration TrialWorld::longer(double times) const {
  const double most = (kLongestTime / 2).seconds();
  return Duration{static_cast<std::int64_t>(std::min(most, times * lasts.seconds()) * 1e9)};
}

double TrialWorld::cost() const {
  constexpr double kBegin = 200, kOfSetting = 40, kOfMember = 20;
  const scenario::Scenario& scenario = world.scenario;
  const double beats = (world.warm_up + lasts).seconds() / scenario.push.interval.seconds();
  const double each =
      scenario.team
          ? kOfMember * static_cast<double>(scenario.team->members.size())
          : static_cast<double>(watched_at_once(scenario) * scenario.push.most_monitors());
  return kBegin + kOfSetting * static_cast<double>(world.cells.size()) + beats * each * weight;
}

void break_ties(Scenario& scenario) {
  constexpr std::int64_t kApart = 1'000'000;
  scenario.push.interval += std::max(nanoseconds(1), scenario.push.interval / kApart);
}

bool may_alarm_by_itself(const Scenario& scenario) {
  world::Model model = scenario.world;
  const auto may_alarm = [](const auto& fault) { return fault.kind != world::FaultKind::crash; };
  return is_unsteady(model, scenario.push.interval) || model.default_link.stretches ||
         model.zones || !model.clocks.empty() || !rare::random_faults_of(model).empty() ||
         std::ranges::any_of(list_of(model.faults), may_alarm);
}

SettingBatch batch_at(std::size_t site, const std::vector<Line>& lines) {
  SettingBatch batch;
  for (std::size_t l = 0; l < lines.size(); ++l) {
    if (lines[l].site != site) continue;
    for (std::size_t i = 0; i < lines[l].size(); ++i) {
      batch.cells.push_back({lines[l].detector, lines[l].setting(i)});
      batch.origins.emplace_back(l, i);
      const scenario::JudgedSetting& judged = batch.cells.back().judged;
      batch.samples = std::max(batch.samples, detect::samples_wanted(*judged.info, judged.setting));
    }
  }
  return batch;
}

std::vector<sweep::World> worlds_of(const Site& site, std::size_t place,
                                    const std::vector<Line>& lines, double node_seconds,
                                    std::uint64_t number) {
  const SettingBatch batch = batch_at(place, lines);
  std::vector<sweep::World> worlds;
  std::uint64_t host = 0;
  for (const Met& met : site.worlds) {
    sweep::World& world = worlds.emplace_back(met.world);
    Scenario& scenario = world.scenario;
    set_extent(scenario, node_seconds * met.share);
    // Each host gets its own faults. All sites get the same ones.
    scenario.seed += number * kOtherSeed + (met.share < 1 ? ++host << 32 : 0);
    world.cells = batch.cells;
    world.warm_up =
        scenario.warm_up.value_or(sim::automatic_warm_up(batch.samples, scenario.push.interval));
  }
  return worlds;
}

std::vector<TrialWorld> trial_worlds(const Site& site, std::size_t place,
                                     const std::vector<Line>& lines, double node_seconds,
                                     std::uint64_t number, const TrialOptions& options) {
  std::vector<TrialWorld> out;
  auto met = site.worlds.begin();
  double weight = 1;
  for (const Line& line : lines)
    weight +=
        line.site == place && line.each_costs ? kOfValue * static_cast<double>(line.size()) : 0;
  const Site recurring = options.is_of_product ? site : without_one_offs(site);
  for (sweep::World& world : worlds_of(recurring, place, lines, node_seconds, number)) {
    break_ties(world.scenario);
    // These trials have no crash experiments, so only crashes that happen can time a team.
    for (world::RandomCrashes& crashes : world.scenario.world.faults.random_crashes)
      crashes.is_timing_only = false;
    const double most = node_seconds * met->share;
    if (world.scenario.team)
      outlast(world.scenario.world.faults, split_options_of(world, most, options).patience);
    // The first round shows how long the frequent part has to go on.
    const double seconds = std::min(most, first_seconds(world.scenario) * met->share);
    const rare::SplitOptions scope = split_options_of(world, seconds, options);
    const auto taken_apart = [&](Scenario scenario) {
      set_extent(scenario, seconds);
      return rare::split_scenario(scenario, scope);
    };
    Scenario whole = world.scenario;
    keep_few(world.scenario, kAlike);
    drop_unused_nodes(world.scenario);
    rare::SplitScenario parts = taken_apart(world.scenario);
    // News takes longer among all members than in a sample of them.
    if (options.is_final && whole.team) parts.calm = taken_apart(std::move(whole)).calm;
    const double useful = std::min(most, seconds_that_tell(parts.calm) * met->share);
    for (rare::OccurrenceWorlds& rare : parts.rare) {
      rare.scenario.seed += (out.size() + 1) * kOtherSeed;
      const Duration lasts = rare.scenario.duration;
      out.push_back({{world.values, std::move(rare.scenario), rare.warm_up, world.cells, 0},
                     place,
                     met->condition,
                     rare.monthly * met->share,
                     rare.is_shared,
                     rare.longest,
                     rare.kind,
                     lasts});
      const std::vector<bool>& counted = options.troubles.more_often;
      out.back().is_as_counted = rare.fault >= counted.size() || counted[rare.fault];
    }
    world.scenario = std::move(parts.calm);
    const bool has_one_crash =
        world.scenario.team && crashes_once(world.scenario, scope, world.warm_up);
    const Duration lasts = world.scenario.duration;
    const bool follows = follows_the_clock(world.scenario.world.faults);
    const double simulated = lasts.seconds() * world.scenario.replications *
                             static_cast<double>(watched_at_once(world.scenario));
    TrialWorld& lasting = out.emplace_back();
    lasting.world = std::move(world);
    lasting.site = place;
    lasting.condition = met->condition;
    lasting.lasts = lasts;
    lasting.most_times = std::clamp(useful / simulated, 1.0, follows ? kMostDays : 1e300);
    lasting.runs_whole = follows || has_one_crash;
    lasting.has_one_crash = has_one_crash;
    ++met;
  }
  for (TrialWorld& one : out) one.weight = weight;
  return out;
}

}  // namespace flatline::study
