#include "flatline/world/timeline.hpp"

#include <algorithm>

namespace flatline::world {
Timeline::Timeline(std::vector<IntervalSource> sources, SimInstant until)
    : sources_(std::move(sources)), until_(until) {
  for (IntervalSource& source : sources_) heads_.push_back(source.next());
}

std::optional<Interval> Timeline::next() {
  if (late_) return late_();
  std::optional<Interval> merged;
  for (;;) {
    std::size_t first = heads_.size();
    for (std::size_t i = 0; i < heads_.size(); ++i) {
      if (heads_[i] && (first == heads_.size() || heads_[i]->start < heads_[first]->start))
        first = i;
    }
    if (first == heads_.size() || heads_[first]->start >= until_) return merged;
    const Interval head = *heads_[first];
    if (merged && head.start > merged->end) return merged;
    if (!merged) {
      merged = head;
    } else {
      merged->by += head.by;
      if (head.end > merged->end) {
        merged->end = head.end;
        merged->on_wake = head.on_wake;
      }
    }
    heads_[first] = sources_[first].next();
  }
}

void TimelineView::advance() {
  auto& [timeline, ahead] = *walk_;
  if (!ahead.empty()) ahead.pop_front();
  if (ahead.empty()) ahead.push_back(timeline.next().value_or(Interval::never()));
}

const Interval& TimelineView::ahead_of(SimInstant t) {
  auto& [timeline, ahead] = *walk_;
  // Deadlines may lie far ahead of the front, and are asked for again and again.
  while (ahead.empty() || (ahead.back().end <= t && ahead.back().start != SimInstant::never()))
    ahead.push_back(timeline.next().value_or(Interval::never()));
  const auto next = std::partition_point(ahead.begin(), ahead.end(),
                                         [t](const Interval& i) { return i.end <= t; });
  return next == ahead.end() ? ahead.back() : *next;
}

SimInstant TimelineView::defer_slow(SimInstant t) {
  if (t == SimInstant::never()) return t;
  const Interval& next = ahead_of(t);
  return t < next.start ? t : next.end;
}

}  // namespace flatline::world
