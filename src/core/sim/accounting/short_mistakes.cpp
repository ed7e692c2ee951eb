// Books short mistakes: those that the next heartbeat ends. If all rows of a curve trust after each
// heartbeat of a run, their verdicts need no update. The late heartbeats are then filtered row by
// row, because a row can only err where the row before it erred.

#include <algorithm>
#include <span>
#include <utility>

#include "sim/accounting/pair_account.hpp"

namespace flatline::sim {
namespace {

using Late = JudgeScratch::Late;

// The mistakes of one row at the late heartbeats.
struct Sifted {
  std::size_t mistakes = 0;
  std::int64_t after_loss = 0, suspected_ns = 0, already_ns = 0;
};

// Moves the `places` at which the row errs to the front, and adds up their times. The loop does not
// branch on whether the row errs.
[[gnu::noinline]] Sifted sift(const Late* late, std::span<std::size_t> places, Duration shift,
                              std::int64_t factor, Duration tie) {
  std::size_t* kept = places.data();
  std::int64_t after_loss = 0, suspected = 0, already = 0;
  for (const std::size_t place : places) {
    const Late& one = late[place];
    const std::int64_t due = shift.ns + one.slope.rise(factor).ns;
    const std::int64_t start = due == one.at.ns ? due - tie.ns : due;
    *kept = place;
    kept += start < one.at.ns ? 1 : 0;
    after_loss += ((one.lost.ns - start) & (start - one.at.ns)) < 0 ? 1 : 0;
    suspected += std::max(start, one.at.ns) - start;
    already += std::max(due, one.left_out_until.ns) - due;
  }
  return {static_cast<std::size_t>(kept - places.data()), after_loss, suspected, already};
}

}  // namespace

// The first heartbeat after which all silences of the run are measured and lie in one batch; n + 1
// if there is none. Heartbeat 1 never qualifies, because a stall of the monitor may precede it.
std::size_t PairAccount::first_short(const Run& run) {
  const std::size_t n = run.at.size();
  if (!books_->measured(run.at.back())) return n + 1;
  static_cast<void>(books_->batch_of(run.at.back()));
  const SimInstant from = std::max(books_->batch_begin(), mistakes_.since());
  std::size_t t = 2;
  while (t <= n && run.sent[t - 2] < from) ++t;
  return t;
}

// Books the heartbeats from `first` on. The result equals that of step() for the marked heartbeats
// and of book_run() for the others.
void PairAccount::book_short_mistakes(const Run& run, std::size_t c, std::size_t first) {
  const Curve& curve = judge_.panel().curves()[c];
  JudgeScratch& room = judge_.room();
  std::span<std::size_t> places = room.list_steps(first, run.at.size());
  if (!places.empty()) {
    room.write_before(curve.line, places);
    const bool only_losses = log_.has_only_losses() && !overloads_.any(run.sent[0], run.at.back());
    note_late(run, curve, places);
    for (std::size_t k = 0; k < curve.rows.size() && !places.empty(); ++k)
      places = places.first(book_short_row(run, curve, k, places, only_losses));
  }
  experiments_.book_trusted(c, run, newest_seq_, first);
}

// Copies the data of each marked heartbeat into JudgeScratch::late, and replaces `steps` by indices
// into that list.
void PairAccount::note_late(const Run& run, const Curve& curve, std::span<std::size_t> steps) {
  JudgeScratch& room = judge_.room();
  if (room.late.size() < steps.size()) room.late.resize(steps.size());
  Late* const late = room.late.data();
  const SimInstant* const sent = run.sent.data();
  const SimInstant* const at = run.at.data();
  const LocalInstant* const bases = room.base[curve.line].data();
  const detect::Slope* const slopes = curve.sloped ? room.slope[curve.line].data() : nullptr;
  const std::span<const SimInstant> losses = log_.lost();
  auto lost = losses.begin();
  const RunSpans::Piece* counted = books_->spans().next_counted;
  const bool times_detection = experiments_.works();
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::size_t t = std::exchange(steps[i], i);
    while (lost != losses.end() && *lost <= sent[t - 2]) ++lost;
    while (counted->last <= t) ++counted;
    const SimInstant base{bases[t - 1].ns};
    Late& one = late[i];
    one.slope = detect::NearSlope(slopes != nullptr ? slopes[t - 1] : detect::Slope{});
    one.at = at[t - 1] - base;
    one.lost = (lost != losses.end() ? std::min(*lost, at[t - 1]) : at[t - 1]) - base;
    // All rows trusted when the heartbeat before came.
    one.left_out_until = (times_detection && t < counted->first ? sent[t - 1] : at[t - 2]) - base;
    one.t = t;
  }
}

// Books the mistakes of row k, moves their `places` to the front, and returns their number.
std::size_t PairAccount::book_short_row(const Run& run, const Curve& curve, std::size_t k,
                                        std::span<std::size_t> places, bool only_losses) {
  const JudgeScratch& room = judge_.room();
  const Sifted sums = sift(room.late.data(), places, {curve.shift[k]}, curve.factor[k], curve.tie);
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
  for (const std::size_t place : places.first(sums.mistakes)) {
    const std::size_t t = room.late[place].t;
    const Heard heard = heard_before(run, t);
    const SimInstant start = std::min(judge_.due_of(curve, room.line(curve.line, t - 1), k, {}),
                                      run.at[t - 1] - curve.tie);
    const qos::Cause cause = cause_of(log_, overloads_, judge_, index, heard, heard.sent, start);
    ++row.causes[static_cast<std::size_t>(cause)];
    listed.add(index, {books_->replication(), start, run.at[t - 1], mistakes_.monitored(),
                       mistakes_.monitor(), cause});
  }
  return sums.mistakes;
}

}  // namespace flatline::sim
