#include "fit/clock.hpp"

#include <algorithm>
#include <cmath>

#include "fit/lower_hull.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

/// Takes the leaps out of points in order of time.
std::vector<ClockLine::Step> take_out_steps(std::vector<Point>& points) {
  std::vector<ClockLine::Step> steps;
  std::vector<std::int64_t> y;
  for (const Point& point : points) y.push_back(point.y);
  for (const EdgeLeap& leap : leaps_of(y)) {
    steps.push_back({points[leap.first].x, leap.size});
    for (std::size_t i = leap.first; i < points.size(); ++i) points[i].y -= leap.size;
  }
  return steps;
}

}  // namespace

ClockLine fit_clock(std::span<const std::int64_t> sent_ns,
                    std::span<const std::int64_t> received_ns) {
  FLATLINE_CHECK(sent_ns.size() == received_ns.size() && sent_ns.size() >= 2,
                 "every heartbeat was sent and received, and there are two");
  std::vector<Point> points;
  points.reserve(sent_ns.size());
  for (std::size_t i = 0; i < sent_ns.size(); ++i) {
    points.push_back({sent_ns[i], received_ns[i] - sent_ns[i]});
  }
  const std::int64_t first = sent_ns.front();
  sort_points(points);
  ClockLine line;
  line.steps = take_out_steps(points);
  const Edge edge = lower_edge(points);
  line.first_sent_ns = first;
  line.drift = edge.slope();
  // The height of a point at 0, turned round: the line itself there, rounded down.
  const std::int64_t ground = edge.a.y;
  line.origin_ns = ground - edge.height({first, ground});
  if (edge.height({first, line.origin_ns}) > 0) --line.origin_ns;
  return line;
}

std::int64_t delay_above(const ClockLine& line, std::int64_t sent_ns, std::int64_t received_ns) {
  // Whole numbers first: only the small product of drift and time is rounded.
  std::int64_t above_origin = received_ns - sent_ns - line.origin_ns;
  for (const ClockLine::Step& step : line.steps) {
    if (sent_ns >= step.sent_ns) above_origin -= step.size_ns;
  }
  const long double drifted =
      static_cast<long double>(line.drift) * static_cast<long double>(sent_ns - line.first_sent_ns);
  return std::max<std::int64_t>(0, above_origin - static_cast<std::int64_t>(std::ceil(drifted)));
}

}  // namespace flatline::fit
