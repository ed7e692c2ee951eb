#pragma once
// States that somebody looked at now and then: answers of Prometheus and Grafana, and tables.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/time.hpp"
#include "trace/alarms/alarm_metrics.hpp"
#include "trace/alarms/alarm_signs.hpp"

namespace flatline::trace {

/// Samples of one value that follow each other at even times.
struct SampleRun {
  std::int64_t first_ms = 0, last_ms = 0;
  double value = 0;
  std::uint32_t count = 1;
  std::uint32_t place = 0;  ///< Where it was read: an index into Samples::places.

  /// The time between two of them; 0 if there is only one.
  [[nodiscard]] std::int64_t gap_ms() const {
    return count > 1 ? (last_ms - first_ms) / (count - 1) : 0;
  }
};
/// No vector, because that would need twice the memory while it grows.
using SampleRuns = std::deque<SampleRun>;

/// All series of a record, with their runs in order.
struct Samples {
  struct Place {
    std::size_t file = 0;
    std::int64_t line = 0;
  };
  std::map<SeriesKey, SampleRuns> series;
  std::vector<std::string> files;
  std::vector<Place> places{{}};  ///< The first stands for an unknown place.
  std::int64_t step_ms = 0;       ///< The usual time between two samples.
  std::int64_t first_ms = 0, last_ms = 0;

  /// Whether a sample is missing in so long a time.
  [[nodiscard]] bool is_gap(std::int64_t ms) const { return ms > step_ms + step_ms / 2; }
};

struct SampleSpan {
  bool is_evidence = false;    ///< A series is of a node, or a marker proves that all were well.
  bool is_continuous = false;  ///< Quiet times have samples too, so other times were not watched.
};

/// Collects samples, and tells what they say of their nodes.
class SampleReader {
 public:
  /// Where the samples stand that are added from now on.
  void at(const std::string& path, std::int64_t line);
  /// The series with these labels, to add to. Null if it tells of no node. Valid until finish().
  SampleRuns* series(const SeriesLabels& labels);
  SampleRuns* series(std::string_view node, SampleMeaning meaning) {
    return series(SeriesKey{std::string(node), "", meaning, ""});
  }
  void add(SampleRuns* series, std::int64_t at_ms, double value);
  void add(std::string_view node, SampleMeaning meaning, std::int64_t at_ms, double value) {
    add(series(node, meaning), at_ms, value);
  }

  [[nodiscard]] bool has_samples() const { return has_samples_; }
  /// Whether samples were dropped because they need more than 200 MiB. Refuse the record then.
  [[nodiscard]] bool is_full() const;

  /// The signs of all nodes. Call it once.
  SignBook finish();
  /// What finish() found besides: product, step, nodes, remarks and doubts.
  [[nodiscard]] const AlarmLog& log() const { return log_; }
  [[nodiscard]] bool is_evidence() const { return span_.is_evidence; }
  [[nodiscard]] bool is_continuous() const { return span_.is_continuous; }

  /// What somebody saw of a node's lease.
  struct Renewal {
    std::int64_t seen_ms = 0;     ///< When it was looked at.
    std::int64_t renewed_ms = 0;  ///< When it had been renewed last, by the node's clock.
    auto operator<=>(const Renewal&) const = default;
  };
  /// All of them in order, by node.
  std::map<std::string, std::vector<Renewal>> take_renewals();

 private:
  SampleRuns* series(const SeriesKey& key);
  void leave_out_other_numbers();
  void settle_meanings();

  Samples all_;
  std::size_t bytes_ = 0;
  std::map<std::string, std::string, std::less<>> zones_;
  std::set<std::string, std::less<>> other_metrics_, clusters_;
  std::set<std::string, std::less<>> alert_states_;  // of Kubernetes' nodes
  AlertFilter alerts_;
  AlarmLog log_;
  SampleSpan span_;
  bool has_samples_ = false;
};

/// Puts the alarms of all series into the book (alarm_sample_signs.cpp). False if they are too
/// many.
bool tell_samples(const Samples& samples, SignBook& out, AlarmLog& log);
/// Whether the query shows healthy nodes too, and not only the time around an alarm.
bool shows_quiet_times(const SeriesKey& key, const SampleRuns& runs, const Samples& samples);
/// Finds the time that the samples cover, and holds it against common sense
/// (alarm_sample_span.cpp).
SampleSpan tell_span(const Samples& samples, SignBook& out, AlarmLog& log);

}  // namespace flatline::trace
