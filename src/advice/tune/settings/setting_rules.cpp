// What is known of a setting without any simulation.

#include "tune/settings/setting_rules.hpp"

#include <algorithm>
#include <cmath>

#include "base/units.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {

std::optional<double> wait_for_round_trips_s(const TuneRequest& request) {
  const auto& delay = request.base().world.default_link.delay;
  const double round_trips = request.system->dial().round_trips;
  // A model of a record may have whole round trips as its delays.
  if (round_trips <= 0 || !delay || request.evidence()) return std::nullopt;
  return in_digits(round_trips * 2 * random::compile(*delay).value().mean_seconds(), 3);
}

bool is_shorter(const systems::System& system, const std::optional<double>& wait_s) {
  constexpr double kRounding = 1 - 1e-9;
  return wait_s && std::get<Duration>(system.dial_value()).seconds() < *wait_s * kRounding;
}

bool fails_check(const systems::System& system) {
  const auto counts = [](const systems::Conflict& one) {
    return one.harm != systems::Harm::remark;
  };
  return std::ranges::any_of(systems::relations_of({{system, system.name()}}).conflicts, counts);
}

bool only_answers(const TuneRequest& request) {
  return request.base().push.asks || (request.system && request.system->pace().is_answer);
}

std::optional<LostHeartbeats> lost_heartbeats_in(const scenario::Scenario& scenario) {
  const protocol::PushSettings& push = scenario.push;
  if (scenario.team || push.asks || push.gossips) return std::nullopt;
  const scenario::JudgedSetting& judged = scenario.detectors.front();
  if (judged.info->name != "fixed_timeout" || judged.dead_after) return std::nullopt;
  // Jitter lengthens each gap, or moves both ends of a silence.
  const Duration jitter{std::llround(push.jitter_ratio * static_cast<double>(push.interval.ns))};
  const Duration gap =
      push.interval + (push.jitter_of == protocol::JitterOf::interval ? jitter : Duration{});
  const Duration ends = push.jitter_of == protocol::JitterOf::grid ? jitter * 2 : Duration{};
  const Duration timeout = std::get<Duration>(*judged.setting.front());
  const std::int64_t survived = std::max<std::int64_t>(0, ((timeout - ends).ns - 1) / gap.ns - 1);
  return LostHeartbeats{survived, timeout, gap * (survived + 2) + ends, has_tcp(scenario.world)};
}

bool are_few(double alarms, double node_months, std::size_t nodes) {
  constexpr double kFew = 3;
  return alarms < kFew || alarms * static_cast<double>(nodes) < node_months;
}

}  // namespace flatline::study
