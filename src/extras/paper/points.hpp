#pragma once
// Turns results folders into data points for a paper's figures: one per setting and condition.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/units.hpp"
#include "conclusion/curves/lines.hpp"
#include "paper/figure.hpp"
#include "paper/formulas.hpp"

namespace flatline::study {

/// The figures of a row that count one-off faults. Charts leave these faults out.
struct WithOneOffs {
  Estimate rate, inaccuracy;
  double mistakes = 0;
};

/// One setting under one condition.
struct PaperPoint {
  std::size_t folder = 0;
  std::int64_t cell = 0;
  std::size_t condition = 0, detector = 0;  ///< In the lists of PaperPoints.
  /// The parameters that vary, with their values: "timeout", "3 s".
  std::vector<std::pair<std::string, std::string>> knobs;
  /// The same and the conditions, as the table has them: "timeout_s", "3".
  std::vector<std::pair<std::string, std::string>> columns;
  Estimate from_crash;
  double from_heartbeat = kAbsent;  ///< See sim/replay/last_heartbeat.hpp.
  double mistakes = 0;
  /// The rates are per second. An estimate has no mean if no event was seen.
  Estimate rate, inaccuracy, failed_probes;
  std::optional<Formula> formula;
  std::optional<WithOneOffs> with_one_offs;
  std::optional<Estimate> average;  ///< Of all nodes, if `rate` is of the worst group.

  /// "threshold 8, window 100". Omits the parameter named `but`.
  [[nodiscard]] std::string setting(const std::string& but = {}) const;
};

struct PaperDetector {
  std::string label;  ///< In the results.
  std::string name;   ///< In print.
};

struct PaperPoints {
  std::vector<PaperPoint> points;
  std::vector<std::string> conditions;  ///< One empty text if none varies.
  std::vector<PaperDetector> detectors;
  std::string state;
  std::vector<std::string> remarks;
  bool is_estimated = false;                          ///< Some rates are estimates.
  std::vector<conclusion::MeasuredLines> lines = {};  ///< By folder.

  /// A sentence for a caption if some rate is that of the worst group, or "".
  [[nodiscard]] std::string remark_on_groups() const;
};

/// Throws Failure.
PaperPoints points_of(const FigureRequest& request);

}  // namespace flatline::study
