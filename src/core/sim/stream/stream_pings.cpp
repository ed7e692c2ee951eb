// Runs one pair that pings over TCP in the stream engine, from one fault of its nodes to the next.
#include "sim/stream/stream_pings.hpp"

#include <algorithm>

#include "sim/stop_flag.hpp"

namespace flatline::sim {
namespace {

constexpr std::int64_t kPingsOfSlice = 4096;

NodeFaults faults_of_node(const Stage& stage, NodeId node) {
  return {stage.truth.crashes(node), stage.truth.stalls(node), stage.truth.gray_failures(node)};
}

}  // namespace

StreamPings::StreamPings(Stage& stage, NodeId node, NodeId monitor, SimInstant end, Books& books,
                         NodeView* view)
    : end_(end),
      books_(&books),
      slice_(stage.world->scenario().push.interval * kPingsOfSlice),
      node_goes_first_(stage.addresses[node.value].rank < stage.addresses[monitor.value].rank),
      node_faults_(faults_of_node(stage, node)),
      monitor_faults_(faults_of_node(stage, monitor)),
      host_stalls_(stage.truth.host_stalls(node)),
      monitor_stalls_(stage.truth.stalls(monitor)),
      account_(stage.open_account(node, monitor, monitor_stalls_, books, view, nullptr)),
      pings_(open_asking_pair(stage, node, monitor, *account_, nullptr)) {}

bool StreamPings::run_until(SimInstant until, const std::atomic<bool>* stop) {
  const SimInstant last = std::min(until, end_);
  while (!is_set(stop)) {
    const SimInstant of_node = node_faults_.at(), of_monitor = monitor_faults_.at();
    const SimInstant before = std::min({last, of_node, of_monitor});
    if (pings_->next() < before) {
      pings_->hurry_until(std::min(before, pings_->next() + slice_));
    } else if (before == last) {
      return true;
    } else if (of_node != of_monitor ? of_node < of_monitor : node_goes_first_) {
      handle_fault_of_node();
    } else {
      handle_fault_of_monitor();
    }
  }
  return false;
}

void StreamPings::handle_fault_of_node() {
  using Kind = NodeFaults::Kind;
  const SimInstant now = node_faults_.at();
  const Kind kind = node_faults_.kind();
  node_faults_.advance();
  if (kind == Kind::stall || kind == Kind::wake) is_node_stalled_ = kind == Kind::stall;
  enter_node_fault(*account_, kind, now, is_node_stalled_, host_stalls_);
}

void StreamPings::handle_fault_of_monitor() {
  using Kind = NodeFaults::Kind;
  const SimInstant now = monitor_faults_.at(), until = monitor_faults_.interval().end;
  const Kind kind = monitor_faults_.kind();
  monitor_faults_.advance();
  if (kind == Kind::crash || kind == Kind::recover) is_monitor_up_ = kind == Kind::recover;
  enter_monitor_fault(*account_, kind, now, until, monitor_stalls_);
  if (kind == Kind::wake && is_monitor_up_) account_->monitor_woke(now);
}

void StreamPings::finish() {
  account_->finish(end_);
  pings_->count_into(books_->tally());
}

}  // namespace flatline::sim
