#include "cli/core/estimate.hpp"

#include <algorithm>
#include <atomic>
#include <ctime>
#include <vector>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "cli/core/programs.hpp"
#include "conclusion/forecast.hpp"
#include "random/kept_laws.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/measure.hpp"
#include "sweep/slice.hpp"

namespace flatline::cli {
namespace {

constexpr std::size_t kMostSamples = 6;
constexpr double kEnough = 0.06;  // seconds of one core, for one sample
constexpr double kFirstBeats = 500;
constexpr double kGrowth = 4;

// A world costs the same to set up and to put into tables however long it runs, and then something
// for each heartbeat.
struct Cost {
  double once = 0;
  double per_heartbeat = 0;
};

double core_seconds() {
  return static_cast<double>(std::clock()) / CLOCKS_PER_SEC + seconds_in_programs();
}

// How long `work` takes. What is short is done again: what else runs on the machine may slow it
// down, but never speeds it up.
template <typename Work>
double least_seconds(Work work) {
  constexpr double kShort = 0.02;
  double least = 0;
  for (int round = 0; round < 3; ++round) {
    const double begin = core_seconds();
    work();
    const double time = core_seconds() - begin;
    least = round == 0 ? time : std::min(least, time);
    if (time > kShort) break;
  }
  return least;
}

// Runs longer and longer slices of a world until the heartbeats that one has more than the last
// take long enough to be measured.
Cost cost_of(const sweep::Plan& plan, std::size_t world, sweep::Engine engine) {
  double share = std::min(1.0, kFirstBeats / std::max(1.0, plan.worlds[world].heartbeats));
  double beats_before = 0;
  double time_before = 0;
  while (true) {
    sweep::Slice slice;
    const auto run = [&] { slice = sweep::run_slice(plan, world, share, engine); };
    double time = least_seconds(run);
    // A busy machine can double the time of a long set-up, which would pass for that of heartbeats.
    if (time_before > 2 * kEnough && time >= 2 * time_before && time < 3 * time_before)
      time = std::min(time, least_seconds(run));
    const double more = std::max(0.0, time - time_before);
    if (slice.time >= 1 || (beats_before > 0 && more >= std::max(kEnough, time_before))) {
      const double slope =
          slice.heartbeats > beats_before ? more / (slice.heartbeats - beats_before) : 0;
      const double set_up = std::max(0.0, time - slope * slice.heartbeats) / slice.pairs;
      return {set_up + least_seconds([&] { sweep::tabulate(plan, slice); }), slope};
    }
    // Each slice pays for the set-up again, so slices grow faster while a long set-up hides the
    // rest.
    const bool is_all_set_up = time > 2 * kEnough && more < time / kGrowth;
    beats_before = slice.heartbeats;
    time_before = time;
    share = std::min(1.0, slice.time * kGrowth * (is_all_set_up ? kGrowth : 1));
  }
}

// Worlds that stand for equal parts of the work, so that a few long ones are not missed.
std::vector<std::size_t> samples_of(const sweep::Plan& plan, std::size_t most) {
  const std::size_t count = std::min(most, plan.worlds.size());
  const double all = sweep::expected_ns(plan);
  std::vector<std::size_t> samples;
  double before = 0;
  for (std::size_t w = 0; w < plan.worlds.size() && samples.size() < count; ++w) {
    before += sweep::expected_ns(plan.worlds[w]);
    const auto due = [&] {
      return all * (static_cast<double>(samples.size()) + 0.5) / static_cast<double>(count);
    };
    while (samples.size() < count && before >= due()) samples.push_back(w);
  }
  return samples;
}

// The seconds that a planned nanosecond of an estimate takes here, by the beginnings of a few. Some
// rows can be far harder than the others, so a mere beginning corrects the plan only within limits.
double seconds_per_planned_ns(const sweep::Plan& plan) {
  constexpr double kTrialSeconds = 0.3, kAsPlanned = 1e-9, kMostOff = 3;
  constexpr std::size_t kMostWorlds = 3;
  if (!has_estimate(plan)) return kAsPlanned;
  double all_planned = 0, all_seconds = 0, affordable_ns = budget::kForecastEstimatesNs;
  for (const std::size_t w : evenly(plan.worlds.size(), kMostWorlds)) {
    if (plan.worlds[w].estimate_ns == 0) continue;
    // A short count shows which rows need no estimate.
    sweep::World world = plan.world(w);
    Duration& duration = world.scenario.duration;
    const double part = budget::kForecastCountHeartbeats *
                        std::exchange(world.scenario.replications, 1) / plan.worlds[w].heartbeats;
    const Duration sampled{std::llround(std::min(1.0, part) * static_cast<double>(duration.ns))};
    duration = std::min(duration, std::max(sampled, world.scenario.push.interval * 8));
    sweep::Measured sample{{{}, count_world(world).value()}};
    const double planned = estimate_ns(world), begin = core_seconds();
    // A cheap estimate is tried until it proves to be hard. It then ends anywhere between that and
    // its limit of work, so the geometric mean of the two is least wrong.
    const double hard = kMostOff * planned;
    const bool is_cheap = hard < affordable_ns;
    double done = 0;
    std::atomic<bool> is_late = false;
    const auto on_progress = [&](const sweep::Progress& progress) {
      done = progress.done;
      is_late = !is_cheap && core_seconds() - begin >= kTrialSeconds;
    };
    sweep::Budget work;
    const bool is_whole =
        measure(world, {.times = false, .one_offs = false, .give_up_ns = is_cheap ? hard : HUGE_VAL},
                sample, work, {.stop = &is_late, .on_progress = on_progress}).has_value();
    const double used = work.used_ns();
    const double seconds = core_seconds() - begin, usual = planned * kAsPlanned;
    affordable_ns -= used;
    all_planned += planned;
    all_seconds += is_whole               ? seconds
                   : is_cheap && used > 0 ? seconds * std::sqrt(budget::kMostEpisodesNs / used)
                   : done > 0 ? std::clamp(seconds / done, usual / kMostOff, usual * kMostOff)
                              : usual;
  }
  return all_planned > 0 ? all_seconds / all_planned : kAsPlanned;
}

}  // namespace

double share_before_margins(const sweep::Plan& plan, const View& view) {
  const random::KeptLaws kept;
  const double runs = sweep::expected_ns(plan);
  return (runs + price_of(plan).estimate_ns) /
         std::max(1.0, runs + price_of(plan).estimate_ns +
                           conclusion::planned_conclusion(plan, view.has_margins).all());
}

std::size_t busiest_world(const sweep::Plan& plan) {
  const auto busiest = std::ranges::max_element(plan.worlds, {}, &sweep::WorldOutline::heartbeats);
  return static_cast<std::size_t>(busiest - plan.worlds.begin());
}

sweep::WorkSize size_of(const sweep::Plan& plan) {
  constexpr std::size_t kWorlds = 3;
  const random::KeptLaws kept;
  const auto own = [&](std::size_t w) { return sweep::size_of(plan.world(w), plan.worlds[w]); };
  sweep::WorkSize out = own(busiest_world(plan));
  if (plan.worlds.size() == 1) return out;
  out.ns = 0;
  const std::vector<std::size_t> samples = samples_of(plan, kWorlds);
  for (const std::size_t w : samples) {
    const sweep::WorkSize one = own(w);
    out.ns += one.ns / sweep::expected_ns(plan.worlds[w]) * sweep::expected_ns(plan) /
              static_cast<double>(samples.size());
    out.trial_ns = std::max(out.trial_ns, one.trial_ns);
    out.bytes = std::max(out.bytes, one.bytes);
    out.least_bytes = std::max(out.least_bytes, one.least_bytes);
  }
  return out;
}

double guessed_ns(const sweep::Plan& plan, const sweep::WorkSize& size) {
  // The price of an estimate needs trials, which may be large too.
  double further_ns = price_of(with_estimate(plan, std::nullopt)).crashes_ns;
  for (const sweep::WorldOutline& world : plan.worlds) further_ns += world.estimate_ns;
  return size.ns + further_ns;
}

bool allows_trial(const sweep::WorkSize& size) {
  return size.trial_ns <= budget::kForecastSliceNs;
}

double estimated_seconds(const sweep::Plan& plan, sweep::Engine engine, const View& view,
                         Forecasting how) {
  const sweep::WorkSize size = how.size ? *how.size : size_of(plan);
  if (!allows_trial(size)) return guessed_ns(plan, size) * 1e-9;
  const bool takes_one = how.is_brief || size.trial_ns > budget::kLargeForecastSliceNs;
  const std::vector<std::size_t> samples = samples_of(plan, takes_one ? 1 : kMostSamples);
  const double all = sweep::expected_ns(plan);
  // The first slice also pays for memory that all others find ready, as the first world will.
  const double begin = core_seconds();
  sweep::tabulate(plan, sweep::run_slice(plan, samples.front(), 1e-6, engine));
  const double first = core_seconds() - begin;
  double once = 0;
  double running = 0;
  Cost cost;
  for (std::size_t i = 0; i < samples.size(); ++i) {
    const std::size_t w = samples[i];
    if (i == 0 || w != samples[i - 1]) cost = cost_of(plan, w, engine);
    const sweep::WorldOutline& world = plan.worlds[w];
    once += cost.once;
    running += cost.per_heartbeat * world.heartbeats / sweep::expected_ns(world);
  }
  const auto count = static_cast<double>(samples.size());
  // The trials above must not keep distributions, because each world of the sweep compiles its own.
  const random::KeptLaws kept;
  const conclusion::PlannedConclusion later = conclusion::planned_conclusion(plan, view.has_margins);
  const double further_ns = price_of(plan).crashes_ns + price_of(plan).estimate_ns +
                            (view.summary ? later.all() : later.choice);
  return first + further_ns * (takes_one ? 1e-9 : seconds_per_planned_ns(plan)) +
         (once * static_cast<double>(plan.worlds.size()) + running * all) / count;
}

std::string time_on_one_core(double seconds) {
  constexpr double kLongestInSeconds = 99;
  return "about " +
         (seconds <= kLongestInSeconds ? format_number(seconds, 2) + " s"
                                       : round_time(seconds)) +
         " on one core";
}

}  // namespace flatline::cli
