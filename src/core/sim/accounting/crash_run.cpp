// The crash experiments of a run of heartbeats, booked together.

#include <algorithm>
#include <utility>

#include "sim/accounting/crash_experiments.hpp"

namespace flatline::sim {

using qos::Wide;

// A span belongs to the batch that it begins in, and only its measured part counts. Here are found
// the spans that begin in the batch of the last.
void CrashExperiments::begin_run(const Run& run, SeqNo before, SimInstant from) {
  const std::size_t n = run.at.size();
  std::vector<LocalInstant>& sent = judge_->room().sent;
  RunSpans& spans = books_->spans();
  if (!works_) {
    spans.first = 1;
    spans.last = n + 1;
    return;
  }
  if (spans.low.size() < n) {
    spans.low.resize(n);
    spans.high.resize(n);
  }
  if (sample_) find_pieces(run, before);
  if (sample_ && judge_->panel().unsettled() > 0) find_disturbed(run);
  spans.first = 1;
  for (std::size_t t = 0; t <= n && sent[t].ns < from.ns; ++t) {
    sent[t] = {from.ns};
    spans.first = std::min(t + 2, n + 1);
  }
  std::vector<qos::CommonBatch>& common = books_->tally().common;
  const SimInstant last_begin{sent[n - 1].ns};
  const bool counts = books_->measured(last_begin);
  spans.last = n + 1;
  if (!counts) {
    if (sent[n].ns >= 0) spans.last = n;
  } else {
    const std::size_t batch = books_->batch_of(last_begin);
    while (spans.first <= n && sent[spans.first - 1].ns < books_->batch_begin().ns) ++spans.first;
    common[batch].span_ns += sent[n].ns - sent[spans.first - 1].ns;
  }
  const auto count = [&](std::size_t t) {
    const std::int64_t a = std::max<std::int64_t>(sent[t - 1].ns, 0);
    if (a < sent[t].ns) common[books_->batch_of({a})].span_ns += sent[t].ns - a;
  };
  for (std::size_t t = 1; t < spans.first; ++t) count(t);
  for (std::size_t t = std::max(spans.first, spans.last); t <= n; ++t) count(t);
  if (view_ != nullptr) report_run(n);
}

void CrashExperiments::find_disturbed(const Run& run) {
  const JudgeScratch& room = judge_->room();
  std::vector<RunSpans::Disturbance>& found = books_->spans().disturbances;
  found.assign(1, {1, sample_->disturbed()});
  const Duration usual = sample_->usual_gap();
  if (room.longest_gap <= usual) return;
  for (std::size_t i = 0; i < run.at.size(); ++i) {
    const Duration gap = room.at[i + 1] - room.at[i];
    if (gap <= usual) continue;
    sample_->take_in(run.seq[i], gap);
    found.push_back({i + 2, sample_->disturbed()});
  }
}

void CrashExperiments::find_pieces(const Run& run, SeqNo before) {
  const JudgeScratch& room = judge_->room();
  std::vector<Piece>& pieces = books_->spans().sampled;
  pieces.clear();
  const auto add = [&](Piece piece) {
    if (!pieces.empty() && pieces.back().last == piece.first &&
        pieces.back().weight == piece.weight) {
      pieces.back().last = piece.last;
    } else {
      pieces.push_back(piece);
    }
  };
  const std::size_t n = run.at.size();
  const auto delay_before = [&](std::size_t t) { return room.at[t - 1] - room.sent[t - 1]; };
  const Duration latest = sample_->latest();
  for (std::size_t t = 1; t <= n;) {
    const SeqNo seq = t == 1 ? before : run.seq[t - 2];
    // The spans up to the next edge of a block count alike, unless they follow a late heartbeat.
    const DetectionSample::Block block = sample_->block_from(seq);
    const SeqNo edge{seq.value < block.first ? block.first : block.end};
    const auto beyond = run.seq.back() < edge
                            ? run.seq.end()
                            : std::lower_bound(run.seq.begin(), run.seq.end(), edge);
    std::size_t last = std::min(n + 1, static_cast<std::size_t>(beyond - run.seq.begin()) + 2);
    if (delay_before(t) > latest) {
      last = t + 1;
    } else if (room.longest_delay > latest) {
      std::size_t late = t + 1;
      while (late < last && delay_before(late) <= latest) ++late;
      last = late;
    }
    if (const std::int64_t weight = sample_->weight(seq, delay_before(t)); weight > 0)
      add({t, last, weight});
    t = last;
  }
}

// Opens a report for every moment that lies in the run.
void CrashExperiments::report_run(std::size_t n) {
  const std::vector<LocalInstant>& sent = judge_->room().sent;
  std::vector<RunSpans::Moment>& found = books_->spans().moments;
  found.clear();
  const CrashMoments& moments = view_->moments();
  const LocalInstant end{std::min(sent[n].ns, books_->end().ns)};
  const std::int64_t first = moments.first_from(std::max(SimInstant{sent[0].ns}, reported_until_));
  reported_until_ = std::max(reported_until_, SimInstant{end.ns});
  auto next = sent.begin();
  for (std::int64_t i = first; moments.at(i).ns < end.ns; ++i) {
    next = std::upper_bound(next, sent.begin() + static_cast<std::ptrdiff_t>(n) + 1,
                            LocalInstant{moments.at(i).ns});
    found.push_back({static_cast<std::size_t>(next - sent.begin()), nullptr});
  }
  // All at once: each report may move those before it.
  SimInstant* const suspicions = view_->report_many(first, found.size());
  for (std::size_t i = 0; i < found.size(); ++i)
    found[i].suspicions = suspicions + i * judge_->panel().shared();
}

// Of the moments in spans [first, last), after which all rows of the curve trust.
void CrashExperiments::report_calm(const Curve& curve, std::size_t first, std::size_t last) {
  for (const RunSpans::Moment& moment : books_->spans().moments) {
    if (moment.span < first || moment.span >= last) continue;
    judge_->room().write(curve.line, moment.span - 1, moment.span);
    const detect::Line line = judge_->room().line(curve.line, moment.span - 1);
    const SimInstant since{judge_->room().at[moment.span - 1].ns};
    for (std::size_t k = 0; k < curve.rows.size(); ++k) {
      const std::uint32_t shared = judge_->panel().shared_by(curve.rows[k]);
      if (shared != Panel::kNotShared)
        moment.suspicions[shared] = judge_->tried_due(curve, line, k, since);
    }
  }
}

void CrashExperiments::begin_curve(const Curve& curve, const Run& run, SeqNo before) {
  const std::size_t n = run.at.size();
  RunSpans& spans = books_->spans();
  for (std::size_t t = 1; t < spans.first; ++t) judge_->room().step_at(t);
  for (std::size_t t = spans.last; t <= n; ++t) judge_->room().step_at(t);
  spans.counted.clear();
  if (works_ && (!sample_ || !curve.sampled)) {
    spans.counted.push_back({1, n + 1, 1});
  } else if (works_ && curve.unsettled == 0) {
    spans.counted = spans.sampled;
  } else if (works_) {
    count_unsettled(curve, run, before);
  }
  spans.counted.push_back({n + 1, SIZE_MAX, 0});
  spans.next_counted = spans.counted.data();
}

// Each span counts once while the curve may remember a long silence; then the sample decides.
void CrashExperiments::count_unsettled(const Curve& curve, const Run& run, SeqNo before) {
  RunSpans& spans = books_->spans();
  const std::size_t n = run.at.size();
  for (std::size_t d = 0; d < spans.disturbances.size(); ++d) {
    const std::size_t first = spans.disturbances[d].first;
    const std::size_t last =
        d + 1 < spans.disturbances.size() ? spans.disturbances[d + 1].first : n + 1;
    // The first span that begins with this heartbeat or a later one is settled.
    const SeqNo enough{spans.disturbances[d].seq + curve.unsettled};
    std::size_t settled = first;
    if (before < enough) {
      const auto from = std::lower_bound(run.seq.begin(), run.seq.end(), enough);
      settled = std::clamp(static_cast<std::size_t>(from - run.seq.begin()) + 2, first, last);
    }
    if (first < settled) spans.counted.push_back({first, settled, 1});
    for (const Piece& piece : spans.sampled) {
      const Piece part{std::max(settled, piece.first), std::min(last, piece.last), piece.weight};
      if (part.first < part.last) spans.counted.push_back(part);
    }
  }
}

// Books the spans of a piece, each up to its heartbeat; due(t) is when it is suspected that nothing
// comes after heartbeat t.
template <typename Due>
void CrashExperiments::book_spans(Piece piece, Due&& due, Detected into) {
  const LocalInstant* const sent = judge_->room().sent.data();
  std::int64_t* const low = books_->spans().low.data();
  std::int64_t* const high = books_->spans().high.data();
  const std::size_t first = piece.first, n = piece.last - first;
  for (std::size_t i = 0; i < n; ++i) {
    const std::int64_t suspicion = due(first + i - 1);
    high[i] = suspicion - sent[first + i - 1].ns;
    low[i] = suspicion - sent[first + i].ns;
  }
  Wide sum = 0;
  std::int64_t longest = into.max;
  for (std::size_t i = 0; i < n; ++i) {
    sum += Wide{high[i] - low[i]} * (high[i] + low[i]);
    longest = std::max(longest, high[i]);
  }
  into.times.add_intervals({low, n}, {high, n}, piece.weight);
  into.twice += sum * piece.weight;
  into.max = longest;
}

void CrashExperiments::book_counted(std::size_t c, const Run& run, SeqNo before, std::size_t first,
                                    std::size_t last) {
  if (!books_->measured({judge_->room().sent[first - 1].ns})) return;
  const Curve& curve = judge_->panel().curves()[c];
  if (view_ != nullptr) report_calm(curve, first, last);
  for (const Piece* piece = books_->spans().counted_from(first); piece->first < last; ++piece) {
    const Piece part{std::max(first, piece->first), std::min(last, piece->last), piece->weight};
    judge_->room().write(curve.line, part.first - 1, part.last - 1);
    book_piece(curve, run, before, part);
  }
}

void CrashExperiments::book_trusted(std::size_t c, const Run& run, SeqNo before,
                                    std::size_t first) {
  const Curve& curve = judge_->panel().curves()[c];
  JudgeScratch& room = judge_->room();
  for (const Piece* piece = books_->spans().counted_from(first); piece->weight > 0; ++piece) {
    std::size_t t = std::max(first, piece->first);
    room.write(curve.line, t - 1, piece->last - 1);
    for (; t < piece->last; ++t) {
      const std::size_t calm = std::exchange(t, std::min(room.next_step(t), piece->last));
      if (calm < t) book_piece(curve, run, before, {calm, t, piece->weight});
      if (t < piece->last) book_marked(curve, run.seq[t - 2], t, piece->weight);
    }
  }
}

void CrashExperiments::book_sloped(const Curve& curve, const Run& run, SeqNo before, Piece piece,
                                   std::size_t batch_index) {
  const JudgeScratch& room = judge_->room();
  qos::CurveBatch& batch = for_rows_above(curve.rows[0], batch_index);
  const LocalInstant* const sent = room.sent.data();
  const LocalInstant* const base = room.base[curve.line].data();
  const detect::Slope* const slope = room.slope[curve.line].data();
  Wide twice = 0, slopes = 0, fractions = 0;
  for (std::size_t t = piece.first; t < piece.last; ++t) {
    const std::int64_t length = sent[t].ns - sent[t - 1].ns;
    twice += Wide{length} * (2 * base[t - 1].ns - sent[t - 1].ns - sent[t].ns);
    slopes += length * slope[t - 1].per_factor;
    fractions += Wide{length} * slope[t - 1].fraction;
  }
  batch.span_ns += Wide{sent[piece.last - 1].ns - sent[piece.first - 1].ns} * piece.weight;
  batch.detection_twice += twice * piece.weight;
  batch.slope_sum += slopes * piece.weight;
  batch.fraction_sum += fractions * piece.weight;
  const std::int64_t every = by_row_every(curve);
  for (std::size_t t = piece.first; t < piece.last; ++t) {
    if (!books_by_row(t == 1 ? before : run.seq[t - 2], every)) continue;
    sample_rows(curve, room.line(curve.line, t - 1), 0, {batch_index, sent[t - 1].ns, sent[t].ns},
                piece.weight);
  }
}

void CrashExperiments::book_piece(const Curve& curve, const Run& run, SeqNo before, Piece piece) {
  const JudgeScratch& room = judge_->room();
  const SimInstant begin{room.sent[piece.first - 1].ns};
  const std::size_t batch_index = books_->batch_of(begin);
  const bool together = curve.shared && true_time_;
  if (together && curve.sloped) return book_sloped(curve, run, before, piece, batch_index);
  if (together) {
    qos::CurveBatch& batch = for_rows_above(curve.rows[0], batch_index);
    batch.span_ns += Wide{room.sent[piece.last - 1].ns - begin.ns} * piece.weight;
    book_spans(piece,
               [due = Deadlines<false>(room, curve, 0)](std::size_t t) { return due.known(t); },
               {batch.detection, batch.detection_twice, books_->row(curve.rows[0]).upwards_max_ns});
    return;
  }
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    qos::RowTally& row = books_->row(curve.rows[k]);
    qos::RowBatch& batch = row.batches[batch_index];
    const Detected into{batch.detection, batch.detection_twice, row.detection_max_ns};
    if (curve.check_every.ns > 0 || (curve.sloped && judge_->plain_clock())) {
      const auto due = [&](std::size_t t) {
        return judge_->tried_due(curve, room.line(curve.line, t), k, {room.at[t].ns}).ns;
      };
      book_spans(piece, due, into);
    } else if (!judge_->plain_clock()) {
      const SimInstant* const due =
          judge_->dues_by_clock(curve, k, piece.first - 1, piece.last - 1);
      book_spans(
          piece, [due](std::size_t t) { return due[t].ns; }, into);
    } else {
      book_spans(
          piece, [due = Deadlines<false>(room, curve, k)](std::size_t t) { return due.known(t); },
          into);
    }
  }
}

}  // namespace flatline::sim
