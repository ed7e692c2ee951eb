// Finds and words the few silences of a recording that may have been real outages.

#include "recordings/possible_outages.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <format>
#include <functional>

#include "base/round_numbers.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "recordings/crashes.hpp"

namespace flatline::study {
namespace {

// No process is back sooner after a crash.
constexpr Duration kShortestOutage = seconds(5);
constexpr double kFarApart = 3, kNearlyAsLong = 1.5, kAsLong = 1.1;

// The roundest time from `least` on that is shorter than `below`, and near the middle of the two.
Duration round_time_between(Duration least, Duration below) {
  const double from = least.seconds(), to = below.seconds(), middle = std::sqrt(from * to);
  const std::array<std::vector<double>, 2> choices{
      std::vector<double>{5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21'600, 43'200},
      round_times(from, to)};
  for (std::vector<double> times : choices) {
    std::erase_if(times, [&](double time) { return time < from || time >= to; });
    const auto nearest = std::ranges::min_element(
        times, {}, [&](double time) { return std::max(time / middle, middle / time); });
    if (nearest != times.end()) return {std::llround(*nearest * 1e9)};
  }
  return least;
}

// The events with a line drawn below the `count` longest.
struct SplitEvents {
  std::span<const SilenceEvent> events;
  Duration ordinary;

  [[nodiscard]] Duration shortest_above(std::size_t count) const {
    Duration out = events.front().length();
    for (const SilenceEvent& event : events.first(count))
      out = std::min(out, event.parts.back().length());
    return out;
  }
  [[nodiscard]] Duration longest_below(std::size_t count) const {
    return count < events.size() ? std::max(ordinary, events[count].length()) : ordinary;
  }
  [[nodiscard]] bool parts(std::size_t count, double factor) const {
    const Duration shortest = shortest_above(count);
    return shortest > kShortestOutage &&
           shortest.seconds() > factor * longest_below(count).seconds();
  }
  // The most events, up to `most`, that stand far apart from the rest.
  [[nodiscard]] std::size_t far_apart(std::size_t most) const {
    while (most > 0 && !parts(most, kFarApart)) --most;
    return most;
  }
};

std::optional<PossibleOutages> outages_among(const SplitEvents& split, std::int64_t nodes,
                                             std::optional<Duration> time_limit,
                                             bool must_stand_apart) {
  const auto few = static_cast<std::size_t>(std::max<std::int64_t>(10, nodes / 2));
  const Duration limit = time_limit.value_or(Duration{});
  const auto too_long = static_cast<std::size_t>(std::ranges::count_if(
      split.events, [&](const SilenceEvent& event) { return event.length() > limit; }));
  std::size_t count = split.far_apart(std::min(few, too_long));
  // Deployments restart every node, perhaps several times. So many short silences are pauses.
  constexpr std::size_t kMostRestarts = 100;
  constexpr Duration kShortestRestart = seconds(30);
  for (std::size_t many = std::min(std::max(kMostRestarts, few), too_long); many > few; --many) {
    if (!split.parts(many, kFarApart) || split.shortest_above(many) < kShortestRestart) continue;
    count = many;
    break;
  }
  // A silence that is like the rest is named only if there is no clearer case.
  if (time_limit && !must_stand_apart && too_long > 0 && too_long <= few &&
      split.parts(too_long, count > 0 ? kNearlyAsLong : kAsLong))
    count = too_long;
  if (count == 0) return std::nullopt;
  const Duration below = split.shortest_above(count), others = split.longest_below(count);
  PossibleOutages out;
  out.events.assign(split.events.begin(),
                    split.events.begin() + static_cast<std::ptrdiff_t>(count));
  if (count < split.events.size()) out.next = split.events[count];
  out.crash_after = round_time_between(limit < below ? std::max(limit, others) : others, below);
  out.outlast_limit = time_limit && count == too_long;
  out.are_like_others = out.next && !split.parts(count, kNearlyAsLong);
  return out;
}

}  // namespace

std::string PossibleOutages::sentence() const {
  constexpr std::size_t kMostNamed = 5;
  std::vector<std::string> named;
  for (const SilenceEvent& event : std::span(events).first(std::min(events.size(), kMostNamed)))
    named.push_back(std::format("{} {}", event.name(), round_time(event.length().seconds())));
  const bool is_one = events.size() == 1;
  const char* ending = is_one ? "s" : "";
  return std::format(
      "{} {}{} {}: {}{}.", is_one ? "One" : std::to_string(events.size()),
      are_alarms ? "alarm" : "silence", is_one ? "" : "s",
      outlast_limit ? std::format("outlast{} your time limit", ending)
                    : std::format("stand{} far apart", ending),
      joined_by(named, ", "),
      events.size() > kMostNamed ? std::format(" and {} more", events.size() - kMostNamed) : "");
}

std::string PossibleOutages::step() const {
  const char* what = events.size() == 1 ? "that was a real outage" : "these were real outages";
  return std::format("If {}, add --crash-after {}.",
                     are_all_shared() ? "the recorder was down" : what,
                     format_duration(crash_after));
}

bool PossibleOutages::are_all_shared() const {
  return std::ranges::all_of(events, &SilenceEvent::is_shared);
}

std::optional<PossibleOutages> possible_outages(std::span<const SilenceEvent> events,
                                                Duration ordinary, std::int64_t nodes,
                                                std::optional<Duration> time_limit) {
  return outages_among({events, ordinary}, nodes, time_limit, false);
}

std::optional<PossibleOutages> possible_outages(const trace::AlarmLog& log,
                                                std::optional<Duration> time_limit) {
  // Lengths of alarms vary widely, so only minutes stand out.
  constexpr Duration kOrdinaryAlarm = seconds(30);
  std::vector<SilenceEvent> events;
  for (const trace::Alarm& alarm : log.alarms) {
    if (alarm.fate == trace::Fate::alive && alarm.has_length)
      events.push_back(event_of(log, alarm));
  }
  std::ranges::stable_sort(events, std::greater<>(), &SilenceEvent::length);
  std::optional<PossibleOutages> out =
      outages_among({events, kOrdinaryAlarm}, log.nodes, time_limit, true);
  if (!out || !out->next) return std::nullopt;
  out->are_alarms = true;
  out->outlast_limit = false;  // The silence behind an alarm is longer than the alarm.
  return out;
}

}  // namespace flatline::study
