// Computes the span of time that a log covers. A wrong date must not stretch the span, so single
// lines far out of order and small groups of lines far from the rest are left out as "strays".

#include "trace/time/coverage.hpp"

#include <algorithm>
#include <bit>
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
  if (in_order_ > 1) {
    const std::int64_t gap = std::min(std::abs(ns - pending_), kLongestGap);
    Gaps& own = gaps_[static_cast<std::size_t>(std::bit_width(static_cast<std::uint64_t>(gap)))];
    own = {own.count + 1, std::min(own.sum + gap, kLongestGap), std::max(own.longest, gap)};
  }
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
  ++sure_;
}

void Coverage::take(const Coverage& other,
                    const std::function<std::int64_t(std::int64_t)>& placed) {
  for (const auto& [day, one] : other.days_)
    add({placed(one.first), placed(one.last), one.lines, one.is_sure});
  strays_ += other.strays_;
  sure_ += other.sure_;
  for (std::size_t i = 0; i < gaps_.size(); ++i) {
    const Gaps &own = gaps_[i], &more = other.gaps_[i];
    gaps_[i] = {own.count + more.count, std::min(own.sum + more.sum, kLongestGap),
                std::max(own.longest, more.longest)};
  }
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
  find_holes(out);
  return out;
}

// A steady log has many gaps of much the same length in each run of its program, and far longer
// ones between the runs. Lines that come only around alarms are no such runs.
void Coverage::find_holes(Span& span) const {
  constexpr std::size_t kApart = 3, kFirst = 27;  // binary digits; the first gap has about 0.1 s
  constexpr std::int64_t kGapsOfRun = 10, kFewestGaps = 30;
  constexpr std::int64_t kShortestRun = seconds(20).ns, kAroundAlarm = minutes(1).ns;
  std::int64_t all = 0;
  for (std::size_t i = kFirst; i < gaps_.size(); ++i) all += gaps_[i].count;
  std::size_t median = kFirst, usual = kFirst;  // nine of ten gaps are at most `usual`
  for (std::int64_t below = 0; 10 * (below += gaps_[usual].count) < 9 * all; ++usual) {
    if (2 * below < all) median = usual + 1;
  }
  std::int64_t steady = 0, runs = 1;
  for (std::size_t i = 0; i < gaps_.size(); ++i) {
    steady += i <= usual + kApart ? gaps_[i].sum : 0;
    runs += i <= usual + kApart ? 0 : gaps_[i].count;
  }
  if (all < std::max(kFewestGaps, kGapsOfRun * runs) || usual > median + kApart ||
      steady / runs < kShortestRun || steady / std::max<std::int64_t>(1, sure_) < kAroundAlarm ||
      span.length - steady <= std::max(span.length / 4, minutes(5).ns))
    return;
  span.holes = span.length - steady;
  span.usual_gap = gaps_[usual].longest;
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
