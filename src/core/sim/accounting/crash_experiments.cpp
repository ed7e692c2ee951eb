#include "sim/accounting/crash_experiments.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace flatline::sim {

using qos::Wide;

namespace {

// An entry for a row and all rows above it begins at a multiple of this, so few rows have one.
constexpr std::size_t kStep = 16;

// The verdicts that would follow if some of the heartbeats on their way still came.
class WhatIf {
 public:
  WhatIf(const Judge& judge, const Verdicts& now)
      : judge_(&judge), now_(&now), verdicts_(now.clone()) {}

  void add(const Flight& flight) {
    const bool is_last = last_ == nullptr || arrives_before(last_, &flight);
    if (is_last) last_ = &flight;
    is_known_ = is_known_ && is_last;
    coming_.push_back(&flight);
    if (is_known_) take_in(flight);
  }
  /// Whether verdicts() costs nothing: all have arrived in the order in which they were added.
  [[nodiscard]] bool is_known() const { return is_known_; }
  [[nodiscard]] const Verdicts& verdicts() {
    if (!is_known_) {
      std::sort(coming_.begin(), coming_.end(), arrives_before);
      verdicts_ = now_->clone();
      for (const Flight* flight : coming_) take_in(*flight);
      is_known_ = true;
    }
    return verdicts_;
  }
  /// The last ones worked out: some heartbeats may be missing in them.
  [[nodiscard]] const Verdicts& last_verdicts() const { return verdicts_; }

 private:
  static bool arrives_before(const Flight* a, const Flight* b) {
    return std::tie(a->arrival, a->seq, a->copy) < std::tie(b->arrival, b->seq, b->copy);
  }
  void take_in(const Flight& flight) {
    const SimInstant at = judge_->awake_from(flight.arrival);
    const bool timers_first = judge_->timers_first() && at != flight.arrival;
    judge_->settle(verdicts_, timers_first ? at + nanoseconds(1) : at,
                   [](std::size_t, const Verdict&) {});
    judge_->settle_ties(verdicts_, at, [](std::size_t, const Verdict&) {});
    judge_->observe(
        verdicts_, at,
        {detect::ObservationKind::heartbeat, flight.incarnation, flight.seq, flight.stamp, true},
        [](std::size_t, const Verdict&, Output) {});
  }

  const Judge* judge_;
  const Verdicts* now_;
  Verdicts verdicts_;
  std::vector<const Flight*> coming_;
  const Flight* last_ = nullptr;  // of these, to arrive
  bool is_known_ = true;
};

}  // namespace

void CrashExperiments::book(const Verdicts& verdicts, const Flights& flights,
                            const NewestSeen& newest, SimInstant taken_in, SimInstant from,
                            SimInstant to, SeqNo below) {
  if (!works_ || to.ns <= 0) return;
  // Had it crashed before it sent a late heartbeat, that one would not come: the span is cut at
  // each such moment.
  std::vector<const Flight*> late;
  flights.for_each_until(newest.incarnation, below,
                         [&](const Flight& flight) { late.push_back(&flight); });
  if (late.empty()) return book_all(verdicts, after(newest.seq, taken_in - newest.sent), from, to);
  // Heartbeats that overtake one another must all be taken in anew for every cut. With very many
  // cuts that is done for every so manyth, which then counts for those before it.
  constexpr std::size_t kMostTakenIn = std::size_t{1} << 21;
  const std::size_t stride = 1 + late.size() * late.size() / kMostTakenIn;
  WhatIf what_if(*judge_, verdicts);
  std::vector<Duration> passed_over;
  for (std::size_t next = 0; from < to;) {
    while (next < late.size() && late[next]->sent <= from) what_if.add(*late[next++]);
    const SimInstant cut = next < late.size() ? std::min(late[next]->sent, to) : to;
    if (what_if.is_known() || next % stride == 0 || cut == to) {
      book_all(what_if.verdicts(), {newest.seq, 1, 0}, from, cut);
      for (const Duration length : passed_over)
        book_span(what_if.verdicts(), {newest.seq, 1, 0}, from, from + length);
      passed_over.clear();
    } else {
      passed_over.push_back(cut - from);
      if (view_ != nullptr) report(what_if.last_verdicts(), from, cut);
    }
    from = cut;
  }
}

void CrashExperiments::book_unwatched(const Verdicts& later, SimInstant from, SimInstant to) {
  if (view_ != nullptr) return report(later, from, to, true);
  for (from = std::max(from, SimInstant{}); from < std::min(to, books_->end());) {
    const SimInstant end = std::min(to, SimInstant{books_->batches().end_of(from.ns)});
    book_span(later, {}, std::exchange(from, end), end);
  }
}

void CrashExperiments::book_all(const Verdicts& verdicts, After newest, SimInstant from,
                                SimInstant to) {
  book_span(verdicts, newest, from, to);
  if (view_ != nullptr) report(verdicts, from, to);
}

void CrashExperiments::book_span(const Verdicts& verdicts, After newest, SimInstant from,
                                 SimInstant to) {
  from = std::max(from, SimInstant{});
  to = std::min(to, books_->end());
  if (from >= to) return;
  const Span span{books_->batch_of(from), from.ns, to.ns};
  books_->tally().common[span.batch].span_ns += span.length();
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c) book_rows_of(verdicts, c, newest, span);
}

std::optional<Leeway> CrashExperiments::leeway(SimInstant sent, SeqNo seq) {
  if (!books_->measured(sent) || (works_ && !sample_)) return std::nullopt;
  static_cast<void>(books_->batch_of(sent));
  Leeway leeway{books_->batch_end(), {INT64_MAX - 1, INT64_MAX}};
  if (works_) {
    const std::int64_t unsettled = judge_->panel().unsettled() - sample_->undisturbed(seq);
    const bool is_settled = judge_->panel().unsettled() == 0 || unsettled <= 0;
    leeway.sampled = is_settled ? sample_->block_from(seq)
                                : DetectionSample::Block{seq.value, seq.value + unsettled};
  }
  if (view_ != nullptr) {
    const CrashMoments& moments = view_->moments();
    leeway.until =
        std::min(leeway.until, moments.at(moments.first_from(std::max(sent, reported_until_))));
  }
  return leeway;
}

void CrashExperiments::pass_over(SimInstant from, SimInstant to) {
  if (works_) books_->tally().common[books_->batch_of(from)].span_ns += (to - from).ns;
}

void CrashExperiments::report(const Verdicts& verdicts, SimInstant from, SimInstant to,
                              bool is_down) {
  if (!works_) return;
  const CrashMoments& moments = view_->moments();
  const SimInstant end = std::min(to, books_->end());
  const SimInstant first = std::max({from, reported_until_, SimInstant{}});
  reported_until_ = std::max(reported_until_, end);
  for (std::int64_t i = moments.first_from(first); moments.at(i) < end; ++i) {
    SimInstant* const suspicions =
        view_->report(NodeView::Death::experiment, moments.at(i), false, is_down);
    for (std::size_t c = 0; c < verdicts.curves.size(); ++c) report_curve(verdicts, c, suspicions);
  }
}

// When each row of the curve suspects the node for good if nothing more comes.
void CrashExperiments::report_curve(const Verdicts& verdicts, std::size_t c,
                                    SimInstant* suspicions) {
  const Curve& curve = judge_->panel().curves()[c];
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    const std::uint32_t row = curve.rows[k], shared = judge_->panel().shared_by(row);
    if (shared == Panel::kNotShared) continue;
    const SimInstant suspicion = k < verdicts.curves[c].from
                                     ? judge_->final_suspicion(row, verdicts.rows[row])
                                     : judge_->defer(row, judge_->due_of(verdicts, c, k));
    suspicions[shared] = judge_->tried(verdicts, c, suspicion);
  }
}

void CrashExperiments::book_curve(const Verdicts& verdicts, std::size_t curve, SeqNo newest,
                                  std::size_t number, SimInstant from, SimInstant to) {
  if (!works_) return;
  from = std::max(from, SimInstant{});
  to = std::min(to, books_->end());
  if (from >= to) return;
  const After last{newest, weight_of(number), INT64_MAX};  // the weight knows of disturbances
  book_rows_of(verdicts, curve, last, {books_->batch_of(from), from.ns, to.ns});
  if (view_ == nullptr) return;
  for (const RunSpans::Moment& moment : books_->spans().moments) {
    if (moment.span == number) report_curve(verdicts, curve, moment.suspicions);
  }
}

// Every crash of the span is detected at `suspicion`, or was suspected already. The latter always
// counts once, a detection time by its weight.
inline void CrashExperiments::book_row(std::uint32_t index, Span span, SimInstant suspicion,
                                       std::int64_t weight) {
  qos::RowTally& row = books_->row(index);
  qos::RowBatch& batch = row.batches[span.batch];
  if (suspicion == SimInstant::never()) {
    batch.never_ns += span.length();
    return;
  }
  const std::int64_t high = suspicion.ns - span.begin;
  std::int64_t low = suspicion.ns - span.end;
  if (low < 0) [[unlikely]] {
    batch.already_ns += std::min(span.length(), -low);
    if (high <= 0) return;
    low = 0;
  }
  if (weight == 0) return;
  const Wide twice = Wide{high - low} * (high + low);  // high^2 - low^2
  if (weight == 1) {
    batch.detection_twice += twice;
    batch.detection.add_interval(low, high);
  } else {
    batch.detection_twice += twice * weight;
    batch.detection.add_interval(low, high, weight);
  }
  if (high > row.detection_max_ns) row.detection_max_ns = high;
}

// Rows whose suspicion comes after the whole span differ by a constant: they are booked as one
// entry. The rows below are booked one by one.
void CrashExperiments::book_rows_of(const Verdicts& verdicts, std::size_t c, After newest,
                                    Span span) {
  const Curve& curve = judge_->panel().curves()[c];
  const std::size_t first = verdicts.curves[c].from;
  if (!curve.sampled || (curve.unsettled > 0 && newest.undisturbed < curve.unsettled))
    newest.weight = 1;
  // A suspicion that begins elsewhere than on the line is rare, and always counts for itself.
  const auto book_at = [&](std::size_t k, SimInstant suspicion) {
    const bool is_sampled = newest.weight != 1 && suspicion == judge_->due_of(verdicts, c, k);
    book_row(curve.rows[k], span, judge_->tried(verdicts, c, suspicion),
             is_sampled ? newest.weight : 1);
  };
  for (std::size_t k = 0; k < first; ++k)
    book_at(k, judge_->final_suspicion(curve.rows[k], verdicts.rows[curve.rows[k]]));
  if (first == curve.rows.size()) return;
  // What waits for the monitor to wake, or never comes, lies on no line; nor does what is due by a
  // clock that is wrong.
  const SimInstant last = judge_->due_of(verdicts, c, curve.rows.size() - 1);
  const bool waits = last == SimInstant::never() ||
                     !judge_->never_defers(judge_->due_of(verdicts, c, first), last);
  const bool strays = waits || !curve.shared || !true_time_;
  std::size_t k = first;
  while (k < curve.rows.size() &&
         (strays || k % kStep != 0 || judge_->due_of(verdicts, c, k).ns < span.end)) {
    const SimInstant due = judge_->due_of(verdicts, c, k);
    const SimInstant suspicion = judge_->defer(curve.rows[k], due);
    if (newest.weight == 0 && suspicion == due && due != SimInstant::never() &&
        judge_->tried(verdicts, c, due).ns >= span.end) {
      k = waits ? first_to_wait(verdicts, c, k) : curve.rows.size();
    } else {
      book_at(k++, suspicion);
    }
  }
  if (k < curve.rows.size() && newest.weight > 0)
    book_together(curve, verdicts.curves[c].line, k, newest, span);
}

// book_rows_of() for a span of a run, where all rows trusted and are due on their line.
void CrashExperiments::book_marked(const Curve& curve, SeqNo newest, std::size_t t,
                                   std::int64_t weight) {
  const JudgeScratch& room = judge_->room();
  const SimInstant from{room.sent[t - 1].ns};
  const Span span{books_->batch_of(from), from.ns, room.sent[t].ns};
  const detect::Line line = room.line(curve.line, t - 1);
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    const SimInstant due{detect::deadline_on(line, {0, {curve.shift[k]}, curve.factor[k]}).ns};
    if (k % kStep == 0 && due.ns >= room.at[t].ns && curve.shared && true_time_)
      return book_together(curve, line, k, {newest, weight, 0}, span);
    book_row(curve.rows[k], span, due, weight);
  }
}

// The first row after k that is due when the monitor's next stall has begun, or never.
std::size_t CrashExperiments::first_to_wait(const Verdicts& verdicts, std::size_t c,
                                            std::size_t k) const {
  const SimInstant stall = judge_->next_stall(judge_->due_of(verdicts, c, k));
  std::size_t end = judge_->panel().curves()[c].rows.size();
  for (++k; k < end;) {
    const std::size_t middle = (k + end) / 2;
    if (judge_->due_of(verdicts, c, middle) < stall) {
      k = middle + 1;
    } else {
      end = middle;
    }
  }
  return k;
}

// Rows k and above trust, and all are due after the span.
void CrashExperiments::book_together(const Curve& curve, const detect::Line& line, std::size_t k,
                                     After newest, Span span) {
  qos::CurveBatch& batch = for_rows_above(curve.rows[k], span.batch);
  const Wide length = Wide{span.length()} * newest.weight;
  batch.span_ns += length;
  if (!curve.sloped) {
    const std::int64_t due = judge_->due_of(curve, line, k, {}).ns;
    const std::int64_t low = due - span.end, high = due - span.begin;
    batch.detection_twice += length * (high + low);
    batch.detection.add_interval(low, high, newest.weight);
    std::int64_t& max = books_->row(curve.rows[k]).upwards_max_ns;
    max = std::max(max, high);
    return;
  }
  batch.detection_twice += length * (2 * line.base.ns - span.begin - span.end);
  batch.slope_sum += length * line.slope.per_factor;
  batch.fraction_sum += length * line.slope.fraction;
  if (books_by_row(newest.seq, by_row_every(curve)))
    sample_rows(curve, line, k, span, newest.weight);
}

// Rows k and above book a span by themselves, for all those that they do not.
void CrashExperiments::sample_rows(const Curve& curve, const detect::Line& line, std::size_t k,
                                   Span span, std::int64_t weight) {
  const std::int64_t every = by_row_every(curve) * weight;
  for_rows_above(curve.rows[k], span.batch).sampled_ns += Wide{span.length()} * every;
  for (; k < curve.rows.size(); ++k) {
    qos::RowTally& row = books_->row(curve.rows[k]);
    // Rows book together only by true time, and without checks.
    const std::int64_t due = detect::deadline_on(line, {0, {curve.shift[k]}, curve.factor[k]}).ns;
    row.batches[span.batch].detection.add_interval(due - span.end, due - span.begin, every);
    row.detection_max_ns = std::max(row.detection_max_ns, due - span.begin);
  }
}

qos::CurveBatch& CrashExperiments::for_rows_above(std::uint32_t index, std::size_t batch) {
  qos::RowTally& row = books_->row(index);
  if (row.upwards.empty()) [[unlikely]]
    row.upwards.resize(row.batches.size());
  return row.upwards[batch];
}

}  // namespace flatline::sim
