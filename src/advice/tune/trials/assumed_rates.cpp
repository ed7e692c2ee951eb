// Computes a product's false alarms in two parts. Those of the assumed pauses are an integral over
// the setting's tolerance, which is the chance of a false alarm by the length of a pause. Those of
// the network are simulated without the pauses, which remove_stops() takes out of a scenario.

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "qos/scaled.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/target_words.hpp"
#include "tune/trials/setting_evaluator.hpp"
#include "tune/trials/trial_worlds.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

// A tolerance gives the rate of assumed pauses to within about this share.
constexpr double kCurveError = 0.1;

}  // namespace

// Whether the quicker setting has too few false alarms for a figure, and waits for no more
// heartbeats. Then its bound holds for both.
bool SettingEvaluator::bounds_network(Id quicker, Id id) {
  constexpr double kNoise = 0.98;
  const auto heartbeats = [&](Id one) {
    return figures(one).detection_mean.mean.value_or(0) / figures(one).interval.seconds();
  };
  const std::optional<Figures>& known = entries_[quicker].network;
  return known && is_too_rare(*known, request_.targets) &&
         kNoise * heartbeats(quicker) <= heartbeats(id);
}

// The false alarms of everything but pauses. An estimate takes far longer than the detection times,
// so it is made only when its rate is read.
const Figures& SettingEvaluator::network(Id id) {
  std::optional<Figures>& known = entries_[id].network;
  if (known) return *known;
  const auto own = std::ranges::find(order_, id);
  // The nearest setting may be the chosen one, whose bound has had the most work.
  for (auto quicker = own; own != order_.end() && quicker != order_.begin();) {
    if (bounds_network(*--quicker, id)) return known.emplace(*entries_[*quicker].network);
  }
  const auto [setup, range] = without_pauses(id);
  return known.emplace(try_out({setup}, {range}, 0, options_for_network(id))[0][0]);
}

std::pair<ClusterSetup, SettingRange> SettingEvaluator::without_pauses(Id id) const {
  std::pair<ClusterSetup, SettingRange> out = setting(id).setup_and_range();
  for (WeightedWorld& weighted : out.first.worlds) remove_stops(weighted.world.scenario);
  return out;
}

// The network may only use the part of a limit that the pauses leave.
TrialOptions SettingEvaluator::options_for_network(Id id) {
  TrialOptions out = options_;
  out.needs_times = false;
  if (basis_ != Basis::assumed || out.monthly == 0) return out;
  const double left = 1 - (1 + kCurveError) * tolerance(id).monthly(scenario(id)) / out.monthly;
  if (left > 0) out.left = left;
  return out;
}

// The estimate cannot force lost messages in some teams, so its bound falls only with more work.
// That is worth its time only for a setting that may be chosen.
void SettingEvaluator::estimate_network_longer(Id id) {
  const Id own = over_network(id);
  if (!needs_network(id) || !scenario(own).team) return;
  TrialOptions options = options_for_network(own);
  options.is_patient = true;
  // A small team gets about ten times the work, and its bound falls at best in proportion to that.
  constexpr double kMoreWork = 10;
  const qos::Estimate first = network(own).monthly;
  const double mean = first.mean.value_or(0), room = options.left * options.monthly - mean;
  if (first.hi < mean + kMoreWork * room &&
      !std::exchange(entries_[own].is_estimated_longer, true)) {
    const auto [setup, range] = without_pauses(own);
    entries_[own].network = try_out({setup}, {range}, 0, options)[0][0];
  }
  entries_[id].assumed.reset();
  entries_[id].assumed_on_machines.reset();
}

// Whether the network has shown no false alarm, but only a bound above the limit. A longer wait
// does not lower the bound of a count.
bool SettingEvaluator::has_only_counted_bound(Id id, std::size_t target) {
  if (!needs_network(id)) return false;
  const Figures& found = network(id = over_network(id));
  return is_too_rare(found, request_.targets) &&
         found.asked[target].hi > request_.targets[target].most &&
         (found.method != Method::estimate || rare::only_counts_loss(scenario(id)));
}

// Whether anything but pauses can make a false alarm that no record has counted.
bool SettingEvaluator::needs_network(Id id) {
  if (basis_ == Basis::recording && request_.record->replays(tried(id))) return false;
  if (setting(id).setup->worlds.size() > 1 && request_.plans.size() == 1) return true;
  scenario::Scenario rest = scenario(id);
  remove_stops(rest);
  return may_alarm_by_itself(rest) || tolerance(id).survives_s() == 0.0;
}

qos::Estimate SettingEvaluator::assumed_rate(Id id, const std::string& state,
                                             const scenario::Scenario& with_pauses) {
  const double from_pauses = tolerance(id, Interruption::stop, state).monthly(with_pauses);
  qos::Estimate rest{0, 0, 0};
  if (needs_network(id)) {
    id = over_network(id);
    rest = network(id).monthly;
    for (std::size_t t = 0; t < request_.targets.size() && !state.empty(); ++t) {
      const scenario::Target& target = request_.targets[t];
      if (target.is_rate() && target.state == state)
        rest = times(network(id).asked[t], monthly_per(target, request_.nodes()));
    }
  }
  return {from_pauses + rest.mean.value_or(0),
          from_pauses * (1 - kCurveError) + rest.lo.value_or(0),
          rest.hi ? std::optional(from_pauses * (1 + kCurveError) + *rest.hi) : std::nullopt};
}

double SettingEvaluator::rate_of_steady_loss(Id id) {
  const world::Model& world = scenario(id).world;
  if (basis_ != Basis::assumed || !world::loses_or_cuts(world) || world::has_cuts(world)) return 0;
  const qos::Estimate& rate = network(over_network(id)).monthly;
  return rate.lo > 1.0 ? rate.mean.value_or(0) : 0;
}

double SettingEvaluator::unseen_rate(Id id) {
  if (!needs_network(id)) return 0;
  const qos::Estimate& rate = network(over_network(id)).monthly;
  return rate.mean > 0 ? 0 : rate.hi.value_or(0);
}

const qos::Estimate& SettingEvaluator::assumed_rate(Id id) {
  std::optional<qos::Estimate>& known = entries_[id].assumed;
  return known ? *known : known.emplace(assumed_rate(id, "", scenario(id)));
}

const SettingEvaluator::ByMachines& SettingEvaluator::assumed_on_machines(
    Id id, const systems::System& system) {
  std::optional<ByMachines>& known = entries_[id].assumed_on_machines;
  if (known) return *known;
  ByMachines out{};
  for (const systems::Machines kind : systems::kAllMachines) {
    const auto document =
        value_or_fail(scenario::Document::parse(system.on(kind).scenario(), ""), kInvalid);
    auto with_pauses =
        value_or_fail(scenario::read_scenario(document, "", read_options()), kInvalid);
    sample_in_proportion(with_pauses);
    out.at(static_cast<std::size_t>(kind)) = assumed_rate(id, "", with_pauses).mean.value_or(0);
  }
  return known.emplace(out);
}

std::optional<SettingEvaluator::ByMachines> SettingEvaluator::on_machines(Id id) {
  const std::optional<systems::System>& system = setting(id).candidate.system;
  if (!system || !system->machines() || !counts_pauses_apart_) return std::nullopt;
  const ByMachines& out = assumed_on_machines(id, *system);
  // Pauses that the user has changed in the scenario are those of none of the three kinds.
  const double own = out.at(static_cast<std::size_t>(*system->machines()));
  if (own != assumed_rate(id).mean) return std::nullopt;
  return out;
}

std::array<std::int64_t, qos::kCauses> SettingEvaluator::assumed_causes(Id id) {
  std::array<std::int64_t, qos::kCauses> out{};
  const double all = assumed_rate(id).mean.value_or(0);
  if (all <= 0) return out;
  Tolerance of_watched = tolerance(id);
  const double from_pauses = of_watched.monthly(scenario(id));
  of_watched.roles.resize(std::min<std::size_t>(1, of_watched.roles.size()));
  const double own = of_watched.monthly(scenario(id));
  for (std::size_t c = 0; all > from_pauses && c < qos::kCauses; ++c)
    out.at(c) = std::llround(static_cast<double>(network(over_network(id)).by_cause.at(c)) *
                             (1 - from_pauses / all));
  out[static_cast<std::size_t>(qos::Cause::sender_stall)] += std::llround(kCauseParts * own / all);
  out[static_cast<std::size_t>(qos::Cause::monitor_stall)] +=
      std::llround(kCauseParts * (from_pauses - own) / all);
  return out;
}

}  // namespace flatline::study
