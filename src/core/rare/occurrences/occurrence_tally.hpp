#pragma once
// The false alarms from the occurrences of a fault, and how many more occurrences to simulate.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/tally.hpp"
#include "rare/occurrences/rate_sum.hpp"

namespace flatline::rare {

/// Sums over short worlds with one occurrence each. They are integers, so their order does not
/// matter.
class OccurrenceTally {
 public:
  /// Adds a tally that covers `worlds` worlds.
  void add(const qos::Tally& tally, std::uint32_t worlds);
  [[nodiscard]] std::uint32_t worlds() const { return worlds_; }

  /// The addend of a row if the fault occurs `monthly` times a month. `seconds` is the length of a
  /// world. `is_shared`: the fault hits all watched nodes at once.
  [[nodiscard]] Addend addend(std::size_t row, double seconds, double monthly,
                              bool is_shared) const;

 private:
  struct Row {
    std::vector<std::int64_t> alarms;  // by batch
    std::array<std::int64_t, qos::kCauses> by_cause{};
  };
  std::vector<Row> rows_;
  std::vector<qos::Wide> pairs_ns_, nodes_ns_;  // watched time, by batch
  std::size_t pair_rows_ = 0;
  std::uint32_t worlds_ = 0;
};

/// How uncertain the rate of one part still is.
struct PartUncertainty {
  double worlds = 0;     ///< Simulated so far.
  double cost = 1;       ///< Of one world.
  bool is_seen = false;  ///< A false alarm was observed.
  double above = 0;      ///< The upper bound minus the estimate, in false alarms a month.
};

/// The total number of worlds for each part that brings the joint uncertainty down to `wanted` at
/// the least cost.
std::vector<double> worlds_wanted(const std::vector<PartUncertainty>& parts, double wanted);

}  // namespace flatline::rare
