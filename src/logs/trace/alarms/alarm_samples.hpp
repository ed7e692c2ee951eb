#pragma once
// Sampled states of nodes, from replies of Prometheus and Grafana or from tables.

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

/// Consecutive samples with the same value, at even intervals.
struct SampleRun {
  std::int64_t first_ms = 0, last_ms = 0;
  double value = 0;
  std::uint32_t count = 1;
  std::uint32_t place = 0;  ///< Where it was read: an index into Samples::places.

  /// The interval between two samples; 0 if there is only one.
  [[nodiscard]] std::int64_t gap_ms() const {
    return count > 1 ? (last_ms - first_ms) / (count - 1) : 0;
  }
};
/// A deque, because a vector would need twice the memory while it grows.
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

  /// Whether a sample is missing between two samples that are `ms` apart.
  [[nodiscard]] bool is_gap(std::int64_t ms) const { return ms > step_ms + step_ms / 2; }
};

struct SampleSpan {
  bool is_evidence = false;    ///< A series belongs to a node, or a marker proves that all were up.
  bool is_continuous = false;  ///< Healthy times have samples too, so a gap is unobserved time.
};

/// Collects samples, and turns them into signs.
class SampleReader {
 public:
  /// Sets the file and line of the samples that are added next.
  void at(const std::string& path, std::int64_t line);
  /// The series with these labels, for add(). Null if it is about no node. Valid until finish().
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
  SignCollector finish();
  /// The other results of finish(): product, step, nodes, remarks and doubts.
  [[nodiscard]] const AlarmLog& log() const { return log_; }
  [[nodiscard]] bool is_evidence() const { return span_.is_evidence; }
  [[nodiscard]] bool is_continuous() const { return span_.is_continuous; }

  /// One sample of a node's lease.
  struct Renewal {
    std::int64_t seen_ms = 0;     ///< The time of the sample.
    std::int64_t renewed_ms = 0;  ///< The time of the last renewal, by the node's clock.
    auto operator<=>(const Renewal&) const = default;
  };
  /// The renewals of each node, in order.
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

/// Adds the signs of all series to `out` (alarm_sample_signs.cpp). False if there are too many.
bool add_sample_signs(const Samples& samples, SignCollector& out, AlarmLog& log);
/// Whether the query shows healthy nodes too, and not only the time around an alarm.
bool shows_quiet_times(const SeriesKey& key, const SampleRuns& runs, const Samples& samples);
/// Finds the time that the samples cover, and adds doubts if it is implausible
/// (alarm_sample_span.cpp).
SampleSpan add_sample_span(const Samples& samples, SignCollector& out, AlarmLog& log);

}  // namespace flatline::trace
