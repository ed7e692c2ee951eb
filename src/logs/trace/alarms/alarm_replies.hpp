#pragma once
// Replies of Prometheus, VictoriaMetrics and Grafana: as JSON, or as promtool prints them.
//
//   up{instance="node-38:9100", job="node"} =>
//   0 @[1793812125]
//   0 @[1793812140]

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_documents.hpp"
#include "trace/alarms/alarm_samples.hpp"

namespace flatline::trace {

bool is_series_of_promtool(std::string_view line);

/// What replies say besides their samples.
struct Replies {
  std::int64_t good = 0, empty = 0, failed = 0;  ///< `good` includes the empty ones.
  std::int64_t partial = 0;                      ///< With a warning.
  std::set<std::string, std::less<>> errors, warnings;

  /// "Prometheus gave an error in 10 of 15 replies: ..."; empty if there was none.
  [[nodiscard]] std::string failures() const;
  /// The same for warnings.
  [[nodiscard]] std::string partial_ones() const;
  [[nodiscard]] std::vector<Doubt> doubts() const;
};

Result<DocumentsRead> read_series(LineReader lines, SampleReader& samples, Replies& replies);

}  // namespace flatline::trace
