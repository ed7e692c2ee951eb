// Computes the span of time that a log covers. A wrong date must not stretch the span, so single
// lines far out of order and small groups of lines far from the rest are left out as "strays".

#include "trace/time/coverage.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kOneDay = hours(24).ns;
// A longer gap means that a clock was wrong, or that these are two logs.
constexpr std::int64_t kLongestGap = 366 * kOneDay;
// A group of lines is an outlier if it lies this far from a group with 50 times as many.
constexpr std::int64_t kFarOff = 100 * kOneDay, kManyForOne = 50;
// Threads reorder lines by less than this. A date in a message may be in another time zone.
constexpr std::int64_t kOutOfOrder = minutes(20).ns;

}  // namespace

void Coverage::add(const Stretch& stretch) {
  lines_ += stretch.lines;
  const std::int64_t day = stretch.first / kOneDay;
  const auto last = days_.rbegin();
  Stretch& known = last != days_.rend() && last->first == day
                       ? last->second
                       : days_.try_emplace(day, Stretch{stretch.first, stretch.last}).first->second;
  known = {std::min(known.first, stretch.first), std::max(known.last, stretch.last),
           known.lines + stretch.lines, known.is_sure || stretch.is_sure};
}

void Coverage::settle(std::int64_t ns, bool is_stray) {
  if (is_stray) {
    ++strays_;
  } else {
    add({ns, ns, 1, false});
  }
}

void Coverage::add_in_order(std::int64_t ns) {
  ++in_order_;
  if (in_order_ == 1) top_ = ns;
  if (in_order_ == 2) second_ = ns;
  if (in_order_ > 1 && ns != pending_) ++(ns > pending_ ? steps_on_ : steps_back_);
  bool is_stray = false;
  if (in_order_ > 2) {
    const std::int64_t off = std::min(std::abs(pending_ - before_), std::abs(pending_ - ns));
    is_stray = off > kOutOfOrder && (pending_ > before_) == (pending_ > ns) &&
               std::abs(ns - before_) < off;
    settle(pending_, is_stray);
  }
  if (!is_stray) before_ = pending_;
  pending_ = ns;
}

void Coverage::end_order() {
  // The first and the last line have only one neighbour. Each is an outlier if it breaks the order.
  const std::int64_t way = steps_back_ > steps_on_ ? -1 : 1;
  const bool has_order = std::max(steps_on_, steps_back_) > 1;
  if (top_) settle(*top_, has_order && way * (*top_ - *second_) > kOutOfOrder);
  if (second_) settle(pending_, has_order && way * (before_ - pending_) > kOutOfOrder);
  top_.reset();
  second_.reset();
  in_order_ = 0;
}

void Coverage::add_sure(std::int64_t ns) {
  add({ns, ns, 0, true});
}

void Coverage::take(const Coverage& other,
                    const std::function<std::int64_t(std::int64_t)>& placed) {
  for (const auto& [day, one] : other.days_)
    add({placed(one.first), placed(one.last), one.lines, one.is_sure});
  strays_ += other.strays_;
}

Coverage::Span Coverage::span() const {
  std::vector<Stretch> runs;
  for (const auto& [day, one] : days_) {
    if (runs.empty() || one.first - runs.back().last > kFarOff) {
      runs.push_back(one);
      continue;
    }
    Stretch& run = runs.back();
    run = {run.first, std::max(run.last, one.last), run.lines + one.lines,
           run.is_sure || one.is_sure};
  }
  Span out;
  out.strays = strays_;
  if (runs.empty()) return out;
  // The main run is one with alarms, then the one with the most lines. In a tie the later one wins,
  // because a clock that is not set shows an early date.
  const Stretch main = *std::max_element(runs.rbegin(), runs.rend(), [](auto& a, auto& b) {
    return std::pair(a.is_sure, a.lines) < std::pair(b.is_sure, b.lines);
  });
  std::optional<std::int64_t> last;
  for (const Stretch& run : runs) {
    const std::int64_t off = std::max(run.first - main.last, main.first - run.last);
    if (off > 0 && !run.is_sure && (off > kLongestGap || run.lines * kManyForOne <= main.lines)) {
      out.strays += run.lines;
      continue;
    }
    const std::int64_t gap = last ? run.first - *last : 0;
    if (!last || (gap > kLongestGap && run.first <= main.first)) out.first = run.first;
    out.longest_gap = std::max(out.longest_gap, gap);
    out.length += run.last - run.first + (gap > kLongestGap ? 0 : gap);
    last = out.last = run.last;
  }
  out.empty = empty_in(out);
  return out;
}

std::int64_t Coverage::empty_in(const Span& span) const {
  constexpr std::int64_t kLongGap = 35 * kOneDay, kFewestLines = 20;
  std::int64_t empty = 0, last = span.first;
  for (const auto& [day, one] : days_) {
    if (one.first < span.first || one.first > span.last) continue;
    const std::int64_t gap = one.first - last;
    empty += gap > kLongGap && gap <= kLongestGap ? gap : 0;
    last = one.last;
  }
  // A log that has a few lines in all, or only those of its start, may be silent for months.
  const bool has_habit = lines_ >= kFewestLines && span.length - empty >= kOneDay;
  return has_habit || span.longest_gap > kFarOff ? empty : 0;
}

}  // namespace flatline::trace
