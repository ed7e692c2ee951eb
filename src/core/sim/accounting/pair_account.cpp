#include "sim/accounting/pair_account.hpp"

#include <algorithm>
#include <utility>

#include "sim/chronicle.hpp"

namespace flatline::sim {

PairAccount::PairAccount(const PairSetup& setup, Judge judge,
                         std::unique_ptr<DetectionSample> sample, Overloads overloads, Books& books,
                         NodeView* view, Listener* listener)
    : books_(&books),
      listener_(listener),
      judge_(std::move(judge)),
      verdicts_(judge_.fresh(setup.begin, 0)),
      overloads_(std::move(overloads)),
      mistakes_(setup.monitored, setup.monitor, judge_.panel(), books, view),
      experiments_(judge_, std::move(sample), books, view,
                   setup.sender_keeps_time && judge_.plain_clock()),
      needs_stamps_(setup.has_own_stamps || !experiments_.true_time()),
      monitor_asks_(setup.monitor_asks) {
  mistakes_.open(verdicts_, setup.begin);
  chronicle_first_verdicts();
}

// The verdict of a row has become a suspicion at `since`.
void PairAccount::chronicle_suspicion(std::size_t row, const Verdict& verdict, SimInstant since) {
  if (books_->chronicle() == nullptr || !monitor_up_) [[likely]]
    return;
  const Merit merit = !both_work()      ? Merit::right
                      : verdict.mistake ? Merit::mistaken
                                        : Merit::uncounted;
  books_->chronicle()->begin({since, SimInstant::never(), mistakes_.monitored(),
                              mistakes_.monitor(), static_cast<std::uint32_t>(row), merit,
                              verdict.cause});
}

// Some detectors suspect until their first heartbeat.
void PairAccount::chronicle_first_verdicts() {
  for (std::size_t row = 0; books_->chronicle() != nullptr && row < verdicts_.rows.size(); ++row) {
    const Verdict& verdict = verdicts_.rows[row];
    if (verdict.output == Output::suspect) chronicle_suspicion(row, verdict, verdict.since);
  }
}

void PairAccount::settle(SimInstant now) {
  judge_gathered();
  judge_.settle(verdicts_, now,
                [&](std::size_t row, Verdict& verdict) { begin_suspicion(row, verdict, heard_); });
}

void PairAccount::begin_suspicion(std::size_t row, Verdict& verdict, const Heard& heard) {
  if (listener_ != nullptr && monitor_up_)
    listener_->verdict(mistakes_.monitored(), mistakes_.monitor(), row, true, verdict.since);
  if (both_work()) {
    mistakes_.begin(row, verdict, [&] {
      const SimInstant since = has_seen_ ? heard.sent : mistakes_.since();
      return cause_of(log_, overloads_, judge_, row, heard, since, verdict.since);
    });
  }
  chronicle_suspicion(row, verdict, verdict.since);
}

void PairAccount::turn(std::size_t row, Verdict& verdict, SimInstant now, Output next) {
  if (both_work()) mistakes_.turn(row, verdict, now, next);
  if (next == Output::suspect) {
    chronicle_suspicion(row, verdict, now);
  } else if (books_->chronicle() != nullptr) [[unlikely]] {
    books_->chronicle()->end(mistakes_.monitored(), mistakes_.monitor(), row, now, true);
  }
  if (listener_ != nullptr)
    listener_->verdict(mistakes_.monitored(), mistakes_.monitor(), row, next == Output::suspect,
                       now);
}

void PairAccount::not_in_time(SimInstant sent, world::Fate why) {
  if (why == world::Fate::lost) return log_.lose(sent);
  log_.note(why == world::Fate::cut ? qos::Cause::partition : qos::Cause::hold_up, sent);
}

// Had the node crashed between the newest heartbeat seen and `until`: when would it be noticed?
// What is in flight with a number below `below` would still arrive. Time in which not both worked
// is left out.
void PairAccount::book_crashes(SimInstant until, SeqNo below) {
  if (!has_seen_ || !both_work()) return;
  experiments_.book(verdicts_, log_.flights, {heard_.sent, newest_seq_, incarnation_},
                    heard_.taken_in, std::max(heard_.sent, unbooked_since()), until, below);
}

// Crashes while the monitor is down, up to `until`. Call it before the node changes its state.
void PairAccount::book_unwatched(SimInstant until) {
  if (!outage_) return;
  const SimInstant from = std::exchange(outage_->booked_until, until);
  if (monitored_up_ && !service_dead_) experiments_.book_unwatched(outage_->later, from, until);
}

// A new highest number closes the spans before it. Returns the flight if it has one.
std::optional<Flight> PairAccount::land(Flight& flight) {
  const Flight landed = flight;
  log_.flights.land(&flight);
  // Heartbeats that were overtaken tell nothing new; nor do those of a process that is known to be
  // gone, if the monitor has restarted and takes them in once more.
  if (landed.incarnation < newest_known_ || landed.seq <= newest_seq_) return std::nullopt;
  book_crashes(landed.sent, landed.seq);
  return landed;
}

// What was sent before the newest heartbeat explains nothing any more.
void PairAccount::forget() {
  log_.forget(heard_.sent);
  if (has_seen_) overloads_.forget_before(heard_.sent);
}

void PairAccount::observe(SimInstant now, const detect::Observation& observation) {
  Chronicle* const chronicle = books_->chronicle();
  const bool is_close_up =
      chronicle != nullptr &&
      chronicle->looks_closely(mistakes_.monitored(), mistakes_.monitor(), now);
  if (!is_close_up && gather(now, observation)) return;
  settle(now);
  if (observation.kind == detect::ObservationKind::restarted) {
    has_seen_ = false;
    newest_seq_ = {-1};
    oldest_read_ = observation.incarnation;
    newest_known_ = std::max(newest_known_, oldest_read_);
    judge_.restart(verdicts_, now, observation);
    return;
  }
  const Duration gap = has_seen_ ? now - heard_.taken_in : Duration{INT64_MAX};
  Flight* const flight = log_.flights.find(now, observation.incarnation, observation.seq);
  const std::optional<Flight> newest = flight != nullptr ? land(*flight) : std::nullopt;
  const Incarnation sender = newest ? newest->incarnation : Incarnation{};
  // Ties come after the crash experiments, in which this heartbeat was never sent.
  if (may_tie(now)) {
    judge_.settle_ties(verdicts_, now, [&](std::size_t row, Verdict& verdict) {
      begin_suspicion(row, verdict, heard_);
    });
  }
  if (newest) {
    if (newest_seq_.value < 0 && sender.value + monitor_incarnation_ > 0)
      log_.note_empty_windows(newest->sent, judge_.panel().interval() * kFewGaps);
    newest_seq_ = newest->seq;
    has_seen_ = has_seen_ || (monitored_up_ && sender == incarnation_);
    heard_.sent = newest->sent;
  }
  experiments_.take_in(newest_seq_, gap);
  log_.flights.forget_unread(now, oldest_read_);
  heard_.taken_in = now;
  log_.forget_held_arrivals();
  judge_.observe(verdicts_, now, observation, [&](std::size_t row, Verdict& verdict, Output next) {
    turn(row, verdict, now, next);
  });
  if (is_close_up && observation.kind == detect::ObservationKind::heartbeat) [[unlikely]]
    chronicle->note_arrival(mistakes_.monitored(), mistakes_.monitor(), judge_, verdicts_, now);
  judge_.forget_clock_before(now);
  forget();
}

// A crash before this check would have been noticed by the deadline that held until now.
void PairAccount::report_check(SimInstant now, const detect::Observation& check) {
  settle(now);
  book_crashes(now, {INT64_MAX});
  reported_ = now;
  judge_.report_check(verdicts_, now, check);
}

void PairAccount::open_segment(SimInstant now) {
  if (both_work()) mistakes_.open(verdicts_, now);
}

// Ends a stretch of time in which both nodes were up, if they were.
void PairAccount::close_segment(SimInstant now) {
  settle(now);
  book_unwatched(now);
  if (both_work()) mistakes_.close(verdicts_, now);
  // After the last heartbeat there is nothing to tell a crash from.
  book_crashes(last_sent_, {INT64_MAX});
}

void PairAccount::settle_failure(NodeView::Death kind, SimInstant now, bool ended) {
  Failures& failures = kind == NodeView::Death::crash ? crashes_ : gray_failures_;
  failures.settle(kind, verdicts_, now, ended, judge_.panel(), *books_, mistakes_.view());
}

SimInstant PairAccount::settle_view(SimInstant until) {
  settle(until);
  book_unwatched(until);
  if (!both_work()) return until;
  if (!log_.flights.empty())
    return std::min(until, has_seen_ ? heard_.sent : log_.flights.oldest_sent());
  if (!has_seen_) return std::min(until, unread_since_);
  // Nothing that was sent is still to come, perhaps for long: when a crash up to now would be
  // noticed is known.
  const SimInstant known = std::min(until, last_sent_);
  experiments_.report(verdicts_, std::max(heard_.sent, unbooked_since()), known);
  return known;
}

void PairAccount::monitored_crashed(SimInstant at) {
  close_segment(at);
  settle_failure(NodeView::Death::gray_failure, at, true);
  service_dead_ = false;
  if (monitor_up_) crashes_.begin(at, *books_);
  monitored_up_ = false;
  has_seen_ = false;
  last_sent_ = SimInstant::before_all();
}

void PairAccount::monitored_recovered(SimInstant at) {
  settle(at);
  book_unwatched(at);
  settle_failure(NodeView::Death::crash, at, true);
  monitored_up_ = true;
  ++incarnation_.value;
  experiments_.restart(incarnation_);
  log_.note(qos::Cause::restart, at);
  open_segment(at);
}

void PairAccount::monitor_crashed(SimInstant at, SimInstant until) {
  close_segment(at);
  settle_failure(NodeView::Death::crash, at, false);
  settle_failure(NodeView::Death::gray_failure, at, false);
  for (std::size_t row = 0; books_->chronicle() != nullptr && row < verdicts_.rows.size(); ++row)
    books_->chronicle()->end(mistakes_.monitored(), mistakes_.monitor(), row, at, false);
  monitor_up_ = false;
  has_seen_ = false;
  newest_seq_ = {-1};
  if (experiments_.works() && until != SimInstant::never())
    outage_ = std::make_unique<Outage>(Outage{judge_.after_outage(until, monitor_asks_), at});
}

void PairAccount::monitor_recovered(SimInstant at) {
  book_unwatched(at);
  outage_.reset();
  monitor_up_ = true;
  // What reached a dead monitor is gone; what is still in flight arrives, but the detectors start
  // from nothing.
  log_.flights.forget_arrived(at);
  log_.forget_held_arrivals();
  oldest_read_ = {};
  verdicts_ = judge_.fresh(at, ++monitor_incarnation_);
  chronicle_first_verdicts();
  open_segment(at);
}

void PairAccount::service_died(SimInstant at) {
  if (!monitored_up_ || service_dead_) return;
  close_segment(at);
  if (monitor_up_) gray_failures_.begin(at, *books_);
  service_dead_ = true;
}

void PairAccount::service_mended(SimInstant at) {
  if (!service_dead_) return;
  settle(at);
  book_unwatched(at);
  settle_failure(NodeView::Death::gray_failure, at, true);
  service_dead_ = false;
  open_segment(at);
}

void PairAccount::monitor_stalled(SimInstant at) {
  // Decides everything that was due before, so that older stalls can be forgotten.
  settle(at);
  judge_.forget_guards_before(at);
}

void PairAccount::monitor_woke(SimInstant at) {
  if (judge_.timers_first() && monitor_up_) settle(at + nanoseconds(1));
}

void PairAccount::finish(SimInstant end) {
  close_segment(end);
  settle_failure(NodeView::Death::crash, end, false);
  settle_failure(NodeView::Death::gray_failure, end, false);
}

}  // namespace flatline::sim
