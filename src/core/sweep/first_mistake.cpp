// The first false alarm of a setting, heartbeat by heartbeat.

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"
#include "flatline/sweep/rows.hpp"

namespace flatline::sweep {
namespace {

// The search follows no more heartbeats than take about a second.
constexpr double kFirstSearch = 1e6;
constexpr double kLongestSearch = 4e7;
constexpr double kLongestRun = 8e6;  // of one node up to its false alarm, judged one by one

// In the first run; nothing if the search ends before it comes.
std::optional<qos::Mistake> first_mistake(const World& world) {
  const protocol::PushSettings& push = world.scenario.push;
  const double each_second =
      static_cast<double>(push.from.size() * push.most_monitors()) / push.interval.seconds();
  scenario::Scenario part = world.scenario;
  for (double beats = kFirstSearch; beats <= kLongestSearch; beats *= 4) {
    const double seconds = std::min(beats / each_second, world.scenario.duration.seconds());
    part.duration = std::max(push.interval, Duration{static_cast<std::int64_t>(seconds * 1e9)});
    const sim::PreparedWorld prepared(part, world.warm_up, 1);
    const qos::Tally tally =
        sim::run_stream(prepared, {world.cells.front().judged}, {0, 0, push.from.size()}, nullptr);
    for (std::size_t row = 0; row < tally.rows.size(); ++row) {
      const std::vector<qos::Mistake> found = tally.first_mistakes.of(row);
      if (!found.empty()) return found.front();
    }
    if (part.duration >= world.scenario.duration) break;
  }
  return std::nullopt;
}

}  // namespace

std::string first_mistake_csv(const World& world) {
  FLATLINE_CHECK(world.cells.size() == 1, "one setting is looked at");
  if (sim::needs_events(world.scenario)) return "";
  const auto mistake = first_mistake(world);
  const protocol::PushSettings& push = world.scenario.push;
  if (!mistake ||
      static_cast<double>(mistake->start.ns) * 1e-9 > kLongestRun * push.interval.seconds())
    return "";
  const auto sender = std::find(push.from.begin(), push.from.end(), mistake->monitored);
  const auto place = static_cast<std::size_t>(sender - push.from.begin());
  const Timeline timeline = timeline_of(world);
  const sim::PreparedWorld prepared(world.scenario, world.warm_up);
  return timeline_csv(world, sim::record_timeline(prepared, timeline.settings,
                                                  {0, place, place + 1}, timeline.length,
                                                  timeline.entries, timeline.from(mistake->start)));
}

}  // namespace flatline::sweep
