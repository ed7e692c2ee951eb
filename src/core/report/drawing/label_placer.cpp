// Places a chart's labels greedily: each takes the best free spot in 16 directions from its mark.
#include "report/drawing/label_placer.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace flatline::report {
namespace {

constexpr double kNoPlace = std::numeric_limits<double>::infinity();
constexpr double kSameSpot = 4;  // Marks this close count as one place.

// In order of preference. Curves fall to the right, so the most room is at the upper right and the
// lower left.
constexpr std::array<Pixel, 16> kDirections{{{1, -1},
                                             {-1, 1},
                                             {2, -1},
                                             {-2, 1},
                                             {1, 0},
                                             {-1, 0},
                                             {1, -2},
                                             {-1, 2},
                                             {0, -1},
                                             {0, 1},
                                             {2, 1},
                                             {-2, -1},
                                             {-1, -1},
                                             {1, 1},
                                             {-1, -2},
                                             {1, 2}}};

SceneLabel moved(SceneLabel label, Pixel point, Pixel direction, double distance) {
  const double size = letter_size(label.role);
  const double step = distance / std::hypot(direction.x, direction.y);
  const double downward =
      std::clamp(direction.y / std::max(1.0, std::fabs(direction.x)), -1.0, 1.0);
  label.anchor = direction.x > 0 ? Anchor::start : direction.x < 0 ? Anchor::end : Anchor::middle;
  label.at = {point.x + step * direction.x,
              point.y + step * direction.y + size * (3 + 5 * downward) / 8};
  return label;
}

bool intersect(Pixel a, Pixel b, Pixel c, Pixel d) {
  const auto is_left = [](Pixel from, Pixel to, Pixel p) {
    return (to.x - from.x) * (p.y - from.y) > (to.y - from.y) * (p.x - from.x);
  };
  return is_left(a, b, c) != is_left(a, b, d) && is_left(c, d, a) != is_left(c, d, b);
}

Pixel nearest_in(const Frame& box, Pixel point) {
  return {std::clamp(point.x, box.left, box.right), std::clamp(point.y, box.top, box.bottom)};
}

double distance_to(const Frame& box, Pixel point) {
  const Pixel nearest = nearest_in(box, point);
  return std::hypot(nearest.x - point.x, nearest.y - point.y);
}

// Clips the segment against each side of the box (Liang and Barsky).
bool crosses(const Frame& box, Pixel a, Pixel b) {
  double from = 0, to = 1;
  for (const auto& [step, room] : {std::pair{a.x - b.x, a.x - box.left},
                                   {b.x - a.x, box.right - a.x},
                                   {a.y - b.y, a.y - box.top},
                                   {b.y - a.y, box.bottom - a.y}}) {
    if (step == 0 && room < 0) return false;
    if (step < 0) from = std::max(from, room / step);
    if (step > 0) to = std::min(to, room / step);
  }
  return from <= to;
}

}  // namespace

void LabelPlacer::add_mark(Pixel at, double radius, bool is_named) {
  marks_.push_back({at, radius, is_named});
}

void LabelPlacer::add_line(const std::vector<Pixel>& points) {
  for (std::size_t i = 1; i < points.size(); ++i) segments_.emplace_back(points[i - 1], points[i]);
}

bool LabelPlacer::is_free(const Frame& box) const {
  constexpr double kAside = 4, kAbove = 0.5;
  const auto covers = [&](const Frame& other) {
    return box.left < other.right + kAside && other.left < box.right + kAside &&
           box.top < other.bottom + kAbove && other.top < box.bottom + kAbove;
  };
  const auto hides = [&](const Spot& mark) { return distance_to(box, mark.at) < mark.radius; };
  return box.left >= area_.left && box.right <= area_.right && box.top >= area_.top &&
         box.bottom <= area_.bottom && std::ranges::none_of(boxes_, covers) &&
         std::ranges::none_of(marks_, hides);
}

int LabelPlacer::lines_through(const Frame& box) const {
  // The letters are less high than their box.
  const Frame ink{box.left - 1, box.top + 1, box.right + 1, box.bottom - 1};
  return static_cast<int>(std::ranges::count_if(
      segments_, [&](const auto& segment) { return crosses(ink, segment.first, segment.second); }));
}

double LabelPlacer::clearance_of(const Frame& box, Pixel point) const {
  double nearest = kNoPlace;
  for (const Spot& mark : marks_) {
    if (mark.is_named && std::hypot(mark.at.x - point.x, mark.at.y - point.y) > kSameSpot)
      nearest = std::min(nearest, distance_to(box, mark.at));
  }
  return nearest - distance_to(box, point);
}

bool LabelPlacer::is_clear_way(Pixel from, Pixel to) const {
  const auto is_on_way = [&](const Spot& mark) {
    const double r = mark.radius;
    return mark.is_named && std::hypot(mark.at.x - from.x, mark.at.y - from.y) > r + kSameSpot &&
           crosses({mark.at.x - r, mark.at.y - r, mark.at.x + r, mark.at.y + r}, from, to);
  };
  return std::ranges::none_of(boxes_, [&](const Frame& box) { return crosses(box, from, to); }) &&
         std::ranges::none_of(marks_, is_on_way) &&
         std::ranges::none_of(leaders_, [&](const auto& other) {
           return intersect(from, to, other.first, other.second);
         });
}

std::optional<SceneLabel> LabelPlacer::beside(Pixel point, double radius, const SceneLabel& label) {
  constexpr double kClearly = 3, kPlenty = 10, kCostOfOrder = 0.2;
  std::optional<SceneLabel> best;
  double least = kNoPlace, order = 0;
  for (const Pixel& direction : kDirections) {
    const SceneLabel tried = moved(label, point, direction, radius + 1.5);
    const Frame box = box_of(tried);
    order += kCostOfOrder;
    if (!is_free(box) || lines_through(box) > 0) continue;
    const double clearance = clearance_of(box, point), cost = order - std::min(clearance, kPlenty);
    if (clearance < kClearly || cost >= least) continue;
    least = cost;
    best = tried;
  }
  if (best) add_box(box_of(*best));
  return best;
}

std::optional<LabelPlacer::LabelWithLeader> LabelPlacer::with_leader(Pixel point, double radius,
                                                                     const SceneLabel& label,
                                                                     double nearest,
                                                                     double furthest) {
  // Costs are in pixels of the leader's length.
  constexpr double kStep = 5, kRoomOfMarks = 12, kCostOfOrder = 0.5;
  std::optional<LabelWithLeader> best;
  double least = kNoPlace;
  for (int step = 0; nearest + kStep * step <= std::min(furthest, least); ++step) {
    double order = 0;
    for (const Pixel& direction : kDirections) {
      const double distance = nearest + kStep * step;
      const SceneLabel tried = moved(label, point, direction, radius + distance);
      const Frame box = box_of(tried);
      order += kCostOfOrder;
      const double cost = distance + order;
      if (cost >= least || !is_free(box) || lines_through(box) > 0) continue;
      const Pixel to = nearest_in(box, point);
      const double length = distance_to(box, point), part = radius / length;
      const Pixel from{point.x + part * (to.x - point.x), point.y + part * (to.y - point.y)};
      if (length + clearance_of(box, point) < kRoomOfMarks || !is_clear_way(from, to)) continue;
      least = cost;
      best = LabelWithLeader{tried, from, to};
    }
  }
  if (!best) return best;
  add_box(box_of(best->label));
  add_line({best->from, best->to});
  leaders_.emplace_back(best->from, best->to);
  return best;
}

}  // namespace flatline::report
