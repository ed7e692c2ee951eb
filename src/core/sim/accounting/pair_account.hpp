#pragma once
// The account of one monitored pair: an engine tells it, in order of time, what happens to both
// nodes and to the heartbeats between them; it knows who is up, and passes everything on to those
// who keep the log, judge, and book.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/world/link.hpp"
#include "sim/accounting/books.hpp"
#include "sim/accounting/causes.hpp"
#include "sim/accounting/crash_experiments.hpp"
#include "sim/accounting/failures.hpp"
#include "sim/accounting/mistakes.hpp"
#include "sim/accounting/pair_log.hpp"
#include "sim/listener.hpp"
#include "sim/verdicts/judge.hpp"

namespace flatline::sim {

/// The two ends of a pair.
struct PairSetup {
  NodeId monitored{}, monitor{};
  bool sender_keeps_time = true;  ///< The monitored node's clock shows true time.
  SimInstant begin{};
  bool has_own_stamps = false;  ///< The time stamps of heartbeats are not their times of sending.
  bool monitor_asks = false;    ///< After its restart, it then misses a node that it never heard.
};

class PairAccount {
 public:
  /// `sample`, `view` and `listener` may be null. REQUIRES: the last two and `books` outlive this.
  PairAccount(const PairSetup& setup, Judge judge, std::unique_ptr<DetectionSample> sample,
              Overloads overloads, Books& books, NodeView* view, Listener* listener);
  PairAccount(const PairAccount&) = delete;
  PairAccount& operator=(const PairAccount&) = delete;

  /// Where heartbeats met stalls that were recorded with the delays of their link.
  void take_record(std::unique_ptr<world::RecordReader> record) {
    log_.take_record(std::move(record));
  }
  /// A heartbeat that got onto the link.
  void in_flight(const Flight& flight) { log_.on_way(flight); }
  /// The monitor asks anew, or the node answers a later question: older answers that are still on
  /// their way count for nothing.
  void outdate_answers() { log_.flights.clear(); }
  /// One that did not, or that will be late, and why: it was lost, cut off or held up, and perhaps
  /// sent again. REQUIRES: `why` is not `delivered`.
  void not_in_time(SimInstant sent, world::Fate why = world::Fate::lost);
  /// Many that were lost, or late by a loss; `others`: the engine holds some that are on their way.
  void lost_run(std::span<const SimInstant> sent, bool others) {
    log_.lose(sent, others || !log_.flights.empty() || (gathered_ && gathered_->count > 0));
  }
  /// The sender is stalled and a heartbeat is due. `host`: others are stalled with it.
  void beat_held(SimInstant at, bool host) {
    log_.note(host ? qos::Cause::host_stall : qos::Cause::sender_stall, at);
  }
  /// The sender is late ever since a stall, or not any more.
  void sender_late(bool late) {
    if (late != log_.is_late()) judge_gathered();
    log_.set_late(late);
  }
  /// The monitor is stalled and a heartbeat has come.
  void arrival_held(SimInstant at, bool host) { log_.hold_arrival(at, host); }
  /// A heartbeat was sent (whatever became of it). Called once per heartbeat, after in_flight or
  /// lost.
  void sent(SimInstant at, bool delivered) {
    // A dead monitor reads nothing, so arrivals would pile up.
    if (!monitor_up_) log_.flights.save_room(at);
    sent_run(at, 1, delivered ? 1 : 0);
  }
  /// sent() for many, all in one batch, while the monitor is up. REQUIRES: n > 0.
  void sent_run(SimInstant last, std::int64_t n, std::int64_t delivered) {
    last_sent_ = last;
    if (!books_->measured(last)) return;
    qos::CommonBatch& batch = books_->tally().common[books_->batch_of(last)];
    batch.heartbeats += n;
    batch.delivered += delivered;
  }

  /// The newest heartbeat was sent then, whether or not anything of it has come. For those that
  /// reach the monitor by others: sent() is called when they arrive.
  void sent_last(SimInstant at) { last_sent_ = at; }
  [[nodiscard]] NodeId monitored() const { return mistakes_.monitored(); }

  /// The monitor's program hands over an observation at `now`.
  void observe(SimInstant now, const detect::Observation& observation);

  /// A check that begins now will fail, or will pass late (Surroundings::times_checks).
  void report_check(SimInstant now, const detect::Observation& check);

  /// Answers are told only when they are read. The oldest unread one left at `at` or later;
  /// never() on a new connection.
  void unread_since(SimInstant at) { unread_since_ = at; }
  /// The next observation is an answer that has waited for the monitor to wake.
  void excuse_answer(SimInstant now) {
    settle(now);
    judge_.excuse_answer(verdicts_, now);
  }

  /// Whether gather_at_once() may be used, until something else is told.
  [[nodiscard]] bool may_gather_at_once() const {
    return books_->gathers() && can_run() && log_.flights.empty();
  }
  /// in_flight(), sent() and observe() for a heartbeat that is newer, and was sent later, than all
  /// before it.
  void gather_at_once(SimInstant sent, SimInstant at, SeqNo seq, LocalInstant stamp) {
    log_.passed(sent);
    sent_run(sent, 1, 1);
    add_to_gathered(sent, at, seq, stamp);
  }

  // Many heartbeats of the newest incarnation at once.

  /// Whether observe_run() may be used from here on: the newest incarnation has been seen.
  [[nodiscard]] bool can_run() const {
    return both_work() && has_seen_ && !log_.holds_arrivals() &&
           !judge_.panel().has_linked_curves();
  }
  /// The newest heartbeat seen; but for its number REQUIRES: can_run().
  [[nodiscard]] NewestSeen newest_seen() const {
    if (!gathered_ || gathered_->count == 0) return {heard_.sent, newest_seq_, incarnation_};
    const std::size_t last = gathered_->count - 1;
    return {gathered_->sent[last], gathered_->seq[last], incarnation_};
  }
  /// What is on its way, as far as the engine has told.
  [[nodiscard]] const Flights& flights() const { return log_.flights; }
  /// The one with this number that has arrived by `now` and was not taken in. Valid until the next
  /// call.
  [[nodiscard]] const Flight* find_flight(SimInstant now, Incarnation incarnation, SeqNo seq) {
    return log_.flights.find(now, incarnation, seq);
  }
  /// Whether the engine may go on with a run or with calm time: nothing that it has told of is on
  /// its way. It may hold later heartbeats back until they arrive or overtake.
  [[nodiscard]] bool catch_up() {
    if (!log_.flights.empty()) return false;
    judge_gathered();
    return true;
  }
  /// REQUIRES: catch_up().
  void observe_run(const Run& run);

  // Calm heartbeats that are not simulated. REQUIRES: catch_up().

  [[nodiscard]] const Heard& heard() const { return heard_; }
  /// How far heartbeats may be passed over, if the next arrives by `next_arrival` and all further
  /// gaps lie in `gaps`. Empty if a verdict could change even so.
  [[nodiscard]] std::optional<Leeway> leeway(const detect::Range& gaps, SimInstant next_arrival,
                                             SimInstant now);
  /// Within the leeway `passed` heartbeats have arrived, and then `last`, which has all the gaps
  /// that the detectors remember.
  void pass_over(const Run& last, std::int64_t passed);

  /// Copies the detectors that keep a window of gaps.
  void keep_windows();
  /// Puts those copies in their place, unless a node has crashed since. They go on from the last
  /// heartbeat, and verdicts stay. REQUIRES: the monitor's clock shows true time.
  void restore_windows();

  void monitored_crashed(SimInstant at);
  void monitored_recovered(SimInstant at);
  /// `until`: when it will recover. The time after a crash for good is in no measure.
  void monitor_crashed(SimInstant at, SimInstant until);
  void monitor_recovered(SimInstant at);
  void monitor_stalled(SimInstant at);
  /// Before anything is read that came during the stall.
  void monitor_woke(SimInstant at);
  /// The monitored node's service dies while its heartbeats go on; and works again.
  void service_died(SimInstant at);
  void service_mended(SimInstant at);
  void finish(SimInstant end);

  /// Tells the view all up to `until`. Returns the earliest crash that later reports may be about.
  SimInstant settle_view(SimInstant until);

 private:
  [[nodiscard]] bool both_work() const { return monitored_up_ && monitor_up_ && !service_dead_; }

  // Crash experiments before this instant are booked, or do not count.
  [[nodiscard]] SimInstant unbooked_since() const { return std::max(mistakes_.since(), reported_); }

  // The suspicion of a tie begins before `now`, so both nodes must have been at work by then.
  [[nodiscard]] bool may_tie(SimInstant now) const { return mistakes_.since() < now; }
  void settle(SimInstant now);
  void begin_suspicion(std::size_t row, Verdict& verdict, const Heard& heard);
  void turn(std::size_t row, Verdict& verdict, SimInstant now, Output next);
  void chronicle_suspicion(std::size_t row, const Verdict& verdict, SimInstant since);
  void chronicle_first_verdicts();
  std::optional<Flight> land(Flight& flight);
  void open_segment(SimInstant now);
  void close_segment(SimInstant now);
  void settle_failure(NodeView::Death kind, SimInstant now, bool ended);
  void book_crashes(SimInstant until, SeqNo below);
  void book_unwatched(SimInstant until);
  void forget();

  // In pair_run.cpp.
  bool gather(SimInstant now, const detect::Observation& observation);
  void add_to_gathered(SimInstant sent, SimInstant at, SeqNo seq, LocalInstant stamp) {
    if (!gathered_ || gathered_->count == 0) [[unlikely]]
      begin_gathering(sent);
    Gathered& gathered = *gathered_;
    const std::size_t i = gathered.count++;
    gathered.sent[i] = sent;
    gathered.at[i] = at;
    gathered.seq[i] = seq;
    if (needs_stamps_) gathered.stamps[i] = stamp;
    if (gathered.count == Gathered::kMost || sent >= gathered.batch_end) judge_gathered();
  }
  void begin_gathering(SimInstant sent);
  void judge_gathered();
  void run_curve(const Run& run, std::size_t curve);
  // What was newest when heartbeat t of the run came.
  [[nodiscard]] Heard heard_before(const Run& run, std::size_t t) const {
    return t == 1 ? heard_ : Heard{run.sent[t - 2], run.at[t - 2]};
  }
  [[nodiscard]] SeqNo seq_before(const Run& run, std::size_t t) const {
    return t == 1 ? newest_seq_ : run.seq[t - 2];
  }
  bool note_silence(const Run& run, std::size_t curve, std::size_t t);
  void step(const Run& run, std::size_t curve, std::size_t t);
  [[nodiscard]] bool has_short_mistakes(const Curve& curve) const;
  // In short_mistakes.cpp.
  std::size_t first_short(const Run& run);
  void book_short_mistakes(const Run& run, std::size_t curve, std::size_t first);
  void note_late(const Run& run, const Curve& curve, std::span<std::size_t> steps);
  std::size_t book_short_row(const Run& run, const Curve& curve, std::size_t k,
                             std::span<std::size_t> places, bool only_losses);

  Books* books_;
  Listener* listener_;
  Judge judge_;
  Verdicts verdicts_;
  PairLog log_;
  Overloads overloads_;
  Mistakes mistakes_;
  CrashExperiments experiments_;
  Failures crashes_, gray_failures_;

  std::uint32_t monitor_incarnation_ = 0;
  Incarnation incarnation_{};   // of the monitored node, in truth
  Incarnation oldest_read_{};   // the monitor's process takes in nothing of an older one
  Incarnation newest_known_{};  // the newest that any process of the monitor has heard of
  bool monitored_up_ = true;
  bool monitor_up_ = true;
  bool needs_stamps_, monitor_asks_;
  bool service_dead_ = false;  // gray: the heartbeats of a dead service

  Heard heard_;
  bool has_seen_ = false;  // a heartbeat of the process that is up: heard_.sent is when it was sent
  SeqNo newest_seq_{-1};   // the highest number seen of a process
  // When the process sent its last heartbeat, seen or not.
  SimInstant last_sent_ = SimInstant::before_all();
  SimInstant unread_since_ = SimInstant::never();
  SimInstant reported_ = SimInstant::before_all();  // the last report_check()

  // Heartbeats that came in order and are judged later, together. Whatever else happens to the pair
  // has them judged first.
  struct Gathered {
    static constexpr std::size_t kMost = 128;
    std::size_t count = 0;
    std::array<SimInstant, kMost> sent, at;
    std::array<SeqNo, kMost> seq;
    std::vector<LocalInstant> stamps;  // only if they are needed
    SimInstant batch_end{};  // of the first: a run is quickest within one batch
  };
  std::unique_ptr<Gathered> gathered_;  // once there is one
  // While the monitor is down: what it will hold of a node that is dead by its recovery.
  struct Outage {
    Verdicts later;
    SimInstant booked_until{};
  };
  std::unique_ptr<Outage> outage_;
  std::vector<std::pair<std::size_t, std::unique_ptr<detect::Family>>> kept_windows_;
  std::pair<Incarnation, std::uint32_t> kept_in_{};  // the processes of both nodes at that time
};

}  // namespace flatline::sim
