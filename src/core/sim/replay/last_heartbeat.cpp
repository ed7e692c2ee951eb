// Measures the detection time of a node that crashes right after a heartbeat that arrives.
#include "sim/replay/last_heartbeat.hpp"

#include <algorithm>

#include "sim/replay/record.hpp"
#include "sim/verdicts/panel.hpp"
#include "world/fault_list.hpp"

namespace flatline::sim {

Result<std::monostate> LastHeartbeatTimes::add(Duration interval, LocalInstant zero,
                                               std::int64_t arrivals, const Arrivals& next) {
  const Panel panel(*settings_, interval, 1, false);
  const auto families = panel.make_families(nullptr);
  const std::vector<JudgedRow> rows = rows_of(*settings_, false);
  const std::int64_t every = 1 + arrivals / (kSample + 1);
  std::int64_t newest = INT64_MIN, fresh = 0;
  for (;;) {
    const auto arrival = next();
    if (!arrival.ok()) return arrival.problems();
    if (!arrival.value()) return std::monostate{};
    const Arrival& beat = *arrival.value();
    for (const auto& family : families)
      family->observe(beat.at,
                      {detect::ObservationKind::heartbeat, {0}, {beat.seq}, beat.sent_at, true});
    // A heartbeat that was overtaken is not the last one.
    if (beat.seq <= newest) continue;
    newest = beat.seq;
    if (beat.at < zero || fresh++ % every != 0) continue;
    for (const JudgedRow& row : rows) {
      if (row.state != State::suspected) continue;
      const Row& source = panel.rows()[row.tallied];
      const LocalInstant deadline = families[source.family]->deadline(source.member);
      if (deadline == LocalInstant::never()) continue;
      const Duration wait = std::max(deadline, beat.at) - std::min(beat.left, beat.at);
      sums_s_[row.setting] += wait.seconds() * static_cast<double>(every);
      counts_[row.setting] += static_cast<double>(every);
    }
  }
}

void LastHeartbeatTimes::add(scenario::Scenario scenario, Duration warm_up, std::int64_t beats) {
  const Duration interval = scenario.push.interval;
  const auto faults = list_of(scenario.world.faults);
  for (auto fault = faults.rbegin(); fault != faults.rend(); ++fault) {
    if (fault->kind == world::FaultKind::crash) fault->remove();
  }
  if (scenario.duration / beats > interval) scenario.duration = interval * beats;
  std::vector<Arrival> taken;
  record_pair(PreparedWorld(scenario, warm_up), [&](const BeatTaken& beat) {
    taken.push_back({{beat.taken.ns}, beat.seq, {beat.sent.ns}, {beat.sent.ns}});
  });
  std::size_t at = 0;
  const auto next = [&]() -> Result<std::optional<Arrival>> {
    return at < taken.size() ? std::optional(taken[at++]) : std::nullopt;
  };
  (void)add(interval, {warm_up.ns}, beats, next);  // Only the reading of a file can fail.
}

std::optional<double> LastHeartbeatTimes::mean_s(std::size_t setting) const {
  if (counts_[setting] == 0) return std::nullopt;
  // A monitor that checks periodically notices a deadline half a period late on average.
  const Duration period = (*settings_)[setting].check_every.value_or(Duration{});
  return sums_s_[setting] / counts_[setting] + period.seconds() / 2;
}

}  // namespace flatline::sim
