#include "fit/cells.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>

namespace flatline::fit {
namespace {

constexpr std::size_t kSingles = 48;
constexpr std::size_t kGrowth = 16;   // A cell holds one in kGrowth of what lies outside of it,
constexpr std::size_t kMiddle = 100;  // and at most n / kMiddle.
// Measured: bias of `plus` within 0.1 of its standard error for lognormal sigma 0.5 to 1.2 and
// gamma shapes 2.5 and 4, n = 2000; with a whole weight it is 0.25.
constexpr double kSmoothWeight = 0.6;
constexpr std::size_t kFew = 11;  // Values that tell how far apart they lie in a tail.
constexpr std::int64_t kLargestDecimalTick = 1'000'000'000;

// How many values the cell that begins after `before` values should hold.
std::size_t wanted(std::size_t before, std::size_t n) {
  const std::size_t outside = std::min(before, n - before);
  if (outside <= kSingles) return 1;
  return std::clamp<std::size_t>((outside - kSingles) / kGrowth, 1,
                                 std::max<std::size_t>(1, n / kMiddle));
}

// 1 if a tick is nothing to the mean distance of these values, 0 if it is as large.
double fineness(std::span<const std::int64_t> sorted_ns, double tick) {
  const double distance = static_cast<double>(sorted_ns.back() - sorted_ns.front()) /
                          static_cast<double>(sorted_ns.size() - 1);
  return distance > tick ? 1 - tick / distance : 0;
}

}  // namespace

std::int64_t tick_of(std::span<const std::int64_t> sorted_ns) {
  std::int64_t common = 0;
  for (std::size_t i = 1; i < sorted_ns.size() && common != 1; ++i) {
    if (sorted_ns[i] != sorted_ns[i - 1])
      common = std::gcd(common, sorted_ns[i] - sorted_ns[i - 1]);
  }
  common = std::max<std::int64_t>(common, 1);
  for (std::int64_t tick = 10; tick <= kLargestDecimalTick; tick *= 10) {
    const auto whole = std::count_if(sorted_ns.begin(), sorted_ns.end(),
                                     [tick](std::int64_t v) { return v % tick == 0; });
    if (static_cast<std::size_t>(whole) * 10 < sorted_ns.size() * 9) break;
    common = std::max(common, tick);
  }
  return common;
}

Cells cells_of(std::span<const std::int64_t> sorted_ns, double information) {
  const std::size_t n = sorted_ns.size();
  Cells cells;
  cells.tick = static_cast<double>(tick_of(sorted_ns));
  for (std::size_t before = 0; before < n;) {
    const std::size_t last = std::min(n, before + wanted(before, n)) - 1;
    const std::int64_t value = sorted_ns[last];
    // All that tie with the last one belong to its cell.
    const auto after = static_cast<std::size_t>(
        std::upper_bound(sorted_ns.begin() + static_cast<std::ptrdiff_t>(last), sorted_ns.end(),
                         value) -
        sorted_ns.begin());
    cells.bounds.push_back(static_cast<double>(value) + cells.tick / 2);
    cells.weights.push_back(static_cast<double>(after - before));
    before = after;
  }
  const std::size_t few = std::min(n, kFew);
  cells.weights.push_back(fineness(sorted_ns.last(few), cells.tick));
  const double first_fineness = fineness(sorted_ns.first(few), cells.tick);
  if (first_fineness <= 0) {
    cells.floor = std::max(0.0, static_cast<double>(sorted_ns.front()) - cells.tick / 2);
  }
  cells.total = information * (static_cast<double>(n) + cells.weights.back());
  cells.first_spacing = information * first_fineness;
  for (double& weight : cells.weights) weight *= information;
  return cells;
}

Cells for_smooth_beginning(Cells cells) {
  const double taken = (1 - kSmoothWeight) * cells.first_spacing;
  cells.weights.front() -= taken;
  cells.total -= taken;
  return cells;
}

}  // namespace flatline::fit
