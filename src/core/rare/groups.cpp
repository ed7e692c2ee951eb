#include "rare/groups.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "base/time_units.hpp"
#include "detect/ping_counter.hpp"
#include "flatline/sim/run.hpp"
#include "rare/tails.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

constexpr std::uint32_t kSilences = 4;  // silences tried on each class of senders
// A silence is made longer until every setting has noticed it. In intervals.
constexpr double kFirstSilence = 256, kLongestSilence = 1 << 20, kLongerSilence = 16;
constexpr double kSpread = 3;  // largest ratio of leads, or of pasts, within a group
constexpr double kHeartbeatsOfRun = 50'000, kMostAlarmsOfRun = 4e6, kMostTroublesOfRun = 2e5;
constexpr double kShortestRun = 4, kLongestRun = 200;  // in episodes

template <typename Use>
void for_each_rule(const world::Model& model, const Use& use) {
  use(model.default_link);
  for (const world::LinkRule& rule : model.links) use(rule);
}

// A length that only one sample in 10,000 exceeds, in seconds.
double longest_s(const random::Distribution& law) {
  constexpr double kHardlyEver = 1e-4;
  return Tails(random::compile(law).value()).with_share(kHardlyEver).above.seconds();
}

double correlation_s(const world::Model& model) {
  Duration longest{};
  for_each_rule(model, [&](const world::LinkRule& rule) {
    longest = std::max(longest, rule.correlation_time.value_or(Duration{}));
  });
  return longest.seconds();
}

// A cut connection stays silent until its next retry, for up to as long again as the cut lasted. If
// monitors have to agree, such a silence from the past takes part.
double backoff_memory_s(const Scenario& scenario) {
  if (!has_tcp(scenario.world) || scenario.push.most_monitors() < 2) return 0;
  double cut_s = 0;
  Duration backoff = world::Tcp{}.longest_timeout;
  for (const auto& fault : list_of(scenario.world.faults)) {
    if (fault.kind != world::FaultKind::partition) continue;
    cut_s = std::max(
        cut_s, fault.length != nullptr ? longest_s(*fault.length) : fault.set_length->seconds());
  }
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    if (rule.tcp) backoff = std::max(backoff, rule.tcp->longest_timeout);
    if (!rule.loss || !rule.loss->bursts) return;
    constexpr double kLongInMeans = 9;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    cut_s = std::max(cut_s, bursts.laws ? longest_s(bursts.laws->bad)
                                        : kLongInMeans * bursts.bad_mean.seconds());
  });
  return 2 * std::min(cut_s, backoff.seconds());
}

// How long a setting remembers heartbeats and troubles.
double memory_s(const Scenario& scenario, const JudgedSetting& judged) {
  // Moving averages forget more slowly than their windows.
  constexpr std::int64_t kLeastSamples = 100;
  double loss = 0;
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    if (!rule.loss) return;
    loss =
        std::max(loss, rule.loss->bursts ? rule.loss->bursts->loss_good : rule.loss->probability);
  });
  const double arrive = 1 - std::min(loss, 0.9);
  const std::int64_t samples = detect::samples_wanted(*judged.info, judged.setting);
  const std::int64_t beats =
      (samples > 0 ? std::max(samples, kLeastSamples) : 0) + 3 * judged.trust_after;
  const double hold_s = judged.guard ? (judged.guard->pause + judged.guard->hold).seconds() : 0;
  return 1.03 * static_cast<double>(beats) * scenario.push.interval.seconds() / arrive + hold_s;
}

// How long a trouble that is cut off at the end of an episode can still have an effect.
double rest_s(const world::Model& model, double active_s, Duration interval) {
  constexpr double kCorrelationTimes = 6;
  // A round trip of a minute raises the timeout of tcp for this many messages.
  constexpr double kRoundTripsRemembered = 64;
  double rest = kCorrelationTimes * correlation_s(model);
  Duration backoff = world::Tcp{}.longest_timeout;
  for_each_rule(model, [&](const world::LinkRule& rule) {
    if (rule.tcp) backoff = std::max(backoff, rule.tcp->longest_timeout);
  });
  if (has_tcp(model))
    rest += std::min(backoff.seconds(), active_s) + kRoundTripsRemembered * interval.seconds();
  for (const world::Overload& overload : model.faults.overloads)
    rest += active_s * overload.growth / overload.drain;
  if (model.reconnect) rest += longest_s(model.reconnect->takes);
  return rest;
}

Episodes episodes_for(const Scenario& scenario, double lead_s, double memory,
                      std::size_t settings) {
  constexpr double kSlotInLeads = 1.5;
  // Episodes do not last whole intervals, so they meet the heartbeats in all phases.
  constexpr double kGoldenPart = 0.6180339887;
  const Duration interval = scenario.push.interval;
  const double past_s = memory + lead_s;
  Episodes out;
  out.interval = interval;
  out.is_remembered = memory > 0;
  out.lead = time_of(lead_s);
  out.slot = time_of(kSlotInLeads * lead_s);
  out.past = time_of(past_s);
  out.rest = time_of(rest_s(scenario.world, past_s + out.window().seconds(), interval));
  out.past += interval - Duration{out.length().ns % interval.ns} +
              time_of(kGoldenPart * interval.seconds());
  const double beats = out.length().seconds() / interval.seconds() *
                       static_cast<double>(scenario.push.most_monitors());
  const double count =
      std::min(kHeartbeatsOfRun, kMostAlarmsOfRun / static_cast<double>(settings)) / beats;
  const double fit = std::min((kLongestTime / 2).seconds(),
                              kMostTroublesOfRun / std::max(1e-9, troubles_per_second(scenario))) /
                     out.length().seconds();
  out.count = static_cast<std::size_t>(
      std::max(1.0, std::min(fit, std::clamp(count, kShortestRun, kLongestRun))));
  return out;
}

// Puts `ratio` into a bucket on a logarithmic scale. Each bucket ends kSpread times as high as the
// one before.
int step_of(double ratio) {
  int step = 0;
  for (double size = 2 * kSpread; size < ratio; size *= kSpread) ++step;
  return step;
}

// Stalls a sender until the run ends, and raises each setting's `patience` to the time that it took
// to suspect the sender. Returns whether all rows suspected it.
bool try_silence(const Scenario& steady, std::size_t sender, std::uint32_t number, Duration length,
                 const std::vector<JudgedSetting>& settings, std::vector<Duration>& patience) {
  double memory = 0;
  for (const JudgedSetting& judged : settings) memory = std::max(memory, memory_s(steady, judged));
  Scenario silent = steady;
  const Duration at = steady.push.interval * number / kSilences;
  silent.world.faults.scheduled_stalls.push_back(
      {{steady.push.from[sender]}, at, length * 2, world::OnWake::send, {}, false});
  silent.duration = length;
  silent.replications = qos::BatchPlan::kBatches;
  const sim::PreparedWorld world(silent, time_of(memory), kAllMistakes, false);
  const qos::Tally tally = sim::run_steered(world, settings, {number, sender, sender + 1}, nullptr);
  bool all_noticed = true;
  for (const sim::JudgedRow& row : sim::rows_of(settings, sim::has_several_monitors(steady.push))) {
    const std::vector<qos::Mistake> alarms = tally.first_mistakes.of(row.tallied);
    all_noticed = all_noticed && tally.rows[row.tallied].batches.front().suspected_ns > 0;
    if (!alarms.empty())
      patience[row.setting] =
          std::max(patience[row.setting], alarms.back().start - SimInstant{at.ns});
  }
  return all_noticed;
}

// On a link that keeps the order, one very late heartbeat holds up many others, and they arrive at
// once. If they fill much of a detector's window, false alarms follow for as long as it remembers.
bool remembers_late_heartbeats(const Scenario& scenario, const JudgedSetting& judged,
                               double negligible) {
  constexpr std::int64_t kPartOfWindow = 3;
  const std::int64_t samples = detect::samples_wanted(*judged.info, judged.setting);
  if (samples == 0) return false;
  const double interval_s = scenario.push.interval.seconds();
  const Duration late = time_of(static_cast<double>(samples) / kPartOfWindow * interval_s);
  bool keeps_order = has_tcp(scenario.world);
  double share = 0;
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    keeps_order = keeps_order || rule.order == world::Order::fifo;
    if (rule.delay)
      share = std::max(share, Tails(random::compile(*rule.delay).value()).above(late).share);
  });
  return keeps_order && share * units::kSecondsPerMonth / interval_s > negligible;
}

template <typename T>
T value_of(const JudgedSetting& judged, std::string_view name) {
  const std::vector<detect::ParameterInfo>& all = judged.info->parameters;
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.name == name; });
  return std::get<T>(*judged.setting[static_cast<std::size_t>(at - all.begin())]);
}

// Over a connection, each setting has a wait of its own.
struct Wait {
  Duration length{};
  bool needs_runs = false;  // several checks must fail, so the steering has to know the wait
};
Wait wait_of(const protocol::PushSettings& push, const JudgedSetting& judged) {
  if (detect::ping_counter_entry(*judged.info) == nullptr)
    return {push.asks ? push.asks->timeout : Duration{}};
  return {value_of<Duration>(judged, "timeout") + value_of<Duration>(judged, "interval") -
              push.interval,
          value_of<std::int64_t>(judged, "fall") > 1};
}

}  // namespace

double mean_gap_s(const world::FaultIn<const world::Faults>& fault) {
  if (fault.at) return fault.repeat->every.seconds();
  const std::optional<random::Distribution>& between = fault.variation->between;
  return between ? random::compile(*between).value().mean_seconds()
                 : fault.mean_time_between->seconds();
}

double troubles_per_second(const Scenario& steady) {
  double of_link = 0, of_faults = 0;
  for_each_rule(steady.world, [&](const world::LinkRule& rule) {
    if (!rule.loss || !rule.loss->bursts) return;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    const auto mean_s = [](const auto& law) { return random::compile(law).value().mean_seconds(); };
    of_link =
        std::max(of_link, 1 / (bursts.laws ? mean_s(bursts.laws->good) + mean_s(bursts.laws->bad)
                                           : (bursts.good_mean + bursts.bad_mean).seconds()));
  });
  for (const auto& fault : list_of(steady.world.faults)) {
    const double length_s =
        fault.length != nullptr ? random::compile(*fault.length).value().mean_seconds() : 0;
    of_faults = std::max(of_faults, 1 / (mean_gap_s(fault) + length_s + 1e-9));
  }
  return (of_link + of_faults) * static_cast<double>(steady.push.most_monitors());
}

double lingering_s(const Scenario& scenario) {
  const world::Model& model = scenario.world;
  double longest = correlation_s(model);
  // The heartbeats of an overload arrive long after it.
  for (const world::Overload& overload : model.faults.overloads)
    longest = std::max(longest, (1 + overload.growth) * longest_s(overload.strikes.length));
  if (model.reconnect && scenario.push.timers_first)
    longest = std::max(longest, longest_s(model.reconnect->takes));
  return longest;
}

std::vector<Duration> patience_of(const Scenario& steady, const std::vector<SenderClass>& classes,
                                  const std::vector<JudgedSetting>& settings) {
  std::vector<Duration> patience(settings.size());
  for (const SenderClass& one : classes) {
    double intervals = kFirstSilence;
    for (std::uint32_t number = 0; number < kSilences;) {
      const Duration length = time_of(intervals * steady.push.interval.seconds());
      if (try_silence(steady, one.sender, number, length, settings, patience) ||
          intervals >= kLongestSilence) {
        ++number;
      } else {
        intervals *= kLongerSilence;
      }
    }
  }
  return patience;
}

std::vector<Group> groups_of(const Scenario& steady, const std::vector<JudgedSetting>& settings,
                             const std::vector<Duration>& patience, double negligible) {
  // A margin, because the few trial silences may miss the longest wait.
  constexpr double kMargin = 1.25, kMarginInIntervals = 2;
  struct Needs {
    std::vector<std::size_t> settings;
    std::vector<Duration> patience;
    double lead_s = 0, memory_s = 0;
    Duration wait = kLongestTime;
  };
  const double interval_s = steady.push.interval.seconds();
  const double lingering = lingering_s(steady), of_backoff = backoff_memory_s(steady);
  // Over tcp, a retry may end one silence and begin the next. So the losses behind a false alarm
  // can begin a whole silence earlier.
  const double silences = has_tcp(steady.world) ? 2 : 1;
  std::map<std::tuple<int, int, Duration>, Needs> by_steps;
  for (std::size_t s = 0; s < settings.size(); ++s) {
    const JudgedSetting& judged = settings[s];
    const Duration later =
        judged.check_every.value_or(Duration{}) + (judged.guard ? judged.guard->hold : Duration{});
    const double memory = memory_s(steady, judged);
    const double lead_s = kMargin * silences * patience[s].seconds() +
                          kMarginInIntervals * interval_s + later.seconds() + lingering +
                          (remembers_late_heartbeats(steady, judged, negligible) ? memory : 0);
    const Wait wait = wait_of(steady.push, judged);
    Needs& needs = by_steps[{step_of(memory / interval_s), step_of(lead_s / interval_s),
                             wait.needs_runs ? wait.length : Duration{}}];
    needs.wait = std::min(needs.wait, wait.length);
    needs.settings.push_back(s);
    needs.patience.push_back(patience[s]);
    needs.lead_s = std::max(needs.lead_s, lead_s);
    needs.memory_s = std::max({needs.memory_s, memory, of_backoff});
  }
  std::vector<Group> groups;
  for (auto& [steps, needs] : by_steps) {
    const Episodes episodes =
        episodes_for(steady, needs.lead_s, needs.memory_s, needs.settings.size());
    groups.push_back({std::move(needs.settings), std::move(needs.patience), episodes, needs.wait});
  }
  return groups;
}

}  // namespace flatline::rare
