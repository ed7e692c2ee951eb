// Runs of heartbeats. Nearly all of them change nothing but sums: those are booked together. The
// others are looked at one by one, as PairAccount::observe does.

#include <algorithm>
#include <utility>

#include "sim/accounting/pair_account.hpp"
#include "sim/accounting/silence_tally.hpp"

namespace flatline::sim {

// Whether the heartbeat can wait to be judged with those that follow: it came in order, and it and
// all before it are of the process that is watched.
bool PairAccount::gather(SimInstant now, const detect::Observation& observation) {
  if (!books_->gathers() || observation.kind != detect::ObservationKind::heartbeat ||
      observation.incarnation != incarnation_ || !can_run())
    return false;
  const NewestSeen newest = newest_seen();
  if (observation.seq <= newest.seq) return false;
  Flight* const flight = log_.flights.find(now, observation.incarnation, observation.seq);
  // Between two that were sent at once (a burst after a stall) lies no crash experiment.
  if (flight == nullptr || flight->sent <= newest.sent || !log_.flights.leads(flight)) return false;
  const SimInstant sent = flight->sent;
  // One that tcp sent again bears the time stamp of its first try.
  if (!needs_stamps_ && flight->stamp.ns != sent.ns) return false;
  log_.flights.land(flight);
  add_to_gathered(sent, now, observation.seq, observation.sent_at);
  return true;
}

void PairAccount::begin_gathering(SimInstant sent) {
  if (!gathered_) gathered_ = std::make_unique<Gathered>();
  gathered_->stamps.resize(needs_stamps_ ? Gathered::kMost : 0);
  gathered_->batch_end =
      books_->measured(sent) ? SimInstant{books_->batches().end_of(sent.ns)} : SimInstant{};
}

void PairAccount::judge_gathered() {
  if (!gathered_ || gathered_->count == 0) return;
  const std::size_t n = std::exchange(gathered_->count, 0);
  observe_run({std::span(gathered_->sent).first(n), std::span(gathered_->at).first(n),
               std::span(gathered_->seq).first(n),
               std::span(gathered_->stamps).first(needs_stamps_ ? n : 0)});
}

void PairAccount::observe_run(const Run& run) {
  judge_.observe_run(verdicts_, run, heard_.sent, heard_.taken_in, incarnation_);
  experiments_.begin_run(run, newest_seq_, unbooked_since());
  // Curve by curve: what one of them makes of the run is nothing to the others.
  for (std::size_t c = 0; c < verdicts_.curves.size(); ++c) run_curve(run, c);
  heard_ = {run.sent.back(), run.at.back()};
  newest_seq_ = run.seq.back();
  verdicts_.observed_at = heard_.taken_in;
  judge_.forget_clock_before(heard_.taken_in);
  forget();
  judge_.find_earliest(verdicts_);
}

std::optional<Leeway> PairAccount::leeway(const detect::Range& gaps, SimInstant next_arrival,
                                          SimInstant now) {
  const auto trusts = [](const CurveVerdict& curve) { return curve.from == 0; };
  if (verdicts_.earliest_due <= next_arrival || heard_.sent < unbooked_since() ||
      !std::all_of(verdicts_.curves.begin(), verdicts_.curves.end(), trusts))
    return std::nullopt;
  std::optional<Leeway> leeway = experiments_.leeway(heard_.sent, newest_seq_);
  const auto waits = leeway ? judge_.panel().waits(verdicts_.families, gaps) : std::nullopt;
  if (!leeway || !waits || waits->least <= gaps.most) return std::nullopt;
  // A deadline that falls into a stall of the monitor makes a crash experiment of its own.
  const SimInstant stall = judge_.next_stall(now);
  if (stall != SimInstant::never()) leeway->until = std::min(leeway->until, stall - waits->most);
  return leeway;
}

void PairAccount::pass_over(const Run& last, std::int64_t passed) {
  experiments_.pass_over(heard_.sent, last.sent.back());
  judge_.resume(verdicts_, last, passed, incarnation_);
  heard_ = {last.sent.back(), last.at.back()};
  newest_seq_ = last.seq.back();
  forget();
}

void PairAccount::keep_windows() {
  judge_gathered();
  kept_in_ = {incarnation_, monitor_incarnation_};
  for (std::size_t f = 0; both_work() && has_seen_ && f < verdicts_.families.size(); ++f) {
    const detect::Family& family = *verdicts_.families[f];
    if (family.recall().value_or(detect::Recall{}).gaps > 0)
      kept_windows_.emplace_back(f, family.clone());
  }
}

void PairAccount::restore_windows() {
  judge_gathered();
  if (!both_work() || kept_in_ != std::pair(incarnation_, monitor_incarnation_))
    kept_windows_.clear();
  const detect::Observation last{
      detect::ObservationKind::heartbeat, incarnation_, newest_seq_, {heard_.sent.ns}, true};
  for (auto& [f, family] : kept_windows_) {
    family->resume({heard_.taken_in.ns}, last, 0);
    verdicts_.families[f] = std::move(family);
  }
  kept_windows_.clear();
}

void PairAccount::run_curve(const Run& run, std::size_t c) {
  const std::size_t n = run.at.size();
  const Curve& curve = judge_.panel().curves()[c];
  JudgeScratch& room = judge_.room();
  CurveVerdict& common = verdicts_.curves[c];
  room.clear_steps(n);
  experiments_.begin_curve(curve, run, newest_seq_);
  const bool trusts = judge_.mark_steps(curve, n);
  const std::size_t end = trusts && has_short_mistakes(curve) ? first_short(run) : n + 1;
  std::size_t t = 1;
  for (; t <= n && (t < end || common.from != 0); ++t) {
    if (common.from == 0) {
      const std::size_t first = t;
      t = std::min(room.next_step(t), end);
      if (first < t) experiments_.book_run(c, run, newest_seq_, first, t);
      if (t == end) break;
    }
    room.write(curve.line, t - 1, t + 1);
    common.line = room.line(curve.line, t - 1);
    if (!note_silence(run, c, t)) step(run, c, t);
  }
  if (t <= n) book_short_mistakes(run, c, t);
  room.write(curve.line, n, n + 1);
  common.line = room.line(curve.line, n);
}

// Whether book_short_mistakes() may take the curve. note_silence() is quicker for many rows without
// a slope.
bool PairAccount::has_short_mistakes(const Curve& curve) const {
  constexpr std::size_t kManyRows = 32;
  return books_->silence_tally() != nullptr && listener_ == nullptr && curve.check_every.ns == 0 &&
         !curve.slow_to_trust &&
         (curve.sloped || curve.rows.size() < kManyRows || !experiments_.has_sample());
}

// What step() would book, for all rows at once; false if they differ by more than their shifts.
bool PairAccount::note_silence(const Run& run, std::size_t c, std::size_t t) {
  const Curve& curve = judge_.panel().curves()[c];
  const CurveVerdict& common = verdicts_.curves[c];
  if (books_->silence_tally() == nullptr || !curve.shared || curve.sloped || common.from != 0)
    return false;
  const SimInstant now = run.at[t - 1];
  const Heard heard = heard_before(run, t);
  if (heard.sent < unbooked_since() || !books_->measured(heard.sent) || !experiments_.leaves_out(t))
    return false;
  const std::size_t batch = books_->batch_of(heard.sent);
  const detect::Line next = judge_.room().line(curve.line, t);
  const SimInstant next_due = judge_.unchecked_due(curve, next, 0, now);
  if (now >= books_->batch_end() || next_due <= now || next_due == SimInstant::never() ||
      judge_.due_of(verdicts_, c, curve.rows.size() - 1) >= judge_.next_stall(heard.taken_in))
    return false;
  books_->silence_tally()->add(
      {c,
       batch,
       {common.line.base.ns},
       run.sent[t - 1],
       {books_->replication(), {}, now, mistakes_.monitored(), mistakes_.monitor(), {}}},
      [&](SimInstant start) {
        return cause_of(log_, overloads_, judge_, curve.rows[0], heard, heard.sent, start);
      });
  return true;
}

// What observe() does, for one curve: heartbeat t comes, the one before it was the newest.
void PairAccount::step(const Run& run, std::size_t c, std::size_t t) {
  const SimInstant now = run.at[t - 1];
  const Heard heard = heard_before(run, t);
  verdicts_.observed_at = heard.taken_in;
  const auto begin = [&](std::size_t row, Verdict& verdict) {
    begin_suspicion(row, verdict, heard);
  };
  const SimInstant due = judge_.settle_curve(verdicts_, c, now, begin);
  experiments_.book_curve(verdicts_, c, seq_before(run, t), t,
                          std::max(heard.sent, unbooked_since()), run.sent[t - 1]);
  if (due <= now && may_tie(now)) judge_.settle_curve_ties(verdicts_, c, now, begin);
  SimInstant earliest = SimInstant::never();
  judge_.judge_curve(
      verdicts_, c, judge_.room().line(judge_.panel().curves()[c].line, t), now,
      [&](std::size_t row, Verdict& verdict, Output next) { turn(row, verdict, now, next); },
      earliest);
}

}  // namespace flatline::sim
