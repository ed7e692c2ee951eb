#pragma once
// Detection times are those of a very long run. The ordinary run may be too short for that: a rare
// fault can fill more of the time than the tail of a quantile. Its intervals show this, and a few
// nodes are then simulated for as long as it takes.

#include <cstddef>
#include <optional>
#include <vector>

#include "qos/measures.hpp"
#include "sweep/estimated.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// The parts of the share for each row of detection.csv.
inline constexpr std::size_t kDetectionPoints = 100;

/// By row of a tally, the figures of the longer run. A row has none if `count`, the ordinary run,
/// knows its times as well. No run takes more work than `most_ns`. Empty if the work is stopped.
std::optional<std::vector<qos::MeasuredRow>> long_times(const World& world, const qos::Tally& count,
                                                        double most_ns, Budget& budget,
                                                        const Control& control);

}  // namespace flatline::sweep
