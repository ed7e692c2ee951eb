#pragma once
// The crashes and gray failures that really happen in a run, and whether they are noticed.

#include "sim/accounting/books.hpp"
#include "sim/verdicts/judge.hpp"
#include "sim/verdicts/node_view.hpp"

namespace flatline::sim {

/// Failures of one kind of the monitored node.
class Failures {
 public:
  /// The node fails while its monitor is up.
  void begin(SimInstant at, const Books& books) {
    if (books.measured(at)) failed_at_ = at;
  }
  /// It works again (`ended`), or nobody looks any more. Its detection is the last change to
  /// suspicion after it.
  void settle(NodeView::Death kind, const Verdicts& verdicts, SimInstant now, bool ended,
              const Panel& panel, Books& books, NodeView* view);

 private:
  SimInstant failed_at_ = SimInstant::never();  // not yet accounted for
};

}  // namespace flatline::sim
