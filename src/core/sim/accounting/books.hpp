#pragma once
// Where the pairs of a run write down what they find: one tally for all, by time batch.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/qos/tally.hpp"
#include "sim/accounting/run_spans.hpp"

namespace flatline::sim {

class Chronicle;
class SilenceTally;

class Books {
 public:
  /// REQUIRES: `batches` and `tally` outlive this.
  Books(const qos::BatchPlan& batches, std::uint32_t replication, qos::Tally& tally, bool gathers,
        bool times_detection = true)
      : batches_(&batches),
        tally_(&tally),
        end_(batches.duration().ns),
        replication_(replication),
        gathers_(gathers),
        times_detection_(times_detection) {}

  [[nodiscard]] qos::Tally& tally() const { return *tally_; }
  [[nodiscard]] qos::RowTally& row(std::size_t row) const { return tally_->rows[row]; }
  [[nodiscard]] const qos::BatchPlan& batches() const { return *batches_; }

  [[nodiscard]] std::uint32_t replication() const { return replication_; }
  /// Whether pairs gather heartbeats that change nothing, to book them together. It changes no
  /// result.
  [[nodiscard]] bool gathers() const { return gathers_; }
  /// Whether somebody wants to know how soon crashes are noticed.
  [[nodiscard]] bool times_detection() const { return times_detection_; }

  /// Where the mistakes of many rows may be noted together; null if each row books its own.
  [[nodiscard]] SilenceTally* silence_tally() const { return silence_tally_; }
  void note_in(SilenceTally& silences) { silence_tally_ = &silences; }

  /// Who hears of every suspicion; null in measured runs.
  [[nodiscard]] Chronicle* chronicle() const { return chronicle_; }
  void report_to(Chronicle* chronicle) { chronicle_ = chronicle; }

  /// Time is measured from 0 to here.
  [[nodiscard]] SimInstant end() const { return {end_}; }
  [[nodiscard]] bool measured(SimInstant t) const { return t.ns >= 0 && t.ns < end_; }

  /// The batch of a measured instant. Questions come in bursts about one batch: the last answer is
  /// kept.
  [[nodiscard]] std::size_t batch_of(SimInstant t) {
    if (t.ns < batch_begin_ || t.ns >= batch_end_) [[unlikely]]
      find_batch(t.ns);
    return batch_;
  }
  /// When the batch begins that batch_of() last told.
  [[nodiscard]] SimInstant batch_begin() const { return {batch_begin_}; }
  [[nodiscard]] SimInstant batch_end() const { return {batch_end_}; }

  [[nodiscard]] RunSpans& spans() { return spans_; }

  /// Calls add(batch, nanoseconds) for each batch that the measured part of [from, to) lies in.
  template <typename Add>
  void split(SimInstant from, SimInstant to, Add&& add) const {
    // Mostly all of it lies in the batch that was asked for last.
    if (from.ns >= batch_begin_ && from < to && to.ns <= batch_end_) [[likely]] {
      add(batch_, to.ns - from.ns);
      return;
    }
    batches_->split(from, to, std::forward<Add>(add));
  }

 private:
  void find_batch(std::int64_t t) {
    batch_begin_ = batches_->begin_of(t);
    batch_end_ = batches_->end_of(t);
    batch_ = batches_->index(t);
  }

  const qos::BatchPlan* batches_;
  qos::Tally* tally_;
  std::int64_t end_;
  std::uint32_t replication_;
  bool gathers_;
  bool times_detection_;
  std::int64_t batch_begin_ = 0, batch_end_ = 0;
  std::size_t batch_ = 0;
  RunSpans spans_;
  SilenceTally* silence_tally_ = nullptr;
  Chronicle* chronicle_ = nullptr;
};

}  // namespace flatline::sim
