// Finds the time that samples cover. A day without data does not count as a day without alarms.

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "trace/alarms/alarm_samples.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kSpanMinuteMs = 60'000, kSpanDayMs = 1440 * kSpanMinuteMs;
// The label `shows` of the marker series in the query of docs/guide/alarms.md.
constexpr std::string_view kNodeCount = "node_count";

// Counts the times without any sample. REQUIRES: the runs are in order.
std::int64_t holes_in(const SampleRuns& runs, const Samples& samples) {
  std::int64_t out = 0, until = runs.front().first_ms;
  for (const SampleRun& run : runs) {
    if (samples.is_gap(run.first_ms - until)) ++out;
    until = std::max(until, run.last_ms);
  }
  return out;
}

// The times in which any series has samples.
SampleRuns covered_by(const Samples& samples) {
  SampleRuns out;
  for (const auto& [key, runs] : samples.series) {
    out.push_back(runs.front());
    for (const SampleRun& run : runs) {
      if (samples.is_gap(run.first_ms - out.back().last_ms)) out.push_back(run);
      out.back().last_ms = std::max(out.back().last_ms, run.last_ms);
    }
  }
  std::sort(out.begin(), out.end(),
            [](const SampleRun& a, const SampleRun& b) { return a.first_ms < b.first_ms; });
  return out;
}

// Whether most stretches of samples begin with a healthy node, as the runs of a poll do. A query
// for the time around alarms begins each with an alarm.
bool begin_healthy(const Samples& samples) {
  std::int64_t lead = 0;
  for (const auto& [key, runs] : samples.series) {
    if (key.meaning != SampleMeaning::up && key.meaning != SampleMeaning::down) continue;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      if (i == 0 || samples.is_gap(runs[i].first_ms - runs[i - 1].last_ms))
        lead += (runs[i].value != 0) == (key.meaning == SampleMeaning::up) ? 1 : -1;
    }
  }
  return lead > 0;
}

// Whether a marker proves that the metric had data. The guide's marker counts the nodes, but
// vector(1) has a value even without the metric.
bool comes_from_metric(const SeriesKey& key, const SampleRuns& runs) {
  return key.metric == kNodeCount ||
         (!key.metric.empty() &&
          std::ranges::any_of(runs, [](const SampleRun& run) { return run.value > 1; }));
}

std::int64_t mean_value(const SampleRuns& runs) {
  constexpr double kMostNodes = 1e9;
  double sum = 0, count = 0;
  for (const SampleRun& run : runs) {
    sum += std::clamp(run.value, 0.0, kMostNodes) * run.count;
    count += run.count;
  }
  return std::llround(sum / count);
}

// Detects a query such as `up == 1`, which drops the alarms and leaves gaps in their place.
bool has_only_gaps(const Samples& samples, std::int64_t common_gaps) {
  bool has_gaps = false;
  for (const auto& [key, runs] : samples.series) {
    if (key.meaning == SampleMeaning::down) return false;
    if (key.meaning != SampleMeaning::up && key.meaning != SampleMeaning::ready) continue;
    if (std::ranges::any_of(runs, [](const SampleRun& run) { return run.value == 0; }))
      return false;
    has_gaps = has_gaps || holes_in(runs, samples) > common_gaps;
  }
  return has_gaps;
}

void doubt_step(const Samples& samples, AlarmLog& log) {
  const bool has_counter = std::ranges::any_of(samples.series, [](const auto& one) {
    return one.first.meaning == SampleMeaning::flaps || one.first.meaning == SampleMeaning::leaders;
  });
  if (samples.step_ms == 0) {
    log.doubts.push_back(
        {"All samples are of one instant, so they show no history. Ask for a range of time.", true,
         false});
  } else if (samples.step_ms > kSpanMinuteMs && !has_counter) {
    log.doubts.push_back({"The samples are " + format_duration(log.step) +
                              " apart, and most false alarms are shorter. Ask with a step of 15 s.",
                          true, false});
  }
}

}  // namespace

bool shows_quiet_times(const SeriesKey& key, const SampleRuns& runs, const Samples& samples) {
  if (key.meaning == SampleMeaning::flaps || key.meaning == SampleMeaning::leaders ||
      key.meaning == SampleMeaning::marker)
    return true;
  const bool one_is_up = key.meaning == SampleMeaning::up || key.meaning == SampleMeaning::ready;
  if (!one_is_up && key.meaning != SampleMeaning::down) return false;
  // The guide's query shows a healthy node for five minutes after an alarm.
  std::int64_t until = runs.front().first_ms;
  for (const SampleRun& run : runs) {
    if ((run.value != 0) != one_is_up || samples.is_gap(run.first_ms - until) ||
        samples.is_gap(run.gap_ms()))
      break;
    until = std::max(until, run.last_ms);
  }
  return until - runs.front().first_ms > 10 * kSpanMinuteMs;
}

SampleSpan add_sample_span(const Samples& samples, SignCollector& out, AlarmLog& log) {
  bool is_continuous = false, is_proven = false, has_marker = false, has_nodes = false;
  std::int64_t first_of_node = samples.last_ms;
  for (const auto& [key, runs] : samples.series) {
    is_continuous = is_continuous || shows_quiet_times(key, runs, samples);
    if (key.meaning == SampleMeaning::marker) {
      has_marker = true;
      is_proven = is_proven || comes_from_metric(key, runs);
      if (key.metric == kNodeCount) log.nodes = mean_value(runs);
    } else if (key.meaning != SampleMeaning::started && key.meaning != SampleMeaning::cordoned &&
               key.meaning != SampleMeaning::renewed) {
      has_nodes = true;
      first_of_node = std::min(first_of_node, runs.front().first_ms);
    }
  }
  out.extend_span(samples.first_ms * 1'000'000);
  out.extend_span(samples.last_ms * 1'000'000);
  const std::int64_t span = samples.last_ms - samples.first_ms;
  const SampleRuns covered = covered_by(samples);
  if (is_continuous || begin_healthy(samples)) {
    for (const SampleRun& run : covered)
      out.watched(run.first_ms * 1'000'000, (run.last_ms + samples.step_ms) * 1'000'000);
  }
  const std::int64_t unproven = first_of_node - samples.first_ms;
  if (has_marker && !is_proven && !has_nodes) {
    log.repairs.push_back(
        {"A series without a node, such as vector(1), answers even if the metric does not exist.",
         0, 0});
  } else if (has_marker && !is_proven && unproven > kSpanDayMs && unproven * 10 > span) {
    log.doubts.push_back({"The first " + rough_span(milliseconds(unproven)) + " of the " +
                              rough_span(milliseconds(span)) +
                              " show only vector(1), which also answers where Prometheus has no "
                              "data. It keeps 15 days by default. The query in "
                              "docs/guide/alarms.md shows which days have data.",
                          true, false});
  }
  if (has_only_gaps(samples, holes_in(covered, samples)))
    log.doubts.push_back(
        {"No sample shows a node that is down, but some series have gaps. A "
         "filter such as == 1 hides the alarms: ask without it.",
         true, false});
  doubt_step(samples, log);
  return {has_nodes || is_proven, is_continuous};
}

}  // namespace flatline::trace
