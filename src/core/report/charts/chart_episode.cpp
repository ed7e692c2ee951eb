// Draws the heartbeats around one partition, crash or false alarm, and how each setting reacts.

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"
#include "report/html/page.hpp"

namespace flatline::report {
namespace {

// The first span after `from` that a monitor acts on: "dead" if there is one, else a suspicion.
const Span* verdict_in(const Lane& lane, const std::string& label, double from) {
  const Span* found = nullptr;
  for (const Span& span : lane.suspicions) {
    if (span.label != label || span.to <= from) continue;
    if (found == nullptr || (span.what == "dead" && found->what != "dead")) found = &span;
  }
  return found;
}

std::string outcome_of(const Episode& episode, const Facts& facts, const Span* verdict) {
  if (episode.kind == Episode::Kind::partition)
    return verdict == nullptr
               ? "no alarm"
               : facts.alarm() + " after " + round_time(std::max(0.0, verdict->from));
  return verdict == nullptr ? "not detected yet"
                            : "detected after " + round_time(std::max(0.0, verdict->from));
}

std::string caption_of_episode(const Episode& episode, const Facts& facts, bool has_bars) {
  std::string out = "A short simulation of its own, with this fault alone. ";
  if (episode.kind == Episode::Kind::crash) {
    out += facts.pull ? "The node stops answering, and " : "The node stops sending, and ";
    out += has_bars ? "each bar begins when a setting marks it dead."
                    : "no setting marks it dead within this time.";
  } else {
    out += "The node is healthy, but cut off for " + round_time(episode.length_s) +
           (episode.is_of_scenario ? ", as is usual in the scenario."
                                   : ", a length that was chosen for this picture.") +
           (!has_bars             ? " That is too short for a " + facts.alarm() + "."
            : facts.disconnects() ? " Where a bar begins, the connection is closed."
                                  : " Each bar is a false alarm.");
  }
  if (episode.hears_others)
    out +=
        " Only the messages of this pair are drawn; members also hear of each other from third "
        "ones.";
  return out;
}

Timeline timeline_since(double origin, results::Table events,
                        const std::vector<std::string>& labels) {
  for (std::vector<results::Cell>& row : events.rows)
    row.front() = results::cell_number(row.front()).value_or(0) - origin;
  Result<Timeline> read = read_timeline(events, 1, labels);
  FLATLINE_CHECK(read.ok(), "the events are those of a timeline");
  return std::move(read).value();
}

}  // namespace

std::optional<Chart> alarm_chart(const ShownAlarm& alarm, const std::string& file, double width) {
  double start = 0, last_arrival = 0;
  for (const std::vector<results::Cell>& row : alarm.beats.events.rows) {
    const std::string event = results::cell_text(row.back());
    start = results::cell_number(row.front()).value_or(0);
    if (event == "suspect") break;
    if (event == "arrive") last_arrival = start;
  }
  const bool has_arrival = last_arrival != 0;
  Timeline t =
      timeline_since(has_arrival ? last_arrival : start, alarm.beats.events, alarm.beats.labels);
  if (t.lanes.empty() || t.hidden_lanes > 0 || t.labels.size() != 1 ||
      t.lanes.front().suspicions.size() != 1)
    return std::nullopt;
  const Lane& lane = t.lanes.front();
  const Span& span = lane.suspicions.front();
  // The silence before a long alarm must stay visible.
  constexpr double kMostSilences = 6;
  const double first = std::min(lane.sends.front(), 0.0);
  const double last = std::min(std::max(span.to, lane.sends.back()),
                               span.from + kMostSilences * (span.from - first));
  if (last <= first) return std::nullopt;
  t.window_from = first - (last - first) / 50;
  t.window_to = last + (last - first) / 50;
  const std::string length =
      readable_time(span.to - span.from) + (span.to > t.window_to ? ", beyond the chart" : "");
  const BeatWords words{
      has_arrival ? "time since the last arrival" : "time since the alarm began",
      t.labels,
      {t.labels.front() + (alarm.disconnects ? ": disconnect" : ": false alarm for " + length)}};
  Chart chart{file, alarm.beats.heading, alarm.caption, {}};
  chart.svg = draw_beats(t, words, chart, width);
  chart.phone = draw_beats(t, words, chart, kPhoneWidth);
  return chart;
}

std::vector<MeasuredSetting> episode_settings(const Conclusion& conclusion) {
  const Grid& grid = conclusion.grid;
  if (!conclusion.choice.best) return {};
  const MeasuredSetting& best = grid.points[conclusion.choice.best->index];
  if (!(best.time.mean > 0) || std::isinf(best.time.mean)) return {};
  const std::optional<Pulling>& pull = grid.facts.pull;
  const auto shares_world = [&](const MeasuredSetting& point) {
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      // The waits of pings over one connection share a world.
      if (grid.facts.disconnects() && pull && p == pull->wait.axis) continue;
      if (grid.table.parameters[p].label.empty() && grid.id_of(point, p) != grid.id_of(best, p))
        return false;
    }
    return !point.always_suspects && point.index != best.index && std::isfinite(point.time.mean);
  };
  // Shows a much faster setting of the best detector. Of each other detector, shows the setting
  // whose detection time is nearest to the best setting's.
  constexpr double kMuchFaster = 0.35;
  std::vector<const MeasuredSetting*> nearest(grid.detectors.size(), nullptr);
  for (const MeasuredSetting& point : grid.points) {
    const bool is_own = point.detector == best.detector;
    const auto distance = [&](const MeasuredSetting& one) {
      return std::fabs(std::log(one.time.mean / best.time.mean / (is_own ? kMuchFaster : 1)));
    };
    const MeasuredSetting*& known = nearest[point.detector];
    if (shares_world(point) && (known == nullptr || distance(point) < distance(*known)))
      known = &point;
  }
  std::swap(nearest.front(), nearest[best.detector]);
  constexpr std::size_t kMostShown = 4;
  std::vector<MeasuredSetting> out{best};
  for (const MeasuredSetting* point : nearest) {
    if (point != nullptr && out.size() < kMostShown) out.push_back(*point);
  }
  return out;
}

Chart episode_chart(const Episode& episode, const Facts& facts) {
  const bool is_crash = episode.kind == Episode::Kind::crash;
  Chart chart{is_crash ? "crash.svg" : "partition.svg",
              is_crash ? "One crash, beat by beat" : "One partition, beat by beat",
              "",
              {}};
  Timeline timeline = timeline_since(episode.at_s, episode.events, episode.labels);
  if (timeline.lanes.empty()) {
    chart.caption = "No heartbeat was sent in the simulation of one fault.";
    return chart;
  }
  timeline.window_from = -episode.at_s;
  timeline.window_to = episode.end_s - episode.at_s;
  // After a crash, a span that is open at the last event lasts to the end of the chart.
  Lane& lane = timeline.lanes.front();
  for (std::vector<Span>* spans : {&lane.truth, &lane.suspicions}) {
    for (Span& span : *spans) {
      if (is_crash && span.to >= timeline.end) span.to = timeline.window_to;
    }
  }
  chart.caption = caption_of_episode(episode, facts, !lane.suspicions.empty());
  BeatWords words{
      is_crash ? "time since the crash" : "time since the partition began", episode.labels, {}};
  for (const std::string& label : timeline.labels)
    words.rows.push_back(label + ": " + outcome_of(episode, facts, verdict_in(lane, label, 0)));
  chart.svg = draw_beats(timeline, words, chart, kHalfWidth);
  chart.phone = draw_beats(timeline, words, chart, kPhoneWidth);
  return chart;
}

}  // namespace flatline::report
