#include "fit/lower_hull.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

using Wide = __int128;

Wide cross(Point o, Point a, Point b) {
  return static_cast<Wide>(a.x - o.x) * (b.y - o.y) - static_cast<Wide>(a.y - o.y) * (b.x - o.x);
}

bool before(const Point& a, const Point& b) {
  return a.x != b.x ? a.x < b.x : a.y < b.y;
}

constexpr std::size_t kPointsTogether = 50;  // points, or more
constexpr std::size_t kMostNeighbourhoods = 200;
constexpr std::size_t kAround = 8;  // blocks on each side that tell the size
constexpr std::size_t kLeastAround = 3;
constexpr double kFar = 15;               // times what neighbours usually differ by
constexpr std::int64_t kLeast = 100'000;  // ns; smaller ones matter to no detector

double median(std::vector<double> values) {
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::nth_element(values.begin(), middle, values.end());
  return *middle;
}

// What times are written in: 1 ns, 1 us, 1 ms or 1 s. A clock that drifts moves them by one of it.
std::int64_t unit_of(const std::vector<std::int64_t>& values) {
  for (const std::int64_t unit : {1'000'000'000, 1'000'000, 1'000}) {
    if (std::all_of(values.begin(), values.end(),
                    [&](std::int64_t v) { return (v - values.front()) % unit == 0; }))
      return unit;
  }
  return 1;
}

struct Block {
  std::size_t begin = 0, end = 0;
  std::int64_t lowest = 0;
};

std::vector<Block> blocks_of(std::span<const std::int64_t> points) {
  const std::size_t count = std::min(points.size() / kPointsTogether, kMostNeighbourhoods);
  std::vector<Block> blocks;
  for (std::size_t b = 0; b < count; ++b) {
    Block block{points.size() * b / count, points.size() * (b + 1) / count, {}};
    block.lowest = *std::min_element(points.data() + block.begin, points.data() + block.end);
    blocks.push_back(block);
  }
  return blocks;
}

// The first point after a leap, which may lie within either of two blocks. Only points below the
// higher edge tell on which side they are.
std::size_t place_of(std::span<const std::int64_t> points, const Block& before, const Block& after,
                     double higher, bool up) {
  const auto below = [&](std::size_t i) { return static_cast<double>(points[i]) < higher; };
  std::size_t first = up ? after.end : before.begin;
  if (up) {
    while (first > before.begin && !below(first - 1)) --first;
  } else {
    while (first + 1 < after.end && !below(first)) ++first;
  }
  return std::min(first, points.size() - 1);
}

}  // namespace

double Edge::slope() const {
  return static_cast<double>(static_cast<long double>(b.y - a.y) /
                             static_cast<long double>(b.x - a.x));
}

std::int64_t Edge::height(Point p) const {
  const Wide run = b.x - a.x;
  const Wide rise = cross(a, b, p);
  const Wide down = rise >= 0 ? rise / run : -((run - 1 - rise) / run);
  return static_cast<std::int64_t>(down);
}

void sort_points(std::vector<Point>& points) {
  if (!std::is_sorted(points.begin(), points.end(), before))
    std::sort(points.begin(), points.end(), before);
}

Edge lower_edge(std::vector<Point>& points) {
  sort_points(points);
  FLATLINE_CHECK(points.size() >= 2 && points.front().x < points.back().x,
                 "a line needs two places");
  std::vector<Point> hull;
  Wide sum = 0;
  for (const Point& p : points) {
    sum += p.x - points.front().x;
    if (!hull.empty() && hull.back().x == p.x) continue;  // the first is the lowest
    while (hull.size() >= 2 && cross(hull[hull.size() - 2], hull.back(), p) <= 0) hull.pop_back();
    hull.push_back(p);
  }
  const auto mean =
      points.front().x + static_cast<std::int64_t>(sum / static_cast<Wide>(points.size()));
  std::size_t right = 1;
  while (hull[right].x < mean) ++right;
  return {hull[right - 1], hull[right]};
}

std::vector<EdgeLeap> leaps_of(std::span<const std::int64_t> y) {
  const std::vector<Block> blocks = blocks_of(y);
  if (blocks.size() < 2 * kLeastAround) return {};
  std::vector<double> rises;
  std::vector<std::int64_t> heights{blocks.front().lowest};
  for (std::size_t b = 1; b < blocks.size(); ++b) {
    rises.push_back(static_cast<double>(blocks[b].lowest - blocks[b - 1].lowest));
    heights.push_back(blocks[b].lowest);
  }
  const double drift = median(rises);  // over one block
  std::vector<double> strays;
  for (const double rise : rises) strays.push_back(std::abs(rise - drift));
  const auto tick = static_cast<double>(unit_of(heights));
  const double least = std::max({kFar * median(strays), static_cast<double>(kLeast), 3 * tick});

  std::vector<EdgeLeap> leaps;
  std::size_t last = 0;  // block that begins after the last leap
  for (std::size_t b = 1; b < blocks.size(); ++b) {
    if (strays[b - 1] < least) continue;
    // A leap lasts; a few slow blocks come back. What lies between two leaps tells of both.
    const std::size_t from = std::max(last, b - std::min(b, kAround));
    std::size_t to = b + 1;
    while (to < std::min(blocks.size(), b + kAround) && strays[to - 1] < least) ++to;
    if (b - from < kLeastAround || to - b < kLeastAround) continue;
    const auto level = [&](std::size_t begin, std::size_t end) {
      std::vector<double> levels;
      for (std::size_t i = begin; i < end; ++i) {
        const double blocks_on = static_cast<double>(i) - static_cast<double>(b);
        levels.push_back(static_cast<double>(blocks[i].lowest) - blocks_on * drift);
      }
      return median(std::move(levels));
    };
    const double before = level(from, b), after = level(b, to);
    if (std::abs(after - before) < least) continue;
    const double higher = std::max(before, after) - least / 2;  // lower than its own points stray
    leaps.push_back({place_of(y, blocks[b - 1], blocks[b], higher, after > before),
                     std::llround(after - before)});
    last = b;
  }
  return leaps;
}

}  // namespace flatline::fit
