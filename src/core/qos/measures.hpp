#pragma once
// From tallies to the measures of Chen, Toueg and Aguilera (IEEE ToC 51(5), 2002), with intervals.
// Floating point begins here: everything before is integers.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/qos/tally.hpp"
#include "qos/intervals.hpp"
#include "qos/troubles.hpp"

namespace flatline::qos {

/// What a measure is: a column of cells.csv.
struct MeasureInfo {
  std::string_view name;
  bool count = false;  ///< A whole number, without an interval.
  std::string_view meaning;
  std::string_view plain;    ///< What people call it: "false alarms".
  std::string_view unit;     ///< "s", "1/h", "share", "count"
  std::string_view formula;  ///< "M / W"
};

/// All measures, in the order of the columns.
std::span<const MeasureInfo> measures();

/// Where the measure of this name stands. REQUIRES: there is one.
std::size_t measure_index(std::string_view name);

/// One point of a row's detection time distribution.
struct DetectionPoint {
  std::int64_t detection_time_ns = 0;
  Wide cumulative_ns = 0;  ///< Crash instants with a detection time of at most this.
  Wide total_ns = 0;       ///< All crash instants.
};

/// What is known of the time that a tally covers, besides the tally.
struct Knowledge {
  double together = 1;             ///< So many pairs can err through one event (Reach).
  std::optional<Duration> record;  ///< Of the real network that was simulated: time of one pair.
  double nodes_together = 1;       ///< The same for nodes, as their monitors see them together.
  std::vector<Trouble> troubles;   ///< That come at random.
  /// By row: how far back its detector looks, in seconds. Rows beyond the last look at little.
  std::vector<double> windows_s;
  double crashes_together = 1;  ///< So many watched members of a team can crash at one instant.
};

/// What a row adds up to in each time batch, for whoever compares two of them.
struct OverTime {
  std::vector<std::int64_t> mistakes;
  std::vector<double> watched_s;    ///< Time in which a mistake could have come.
  std::vector<double> crashes;      ///< Crash instants that are detected.
  std::vector<double> detection_s;  ///< Their detection times, summed.
  Reach reach;                      ///< Why it may tell less than its length.
};

/// All that the tables hold of a row.
struct MeasuredRow {
  std::vector<Estimate> measures;
  std::vector<DetectionPoint> distribution;
};

class DetectionShares;
class DetectionTimes;

/// Measures the rows of one tally. What rows of a curve have in common is put together once.
class Measurer {
 public:
  /// REQUIRES: `tally` outlives this.
  explicit Measurer(const Tally& tally, const Knowledge& knowledge = {});
  ~Measurer();

  /// One row's measures, in the order of measures(). Counts have a mean and no interval. Nothing
  /// seen: the mean is empty and a bound is set where the data allow one. A detection time that
  /// never comes for more than the quantile's share of crashes is infinite.
  [[nodiscard]] std::vector<Estimate> measure(std::size_t row, Duration duration,
                                              std::uint32_t replications) const;

  [[nodiscard]] OverTime over_time(std::size_t row) const;

  /// The distribution of T_D over all batches, thinned to at most about 2 x `points` points. Exact
  /// at each for a row by itself; for rows that share experiments, exact where all of a row's
  /// experiments were shared, else within a bin (1/64 octave).
  [[nodiscard]] std::vector<DetectionPoint> distribution(std::size_t row, std::size_t points) const;

  /// measure() and distribution() together, for less than both cost.
  [[nodiscard]] MeasuredRow measure_with_distribution(std::size_t row, Duration duration,
                                                      std::uint32_t replications,
                                                      std::size_t points) const;

 private:
  [[nodiscard]] DetectionShares shares_of(std::size_t row) const;
  [[nodiscard]] std::vector<Estimate> measure(std::size_t row, const DetectionShares& detection,
                                              Duration duration, std::uint32_t replications) const;

  const Tally* tally_;
  Knowledge knowledge_;
  Reach reach_, node_reach_;
  std::unique_ptr<DetectionTimes> times_;
};

/// The same for one row of a tally.
std::vector<Estimate> measure(const Tally& tally, std::size_t row, Duration duration,
                              std::uint32_t replications);

}  // namespace flatline::qos
