// Crashes and stalls in the event engine.

#include "sim/event/event_engine.hpp"
#include "sim/event/event_nodes.hpp"

namespace flatline::sim {

void EventEngine::schedule_fault(std::uint32_t place, Fault fault, SimInstant at) {
  if (at == SimInstant::never()) return;
  queue_.push({at.ns,
               order_of(EventClass::fault, nodes_[place].rank, static_cast<std::uint64_t>(fault)),
               std::uint64_t{place} << 8 | static_cast<std::uint64_t>(fault)});
}

void EventEngine::next_crash(std::uint32_t place) {
  Node& node = nodes_[place];
  if (const auto crash = node.background->crashes.next()) {
    node.background->crash_now = *crash;
    schedule_fault(place, Fault::crash, crash->start);
  }
}

void EventEngine::next_stall(std::uint32_t place) {
  Node& node = nodes_[place];
  if (const auto stall = node.background->stalls.next()) {
    node.background->stall_now = *stall;
    schedule_fault(place, Fault::stall, stall->start);
  }
}

void EventEngine::next_gray(std::uint32_t place) {
  Node& node = nodes_[place];
  if (const auto gray = node.background->gray_failures.next()) {
    node.background->gray_now = *gray;
    schedule_fault(place, Fault::gray, gray->start);
  }
}

void EventEngine::handle_fault(std::uint32_t place, Fault fault) {
  // See world::LateFaults.
  const auto is_mark = [](const world::Interval& one) { return one.start == one.end; };
  switch (fault) {
    case Fault::crash:
      if (!nodes_[place].up || is_mark(nodes_[place].background->crash_now))
        return next_crash(place);
      // The crashes of a steered run are not as frequent or as long as the scenario's.
      crash(place, stage_->truth.steering() == nullptr);
      schedule_fault(place, Fault::recover, nodes_[place].background->crash_now.end);
      break;
    case Fault::recover:
      recover(place);
      next_crash(place);
      break;
    case Fault::stall:
      if (is_mark(nodes_[place].background->stall_now)) return next_stall(place);
      stall(place);
      break;
    case Fault::wake:
      wake(place);
      break;
    case Fault::gray:
      service(place, true);
      break;
    case Fault::mend:
      service(place, false);
      break;
  }
}

void EventEngine::crash(std::uint32_t place, bool is_timed) {
  Node& node = nodes_[place];
  if (listener_ != nullptr) listener_->node("crash", node.id, clock_);
  if (hearsay_) {
    for (const Route& route : node.background->routes) hearsay_->close(*route.account);
    for (const auto& account : node.watched) hearsay_->close(*account);
  }
  for (const Route& route : node.background->routes) {
    if (route.account != nullptr) route.account->monitored_crashed(clock_);
  }
  for (const auto& account : node.watched)
    account->monitor_crashed(clock_, node.background->crash_now.end);
  if (ledger_) ledger_->crash(node.id, clock_, is_timed);
  node.up = false;
  node.background->overdue.clear();
  node.timers.fill({});
  node.background->timers.fill({});
  for (Message* const message : node.background->inbox) release(message);
  node.background->inbox.clear();
}

void EventEngine::crash_now(NodeId node, bool is_timed) {
  clock_ = reached_;
  crash(stage_->addresses[node.value].place, is_timed);
}

void EventEngine::restart_now(NodeId node) {
  clock_ = reached_;
  recover(stage_->addresses[node.value].place);
}

void EventEngine::recover(std::uint32_t place) {
  Node& node = nodes_[place];
  if (listener_ != nullptr) listener_->node("recover", node.id, clock_);
  node.up = true;
  ++node.incarnation.value;
  node.timer_data = timer_data(place, node.incarnation);
  for (const Route& route : node.background->routes) {
    if (route.account != nullptr) route.account->monitored_recovered(clock_);
  }
  for (const auto& account : node.watched) account->monitor_recovered(clock_);
  if (ledger_) ledger_->recover(node.id, clock_);
  node.must_start = true;
  if (node.stalled) {
    hold_beats(node);
  } else {
    start_program(place);
  }
}

void EventEngine::stall(std::uint32_t place) {
  Node& node = nodes_[place];
  if (listener_ != nullptr) listener_->node("stall", node.id, clock_);
  if (ledger_) ledger_->stall(node.id, clock_, node.background->stall_now.end);
  node.stalled = true;
  for (const auto& account : node.watched) account->monitor_stalled(clock_);
  if (node.background->own_stalls) node.background->own_stalls->forget_before(clock_);
  schedule_fault(place, Fault::wake, node.background->stall_now.end);
}

// A stall keeps the node from sending what is due now.
void EventEngine::hold_beats(Node& node) const {
  const bool host = node.background->host_stalls.covers(clock_);
  for (const Route& route : node.background->routes) {
    if (route.account != nullptr) route.account->beat_held(clock_, host);
  }
}

void EventEngine::wake(std::uint32_t place) {
  Node& node = nodes_[place];
  if (listener_ != nullptr) listener_->node("wake", node.id, clock_);
  const protocol::CatchUp catch_up = catch_up_of(node.background->stall_now.on_wake);
  if (ledger_) ledger_->wake(node.id, clock_);
  node.stalled = false;
  next_stall(place);
  if (!node.up) return;
  if (node.must_start) start_program(place);
  for (const auto& account : node.watched) account->monitor_woke(clock_);
  // The inbox is drained before any timer of a program runs.
  const std::vector<Message*> inbox = std::move(node.background->inbox);
  node.background->inbox.clear();
  for (Message* const message : inbox) deliver(message);
  current_ = &node;
  const std::vector<protocol::TimerId> overdue = std::move(node.background->overdue);
  node.background->overdue.clear();
  for (const protocol::TimerId id : overdue) {
    // What came in may have moved it.
    Timer& timer = node.timer_of(id.value);
    if (timer.due > clock_) continue;
    timer.due = SimInstant::never();
    node.program->on_timer(*this, id, catch_up);
  }
}

void EventEngine::service(std::uint32_t place, bool dies) {
  Node& node = nodes_[place];
  if (listener_ != nullptr) listener_->node(dies ? "gray" : "mend", node.id, clock_);
  node.service_dead = dies;
  for (const Route& route : node.background->routes) {
    if (route.account == nullptr) continue;
    dies ? route.account->service_died(clock_) : route.account->service_mended(clock_);
  }
  if (dies) {
    schedule_fault(place, Fault::mend, node.background->gray_now.end);
  } else {
    next_gray(place);
  }
}

}  // namespace flatline::sim
