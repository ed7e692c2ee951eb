#pragma once
// The line below a cloud of points, exactly, and where it leaps: a clock that was set, or a new
// route.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace flatline::fit {

/// A point in whole numbers; differences of coordinates stay below 2^62.
struct Point {
  std::int64_t x = 0;
  std::int64_t y = 0;
};

/// A line through two points, kept as such so that heights above it are exact at any distance.
/// `a.x < b.x`.
struct Edge {
  Point a, b;
  [[nodiscard]] double slope() const;
  /// floor(y - line(x)).
  [[nodiscard]] std::int64_t height(Point p) const;
};

/// By x, then by y.
void sort_points(std::vector<Point>& points);

/// The edge of the lower convex hull that lies below the mean of the x: of all lines with no point
/// below, the one with the least sum of heights (Moon, Skelly, Towsley 1999). Andrew's monotone
/// chain, linear in sorted points. Sorts `points`. REQUIRES: two different x.
Edge lower_edge(std::vector<Point>& points);

/// From point `first` on, everything lies `size` higher.
struct EdgeLeap {
  std::size_t first = 0;
  std::int64_t size = 0;
};

/// The leaps of the y of points in order of x, whatever slope and jitter lie on them. Short blocks
/// of points have their lowest ones near the edge; a leap moves the lowest of all later blocks at
/// once, by far more than they differ from their neighbours otherwise.
std::vector<EdgeLeap> leaps_of(std::span<const std::int64_t> y);

}  // namespace flatline::fit
