#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

#include "fit/lower_hull.hpp"
#include "fit/stalls.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

using Wide = __int128;

constexpr std::size_t kAfter = 16;  // beats that show whether lateness is made good
constexpr std::size_t kStride = 8;  // beats over which lateness that adds up has grown
constexpr std::int64_t kLeastPersistent = 3;

// It reorders the values.
std::int64_t quantile(std::vector<std::int64_t>& values, double p) {
  const auto at =
      values.begin() + static_cast<std::ptrdiff_t>(p * static_cast<double>(values.size() - 1));
  std::nth_element(values.begin(), at, values.end());
  return *at;
}

/// The typical interval between sends, and how far each is off.
struct Course {
  std::int64_t typical = 0;       // the median gap for one place
  Duration rounding{};
  std::vector<std::int64_t> off;  // sent less slot * typical, from the first
};

/// In whole seconds, gaps of 20.7 s are 20 s or 21 s long: their mean tells, not their median.
std::int64_t mean_around(const std::vector<std::int64_t>& gaps, std::int64_t median,
                         Duration rounding) {
  std::int64_t sum = 0, count = 0;
  for (const std::int64_t gap : gaps) {
    if (std::abs(gap - median) > rounding.ns) continue;
    sum += gap - median;
    ++count;
  }
  return median + sum / count;
}

Course course_of(const Sends& sends) {
  Course course;
  const std::span<const std::int64_t> slot = sends.slot, sent = sends.sent_ns;
  std::vector<std::int64_t> gaps;
  gaps.reserve(slot.size());
  for (std::size_t i = 1; i < slot.size(); ++i) {
    const std::int64_t places = slot[i] - slot[i - 1];
    if (places > 0) gaps.push_back((sent[i] - sent[i - 1]) / places);
  }
  FLATLINE_CHECK(!gaps.empty(), "sends at two places of the grid");
  course.typical = std::max<std::int64_t>(1, quantile(gaps, 0.5));
  const auto is_whole = [&](std::int64_t ns) { return (ns - sent.front()) % seconds(1).ns == 0; };
  if (std::all_of(sent.begin(), sent.end(), is_whole)) course.rounding = seconds(1);
  // At one heartbeat a second, a gap of 2 s may as well be a missed one.
  if (course.rounding.ns > 0 && course.typical > course.rounding.ns)
    course.typical = mean_around(gaps, course.typical, course.rounding);
  // Numbers that leap where time does not: as far off as two instants can be.
  constexpr Wide kFarthest = 2 * static_cast<Wide>(kLongestTime.ns);
  course.off = std::move(gaps);
  course.off.resize(slot.size());
  for (std::size_t i = 0; i < slot.size(); ++i) {
    const Wide due = static_cast<Wide>(slot[i] - slot.front()) * course.typical;
    const Wide off = static_cast<Wide>(sent[i] - sent.front()) - due;
    course.off[i] = static_cast<std::int64_t>(std::clamp(off, -kFarthest, kFarthest));
  }
  return course;
}

/// What of beat i's lateness the beats after it still have: the least of them.
std::int64_t kept_after(const Course& course, std::size_t i) {
  const std::size_t end = std::min(course.off.size(), i + 1 + kAfter);
  std::int64_t kept = course.off[i] - course.off[i - 1];
  for (std::size_t j = i + 1; j < end; ++j) {
    kept = std::min(kept, course.off[j] - course.off[i - 1]);
  }
  return kept;
}

/// Beats that left a quarter of an interval late or more against the one before, by what became of
/// it.
struct Jumps {
  std::int64_t made_good = 0;
  std::int64_t persistent = 0;       // neither made good nor whole intervals
  std::vector<std::int64_t>
      moved;  // by how many intervals each beat moved against the one before; or empty
};

Jumps jumps_of(const Course& course) {
  Jumps jumps;
  for (std::size_t i = 1; i + 1 < course.off.size(); ++i) {
    const std::int64_t late = course.off[i] - course.off[i - 1];
    if (late < course.typical / 4) continue;
    const std::int64_t kept = kept_after(course, i);
    const std::int64_t whole = (kept + course.typical / 2) / course.typical;
    if (kept < late / 2) {
      ++jumps.made_good;
    } else if (whole >= 1 && std::abs(kept - whole * course.typical) < course.typical / 20) {
      jumps.moved.resize(course.off.size());
      jumps.moved[i + 1] = whole;
      ++jumps.made_good;
    } else {
      ++jumps.persistent;
    }
  }
  return jumps;
}

/// Width of the middle half of the changes of lateness over some beats.
double spread_over(const Course& course, std::size_t stride) {
  std::vector<std::int64_t> changes;
  changes.reserve(course.off.size());
  for (std::size_t i = stride; i < course.off.size(); ++i) {
    changes.push_back(course.off[i] - course.off[i - stride]);
  }
  const std::int64_t upper = quantile(changes, 0.75);
  return static_cast<double>(upper - quantile(changes, 0.25));
}

/// Whether small lateness adds up as well: it then spreads as the square root of time, without end
/// (2.8 times over eight times the beats). On a grid it does not, though it may keep for some
/// beats.
bool wanders(const Course& course) {
  const std::size_t n = course.off.size();
  if (n < 32 * kStride) return false;
  const std::size_t stride = n < 256 * kStride ? kStride : 8 * kStride;
  const double narrow = spread_over(course, stride);
  return narrow > 2 * spread_over(course, 1) && spread_over(course, 8 * stride) > 1.8 * narrow;
}

}  // namespace

Lateness lateness(const Sends& sends, Duration interval) {
  const std::size_t count = sends.slot.size();
  FLATLINE_CHECK(count >= 2 && interval.ns > 0, "two sends and an interval");
  Course course = course_of(sends);
  Jumps jumps = jumps_of(course);
  Lateness out;
  out.rounding = course.rounding;
  out.free_running = (jumps.persistent >= kLeastPersistent && jumps.persistent > jumps.made_good) ||
                     wanders(course);
  std::vector<std::int64_t>& late = out.late_ns = std::move(course.off);
  if (out.free_running) {
    out.measured_interval_s = static_cast<double>(course.typical) * 1e-9;
    for (std::size_t i = count; --i > 0;)
      late[i] = std::max<std::int64_t>(0, late[i] - late[i - 1]);
    return out;
  }
  out.moved = std::move(jumps.moved);
  std::partial_sum(out.moved.begin(), out.moved.end(), out.moved.begin());
  std::vector<Point> points(count);
  for (std::size_t i = 0; i < count; ++i) {
    points[i] = {sends.slot[i] + or_zero(out.moved, i), sends.sent_ns[i]};
    late[i] -= or_zero(out.moved, i) * course.typical;
  }
  // Leaps show against the typical interval.
  for (const EdgeLeap& leap : leaps_of(late)) {
    out.steps.push_back({sends.sent_ns[leap.first], leap.size});
    for (std::size_t i = leap.first; i < count; ++i) points[i].y -= leap.size;
  }
  const Edge edge = lower_edge(points);
  out.measured_interval_s = edge.slope() * 1e-9;
  for (std::size_t i = 0; i < count; ++i) late[i] = edge.height(points[i]);
  return out;
}

}  // namespace flatline::fit
