// The first false alarm of a setting, heartbeat by heartbeat.

#include <algorithm>
#include <cmath>
#include <set>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "flatline/base/check.hpp"
#include "sweep/alarm_timeline.hpp"
#include "sweep/rows.hpp"
#include "sweep/tables.hpp"

namespace flatline::sweep {
namespace {

// In the first run; nothing if the search ends before it comes.
std::optional<qos::Mistake> first_mistake(const World& world) {
  const protocol::PushSettings& push = world.scenario.push;
  const double each_second =
      static_cast<double>(push.from.size() * push.most_monitors()) / push.interval.seconds();
  scenario::Scenario part = world.scenario;
  for (double beats = budget::kFirstAlarmSearchHeartbeats; beats <= budget::kLongestAlarmSearchHeartbeats; beats *= 4) {
    const double seconds = std::min(beats / each_second, world.scenario.duration.seconds());
    part.duration = std::max(push.interval, Duration{static_cast<std::int64_t>(seconds * 1e9)});
    const sim::PreparedWorld prepared(part, world.warm_up, 1, /*times_detection=*/false);
    const qos::Tally tally =
        sim::run_stream(prepared, {world.cells.front().judged}, {0, 0, push.from.size()}, nullptr);
    const std::vector<qos::Mistake> found = tally.first_mistakes.of(0);
    // An alarm that the search cuts short has another end in the whole run.
    if (!found.empty() &&
        (found.front().end.ns < part.duration.ns || part.duration >= world.scenario.duration))
      return found.front();
    if (part.duration >= world.scenario.duration) break;
  }
  return std::nullopt;
}

}  // namespace

std::string alarm_csv(const World& world, const sim::RetracedAlarm& alarm, const std::string& label,
                      State state) {
  static const std::set<std::string_view> kDrawn{"lost", "arrive",    "crash", "recover", "stall",
                                                 "wake", "partition", "heal",  "gray",    "mend"};
  const std::string node = world.scenario.world.cluster.name(alarm.mistake.monitored);
  const std::string monitor = world.scenario.world.cluster.name(alarm.mistake.monitor);
  const std::string verdict =
      results::csv_field(label) + (state == State::dead ? ",dead," : ",suspected,");
  const std::string forth = "," + node + "," + monitor + ",",
                    back = "," + monitor + "," + node + ",";
  std::string csv = std::string(kTimelineHeader) + "\n";
  for (const sim::AlarmEvent& event : alarm.events) {
    const auto add = [&](std::string_view by, std::string_view what) {
      csv += format_number(static_cast<double>(event.at.ns) * 1e-9, 12);
      csv.append(event.subject == "monitor" ? back : forth).append(by).append(what) += '\n';
    };
    if (event.event != "arrive" && (event.subject == "heartbeat" || event.subject == "ping"))
      add(",,", "send");
    if (kDrawn.contains(event.event)) add(",,", event.event);
    if (event.event == "suspect") add(verdict, "suspect");
    if (event.event == "trust" || event.event == "end") add(verdict, "trust");
  }
  return csv;
}

std::string first_mistake_csv(const World& world) {
  FLATLINE_CHECK(world.cells.size() == 1, "one setting is looked at");
  if (sim::needs_events(world.scenario)) return "";
  const auto mistake = first_mistake(world);
  if (!mistake) return "";
  const Cell& cell = world.cells.front();
  const auto alarm = sim::retrace(world.scenario, world.warm_up, cell.judged, 0, *mistake);
  if (!alarm) return "";
  return alarm_csv(world, *alarm, world.scenario.detectors[cell.detector].label, State::suspected);
}

}  // namespace flatline::sweep
