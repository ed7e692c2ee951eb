#pragma once
// One monitor that pings one node over a connection, and the node that answers.
//
// A late answer still arrives, so nothing here depends on how long the monitor waits. All waits are
// therefore judged on the same pings.

#include <cstdint>

#include "base/fifo.hpp"
#include "flatline/protocol/push.hpp"
#include "sim/asking_pair.hpp"
#include "world/connection.hpp"

namespace flatline::sim {

/// One end of a pair.
struct PairHost {
  PairHost(const Stage& stage, NodeId node);
  /// Crashes, or recovers.
  void turn();

  NodeId id;
  world::Timeline crashes;
  world::Interval crash;  // the one that goes on, or the next
  SimInstant turns_at;
  bool is_up = true;
  world::TimelineView stalls, host_stalls;
  SimInstant awake_until = SimInstant::before_all();  // no stall begins before this
  std::int64_t unread = 0;                            // messages in its socket
  SimInstant reads_at = SimInstant::never();          // when it wakes, if there are any
  std::int64_t messages = 0;                          // measured: sent and received
};

class PingPair final : public AskingPair {
 public:
  /// `listener` may be null. REQUIRES: all outlive this.
  PingPair(Stage& stage, NodeId node, NodeId monitor, PairAccount& account, Listener* listener);

  [[nodiscard]] SimInstant next() const override {
    return std::min(connection_.next(), next_of_programs_);
  }
  void run_until(SimInstant until) override;
  void hurry_until(SimInstant until) override;
  void report_to(Listener* listener) override { listener_ = listener; }
  void count_into(qos::Tally& tally) const override;

 private:
  using Host = PairHost;
  // A ping whose answer the monitor has not read.
  struct Ping {
    SeqNo number{};
    LocalInstant sent{};
    SimInstant answered{}, answer_left{}, answer_arrived{};
  };

  void exchange_calmly(SimInstant until);
  void step();
  void step_connection(SimInstant now);
  void step_programs(SimInstant now);
  void turn(Host& host, SimInstant now);
  void connect(SimInstant now, bool is_first);
  void ping(SimInstant now);
  void plan_ping(LocalInstant due, SimInstant now);
  void arrive(const world::Connection::Step& step, SimInstant now);
  void answer(SimInstant now);
  void read_answers(SimInstant now);
  void take_in(const Ping& answered, LocalInstant next_ping, SimInstant now);
  void send(std::size_t end, std::int64_t messages, SimInstant now);
  void note_setback(SimInstant now);
  void find_next();
  [[nodiscard]] static SimInstant awake_from(Host& host, SimInstant t);
  [[nodiscard]] SimInstant served_from(SimInstant t);
  [[nodiscard]] Duration wait_after_reply() const;
  [[nodiscard]] std::uint64_t jitter_bits() const;

  const protocol::PushSettings* push_;
  PairAccount* account_;
  Listener* listener_;
  world::Connection connection_;
  Host monitor_, node_;
  world::Clock clock_;                 // the monitor's
  world::TimelineView gray_failures_;  // of the node, if the pings ask its service
  random::Stream jitter_;

  protocol::BeatSchedule grid_;
  SeqNo number_{};                                         // of the next ping
  SimInstant ping_due_{}, ping_at_ = SimInstant::never();  // they differ if the monitor stalls
  SimInstant next_of_programs_{};
  Fifo<Ping> pings_;
  std::size_t answered_ = 0, arrived_ = 0;  // of pings_
  Incarnation incarnation_{}, known_{};     // of the node: in truth, and as the monitor knows it
  SimInstant recovered_ = SimInstant::before_all();
  std::int64_t sent_ = 0;  // measured
};

}  // namespace flatline::sim
