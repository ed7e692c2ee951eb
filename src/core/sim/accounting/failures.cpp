#include "sim/accounting/failures.hpp"

#include <algorithm>
#include <utility>

namespace flatline::sim {

void Failures::settle(NodeView::Death kind, const Verdicts& verdicts, SimInstant now, bool ended,
                      const Panel& panel, Books& books, NodeView* view) {
  if (failed_at_ == SimInstant::never()) return;
  const SimInstant at = std::exchange(failed_at_, SimInstant::never());
  const qos::FailureCounts& counts =
      kind == NodeView::Death::crash ? qos::kCrashCounts : qos::kGrayCounts;
  SimInstant* const suspicions = view == nullptr ? nullptr : view->report(kind, at, ended);
  for (std::size_t row = 0; row < verdicts.rows.size(); ++row) {
    const Verdict& verdict = verdicts.rows[row];
    const bool detected = verdict.output == Output::suspect && verdict.since < now;
    counts.count(books.row(row).batches[books.batch_of(at)], detected,
                 std::max<std::int64_t>(0, verdict.since.ns - at.ns), ended);
    if (suspicions != nullptr && detected && panel.shared_by(row) != Panel::kNotShared)
      suspicions[panel.shared_by(row)] = verdict.since;
  }
}

}  // namespace flatline::sim
