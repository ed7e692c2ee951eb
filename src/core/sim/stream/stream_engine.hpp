#pragma once
// The engine for passive protocols: one (monitored, monitor) pair at a time, its sends, its
// messages in flight and the faults of both ends merged in time order, without a queue of the whole
// cluster. It makes the same draws and tells its account the same things in the same order as the
// event engine, so that both give the same tallies to the last bit.

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/stage.hpp"

namespace flatline::sim {

/// What strikes one node, in order. At one instant: in the order of Kind.
class NodeFaults {
 public:
  enum class Kind : std::uint8_t { wake, recover, crash, stall, mend, gray };

  NodeFaults(world::Timeline crashes, world::Timeline stalls, world::Timeline gray_failures);

  [[nodiscard]] SimInstant at() const { return tracks_[next_].at; }
  [[nodiscard]] Kind kind() const { return tracks_[next_].kind; }
  /// What kind() begins or ends.
  [[nodiscard]] const world::Interval& interval() const { return tracks_[next_].now; }
  void advance();

 private:
  // One kind of fault: it begins, it ends, and the next one begins.
  struct Track {
    Track(world::Timeline faults, Kind begin, Kind end);
    void begin_next();
    void advance();

    world::Timeline timeline;
    Kind begins, ends;
    world::Interval now = {};
    SimInstant at = SimInstant::never();
    Kind kind = begins;
  };
  void find_next();

  std::array<Track, 3> tracks_;
  std::size_t next_ = 0;
};

/// Enters a fault of the watched node in the account.
void enter_node_fault(PairAccount& account, NodeFaults::Kind kind, SimInstant now, bool is_stalled,
                      world::TimelineView& host_stalls);
/// Enters a fault of the monitor. The caller enters a wake-up, since a start may have to precede
/// it. The fault ends at `until`.
void enter_monitor_fault(PairAccount& account, NodeFaults::Kind kind, SimInstant now,
                         SimInstant until, world::TimelineView& stalls);

/// One pair.
class StreamPair {
 public:
  /// Runs up to measured instant `end` and adds to `books`. One pair at a time uses a stage.
  StreamPair(Stage& stage, NodeId sender, NodeId monitor, SimInstant end, Books& books,
             NodeView* view);

  /// Goes on to `until` or to the end, whichever comes first; false if `*stop` was set before.
  bool run_until(SimInstant until, const std::atomic<bool>* stop);
  /// From now on, heartbeats go one by one, and the listener hears of each.
  void report_to(Listener* listener) { listener_ = listener; }
  /// As PairAccount::settle_view().
  SimInstant settle_view(SimInstant until) { return account_->settle_view(until); }
  /// Closes the account. Called once, when the end is reached.
  void finish();

 private:
  struct Process {
    NodeId id{};
    std::uint64_t rank = 0;
    std::string name;
    NodeFaults faults;
    world::TimelineView host_stalls;
    Incarnation incarnation{};
    bool up = true;
    bool stalled = false;
    bool must_start = false;  // recovered during a stall: starts on waking
  };
  // When a heartbeat arrives; what it is stands in the account's log.
  struct Arrival {
    SimInstant at{};
    std::uint64_t order = 0;  // among arrivals of one instant: arrival_order()
    [[nodiscard]] bool later_than(const Arrival& other) const {
      return at != other.at ? at > other.at : order > other.order;
    }
  };

  bool advance(SimInstant until, const std::atomic<bool>* stop);
  void handle(SimInstant fault, SimInstant arrival);
  // In stream_run.cpp: many heartbeats at once, while nothing happens but heartbeats.
  [[nodiscard]] SimInstant arrivals_before(SimInstant before) const;
  [[nodiscard]] bool may_run() const;
  bool run_many(SimInstant last, const std::atomic<bool>* stop);
  static std::int64_t block_of(const scenario::Scenario& scenario);
  void make_beats(RunBuffer& buffer, SimInstant before);
  void send(RunBuffer& buffer, std::int64_t first, std::size_t n);
  std::size_t make_sends(RunBuffer& buffer, protocol::BeatSchedule& schedule, SimInstant before,
                         std::size_t most) const;
  void tell_losses(RunBuffer& buffer, std::size_t losses);
  [[nodiscard]] bool catch_up() { return arrivals_.empty() && account_->catch_up(); }
  // The first in the buffer that the account has not heard of, and the first such that comes twice,
  // or that was sent again.
  struct Cursor {
    std::size_t next = 0, twice = 0, resent = 0;
  };
  std::size_t take_arrivals(RunBuffer& buffer, SimInstant before);
  void take_run(RunBuffer& buffer, Cursor& cursor, std::size_t end);
  void fly_next(const RunBuffer& buffer, Cursor& cursor);
  // In stream_clock.cpp: the same for a sender whose clock is wrong.
  void make_beats_by_clock(RunBuffer& buffer, SimInstant before, std::size_t most);
  std::span<const LocalInstant> stamp(RunBuffer& buffer, std::span<const SimInstant> sent);
  // In stream_calm.cpp: heartbeats that are only counted.
  struct CalmStart {
    std::int64_t lost = 0;    // in a row, just before the next heartbeat
    SimInstant next_arrival;  // at the latest, if the calm goes on
  };
  std::int64_t pass_calm(RunBuffer& buffer, SimInstant before);
  std::int64_t wait_for_calm(std::int64_t heartbeats);
  [[nodiscard]] std::optional<CalmStart> calm_start(const RunBuffer& buffer,
                                                    const Calm& calm) const;
  world::Uneventful search(protocol::BeatSchedule& ahead, const Calm& calm, std::int64_t lost,
                           SimInstant before, std::int64_t most) const;
  void move(protocol::BeatSchedule& schedule, std::int64_t index) const;
  bool make_last_calm(RunBuffer& buffer, protocol::BeatSchedule& ahead, std::int64_t end);

  static Process process_of(const Stage& stage, NodeId id);
  void handle_fault(Process& process);
  void wake(Process& process, world::OnWake on_wake);
  void start(Process& process);
  void handle_timer(SimInstant now, protocol::CatchUp catch_up);
  void beat(SimInstant now, std::int64_t index);
  void set_timer();
  [[nodiscard]] LocalInstant sender_clock(SimInstant now);
  void arrive(const Arrival& arrival);
  void take_in(const Arrival& arrival);
  void fly(const Flight& flight);
  Arrival next_arrival();
  [[nodiscard]] std::uint64_t address_of(std::int64_t index) const {
    return protocol::beat_index(sender_.incarnation, index);
  }
  [[nodiscard]] std::uint64_t jitter_bits(std::int64_t index) const;
  void advance_schedule();

  Stage* stage_;
  const protocol::PushSettings* push_;
  SimInstant end_;
  Books* books_;
  Listener* listener_ = nullptr;
  Process sender_, monitor_;
  world::TimelineView monitor_stalls_;
  world::Clock sender_clock_;
  std::unique_ptr<PairAccount> account_;
  world::Link link_;
  random::Stream jitter_, phase_;

  SimInstant clock_;
  // The sender's program.
  protocol::BeatSchedule schedule_;
  SimInstant timer_ = SimInstant::never();  // when it is due
  bool overdue_ = false;                    // it came due during a stall
  // The monitor's program.
  Incarnation newest_{};
  std::vector<Arrival> arrivals_;   // a heap, the next on top
  std::vector<Arrival> inbox_;      // came during a stall
  int pause_ = 0, next_pause_ = 0;  // events until many are tried again
  CalmFinder* calm_finder_;         // null: every heartbeat is simulated
  std::int64_t longest_block_ = block_of(stage_->world->scenario());
  std::int64_t to_simulate_ = 0;  // heartbeats until calm time is looked for again
  std::int64_t calm_wait_ = 1;

  std::span<const SimInstant> forgotten_;  // what is left of Steering::forgotten()

  std::int64_t sent_ = 0, arrived_ = 0;  // measured
};

/// run_stream() on a stage of the block's replication.
qos::Tally run_stream(Stage& stage, const Block& block, const std::atomic<bool>* stop);

}  // namespace flatline::sim
