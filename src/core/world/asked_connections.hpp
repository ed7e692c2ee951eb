#pragma once
// Heartbeats that answer a monitor's questions, where each end sends only on the connection that it
// has opened. A stall of either connection makes a silence, and an answer acknowledges no question.
//
// A heartbeat's own instant is that at which its question would arrive without any loss. So only
// the time in which the question waits for retransmissions delays the answer.

#include <cstdint>
#include <span>

#include "base/fifo.hpp"
#include "world/one_way_connection.hpp"

namespace flatline::world {

/// What the connection of the questions is made from.
struct QuestionPath {
  LinkParts link;
  ReturnPath back;
  Timeline answerer_crashes;
  /// Unless this is 0, the watched node asks too, and the connections carry that traffic as well.
  Duration mutual_interval{};
};

class AskedConnections {
 public:
  AskedConnections(OneWayConnection answers, QuestionPath questions,
                   const random::StreamFactory& streams, SimInstant begin);

  /// These are as those of Link.
  Passage transmit(SimInstant t, std::int64_t bytes);
  void transmit_run(std::span<const SimInstant> sent, std::int64_t bytes,
                    std::span<SimInstant> arrival, Incidents& incidents);
  [[nodiscard]] SimInstant next_interruption(SimInstant t);

 private:
  struct Way {
    /// What is written in one moment leaves in one segment. REQUIRES: t >= written.
    const Passage& write(SimInstant t, std::int64_t bytes = kPastQueue);

    OneWayConnection connection;
    std::uint64_t number = 0;
    SimInstant written = SimInstant::before_all();
    Passage last = {};
  };
  void ask_back(SimInstant until);
  void catch_up(SimInstant t);

  Way to_monitor_, to_node_;
  TimelineView crashes_;
  // The period of the monitor's questions and of the node's own, the next of these, and up to when
  // the node surely runs.
  Duration interval_, period_;
  SimInstant next_question_, awake_until_ = SimInstant::before_all();
  Fifo<SimInstant> due_answers_;  // The monitor has not yet written its answers to those.
};

}  // namespace flatline::world
