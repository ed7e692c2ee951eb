// Draws the occurrences of one fault during a short span, as an endless run would have them.
#include "rare/occurrence_history.hpp"

#include <algorithm>

namespace flatline::rare {

void OccurrenceHistory::draw_unforced(const Span& span) {
  span_ = span;
  if (draws_.hits(rate_at(span.from) * recurrence_->process.length.mean_seconds())) {
    const Duration length = recurrence_->size_biased_length.draw(draws_);
    draw_around(span, {span.from - draws_.within(length), length});
    return;
  }
  occurrences_.clear();
  if (recurrence_->has_varying_rate()) {
    draw_busy_times(span.from, recurrence_->busy_in_gap);
    add_from(next_by_rate(span.from, 1));
    return;
  }
  // There may be hundreds of rare faults. Without a memory, one draw tells that none begins here.
  constexpr double kRare = 1e-4;
  const world::Process& process = recurrence_->process;
  if (process.is_memoryless && (span.to - span.from).seconds() < kRare * process.mean_gap_s) {
    idle_since_ = span.from - (span.to - span.from);  // The hazard is the same at any age.
    const std::uint64_t bits = draws_.bits();
    if (static_cast<double>(bits) < 2 * kRare * 0x1p64)
      add_from(span.from + Duration{process.gap(bits)});
    return;
  }
  const Duration gap = recurrence_->size_biased_gap(draws_);
  idle_since_ = span.from - draws_.within(gap);
  add_from(idle_since_ + gap);
}

void OccurrenceHistory::draw_around(const Span& span, const Occurrence& given) {
  span_ = span;
  draw_busy_times(given.start, recurrence_->busy_at_start);
  occurrences_.assign(1, given);
  add_earlier();
  add_later();
}

bool OccurrenceHistory::insert(const Occurrence& more) {
  std::erase_if(occurrences_, [&](const Occurrence& one) { return one.start >= more.start; });
  if (!occurrences_.empty() && occurrences_.back().end() >= more.start) return false;
  occurrences_.push_back(more);
  if (hazard_of(occurrences_.size() - 1) <= 0) return false;
  add_later();
  return true;
}

void OccurrenceHistory::follow(SimInstant last, const Occurrence& more) {
  std::erase_if(occurrences_, [&](const Occurrence& one) { return one.start > last; });
  occurrences_.push_back(more);
  add_later();
}

double OccurrenceHistory::hazard_of(std::size_t occurrence) const {
  const SimInstant start = occurrences_[occurrence].start;
  if (recurrence_->has_varying_rate())
    return recurrence_->highest_hazard() * share_of_highest(start);
  return recurrence_->hazard_after(
      start - (occurrence > 0 ? occurrences_[occurrence - 1].end() : idle_since_));
}

// Calm and busy times look the same in both directions of time.
void OccurrenceHistory::draw_busy_times(SimInstant known_at, double chance_of_busy) {
  const world::Process& process = recurrence_->process;
  if (!process.bursty) return;
  bool is_busy = draws_.hits(chance_of_busy);
  if (known_at < span_.from) {
    is_busy = draws_.hits(recurrence_->busy_after(is_busy, span_.from - known_at));
    known_at = span_.from;
  }
  const auto sojourn = [&](bool busy) {
    return Duration{(busy ? process.busy : process.calm)(draws_.bits())} + nanoseconds(1);
  };
  switches_.clear();
  begins_busy_ = is_busy;
  for (SimInstant t = known_at - sojourn(is_busy); t > span_.from; t = t - sojourn(begins_busy_)) {
    switches_.push_back(t);
    begins_busy_ = !begins_busy_;
  }
  std::reverse(switches_.begin(), switches_.end());
  for (SimInstant t = known_at + sojourn(is_busy); t < span_.to; t += sojourn(is_busy)) {
    switches_.push_back(t);
    is_busy = !is_busy;
  }
}

double OccurrenceHistory::share_of_highest(SimInstant t) const {
  const world::Process& process = recurrence_->process;
  if (process.diurnal) return world::share_of_peak(*process.diurnal, t + span_.day_offset);
  const auto passed = std::upper_bound(switches_.begin(), switches_.end(), t) - switches_.begin();
  return begins_busy_ == (passed % 2 == 0) ? 1 : 1 / process.bursty->factor;
}

// Thinning, forwards or backwards in time. Returns nothing beyond the span.
std::optional<SimInstant> OccurrenceHistory::next_by_rate(SimInstant from, int direction) {
  for (SimInstant t = from;;) {
    t += Duration{direction * (recurrence_->process.gap(draws_.bits()) + 1)};
    if (t < span_.from || t >= span_.to) return std::nullopt;
    if (draws_.hits(share_of_highest(t))) return t;
  }
}

// Adds an occurrence that begins at `start`, and all later ones.
void OccurrenceHistory::add_from(std::optional<SimInstant> start) {
  for (; start && *start < span_.to; start = draw_next_start())
    occurrences_.push_back({*start, {recurrence_->process.length(draws_.bits())}});
}

std::optional<SimInstant> OccurrenceHistory::draw_next_start() {
  const Occurrence& last = occurrences_.back();
  if (recurrence_->has_varying_rate()) return next_by_rate(last.end(), 1);
  return last.end() + recurrence_->gap_after(last.length, draws_);
}

// REQUIRES: there is one occurrence so far.
void OccurrenceHistory::add_earlier() {
  while (occurrences_.back().start > span_.from) {
    const SimInstant next = occurrences_.back().start;
    const Duration length{recurrence_->process.length(draws_.bits())};
    const std::optional<SimInstant> end = recurrence_->has_varying_rate()
                                              ? next_by_rate(next, -1)
                                              : next - recurrence_->gap_after(length, draws_);
    if (end) idle_since_ = *end;
    if (!end || *end < span_.from) break;
    occurrences_.push_back({*end - length, length});
  }
  std::reverse(occurrences_.begin(), occurrences_.end());
}

}  // namespace flatline::rare
