// Adds the assumptions to the answer of `tune`, and simulates the details that only its page shows.

#include "tune/output/details.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/budgets.hpp"
#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/words.hpp"
#include "product_study/product.hpp"
#include "product_study/store_outage.hpp"
#include "report/text/traffic_words.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/remarks.hpp"
#include "sweep/axes.hpp"
#include "sweep/rows.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/settings/setting.hpp"
#include "tune/settings/setting_rules.hpp"
#include "tune/settings/space.hpp"
#include "tune/trials/trial_worlds.hpp"
#include "tune/trials/worse_times.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

bool sweeps_loss(const TuneRequest& request) {
  return GridAxes(request.plans.front()).lists("/link/loss");
}

// "a heartbeat every 3 s, pauses and 0.1 % loss"
std::string world_text(const TuneRequest& request, const Advice& advice) {
  const scenario::Scenario& scenario = request.base();
  const Duration interval = advice.chosen ? advice.choice().interval : scenario.push.interval;
  std::vector<std::string> parts{"a heartbeat every " + report::said(detect::Value(interval))};
  for (const auto& fault : list_of(scenario.world.faults)) {
    const std::string kind = fault.kind == world::FaultKind::stall ? "pauses" : "outages";
    if (fault.silences() && !std::ranges::contains(parts, kind)) parts.push_back(kind);
  }
  const auto& loss = scenario.world.default_link.loss;
  if (loss && loss->bursts) {
    parts.emplace_back("losses in bursts");
  } else if (!sweeps_loss(request) && scenario.world.links.empty()) {
    const double lost = loss ? loss->probability : 0;
    parts.push_back(lost > 0 ? plain_number(100 * lost) + " % loss" : "no loss");
  }
  return joined(parts, " and ");
}

// Says what the transport makes of losses and cuts. Empty if neither takes part.
std::string caution_on_transport(const TuneRequest& request) {
  const scenario::Scenario& scenario = request.base();
  const sweep::PlanSummary& worlds = sweep::summary_of(request.plans.front());
  const auto is_partition = [](const auto& one) { return one.kind == world::FaultKind::partition; };
  const bool has_cuts = std::ranges::any_of(request.survives, &systems::Silence::is_cut) ||
                        std::ranges::any_of(list_of(scenario.world.faults), is_partition);
  if ((!worlds.loses_or_cuts && !has_cuts) || (worlds.has_tcp && worlds.has_udp)) return "";
  std::string out = report::transport_sentence(worlds.has_tcp, worlds.has_udp);
  if (worlds.has_tcp) {
    if (has_cuts)
      out +=
          " A cut lasts until its next retry, unless TCP_USER_TIMEOUT ends the connection first.";
    return out;
  }
  // Members have retries of their own.
  if (scenario.team) return "";
  return !request.system || request.system->has("transport")
             ? out
             : "A lost message stays lost, as over UDP.";
}

// What the reader must know of the transport, of late timers and of the product itself.
void add_cautions(const TuneRequest& request, Advice& advice) {
  std::vector<std::string> all{request.system ? request.system->caution() : ""};
  if (request.system) {
    const world::Model& world = request.base().world;
    all.push_back(request.system->gaps_sentence(
        world::any_link_rule(world, world::loses_messages) || sweeps_loss(request),
        world::has_cuts(world) ||
            std::ranges::any_of(request.survives, &systems::Silence::is_cut)));
    // The assumed pauses spare the store.
    const auto is_fault = [](const std::string& set) { return set.starts_with("/faults"); };
    if (world::loses_or_cuts(world) || std::ranges::any_of(request.set_besides, is_fault))
      all.back() = with_failsafe_gap(*request.system, all.back());
  }
  if (advice.basis == Basis::assumed || advice.basis == Basis::scenario) {
    all.push_back(caution_on_transport(request));
    for (const std::string& one : scenario::remarks_on_keys(request.base())) all.push_back(one);
  }
  for (const systems::Silence& silence : request.survives) {
    if (!silence.is_of_timers) continue;
    all.push_back(report::capital(silence.what) +
                  (only_answers(request)
                       ? " still answers pings, because that needs no timer. A frozen one does not."
                       : " delays the timer that sends the heartbeats, which counts as a pause."));
  }
  std::erase(all, "");
  advice.cautions.insert(advice.cautions.end(), all.begin(), all.end());
}

// Charts a false alarm of the chosen setting, or of the next faster one whose false alarms a short
// search may find.
std::optional<report::BeatChart> first_mistake(const std::vector<const TrialSetting*>& settings,
                                               const Advice& advice) {
  constexpr double kLeastExpected = 0.3;
  for (std::size_t i = *advice.chosen + 1; i-- > 0;) {
    const Candidate& one = advice.candidates[i];
    if (one.rank > Candidate::kAside) continue;
    const auto [setup, range] = settings[i]->setup_and_range();
    const double node_s = budget::kAlarmOfTuneNs / ns_of_node_second(setup.scenario(), 1);
    if (one.monthly.mean.value_or(0) * node_s < kLeastExpected * kMonth) continue;
    sweep::World world{{}, setup.scenario(), {}, {{0, range.setting(0)}}};
    const double length_s = node_s / static_cast<double>(watched_at_once(world.scenario));
    world.scenario.duration =
        Duration{std::llround(std::min(length_s, (kLongestTime / 4).seconds()) * 1e9)};
    world.warm_up = warm_up_for_cells(world);
    world.scenario.detectors.front().label = one.values.back().full;
    const std::string csv = sweep::first_mistake_csv(world);
    if (csv.empty()) continue;
    const auto events = results::read_csv(csv);
    if (!events.ok()) return std::nullopt;
    return report::BeatChart{
        events.value(), {one.values.back().full}, "A false alarm, heartbeat by heartbeat"};
  }
  return std::nullopt;
}

// A record and a tolerance give only the number of the false alarms.
void add_causes(const TuneRequest& request, const Question& question, TrialOptions options,
                SettingEvaluator& evaluator, const std::vector<const TrialSetting*>& settings,
                Advice& advice) {
  options.is_rough = true;
  const TuneRequest simulated = as_simulated(request);
  SettingEvaluator fitted(simulated, question, options, conclusion::Bar::proof);
  for (std::size_t i = 0; i <= *advice.chosen; ++i) {
    if (advice.candidates[i].rank >= Candidate::kAside) continue;
    advice.candidates[i].by_cause = advice.basis == Basis::assumed
                                        ? evaluator.assumed_causes(evaluator.add(*settings[i]))
                                        : fitted.figures(fitted.add(*settings[i])).by_cause;
  }
}

}  // namespace

void add_assumptions(const TuneRequest& request, const TrialOptions& options, Advice& advice) {
  const std::optional<scenario::Evidence>& evidence = request.base().evidence;
  if (request.system && !evidence) {
    advice.assumed = assumptions(*request.system, request.set_besides);
  } else if (!evidence) {
    advice.assumed = std::format("The scenario is taken as true: {}.", world_text(request, advice));
  } else if (evidence->heartbeats == 0) {
    // A log of pauses does not say how heartbeats fare.
    advice.assumed = std::format("Assumed: {}.", world_text(request, advice));
  }
  if (advice.evidence)
    advice.assumed = std::format("The scenario was fitted to a record of {}.{}{}",
                                 long_time(advice.evidence->record.seconds()),
                                 advice.assumed.empty() ? "" : " ", advice.assumed);
  for (const std::size_t asked : advice.asked) {
    if (!advice.candidates[asked].detection_mean.mean)
      advice.cautions.push_back(std::format("With {} no crash is detected: that cannot work.",
                                            name_of(advice.candidates[asked])));
  }
  if (request.system) {
    for (const Candidate& one : advice.candidates) {
      if (one.rank > 0) continue;
      for (const std::string& remark : one.system->remarks()) {
        if (!std::ranges::contains(advice.cautions, remark)) advice.cautions.push_back(remark);
      }
    }
  }
  add_cautions(request, advice);
  constexpr double kStrange = 10;
  const double times = options.troubles.counted_over_simulated;
  if (!request.seen || !request.seen->lengths.empty() || advice.unexplained) return;
  if (times > kStrange || times < 1 / kStrange)
    advice.cautions.push_back(std::format(
        "You count {} times {} false alarms than the {} makes, so yours may have other causes.",
        report::rounded(std::max(times, 1 / times)), times > 1 ? "more" : "fewer",
        evidence ? "recording" : "scenario"));
  advice.asides.push_back(std::format(
      "If you know how long the alarms last:  --seen \"{}: 5s to 30s\"", request.seen->text));
}

void add_details(const TuneRequest& request, const Question& question, const TrialOptions& options,
                 SettingEvaluator& evaluator, const std::vector<const TrialSetting*>& settings,
                 Advice& advice) {
  auto [setup, range] = settings[*advice.chosen]->setup_and_range();
  // The assumptions in a product's file say nothing about a cluster whose false alarms were
  // counted.
  if (!request.system || request.evidence() || advice.basis == Basis::assumed) {
    if (request.on_look) request.on_look("trying the same setting under worse conditions");
    advice.strains = in_worse_times(request, question, options, *settings[*advice.chosen]);
    if (advice.basis == Basis::recording || advice.basis == Basis::assumed)
      add_causes(request, question, options, evaluator, settings, advice);
    advice.first_mistake = first_mistake(settings, advice);
  }
  if (range.dial) {
    for (const TrialSetting* setting : settings) {
      if (setting->setup == settings[*advice.chosen]->setup && setting->candidate.dial)
        range.values.push_back(*setting->candidate.dial);
    }
    range.values = ascending(range.values);
  }
  advice.scenario_files = scenario_files(request, setup, range);
}

}  // namespace flatline::study
