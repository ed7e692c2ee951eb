#pragma once
// Detection times. We ask of every moment: had the node crashed then, when would each row have
// suspected it for good? Such an experiment costs nothing, and a whole span between two heartbeats
// is booked at once (ADR 0005). Of the calm spans of a long run only a sample is (sample.hpp).

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "sim/accounting/books.hpp"
#include "sim/accounting/pair_log.hpp"
#include "sim/stream/sample.hpp"
#include "sim/verdicts/judge.hpp"
#include "sim/verdicts/node_view.hpp"

namespace flatline::sim {

/// The newest heartbeat that a monitor has seen of the process that is up.
struct NewestSeen {
  SimInstant sent{};
  SeqNo seq{};
  Incarnation incarnation{};
};

/// How far calm heartbeats may be passed over.
struct Leeway {
  SimInstant until;                ///< All have arrived before this.
  DetectionSample::Block sampled;  ///< The last has at most the first number of these.
};

class CrashExperiments {
  using Piece = RunSpans::Piece;

 public:
  /// `true_time`: the clocks of both nodes show it. `sample` and `view` may be null. REQUIRES: all
  /// outlive this.
  CrashExperiments(const Judge& judge, std::unique_ptr<DetectionSample> sample, Books& books,
                   NodeView* view, bool true_time)
      : judge_(&judge),
        sample_(std::move(sample)),
        books_(&books),
        view_(books.times_detection() ? view : nullptr),
        true_time_(true_time),
        works_(books.times_detection()) {}

  /// Crashes in [from, to), after which those of `flights` that were sent before the crash, with a
  /// number below `below`, would still come. The last one was read at `taken_in`.
  void book(const Verdicts& verdicts, const Flights& flights, const NewestSeen& newest,
            SimInstant taken_in, SimInstant from, SimInstant to, SeqNo below);

  /// Crashes in [from, to), while the monitor is down. `later` are its verdicts after its recovery.
  /// Where other monitors watch the node too, only the view hears of them.
  void book_unwatched(const Verdicts& later, SimInstant from, SimInstant to);

  /// Tells the view of crashes in [from, to), as far as it has not heard of them: what is on its
  /// way has been taken into `verdicts`. REQUIRES: there is a view.
  void report(const Verdicts& verdicts, SimInstant from, SimInstant to, bool is_down = false);
  [[nodiscard]] bool works() const { return works_; }
  [[nodiscard]] bool has_sample() const { return sample_ != nullptr; }
  [[nodiscard]] bool true_time() const { return true_time_; }
  /// As DetectionSample::take_in(); begin_run() does it for a run.
  void take_in(SeqNo newest, Duration gap) {
    if (sample_) sample_->take_in(newest, gap);
  }
  void restart(Incarnation incarnation) {
    if (sample_) sample_->restart(incarnation);
  }

  /// How far no calm span must be booked, from the one after this heartbeat on.
  [[nodiscard]] std::optional<Leeway> leeway(SimInstant sent, SeqNo seq);
  /// Counts the calm spans of [from, to), which lie within the leeway.
  void pass_over(SimInstant from, SimInstant to);

  // The spans of a run: number t ends with its heartbeat t. Spans [first, last) that are calm for a
  // curve are booked together, the others one by one.

  /// Counts the spans, and marks those that no curve may book together with others. `before` is the
  /// number of the heartbeat before the run. Crashes from before `from` are not asked about.
  void begin_run(const Run& run, SeqNo before, SimInstant from);
  /// Gives a curve its turn: the following functions are about it, and name spans in rising order.
  void begin_curve(const Curve& curve, const Run& run, SeqNo before);
  /// How often a span counts where it is calm; 0 if the sample leaves it out.
  [[nodiscard]] std::int64_t weight_of(std::size_t span) const {
    const Piece* const piece = books_->spans().counted_from(span);
    return piece->first <= span ? piece->weight : 0;
  }
  [[nodiscard]] bool leaves_out(std::size_t span) const { return works_ && weight_of(span) == 0; }
  void book_run(std::size_t curve, const Run& run, SeqNo before, std::size_t first,
                std::size_t last) {
    if (view_ != nullptr || books_->spans().counted_from(first)->first < last)
      book_counted(curve, run, before, first, last);
  }
  /// Crashes in span number `span`, [from, to), for one curve; `newest` is the number of the newest
  /// heartbeat seen.
  void book_curve(const Verdicts& verdicts, std::size_t curve, SeqNo newest, std::size_t span,
                  SimInstant from, SimInstant to);
  /// The spans from `first` to the run's end, marked or not. REQUIRES: they lie in one batch, and
  /// all rows trust after each heartbeat and are due on their line; there is no view.
  void book_trusted(std::size_t curve, const Run& run, SeqNo before, std::size_t first);

 private:
  // A measured span within one batch, in ns. Passed by value: it stays in
  // registers while tallies are written.
  struct Span {
    std::size_t batch = 0;
    std::int64_t begin = 0, end = 0;
    [[nodiscard]] std::int64_t length() const { return end - begin; }
  };
  // The newest heartbeat seen, and how often the span after it counts where it is calm.
  struct After {
    SeqNo seq{};
    std::int64_t weight = 1;
    std::int64_t undisturbed = 0;  // DetectionSample::undisturbed()
  };
  [[nodiscard]] After after(SeqNo seq, Duration delay) {
    if (!sample_) return {seq, 1, 0};
    return {seq, sample_->weight(seq, delay), sample_->undisturbed(seq)};
  }
  void book_all(const Verdicts& verdicts, After newest, SimInstant from, SimInstant to);
  void book_span(const Verdicts& verdicts, After newest, SimInstant from, SimInstant to);
  // Where detection times are added up: of one row, or of one and all above it.
  struct Detected {
    qos::DetectionHistogram& times;
    qos::Wide& twice;
    std::int64_t& max;
  };
  void book_rows_of(const Verdicts& verdicts, std::size_t curve, After newest, Span span);
  [[nodiscard]] std::size_t first_to_wait(const Verdicts& verdicts, std::size_t curve,
                                          std::size_t k) const;
  inline void book_row(std::uint32_t row, Span span, SimInstant suspicion, std::int64_t weight);
  void book_marked(const Curve& curve, SeqNo newest, std::size_t span, std::int64_t weight);
  void book_together(const Curve& curve, const detect::Line& line, std::size_t first, After newest,
                     Span span);
  void sample_rows(const Curve& curve, const detect::Line& line, std::size_t first, Span span,
                   std::int64_t weight);
  void find_pieces(const Run& run, SeqNo before);
  void find_disturbed(const Run& run);
  void count_unsettled(const Curve& curve, const Run& run, SeqNo before);
  void book_counted(std::size_t curve, const Run& run, SeqNo before, std::size_t first,
                    std::size_t last);
  void book_piece(const Curve& curve, const Run& run, SeqNo before, Piece piece);
  void book_sloped(const Curve& curve, const Run& run, SeqNo before, Piece piece,
                   std::size_t batch);
  template <typename Due>
  void book_spans(Piece piece, Due&& due, Detected into);
  qos::CurveBatch& for_rows_above(std::uint32_t row, std::size_t batch);
  // What the view is told of the moments at which it lets the node crash.
  void report_curve(const Verdicts& verdicts, std::size_t curve, SimInstant* suspicions);
  void report_run(std::size_t n);
  void report_calm(const Curve& curve, std::size_t first, std::size_t last);
  // The rows of curves with a slope book one span in so many one by one. Of a sample they take
  // more.
  [[nodiscard]] std::int64_t by_row_every(const Curve& curve) const {
    constexpr std::int64_t kOfSample = 16;
    const std::int64_t every = judge_->panel().sample_every();
    return sample_ && curve.sampled ? std::min(every, kOfSample) : every;
  }
  [[nodiscard]] static bool books_by_row(SeqNo seq, std::int64_t every) {
    return (seq.value & (every - 1)) == 0;
  }

  const Judge* judge_;
  std::unique_ptr<DetectionSample> sample_;
  Books* books_;
  NodeView* view_;
  bool true_time_;
  bool works_;
  SimInstant reported_until_{};  // to the view
};

}  // namespace flatline::sim
