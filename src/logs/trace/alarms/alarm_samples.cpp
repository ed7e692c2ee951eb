// Collects sampled node states as runs of equal values, and infers the step and the healthy value.

#include "trace/alarms/alarm_samples.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

#include "trace/alarms/alarm_documents.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kHourOfMs = 3'600'000;

// The sampling interval: the shortest gap that is frequent. Two replies may meet a second apart,
// and a series that exists only during alarms has many long gaps.
std::int64_t usual_gap(const std::map<SeriesKey, SampleRuns>& series) {
  std::map<std::int64_t, std::int64_t> counts;
  std::int64_t most = 0;
  const auto count = [&](std::int64_t gap, std::int64_t times) {
    if (gap > 2000) gap = (gap + 500) / 1000 * 1000;  // scrapes come a little late
    if (gap > 0) most = std::max(most, counts[gap] += times);
  };
  std::vector<std::int64_t> firsts;
  for (const auto& [key, runs] : series) {
    firsts.push_back(runs.front().first_ms);
    for (std::size_t i = 0; i < runs.size(); ++i) {
      count(runs[i].gap_ms(), runs[i].count - 1);
      if (i > 0) count(runs[i].first_ms - runs[i - 1].last_ms, 1);
    }
  }
  if (most == 0) {
    std::sort(firsts.begin(), firsts.end());
    for (std::size_t i = 1; i < firsts.size(); ++i) count(firsts[i] - firsts[i - 1], 1);
  }
  const auto usual = std::find_if(counts.begin(), counts.end(),
                                  [&](const auto& one) { return one.second * 10 >= most; });
  return usual == counts.end() ? 0 : usual->first;
}

// Guesses whether 0 means "up". Nodes are up most of the time, and most are up at the beginning.
bool is_zero_healthy(const Samples& all) {
  double zeros_ms = 0, ones_ms = 0, seen_ms = 0, series = 0, begin_with_zero = 0, stretches = 0;
  bool is_marked = false;
  for (const auto& [key, runs] : all.series) {
    is_marked = is_marked || (key.meaning == SampleMeaning::marker && !key.metric.empty());
    if (key.meaning != SampleMeaning::either) continue;
    ++series;
    if (runs.front().value == 0) ++begin_with_zero;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      const SampleRun& run = runs[i];
      const bool is_last = i + 1 == runs.size();
      const std::int64_t until = is_last ? run.last_ms + all.step_ms : runs[i + 1].first_ms;
      (run.value == 0 ? zeros_ms : ones_ms) += static_cast<double>(until - run.first_ms);
      seen_ms += static_cast<double>(all.step_ms) * run.count;
      if (all.is_gap(run.gap_ms())) stretches += run.count - 1;
      if (is_last || all.is_gap(until - run.last_ms)) ++stretches;
    }
  }
  const bool is_rare = seen_ms * 2 < series * static_cast<double>(all.last_ms - all.first_ms);
  // The series of the guide's query begin with an alarm.
  if (is_marked && is_rare) return begin_with_zero * 2 < series;
  if (zeros_ms > 0 && ones_ms > 0) return zeros_ms > ones_ms && begin_with_zero * 2 > series;
  // If only one value occurs, and in short runs, the query has filtered for the unhealthy value.
  const bool is_brief = seen_ms < stretches * kLongestAbsence.seconds() * 1000;
  return zeros_ms > 0 ? !is_brief && !is_rare : is_brief && is_rare;
}

void sort_runs(SampleRuns& runs) {
  std::sort(runs.begin(), runs.end(), [](const SampleRun& a, const SampleRun& b) {
    return std::tie(a.first_ms, a.last_ms, a.value, a.place) <
           std::tie(b.first_ms, b.last_ms, b.value, b.place);
  });
}

}  // namespace

void SampleReader::at(const std::string& path, std::int64_t line) {
  const bool is_new = all_.files.empty() || all_.files.back() != path;
  if (is_new) all_.files.push_back(path);
  if (is_full() || (!is_new && all_.places.back().line == line)) return;
  all_.places.push_back({all_.files.size() - 1, line});
  bytes_ += sizeof(Samples::Place);
}

SampleRuns* SampleReader::series(const SeriesLabels& labels) {
  const std::string_view alert = label_of(labels, "alertname");
  const SeriesKey key = key_of(labels);
  if (!alerts_.passes(alert) || key.meaning == SampleMeaning::nothing) {
    ++log_.left_out;
    if (alert.empty() && !key.metric.empty()) remember(other_metrics_, key.metric);
    return nullptr;
  }
  if (const std::string_view zone = zone_in(labels); !zone.empty() && !is_full()) {
    if (zones_.emplace(key.node, zone).second) bytes_ += key.node.size() + zone.size();
  }
  if (labels.contains("cluster")) remember(clusters_, label_of(labels, "cluster"));
  if (alert.starts_with("KubeNode")) remember(alert_states_, label_of(labels, "alertstate"));
  if (log_.product.empty()) log_.product = product_in(labels);
  return series(key);
}

SampleRuns* SampleReader::series(const SeriesKey& key) {
  constexpr std::size_t kBytesOfSeries = 1000;
  if (is_full()) return nullptr;
  const auto [found, is_new] = all_.series.try_emplace(key);
  if (is_new) bytes_ += kBytesOfSeries + key.node.size() + key.who.size() + key.metric.size();
  return &found->second;
}

void SampleReader::add(SampleRuns* series, std::int64_t at_ms, double value) {
  if (series == nullptr || !std::isfinite(value) || is_full()) return;
  has_samples_ = true;
  if (!series->empty() && series->back().value == value) {
    SampleRun& run = series->back();
    const std::int64_t gap = at_ms - run.last_ms;
    if (gap == 0) return;
    const bool is_even = run.count == 1 ? gap > 0 && gap <= kHourOfMs
                                        : std::abs(gap - run.gap_ms()) <= run.gap_ms() / 50;
    if (is_even && run.count < std::numeric_limits<std::uint32_t>::max()) {
      run.last_ms = at_ms;
      ++run.count;
      return;
    }
  }
  series->push_back({at_ms, at_ms, value, 1, static_cast<std::uint32_t>(all_.places.size() - 1)});
  bytes_ += sizeof(SampleRun);
}

bool SampleReader::is_full() const {
  return bytes_ > kMostDocumentBytes;
}

// A metric with other values than 0 and 1 is no state.
void SampleReader::leave_out_other_numbers() {
  std::set<std::string, std::less<>> numbers, named;
  for (const auto& [key, runs] : all_.series) {
    if ((key.meaning == SampleMeaning::either || key.meaning == SampleMeaning::up) &&
        std::any_of(runs.begin(), runs.end(),
                    [](const SampleRun& run) { return run.value != 0 && run.value != 1; }))
      numbers.insert(key.metric);
  }
  log_.left_out += static_cast<std::int64_t>(std::erase_if(all_.series, [&](const auto& one) {
    const SampleMeaning meaning = one.first.meaning;
    return (meaning == SampleMeaning::either || meaning == SampleMeaning::up) &&
           numbers.contains(one.first.metric);
  }));
  for (const auto& [key, runs] : all_.series) other_metrics_.erase(key.metric);
  for (const std::string& metric : numbers)
    remember(named, metric.empty() ? "the result of an expression" : metric);
  if (!named.empty())
    log_.repairs.push_back(
        {"Series with other values than 0 and 1 are no states, and are left out: " + some_of(named),
         0, 0});
  if (!other_metrics_.empty())
    log_.repairs.push_back(
        {"Series that do not say whether a node is up are left out: " + some_of(other_metrics_), 0,
         0});
}

void SampleReader::settle_meanings() {
  const auto is_open = [](const auto& one) { return one.first.meaning == SampleMeaning::either; };
  if (std::none_of(all_.series.begin(), all_.series.end(), is_open)) return;
  const bool is_zero = is_zero_healthy(all_);
  log_.repairs.push_back({std::string("No label says which value is healthy: ") +
                              (is_zero ? "0 is taken for up and 1" : "1 is taken for up and 0") +
                              " for down, since nodes are up most of the time.",
                          0, 0});
  const auto is_never_healthy = [&](const auto& one) {
    return !is_open(one) || std::ranges::none_of(one.second, [&](const SampleRun& run) {
      return (run.value == 0) == is_zero;
    });
  };
  if (std::ranges::all_of(all_.series, is_never_healthy)) {
    const auto& [key, runs] = *std::ranges::find_if(all_.series, is_open);
    const Samples::Place& place = all_.places[runs.front().place];
    const std::string where =
        place.line > 0 ? " in " + all_.files[place.file] + ":" + std::to_string(place.line) : "";
    log_.doubts.push_back(
        {"All samples have one value and come in short runs. Each run is guessed "
         "to be an outage, such as that of " +
         key.node + where + "."});
  }
  for (auto at = all_.series.begin(); at != all_.series.end();) {
    const auto current = at++;
    if (!is_open(*current)) continue;
    auto one = all_.series.extract(current);
    one.key().meaning = is_zero ? SampleMeaning::down : SampleMeaning::up;
    auto placed = all_.series.insert(std::move(one));
    if (placed.inserted) continue;
    // A table may have numbers and words for one node.
    SampleRuns& runs = placed.position->second;
    runs.insert(runs.end(), placed.node.mapped().begin(), placed.node.mapped().end());
    sort_runs(runs);
  }
}

SignCollector SampleReader::finish() {
  std::erase_if(all_.series, [](const auto& one) { return one.second.empty(); });
  alerts_.remark(log_.repairs);
  leave_out_other_numbers();
  SignCollector out;
  if (all_.series.empty()) return out;
  all_.first_ms = std::numeric_limits<std::int64_t>::max();
  all_.last_ms = std::numeric_limits<std::int64_t>::min();
  for (auto& [key, runs] : all_.series) {
    sort_runs(runs);
    all_.first_ms = std::min(all_.first_ms, runs.front().first_ms);
    for (const SampleRun& run : runs) all_.last_ms = std::max(all_.last_ms, run.last_ms);
  }
  all_.step_ms = usual_gap(all_.series);
  log_.step = milliseconds(all_.step_ms);
  settle_meanings();
  span_ = add_sample_span(all_, out, log_);
  if (!add_sample_signs(all_, out, log_)) bytes_ = kMostDocumentBytes + 1;
  if (clusters_.size() > 1)
    log_.doubts.push_back({"The series are of several clusters (" + some_of(clusters_) +
                               "), and their alarms are added up. Ask for one cluster at a time.",
                           false, true});
  if (alert_states_.contains("firing") && !alert_states_.contains("pending"))
    log_.doubts.push_back(
        {"An alert fires only after minutes, and most false alarms are shorter. "
         "Ask for pending alerts too.",
         true, false});
  for (const auto& [node, zone] : zones_) out.in_zone(node, zone);
  all_.series.clear();
  return out;
}

std::map<std::string, std::vector<SampleReader::Renewal>> SampleReader::take_renewals() {
  constexpr double kLatestRenewal = 4e9;
  std::map<std::string, std::vector<Renewal>> out;
  for (auto& [key, runs] : all_.series) {
    if (key.meaning != SampleMeaning::renewed) continue;
    std::vector<Renewal>& all = out[key.node];
    for (const SampleRun& run : runs) {
      if (run.value < 0 || run.value > kLatestRenewal) continue;
      bytes_ += (run.count - 1) * sizeof(Renewal);  // the first one reuses the run's memory
      for (std::uint32_t i = 0; i < run.count && !is_full(); ++i)
        all.push_back({run.first_ms + i * run.gap_ms(), std::llround(run.value * 1000)});
    }
    SampleRuns().swap(runs);
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
  }
  std::erase_if(out, [](const auto& one) { return one.second.size() < 2; });
  return out;
}

}  // namespace flatline::trace
