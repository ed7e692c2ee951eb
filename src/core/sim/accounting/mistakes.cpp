#include "sim/accounting/mistakes.hpp"

namespace flatline::sim {

void Mistakes::open(const Verdicts& verdicts, SimInstant now) {
  since_ = now;
  if (view_ == nullptr) return;
  view_->watch(now, true);
  for (std::size_t row = 0; row < verdicts.rows.size(); ++row) {
    if (verdicts.rows[row].output != Output::unknown) know(row, now, true);
    if (verdicts.rows[row].output == Output::suspect) go_on(row, now);
  }
}

void Mistakes::close(Verdicts& verdicts, SimInstant now) {
  if (view_ != nullptr) view_->watch(now, false);
  books_->split(since_, now, [&](std::size_t batch, std::int64_t ns) {
    books_->tally().common[batch].both_up_ns += ns;
  });
  for (std::size_t row = 0; row < verdicts.rows.size(); ++row) {
    Verdict& verdict = verdicts.rows[row];
    if (verdict.output != Output::unknown) know(row, now, false);
    if (verdict.output != Output::trust) end(row, verdict, now, false);
  }
}

}  // namespace flatline::sim
