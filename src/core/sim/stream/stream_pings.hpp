#pragma once
// The stream engine for one pair whose monitor asks over TCP. It merges the faults of
// both nodes with the pings, in the order of the event engine.

#include <atomic>
#include <memory>

#include "sim/asking_pair.hpp"
#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {

/// It has the interface of StreamPair.
class StreamPings {
 public:
  StreamPings(Stage& stage, NodeId node, NodeId monitor, SimInstant end, Books& books,
              NodeView* view);

  bool run_until(SimInstant until, const std::atomic<bool>* stop);
  SimInstant settle_view(SimInstant until) { return account_->settle_view(until); }
  void report_to(Listener* listener) { pings_->report_to(listener); }
  void finish();

 private:
  void handle_fault_of_node();
  void handle_fault_of_monitor();

  SimInstant end_;
  Books* books_;
  Duration slice_;  // simulated time between checks of the stop flag
  bool node_goes_first_;
  NodeFaults node_faults_, monitor_faults_;
  bool is_node_stalled_ = false, is_monitor_up_ = true;
  world::TimelineView host_stalls_;  // of the node
  world::TimelineView monitor_stalls_;
  std::unique_ptr<PairAccount> account_;
  std::unique_ptr<AskingPair> pings_;
};

}  // namespace flatline::sim
