// Computes how many heartbeats in a row a fixed timeout can miss without a false alarm.
#include <algorithm>
#include <cmath>

#include "conclusion/caveats/caveats.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "world/link_rules.hpp"

namespace flatline::conclusion {
namespace {

// By how much one delay may exceed that of an earlier heartbeat.
Duration spread_of(const std::optional<random::Distribution>& delay) {
  constexpr double kLatest = 0.01;
  if (!delay || delay->family == random::Family::constant) return {};
  const sim::DurationStatistics law(*delay);
  return {std::llround(1e9 * (law.exceeded_s(kLatest) - law.exceeded_s(1 - kLatest)))};
}

}  // namespace

std::optional<std::int64_t> lost_in_a_row(const sweep::World& world, const std::string& state) {
  const protocol::PushSettings& push = world.scenario.push;
  const world::Model& model = world.scenario.world;
  const sim::JudgedSetting& judged = world.cells.front().judged;
  if (judged.info->name != "fixed_timeout" || world.scenario.team || push.asks || push.gossips ||
      has_tcp(model) || (judged.dead_after && state != "suspected" && state != "dead") ||
      any_link_rule(model, [](const world::LinkRule& rule) { return rule.queue.has_value(); }))
    return std::nullopt;
  Duration spread = spread_of(model.default_link.delay), tick{};
  for (const world::LinkRule& rule : model.links) spread = std::max(spread, spread_of(rule.delay));
  if (model.zones) spread = std::max(spread, spread_of(model.zones->jitter));
  for (const world::ClockRule& rule : model.clocks)
    tick = std::max(tick, rule.granularity.value_or(Duration{}));
  const Duration wait = std::get<Duration>(judged.setting.front().value()) +
                        (state == "dead" ? judged.dead_after.value_or(Duration{}) : Duration{});
  // A heartbeat that arrives exactly on the deadline is late.
  const std::int64_t gaps =
      protocol::BeatSchedule(push, {}, false, 0).gaps_within(wait - spread - tick - nanoseconds(1));
  return std::max<std::int64_t>(0, gaps - 1);
}

}  // namespace flatline::conclusion
