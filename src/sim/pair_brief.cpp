// Mistakes that the next heartbeat ends. Where all rows of a curve trust after each heartbeat of a
// run, no verdict need be touched. The late heartbeats are then sifted row by row: each row errs at
// some of those at which the row before it erred.

#include <algorithm>
#include <span>
#include <utility>

#include "sim/pair_account.hpp"

namespace flatline::sim {
namespace {

// What one row makes of some late heartbeats.
struct Sifted {
  std::size_t mistakes = 0;
  std::int64_t after_loss = 0, suspected_ns = 0, already_ns = 0;
};

// Keeps those of `steps` at which the row errs. No branch depends on whether it does.
template <bool kSloped>
Sifted sift(const JudgeScratch& room, const Deadlines<kSloped> dues, std::span<std::size_t> steps) {
  const JudgeScratch::Late* const late = room.late.data();
  const LocalInstant* const at = room.at.data();
  std::size_t mistakes = 0;
  std::int64_t after_loss = 0, suspected = 0, already = 0;
  for (const std::size_t t : steps) {
    const std::int64_t due = dues[t - 1];
    const auto errs = static_cast<std::int64_t>(due < at[t].ns);
    steps[mistakes] = t;
    mistakes += static_cast<std::size_t>(errs);
    after_loss += errs & static_cast<std::int64_t>(late[t].lost.ns < due);
    suspected += (at[t].ns - due) & -errs;
    already += std::max(due, late[t].left_out_until.ns) - due;
  }
  return {mistakes, after_loss, suspected, already};
}

}  // namespace

// The first heartbeat from which on all silences of the run are measured and lie in one batch;
// beyond the run if there is none. A stall of the monitor may lie before the first heartbeat.
std::size_t PairAccount::first_brief(const Run& run) {
  const std::size_t n = run.at.size();
  if (!books_->measured(run.at.back())) return n + 1;
  static_cast<void>(books_->batch_of(run.at.back()));
  const SimInstant from = std::max(books_->batch_begin(), mistakes_.since());
  std::size_t t = 2;
  while (t <= n && run.sent[t - 2] < from) ++t;
  return t;
}

// What step() would book for the marked heartbeats from `first` on, and book_run() for the others.
void PairAccount::run_briefly(const Run& run, std::size_t c, std::size_t first) {
  const Curve& curve = judge_.panel().curves()[c];
  JudgeScratch& room = judge_.room();
  std::span<std::size_t> steps = room.list_steps(first, run.at.size());
  if (!steps.empty()) {
    room.write_before(curve.line, steps);
    const bool only_losses = log_.has_only_losses() && !overloads_.any(run.sent[0], run.at.back());
    note_late(run, steps);
    for (std::size_t k = 0; k < curve.rows.size() && !steps.empty(); ++k)
      steps = steps.first(book_brief(run, curve, k, steps, only_losses));
  }
  experiments_.book_trusted(c, run, newest_seq_, first);
}

void PairAccount::note_late(const Run& run, std::span<const std::size_t> steps) {
  JudgeScratch::Late* const late = judge_.room().late.data();
  const SimInstant* const sent = run.sent.data();
  std::span<const SimInstant> lost = log_.lost();
  const RunSpans::Piece* counted = books_->spans().next_counted;
  const bool times_detection = experiments_.works();
  for (const std::size_t t : steps) {
    while (!lost.empty() && lost.front() <= sent[t - 2]) lost = lost.subspan(1);
    while (counted->last <= t) ++counted;
    late[t].lost = lost.empty() ? SimInstant::never() : lost.front();
    late[t].left_out_until =
        times_detection && t < counted->first ? sent[t - 1] : SimInstant::before_all();
  }
}

// Books the mistakes of row k, keeps their steps, and returns how many they are.
std::size_t PairAccount::book_brief(const Run& run, const Curve& curve, std::size_t k,
                                    std::span<std::size_t> steps, bool only_losses) {
  const JudgeScratch& room = judge_.room();
  const Sifted sums = curve.sloped ? sift(room, Deadlines<true>(room, curve, k), steps)
                                   : sift(room, Deadlines<false>(room, curve, k), steps);
  const auto mistakes = static_cast<std::int64_t>(sums.mistakes);
  const std::uint32_t index = curve.rows[k];
  qos::RowTally& row = books_->row(index);
  qos::RowBatch& batch = row.batches[books_->batch_of(run.at.back())];
  batch.mistakes += mistakes;
  batch.ended += mistakes;
  batch.ended_ns += sums.suspected_ns;
  batch.suspected_ns += sums.suspected_ns;
  batch.already_ns += sums.already_ns;
  qos::FirstMistakes& listed = books_->tally().first_mistakes;
  if (only_losses && listed.keeps_until(index) < run.at.front()) {
    row.causes[static_cast<std::size_t>(qos::Cause::loss)] += sums.after_loss;
    row.causes[static_cast<std::size_t>(qos::Cause::delay)] += mistakes - sums.after_loss;
    return sums.mistakes;
  }
  for (const std::size_t t : steps.first(sums.mistakes)) {
    const Heard heard = heard_before(run, t);
    const SimInstant start = judge_.due_of(curve, room.line(curve.line, t - 1), k, {});
    const qos::Cause cause = cause_of(log_, overloads_, judge_, index, heard, heard.sent, start);
    ++row.causes[static_cast<std::size_t>(cause)];
    listed.add(index, {books_->replication(), start, run.at[t - 1], mistakes_.monitored(),
                       mistakes_.monitor(), cause});
  }
  return sums.mistakes;
}

}  // namespace flatline::sim
