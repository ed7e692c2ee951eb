#pragma once
// What the occurrences of a trouble did, and how many more of them are worth simulating.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/tally.hpp"
#include "tune/rate_sum.hpp"

namespace flatline::study {

/// Sums over short worlds in each of which a trouble strikes once: whole numbers, which add up in
/// any order.
class OccurrenceTally {
 public:
  /// `worlds` of them, in one tally.
  void add(const qos::Tally& tally, std::uint32_t worlds);
  [[nodiscard]] std::uint32_t worlds() const { return worlds_; }

  /// What they add to a row if each comes true `monthly` times a month. `seconds`: how long a world
  /// lasts; `is_shared`: its trouble strikes all who are watched at once.
  [[nodiscard]] Addend addend(std::size_t row, double seconds, double monthly,
                              bool is_shared) const;

 private:
  struct Row {
    std::vector<std::int64_t> alarms;  // by batch
    std::array<std::int64_t, qos::kCauses> by_cause{};
    std::int64_t ended = 0;
    qos::Wide ended_ns = 0;
  };
  std::vector<Row> rows_;
  std::vector<qos::Wide> pairs_ns_, nodes_ns_;  // watched time, by batch
  std::size_t pair_rows_ = 0;
  std::uint32_t worlds_ = 0;
};

/// What the occurrences of one trouble leave open.
struct PartUncertainty {
  double worlds = 0;     ///< That were simulated.
  double cost = 1;       ///< Of each.
  bool is_seen = false;  ///< Some made a false alarm.
  double above = 0;      ///< So many false alarms a month more than were found there may be.
};

/// How many worlds each part should have in all, so that the doubts of all parts together shrink to
/// `wanted` at the least cost.
std::vector<double> worlds_wanted(const std::vector<PartUncertainty>& parts, double wanted);

}  // namespace flatline::study
