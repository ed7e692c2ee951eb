#include "label_placer.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace flatline::report {
namespace {

constexpr double kCrossingCost = 3, kOtherSeriesCost = 1.5, kTooCostly = 6;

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

void LabelPlacer::add_mark(Pixel at, double radius, int series) {
  marks_.push_back({at, radius, series});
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
         box.bottom <= area_.bottom && std::none_of(boxes_.begin(), boxes_.end(), covers) &&
         std::none_of(marks_.begin(), marks_.end(), hides);
}

int LabelPlacer::lines_through(const Frame& box) const {
  // The letters fill less than their box.
  const Frame ink{box.left + 1, box.top + 2, box.right - 1, box.bottom - 2};
  return static_cast<int>(std::count_if(
      segments_.begin(), segments_.end(),
      [&](const auto& segment) { return crosses(ink, segment.first, segment.second); }));
}

double LabelPlacer::confusion(const Frame& box, Pixel point, int series) const {
  constexpr double kClearly = 2;
  const double own = distance_to(box, point);
  double cost = 0;
  for (const Spot& mark : marks_) {
    const bool is_own = mark.at.x == point.x && mark.at.y == point.y;
    if (is_own || mark.series < 0 || distance_to(box, mark.at) > own + kClearly) continue;
    cost += mark.series == series ? kTooCostly : kOtherSeriesCost;
  }
  return cost;
}

std::optional<SceneLabel> LabelPlacer::best_at(Pixel point, double distance, SceneLabel label,
                                               bool is_led) const {
  // Curves fall to the right, so there is most room above right and below left.
  constexpr std::array<Pixel, 8> kDirections{
      {{1, -1}, {-1, 1}, {1, 0}, {-1, 0}, {0, -1}, {0, 1}, {-1, -1}, {1, 1}}};
  const double size = letter_size(label.role);
  std::optional<SceneLabel> best;
  double least = kTooCostly, order = 0;
  for (const Pixel& direction : kDirections) {
    const double step = distance / std::hypot(direction.x, direction.y);
    label.anchor = direction.x > 0 ? Anchor::start : direction.x < 0 ? Anchor::end : Anchor::middle;
    const double base = direction.y < 0 ? -size / 4 : direction.y > 0 ? size : size / 3;
    label.at = {point.x + step * direction.x, point.y + step * direction.y + base};
    const Frame box = box_of(label);
    order += 0.1;
    if (!is_free(box)) continue;
    const double cost = order + kCrossingCost * lines_through(box) +
                        (is_led ? 0 : confusion(box, point, label.series));
    if (cost >= least) continue;
    least = cost;
    best = label;
  }
  return best;
}

std::optional<SceneLabel> LabelPlacer::beside(Pixel point, double radius, SceneLabel label) {
  auto placed = best_at(point, radius + 1.5, std::move(label), false);
  if (placed) add_box(box_of(*placed));
  return placed;
}

std::optional<std::pair<SceneLabel, std::optional<Pixel>>> LabelPlacer::near(
    Pixel point, double radius, const SceneLabel& label) {
  if (const auto placed = beside(point, radius, label))
    return std::pair(*placed, std::optional<Pixel>());
  for (const double further : {10, 18, 28, 42, 60, 85}) {
    const auto placed = best_at(point, radius + further, label, true);
    if (!placed) continue;
    const Pixel end = nearest_in(box_of(*placed), point);
    const auto is_in_the_way = [&](const Frame& box) { return crosses(box, point, end); };
    if (std::any_of(boxes_.begin(), boxes_.end(), is_in_the_way)) continue;
    add_box(box_of(*placed));
    add_line({point, end});
    return std::pair(*placed, std::optional(end));
  }
  return std::nullopt;
}

}  // namespace flatline::report
