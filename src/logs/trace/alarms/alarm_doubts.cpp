// Warns where the alarms that were read from a log may be too many or too few.

#include <algorithm>
#include <map>
#include <set>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

std::string alarms_text(std::int64_t count) {
  return std::to_string(count) + (count == 1 ? " alarm" : " alarms");
}

// Without a return between them, close reports on one node may all belong to one outage.
void doubt_repeats(AlarmLog& log) {
  std::map<std::string_view, std::int64_t> latest;
  std::int64_t close = 0;
  for (const Alarm& alarm : log.alarms) {
    const auto [last, is_first] = latest.try_emplace(alarm.node, alarm.at_ns);
    if (!is_first && alarm.at_ns - last->second <= 2 * kLongestAbsence.ns) ++close;
    last->second = alarm.at_ns;
  }
  if (close * 4 <= std::ssize(log.alarms)) return;
  log.doubts.push_back({"In " + alarms_text(close) +
                            ", the node was down shortly before, and nothing tells of its return. "
                            "These may be samples of one outage. Export the healthy times too.",
                        false, true});
}

}  // namespace

void doubt_shared_addresses(const std::vector<SeenAlarm>& alarms, const Signs& signs,
                            AlarmLog& log) {
  if (!signs.capabilities.names_addresses || !log.tells_ends || alarms.empty()) return;
  std::map<std::uint32_t, double> others;  // by node: connections that ended no alarm
  for (const NodeSign& sign : signs.all) others[sign.node] += sign.sign == Sign::up ? 1 : 0;
  for (const SeenAlarm& alarm : alarms) others[alarm.node] -= alarm.is_back ? 1 : 0;
  // Estimates how many of those connections fall into an alarm by chance. If only chance ends the
  // alarms, that is one for each alarm.
  const auto span = static_cast<double>(signs.all.back().at_ns - signs.all.front().at_ns + 1);
  double by_chance = 0, ended = 0;
  for (const SeenAlarm& alarm : alarms) {
    if (!alarm.is_back || !alarm.has_length) continue;
    const auto length = static_cast<double>(alarm.end - alarm.begin);
    by_chance += std::clamp(others[alarm.node] * length / span, 0.0, 1.0);
    ++ended;
  }
  constexpr double kLargeShare = 0.2;
  if (by_chance > kLargeShare * ended)
    log.doubts.push_back(
        {"The log names a client by its address, and new connections come from these addresses all "
         "the time, as from a proxy. The next one ends an alarm, so alarms may have lasted longer, "
         "and some may be crashes.",
         true, true});
}

void doubt_alarms(const LogCapabilities& capabilities, std::int64_t repeated, AlarmLog& log) {
  constexpr std::int64_t kSeveral = 3, kLargeShare = 4;
  const auto all = static_cast<std::int64_t>(log.alarms.size());
  if (all >= kSeveral && log.alarms.back().at_ns - log.alarms.front().at_ns < seconds(1).ns)
    log.doubts.push_back({"All " + alarms_text(all) +
                          " began within one second. Either one cause struck all nodes, or the "
                          "times in the file are not those of the alarms."});
  std::int64_t symptoms = 0;
  for (const Symptom& symptom : log.symptoms) symptoms += symptom.lines;
  if (!log.limits.with_symptom.empty() && symptoms >= kSeveral)
    log.doubts.push_back({std::to_string(symptoms) + " lines may stand for further alarms. " +
                              log.limits.with_symptom,
                          true, false});
  // A product reports each alarm once. Other sources may repeat a state.
  if (!log.tells_ends && !log.is_of_leader && (capabilities.may_repeat || log.product.empty()))
    doubt_repeats(log);
  if (!log.tells_ends) return;
  const std::int64_t false_alarms = log.count(Fate::alive), unknown = log.count(Fate::unknown);
  if (repeated > 0)
    log.doubts.push_back({"A node went down twice without a line on its return, in " +
                              alarms_text(repeated) +
                              ". Lines may be missing. The first of the two counts as a false "
                              "alarm of unknown length.",
                          false, repeated * kLargeShare > all});
  if (unknown > 0)
    log.doubts.push_back({std::string("The files do not say what became of the ") +
                              (log.names_sessions ? "client in " : "former leader in ") +
                              alarms_text(unknown) +
                              ". There may be that many more false alarms. Add the logs of all " +
                              (log.names_sessions ? "clients." : "members."),
                          true, false});
  std::int64_t silent = 0, absent = 0;
  for (const Alarm& alarm : log.alarms) {
    silent += alarm.by_absence ? 1 : 0;
    absent += alarm.by_absence && !alarm.is_back ? 1 : 0;
  }
  if (capabilities.names_addresses && silent > 0)
    log.doubts.push_back({"In " + alarms_text(silent) +
                              ", the client counts as crashed only because no new connection came "
                              "from its address soon. It may have had no need for one.",
                          true, false});
  if (!capabilities.names_addresses && false_alarms == 0 && absent > 1)
    log.doubts.push_back({"No node was a false alarm, and " + std::to_string(absent) +
                              " count as crashed only because no line tells of their return. They "
                              "may have come back under other names.",
                          true, false});
  if (log.is_of_leader && !capabilities.shows_stops && log.count(Fate::crashed) > 0)
    log.doubts.push_back(
        {"This log does not tell of clean stops. A leader that was stopped on purpose counts as "
         "crashed."});
  if (capabilities.shows_restarts) return;
  std::set<std::string_view> with_log;
  for (const OwnLog& own : log.own_logs) with_log.insert(own.node);
  const std::int64_t unseen = std::ranges::count_if(log.alarms, [&](const Alarm& alarm) {
    return alarm.fate == Fate::alive && !with_log.contains(alarm.node);
  });
  if (unseen > 0)
    log.doubts.push_back({"For " + alarms_text(unseen) +
                          ", the files cannot show whether the node was started again. A crash "
                          "with a quick restart looks like a pause, and counts as a false alarm."});
}

}  // namespace flatline::trace
