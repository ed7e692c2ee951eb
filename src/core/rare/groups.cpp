// Sorts settings into groups that share episodes of importance sampling, and sizes those episodes
// from the settings' waits and memories. An episode that is too short misses false alarms.
#include "rare/groups.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/time_units.hpp"
#include "flatline/sim/run.hpp"
#include "rare/model_queries.hpp"
#include "rare/shared_past.hpp"
#include "rare/tails.hpp"
#include "scenario/node_sample.hpp"
#include "sim/prices.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sim/verdicts/panel.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

// The silences tried on each class of senders. Each begins at another phase of the interval.
constexpr std::uint32_t kSilences = 4;
// A silence is made longer until every setting has noticed it. In intervals. The first is cheap,
// and large steps keep the repetitions few.
constexpr double kFirstSilence = 256, kLongestSilence = 1 << 20, kLongerSilence = 16;
// The largest ratio of leads within a group. A larger one gives fewer groups, but the short
// settings then pay for long episodes.
constexpr double kSpread = 4.5;
// These bound the time and the memory of one run, which keeps all its false alarms and faults.
constexpr double kHeartbeatsOfRun = 2e5, kMostAlarmsOfRun = 1.5e6, kMostFaultsOfRun = 2e5;
// In episodes. Longer runs share the cost of setting up, and shorter ones give more samples for the
// variance.
constexpr double kShortestRun = 4, kLongestRun = 125;

// A length that only one sample in 10,000 exceeds, in seconds.
double longest_s(const random::Distribution& distribution) {
  constexpr double kHardlyEver = 1e-4;
  return Tails(random::compile(distribution).value()).with_share(kHardlyEver).above.seconds();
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
  for (const auto& fault : list_of(scenario.world.faults)) {
    if (fault.kind != world::FaultKind::partition) continue;
    cut_s = std::max(
        cut_s, fault.length != nullptr ? longest_s(*fault.length) : fault.set_length->seconds());
  }
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    if (!has_bursts(rule)) return;
    constexpr double kLongInMeans = 9;  // e^-9 is about the 1 in 10,000 of longest_s()
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    cut_s = std::max(cut_s, bursts.laws ? longest_s(bursts.laws->bad)
                                        : kLongInMeans * bursts.bad_mean.seconds());
  });
  return 2 * std::min(cut_s, longest_backoff(scenario.world).seconds());
}

// How long a fault that is cut off at the end of an episode can still have an effect.
double rest_s(const world::Model& model, const Episodes& episodes) {
  constexpr double kCorrelationTimes = 6;  // They leave a correlation of e^-6, or 0.25 %.
  // The timeout of tcp begins anew after each episode, and remembers this many round trips. Those
  // of the next episode's past count too.
  constexpr std::int64_t kRoundTripsRemembered = 64;
  const double active_s = (episodes.past + episodes.window()).seconds();
  double rest = kCorrelationTimes * correlation_s(model);
  if (has_tcp(model)) {
    // A connection backs off for as long as it has failed. Losses are forced only in the window.
    const auto cuts = [](const auto& fault) { return fault.sides != nullptr; };
    const bool fails_earlier =
        std::ranges::any_of(list_of(model.faults), cuts) || world::any_link_rule(model, has_bursts);
    rest += std::min(longest_backoff(model).seconds(),
                     fails_earlier ? active_s : episodes.window().seconds()) +
            std::max(Duration{},
                     episodes.interval * kRoundTripsRemembered - episodes.past - episodes.renewal)
                .seconds();
  }
  for (const world::Overload& overload : model.faults.overloads)
    rest += active_s * overload.growth / overload.drain;
  if (model.reconnect) rest += longest_s(model.reconnect->takes);
  return rest;
}

Episodes episodes_for(const Scenario& scenario, double lead_s, double memory, bool may_share,
                      std::size_t settings, bool keeps_phases) {
  // A longer slot wastes less of an episode, but holds more forcing that its false alarm does not
  // need.
  constexpr double kSlotInLeads = 1.5;
  // Episodes do not last whole intervals, so they meet the heartbeats in all phases.
  constexpr double kGoldenPart = 0.6180339887;
  const Duration interval = scenario.push.interval;
  const double renewal_s = memory / kEpisodesOfSharedPast, of_backoff = backoff_memory_s(scenario);
  const bool shares = may_share && 2 * (lead_s + renewal_s) + of_backoff < memory;
  const double past_s = (shares ? of_backoff : memory) + lead_s;
  Episodes out;
  if (shares) {
    out.warm_up = interval * (time_of(memory).ns / interval.ns + 1);
    out.renewal = time_of(renewal_s);
  }
  out.interval = interval;
  out.is_remembered = memory > 0;
  out.lead = time_of(lead_s);
  out.slot = time_of(kSlotInLeads * lead_s);
  out.past = time_of(past_s);
  out.rest = time_of(std::max(rest_s(scenario.world, out), shares ? lead_s : 0)) + out.renewal;
  out.past += interval - Duration{out.length().ns % interval.ns} +
              time_of(kGoldenPart * interval.seconds());
  const double beats = out.length().seconds() / interval.seconds() *
                       static_cast<double>(scenario.push.most_monitors());
  // If a run keeps its phases, only many short runs meet the few phases that may carry a rate.
  const double count =
      keeps_phases
          ? kShortestRun
          : std::min(kHeartbeatsOfRun, kMostAlarmsOfRun / static_cast<double>(settings)) / beats;
  const double fit = std::min((kLongestTime / 2).seconds(),
                              kMostFaultsOfRun / std::max(1e-9, faults_per_second(scenario))) /
                     out.length().seconds();
  out.count = static_cast<std::size_t>(
      std::max(1.0, std::min(fit, std::clamp(count, kShortestRun, kLongestRun))));
  return out;
}

// An unforced run of one sender, after a warm-up that fills the memory of every setting.
qos::Tally run_warmed_up(Scenario scenario, const std::vector<JudgedSetting>& settings,
                         std::size_t sender, std::uint32_t replication, std::size_t most_listed) {
  double memory = 0;
  for (const JudgedSetting& one : settings) memory = std::max(memory, memory_s(scenario, one));
  scenario.replications = qos::BatchPlan::kBatches;
  const sim::PreparedWorld world(scenario, time_of(memory), most_listed, false);
  return sim::run_steered(world, settings, {replication, sender, sender + 1}, nullptr);
}

// Stalls the only sender until the run ends, and raises each setting's `patience` to the time that
// it took to suspect the sender. Returns whether all rows suspected it.
bool try_silence(const Scenario& steady, std::uint32_t number, Duration length,
                 const std::vector<JudgedSetting>& settings, std::vector<Duration>& patience) {
  Scenario silent = steady;
  const Duration at = steady.push.interval * number / kSilences;
  silent.world.faults.scheduled_stalls.push_back(
      {steady.push.from, at, length * 2, world::OnWake::send, {}, false});
  silent.duration = length;
  const qos::Tally tally = run_warmed_up(std::move(silent), settings, 0, number, kAllMistakes);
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

// By setting: the false alarms a second in a short ordinary run of one watched node, in all rows.
// This finds only settings that err so often that their false alarms cost more than the heartbeats.
std::vector<double> frequent_alarms(Scenario steady, const std::vector<JudgedSetting>& settings) {
  constexpr std::int64_t kIntervals = 512;
  steady.duration = time_of(kIntervals * steady.push.interval.seconds());
  const qos::Tally tally = run_warmed_up(steady, settings, steady.push.first_watched(), 0, 0);
  std::vector<double> out(settings.size());
  for (const sim::JudgedRow& row : sim::rows_of(settings, sim::has_several_monitors(steady.push)))
    out[row.setting] += static_cast<double>(tally.rows[row.tallied].batches.front().mistakes) /
                        steady.duration.seconds();
  return out;
}

// How often in a month a message of one link takes longer than this.
double monthly_later_than(const Scenario& scenario, Duration late) {
  double share = 0;
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    if (rule.delay)
      share = std::max(share, Tails(random::compile(*rule.delay).value()).above(late).share);
  });
  return share * units::kSecondsPerMonth / scenario.push.interval.seconds();
}

// Steering needs to know the wait only to force late replies, and pauses that are shorter than the
// interval. Where neither can fail a check, settings with different waits can share the episodes.
Wait steered_wait(const Scenario& scenario, const JudgedSetting& judged, double negligible) {
  Wait wait = wait_of(scenario.push, judged);
  if (wait.needs_runs && wait.length >= scenario.push.interval && !scenario.world.zones)
    wait.needs_runs = monthly_later_than(scenario, wait.length / 2) > negligible;
  return wait;
}

// Whether two lost packets of a connection make an answer later than `wait`, at least if an earlier
// loss has lengthened its timeout.
bool few_losses_fail_a_ping(const Scenario& scenario, Duration wait) {
  constexpr double kTimeouts = 3;
  if (!scenario.push.asks || !scenario.push.asks->connected) return false;
  bool loses = false;
  double delay_s = 0;
  Duration least = world::Tcp{}.first_timeout;
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    loses = loses || (rule.loss && (rule.loss->probability > 0 || rule.loss->bursts));
    if (rule.delay) delay_s = std::max(delay_s, mean_s(*rule.delay));
    if (rule.tcp) least = std::max(least, rule.tcp->first_timeout);
  });
  return loses && wait.seconds() < kTimeouts * (least.seconds() + 2 * delay_s);
}

// On a link that keeps the order, one very late heartbeat holds up many others, and they arrive at
// once. If they fill much of a detector's window, false alarms follow for as long as it remembers.
bool remembers_late_heartbeats(const Scenario& scenario, const JudgedSetting& judged,
                               double negligible) {
  // A third of the window counts as much. A smaller part would lengthen more leads by the whole
  // memory.
  constexpr std::int64_t kPartOfWindow = 3;
  const std::int64_t samples = detect::samples_wanted(*judged.info, judged.setting);
  if (samples == 0) return false;
  const double interval_s = scenario.push.interval.seconds();
  const Duration late = time_of(static_cast<double>(samples) / kPartOfWindow * interval_s);
  const auto is_fifo = [](const world::LinkRule& rule) { return rule.order == world::Order::fifo; };
  return (has_tcp(scenario.world) || any_link_rule(scenario.world, is_fifo)) &&
         monthly_later_than(scenario, late) > negligible;
}

}  // namespace

double mean_gap_s(const world::FaultIn<const world::Faults>& fault) {
  if (fault.at) return fault.repeat->every.seconds();
  const std::optional<random::Distribution>& between = fault.variation->between;
  return between ? mean_s(*between) : fault.mean_time_between->seconds();
}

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
  // The 3 % are a margin, because the number of lost heartbeats varies.
  return 1.03 * static_cast<double>(beats) * scenario.push.interval.seconds() / arrive + hold_s;
}

bool can_forget(const Scenario& scenario, const JudgedSetting& judged) {
  return scenario.world.clocks.empty() &&
         sim::Panel({judged}, scenario.push.interval, 1, false).recall().has_value();
}

double faults_per_second(const Scenario& steady) {
  double of_link = 0, of_faults = 0;
  for_each_rule(steady.world, [&](const world::LinkRule& rule) {
    if (!has_bursts(rule)) return;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    of_link =
        std::max(of_link, 1 / (bursts.laws ? mean_s(bursts.laws->good) + mean_s(bursts.laws->bad)
                                           : (bursts.good_mean + bursts.bad_mean).seconds()));
  });
  for (const auto& fault : list_of(steady.world.faults)) {
    const double length_s = fault.length != nullptr ? mean_s(*fault.length) : 0;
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
  for (const world::RouteChange& change : model.faults.route_changes)
    longest = std::max(longest, longest_s(change.extra));
  if (model.reconnect && scenario.push.timers_first)
    longest = std::max(longest, longest_s(model.reconnect->takes));
  return longest;
}

std::vector<Duration> patience_of(const Scenario& steady, const std::vector<SenderClass>& classes,
                                  const std::vector<JudgedSetting>& settings) {
  std::vector<Duration> patience(settings.size());
  // Each trial prepares its world anew, so it gets only its sender.
  Scenario own = steady;
  for (const SenderClass& one : classes) {
    own.world.links = links_of(steady.world, {steady.push.from[one.sender]});
    own.push = steady.push;
    watch_only(own, {steady.push.from[one.sender]});
    double intervals = kFirstSilence;
    for (std::uint32_t number = 0; number < kSilences;) {
      const Duration length = time_of(intervals * steady.push.interval.seconds());
      if (try_silence(own, number, length, settings, patience) || intervals >= kLongestSilence) {
        ++number;
      } else {
        intervals *= kLongerSilence;
      }
    }
  }
  return patience;
}

Grouping::Grouping(const Scenario& steady, const std::vector<JudgedSetting>& settings,
                   const std::vector<Duration>& patience, double negligible)
    : steady_(steady), settings_(settings), order_(steady.push, settings) {
  // A margin, because the few trial silences may miss the longest wait.
  constexpr double kMargin = 1.25, kMarginInIntervals = 2;
  const double interval_s = steady.push.interval.seconds();
  const double lingering = lingering_s(steady), of_backoff = backoff_memory_s(steady);
  // Over tcp, a retry may end one silence and begin the next. So the losses behind a false alarm
  // can begin a whole silence earlier, but no earlier than the backoff needs to reach its limit.
  const double backoff_s = 2 * longest_backoff(steady.world).seconds();
  const std::vector<double> alarms_per_s = frequent_alarms(steady, settings);
  std::map<std::pair<double, bool>, bool> shared;
  for (std::size_t s = 0; s < settings.size(); ++s) {
    const JudgedSetting judged = sim::with_ticks_as_checks(steady.push, settings[s]);
    const Duration later =
        judged.check_every.value_or(Duration{}) + (judged.guard ? judged.guard->hold : Duration{});
    const double memory = memory_s(steady, judged);
    const double patience_s = patience[s].seconds();
    const double lead_s = kMargin * (patience_s + std::min(patience_s, backoff_s)) +
                          kMarginInIntervals * interval_s + later.seconds() + lingering +
                          (remembers_late_heartbeats(steady, judged, negligible) ? memory : 0);
    const std::pair kind(memory, patience[s] >= steady.push.interval * kIntervalsOfPatient);
    if (!shared.contains(kind))
      shared[kind] = may_share_past(steady, memory, kind.second, negligible);
    const bool may_share = (shared[kind] || samples_wanted(*judged.info, judged.setting) == 0) &&
                           !sim::needs_events(steady) && !steady.push.asks && !judged.guard &&
                           judged.trust_after <= 1 && can_forget(steady, judged);
    needs_.push_back({lead_s, std::max(memory, of_backoff), patience[s],
                      steered_wait(steady, judged, negligible), alarms_per_s[s], may_share,
                      std::max(may_share ? memory / kEpisodesOfSharedPast : memory, of_backoff)});
  }
}

// Heartbeats that only fill a detector's memory are cheap. So a setting joins one with a longer
// memory, unless that would be nearly all of its work. A hard setting needs many episodes, and so
// accepts a tenth as much. For a setting that errs at many heartbeats, no heartbeat is cheap.
bool Grouping::may_join(const Needs& own, const Needs& longest) const {
  constexpr double kCostlyAlarms = 0.1;  // in an interval; each costs as much as ten heartbeats
  const auto is_noisy = [&](const Needs& one) {
    return one.alarms_per_s * steady_.push.interval.seconds() >
           kCostlyAlarms * static_cast<double>(steady_.push.most_monitors());
  };
  if (is_noisy(own) != is_noisy(longest)) return false;
  const double memory_in_leads = own.is_hard || is_noisy(own) ? 15 : 150;
  const auto [less, more] = std::minmax({own.past_s, longest.past_s});
  const auto steered = [](const Wait& wait) { return wait.needs_runs ? wait.length : Duration{}; };
  return own.is_hard == longest.is_hard && own.lead_s * kSpread >= longest.lead_s &&
         steered(own.wait) == steered(longest.wait) &&
         more <= kSpread * less + memory_in_leads * longest.lead_s;
}

Group Grouping::group_of(std::vector<std::size_t> settings) const {
  std::ranges::sort(settings);
  Group group{settings, {}, {}, {}, kLongestTime};
  double lead_s = 0, memory = 0;
  Duration longest{};
  bool may_share = true, keeps_phases = false;
  const State widest = sim::has_several_monitors(steady_.push) ? State::all : State::suspected;
  for (const std::size_t s : settings) {
    keeps_phases =
        keeps_phases || sim::phases_of(steady_, settings_[s], widest) == sim::Phases::kept;
    may_share = may_share && needs_[s].may_share_past;
    lead_s = std::max(lead_s, needs_[s].lead_s);
    memory = std::max(memory, needs_[s].memory_s);
    longest = std::max(longest, order_.timeouts[s]);
    group.wait = std::min(group.wait, needs_[s].wait.length);
    group.alarms_per_s += needs_[s].alarms_per_s;
  }
  for (const std::size_t s : settings) {
    const Duration own = order_.timeouts[s];
    const Duration spare = time_of(lead_s - needs_[s].lead_s) + steady_.push.interval;
    std::optional<std::size_t> longer = order_.longer[s];
    if (longer && std::binary_search(settings.begin(), settings.end(), *longer)) {
      longer =
          static_cast<std::size_t>(std::ranges::lower_bound(settings, *longer) - settings.begin());
    } else if (longer) {
      group.guests.push_back(settings_[*longer]);
      longer = settings.size() + group.guests.size() - 1;
    }
    group.members.push_back(
        {needs_[s].patience, own.ns > 0 ? std::min(longest - own, spare) : Duration{}, longer,
         sim::with_ticks_as_checks(steady_.push, settings_[s]).check_every.has_value()});
  }
  group.few_losses_fail_a_ping = few_losses_fail_a_ping(steady_, group.wait);
  group.episodes = episodes_for(steady_, lead_s, memory, may_share, settings.size(), keeps_phases);
  return group;
}

std::vector<Group> Grouping::groups_of(std::vector<std::size_t> settings) const {
  std::ranges::stable_sort(settings, {}, [&](std::size_t s) { return needs_[s].lead_s; });
  std::vector<Group> groups;
  while (!settings.empty()) {
    const Needs& longest = needs_[settings.back()];
    const auto own = std::stable_partition(settings.begin(), settings.end(), [&](std::size_t s) {
      return !may_join(needs_[s], longest);
    });
    groups.insert(groups.begin(), group_of({own, settings.end()}));
    settings.erase(own, settings.end());
  }
  return groups;
}

double work_of_solving(const JudgedSetting& judged) {
  constexpr double kOfKappa = 5000, kOfWeibull = 400;
  return judged.info->name == "kappa"         ? kOfKappa
         : judged.info->name == "phi_weibull" ? kOfWeibull
                                              : 0;
}

double work_of_run(const scenario::Scenario& steady, const Episodes& episodes) {
  constexpr double kWorkOfEpisode = 2000, kWorkOfRun = 1e5;
  struct OfHeartbeat {
    double plain = 0, steered = 0;
  };
  // The work of a heartbeat outside the window, and what steering adds within it.
  const OfHeartbeat each = sim::needs_events(steady) ? OfHeartbeat{400, 350}
                           : steady.push.asks        ? OfHeartbeat{100, 1000}
                           : has_tcp(steady.world)   ? OfHeartbeat{50, 400}
                                                     : OfHeartbeat{15, 130};
  const auto messages =
      static_cast<double>(loses_or_cuts(steady.world) ? messages_of_heartbeat(steady.push) : 1);
  const double of_pair =
      messages *
      (each.plain * (episodes.length().seconds() +
                     episodes.warm_up.seconds() / static_cast<double>(episodes.count)) +
       each.steered * episodes.window().seconds()) /
      episodes.interval.seconds();
  return (of_pair + kWorkOfEpisode) *
             static_cast<double>(episodes.count * steady.push.most_monitors()) +
         sim::price::kIncidentNs * faults_per_second(steady) * episodes.whole_run().seconds() +
         kWorkOfRun;
}

}  // namespace flatline::rare
