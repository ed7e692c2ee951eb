// Alarms that come from a fault of their observer, not of their node.

#include <algorithm>
#include <map>
#include <set>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

using AlarmPlaces = std::vector<std::size_t>;

// The false alarms that the sign's observer raised shortly before the sign. `own`: all of its
// alarms.
AlarmPlaces raised_with(const NodeSign& sign, const AlarmPlaces& own,
                        const std::vector<SeenAlarm>& alarms) {
  AlarmPlaces out;
  auto at = std::partition_point(own.begin(), own.end(), [&](std::size_t place) {
    return alarms[place].begin < sign.at_ns - kNearStartNs;
  });
  for (; at != own.end() && alarms[*at].begin <= sign.at_ns + kTogetherNs; ++at) {
    const SeenAlarm& alarm = alarms[*at];
    if (alarm.node != 0 && alarm.is_back && alarm.end >= sign.at_ns && !alarm.restarted &&
        !alarm.planned && !alarm.has_only_left)
      out.push_back(*at);
  }
  return out;
}

// The name by which the others know the observer: the node that they had declared dead when the
// observer lost them.
std::uint32_t name_among_others(const NodeSign& sign, const std::set<std::uint32_t>& lost,
                                const std::vector<SeenAlarm>& alarms) {
  constexpr std::ptrdiff_t kMostLookedAt = 1000;
  const auto end = std::partition_point(alarms.begin(), alarms.end(), [&](const SeenAlarm& alarm) {
    return alarm.begin <= sign.at_ns + kNearStartNs;
  });
  for (auto at = end; at != alarms.begin() && end - at < kMostLookedAt;) {
    const SeenAlarm& alarm = *--at;
    if (alarm.node != 0 && alarm.observer != sign.observer && !lost.contains(alarm.node) &&
        alarm.is_back && alarm.end >= sign.at_ns - kTogetherNs)
      return alarm.node;
  }
  return sign.node;
}

}  // namespace

void drop_ignored(Signs& signs) {
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::int64_t> until;  // by observer and node
  // A server that starts ends the sessions of its former life. A session that is established
  // after the start is not one of those.
  std::map<std::uint32_t, std::int64_t> last_named;
  std::int64_t start_ns = 0;
  for (const NodeSign& sign : signs.all) {
    if (signs.capabilities.names_sessions && sign.node != 0 &&
        (sign.sign == Sign::joins || sign.sign == Sign::self))
      last_named[sign.node] = sign.at_ns;
  }
  const auto is_ignored = [&](const NodeSign& sign, std::uint32_t node) {
    if (const auto named = last_named.find(sign.node);
        named != last_named.end() && named->second > start_ns)
      return false;
    const auto found = until.find({sign.observer, node});
    return found != until.end() && sign.at_ns <= found->second;
  };
  for (NodeSign& sign : signs.all) {
    if (sign.sign == Sign::nothing) {
      start_ns = sign.at_ns;
      const std::int64_t end = sign.at_ns + seconds(sign.for_s).ns;
      std::int64_t& known = until.try_emplace({sign.observer, sign.node}, end).first->second;
      known = std::max(known, end);
    }
    const bool is_news = sign.sign == Sign::down || sign.sign == Sign::restarted ||
                         (sign.sign == Sign::leads && sign.node == 0);
    if (is_news && (is_ignored(sign, 0) || is_ignored(sign, sign.node))) sign.sign = Sign::nothing;
  }
  std::erase_if(signs.all, [](const NodeSign& sign) { return sign.sign == Sign::nothing; });
}

void blame_cut_off(const Signs& signs, std::vector<SeenAlarm>& alarms) {
  const auto is_cut_off = [](const NodeSign& sign) { return sign.sign == Sign::cut_off; };
  if (std::ranges::none_of(signs.all, is_cut_off)) return;
  std::map<std::uint32_t, AlarmPlaces> by_observer;
  for (std::size_t i = 0; i < alarms.size(); ++i) by_observer[alarms[i].observer].push_back(i);
  std::map<std::uint32_t, std::int64_t> looked_at;  // by observer: the time of its last sign used
  for (const NodeSign& sign : signs.all) {
    if (!is_cut_off(sign)) continue;
    const auto [last, is_first] = looked_at.try_emplace(sign.observer, sign.at_ns);
    if (!is_first && sign.at_ns - last->second <= kTogetherNs) continue;
    last->second = sign.at_ns;
    const AlarmPlaces raised = raised_with(sign, by_observer[sign.observer], alarms);
    if (raised.empty()) continue;
    std::set<std::uint32_t> lost;
    for (const std::size_t place : raised) lost.insert(alarms[place].node);
    // An observer that wakes up from a pause loses the others and finds them in the same instant.
    SeenAlarm& one = alarms[raised.front()];
    const bool has_woken = one.end - one.begin < seconds(1).ns;
    if (lost.size() < 2 && !has_woken) continue;
    const std::uint32_t name = name_among_others(sign, lost, alarms);
    for (const std::size_t place : raised) alarms[place].node = 0;
    one.node = name;
    one.has_length = one.has_length && !has_woken;
  }
  std::erase_if(alarms, [](const SeenAlarm& alarm) { return alarm.node == 0; });
}

}  // namespace flatline::trace
