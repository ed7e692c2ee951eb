// Records each silence once, and adds its false alarms to all timeouts at the end of the run.
#include "sim/accounting/silence_tally.hpp"

#include <algorithm>

namespace flatline::sim {

SilenceTally::SilenceTally(const Panel& panel, qos::Tally& tally)
    : panel_(&panel), tally_(&tally), noted_(panel.curves().size()) {}

std::size_t SilenceTally::count(const Silence& silence) {
  const Curve& curve = panel_->curves()[silence.curve];
  const std::vector<std::int64_t>& shift = curve.shift;
  Noted& noted = noted_[silence.curve];
  if (noted.last.empty()) {
    noted.last.resize(tally_->common.size());
    noted.more.resize(shift.size() + 1);
    noted.listed_until.resize(shift.size(), SimInstant::never());
  }
  std::vector<Last>& last = noted.last[silence.batch];
  last.resize(shift.size());
  const auto note = [&](SimInstant instant, Sum Last::* which) {
    const std::int64_t ns = (instant - silence.base).ns;
    const auto rows =
        static_cast<std::size_t>(std::lower_bound(shift.begin(), shift.end(), ns) - shift.begin());
    if (rows > 0) {
      Sum& sum = last[rows - 1].*which;
      sum = {sum.count + 1, sum.ns + ns};
    }
    return rows;
  };
  note(silence.next_sent, &Last::before_next_sent);
  std::size_t rows = note(silence.mistake.end, &Last::before_end);
  // Few rows tie with the end of the silence, so these are booked at once.
  const Duration length = silence.mistake.end - silence.base;
  for (; rows < shift.size() && shift[rows] < (length + curve.tie).ns; ++rows) {
    qos::RowBatch& batch = tally_->rows[curve.rows[rows]].batches[silence.batch];
    ++batch.mistakes;
    ++batch.ended;
    batch.ended_ns += curve.tie.ns;
    batch.suspected_ns += curve.tie.ns;
  }
  return rows;
}

void SilenceTally::blame(const Silence& silence, std::size_t first, std::size_t end,
                         qos::Cause cause) {
  Noted& noted = noted_[silence.curve];
  ++noted.more[first][static_cast<std::size_t>(cause)];
  --noted.more[end][static_cast<std::size_t>(cause)];
  qos::FirstMistakes& listed = tally_->first_mistakes;
  if (!listed.any() || silence.base > noted.listed_until[end - 1]) return;
  const Curve& curve = panel_->curves()[silence.curve];
  qos::Mistake mistake = silence.mistake;
  mistake.cause = cause;
  for (std::size_t k = first; k < end; ++k) {
    const Duration shift{curve.shift[k]};
    mistake.start = start_of(silence, curve, k);
    if (mistake.start <= listed.keeps_until(curve.rows[k])) listed.add(curve.rows[k], mistake);
    const SimInstant until = listed.keeps_until(curve.rows[k]);
    noted.listed_until[k] = until == SimInstant::never() ? until : until - shift + curve.tie;
    if (k > 0) noted.listed_until[k] = std::max(noted.listed_until[k], noted.listed_until[k - 1]);
  }
}

void SilenceTally::share_out() {
  for (std::size_t c = 0; c < noted_.size(); ++c) {
    if (!noted_[c].last.empty()) share_out(panel_->curves()[c], noted_[c]);
  }
}

void SilenceTally::share_out(const Curve& curve, const Noted& noted) {
  for (std::size_t b = 0; b < noted.last.size(); ++b) {
    Sum errs, is_early;
    // A silence counts for its last row and for all before it.
    for (std::size_t k = noted.last[b].size(); k-- > 0;) {
      const Last& last = noted.last[b][k];
      errs = {errs.count + last.before_end.count, errs.ns + last.before_end.ns};
      is_early = {is_early.count + last.before_next_sent.count,
                  is_early.ns + last.before_next_sent.ns};
      const qos::Wide shift = curve.shift[k], suspected_ns = errs.ns - errs.count * shift;
      qos::RowBatch& batch = tally_->rows[curve.rows[k]].batches[b];
      batch.mistakes += errs.count;
      batch.ended += errs.count;
      batch.ended_ns += suspected_ns;
      batch.suspected_ns += suspected_ns;
      batch.already_ns += is_early.ns - is_early.count * shift;
    }
  }
  std::array<std::int64_t, qos::kCauses> causes{};
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    for (std::size_t cause = 0; cause < qos::kCauses; ++cause) {
      causes[cause] += noted.more[k][cause];
      tally_->rows[curve.rows[k]].causes[cause] += causes[cause];
    }
  }
}

}  // namespace flatline::sim
