#pragma once
// Verdicts held against the truth while both nodes of a pair are up: who suspects then is mistaken.

#include <algorithm>
#include <cstddef>

#include "sim/accounting/books.hpp"
#include "sim/verdicts/judge.hpp"
#include "sim/verdicts/node_view.hpp"

namespace flatline::sim {

class Mistakes {
 public:
  /// `view` may be null. REQUIRES: all outlive this.
  Mistakes(NodeId monitored, NodeId monitor, const Panel& panel, Books& books, NodeView* view)
      : monitored_(monitored), monitor_(monitor), panel_(&panel), books_(&books), view_(view) {}

  /// Both are up from here on, until close().
  void open(const Verdicts& verdicts, SimInstant now);
  /// Cuts what is going on.
  void close(Verdicts& verdicts, SimInstant now);
  [[nodiscard]] SimInstant since() const { return since_; }
  [[nodiscard]] NodeId monitored() const { return monitored_; }
  [[nodiscard]] NodeId monitor() const { return monitor_; }
  [[nodiscard]] NodeView* view() const { return view_; }

  /// A row has turned from trust to suspicion; cause() says why.
  template <typename CauseOf>
  void begin(std::size_t row, Verdict& verdict, CauseOf&& cause) {
    if (books_->measured(verdict.since)) {
      count(row, verdict, cause());
    } else {
      go_on(row, verdict.since);
    }
  }
  /// A row is about to change its mind to `next`.
  void turn(std::size_t row, Verdict& verdict, SimInstant now, Output next);

 private:
  void count(std::size_t row, Verdict& verdict, qos::Cause cause);
  void go_on(std::size_t row, SimInstant now);
  void know(std::size_t row, SimInstant now, bool begins) {
    tell(row, [&](std::uint32_t shared) { view_->know(now, shared, begins); });
  }
  // Calls say(what the view calls the row) if the row counts there.
  template <typename Say>
  void tell(std::size_t row, Say&& say) {
    if (view_ != nullptr && panel_->shared_by(row) != Panel::kNotShared)
      say(panel_->shared_by(row));
  }
  void end(std::size_t row, Verdict& verdict, SimInstant now, bool trusts);

  NodeId monitored_, monitor_;
  const Panel* panel_;
  Books* books_;
  NodeView* view_;
  SimInstant since_{};
};

// Settings that err at every heartbeat are judged a thousand at a time: here so that the caller can
// take them in.

// Suspects, but was not wrong to begin with.
inline void Mistakes::go_on(std::size_t row, SimInstant now) {
  tell(row, [&](std::uint32_t shared) { view_->suspect_without_mistake(now, shared, monitor_); });
}

inline void Mistakes::count(std::size_t index, Verdict& verdict, qos::Cause cause) {
  verdict.mistake = true;
  verdict.cause = cause;
  qos::RowTally& row = books_->row(index);
  ++row.batches[books_->batch_of(verdict.since)].mistakes;
  ++row.causes[static_cast<std::size_t>(cause)];
  tell(index,
       [&](std::uint32_t shared) { view_->suspect(verdict.since, shared, cause, monitor_); });
}

inline void Mistakes::turn(std::size_t row, Verdict& verdict, SimInstant now, Output next) {
  if (verdict.output == Output::unknown) know(row, now, true);
  end(row, verdict, now, next == Output::trust);
  if (next == Output::suspect) go_on(row, now);
}

inline void Mistakes::end(std::size_t index, Verdict& verdict, SimInstant now, bool trusts) {
  qos::RowTally& row = books_->row(index);
  if (verdict.output == Output::unknown) {
    books_->split(since_, now,
                  [&](std::size_t batch, std::int64_t ns) { row.batches[batch].unknown_ns += ns; });
    return;
  }
  tell(index, [&](std::uint32_t shared) {
    view_->stop_suspecting(now, shared, monitor_, trusts, verdict.mistake && verdict.since == now);
  });
  books_->split(std::max(verdict.since, since_), now,
                [&](std::size_t batch, std::int64_t ns) { row.batches[batch].suspected_ns += ns; });
  if (verdict.mistake && books_->tally().first_mistakes.any()) [[unlikely]] {
    books_->tally().first_mistakes.add(
        index, {books_->replication(), verdict.since, now, monitored_, monitor_, verdict.cause});
  }
  if (verdict.mistake && trusts) {
    qos::RowBatch& batch = row.batches[books_->batch_of(verdict.since)];
    ++batch.ended;
    batch.ended_ns += now.ns - verdict.since.ns;
  }
  verdict.mistake = false;
}

}  // namespace flatline::sim
