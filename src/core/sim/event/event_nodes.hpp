#pragma once
// What the event engine keeps per message, per route and per node. Shared by its two sources only.

#include <array>
#include <cstddef>
#include <cstring>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/prefetch.hpp"
#include "flatline/base/check.hpp"
#include "flatline/protocol/push.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/link.hpp"
#include "sim/event/event_engine.hpp"

namespace flatline::sim {

// (class, node rank, sender rank or timer) in one word; ranks are below 2^20, as a scenario has at
// most 10^6 nodes.
inline constexpr unsigned kStreamShift = 21;
constexpr std::uint64_t EventEngine::order_of(EventClass event_class, std::uint64_t node,
                                              std::uint64_t stream) {
  return (static_cast<std::uint64_t>(event_class) << 61) | (node << 41) | (stream << kStreamShift);
}

// What orders the arrivals of one pair takes more room than is left in that word: the incarnation
// goes there, the number before the message's place in the event's data. It is exact up to 2^31
// messages of one incarnation.
inline constexpr unsigned kNumberBits = 45;  // of arrival_order(): the copy's bit included
constexpr std::uint64_t order_of_incarnation(std::uint64_t arrival) {
  return arrival >> kNumberBits;
}
constexpr std::uint64_t delivery_data(std::uint64_t arrival, std::uint32_t place) {
  return arrival << 32 | place;
}

// (place of the node, incarnation, timer) in one word: what the expiry of timer 0 carries.
inline constexpr std::uint64_t kTimerMask = 0xffff;
inline constexpr std::size_t kTimers = 8;  // of one node
constexpr std::uint64_t timer_data(std::uint32_t place, Incarnation incarnation) {
  return std::uint64_t{place} << 40 | std::uint64_t{incarnation.value} << 16;
}

// A message in flight. It keeps its place until it is taken in, so that a program may send while it
// reads one. Its sender may be far away in memory, so it is only named.
struct EventEngine::Message {
  // Heartbeats and probes fit in here; what is longer, or goes over a connection, is a parcel.
  static constexpr std::size_t kShort = 32;
  static constexpr std::uint32_t kParcel = UINT32_MAX;

  Node* to = nullptr;
  PairAccount* account = nullptr;  // of who sends it and who gets it, if that is watched
  NodeId from{};
  std::uint32_t place = 0;   // in messages_
  std::uint32_t length = 0;  // kParcel: it is one
  NodeId initiator{};        // see world::Steering
  union {
    std::array<std::byte, kShort> bytes{};
    Parcel* parcel;
    Message* next_free;
  };

  [[nodiscard]] inline std::span<const std::byte> payload() const;
};

inline constexpr std::uint32_t kMessageBlock = 1024;

// What few messages need.
struct EventEngine::Parcel {
  std::vector<std::byte> bytes;
  // Over a connection: how far it has got, and how often that was tried.
  enum class Step : std::uint8_t { on_way, connecting, sending } step = Step::on_way;
  std::uint32_t tries = 0;
  std::int64_t size = 0;  // on the wire
  Incarnation sender{};
};

inline std::span<const std::byte> EventEngine::Message::payload() const {
  if (length == kParcel) [[unlikely]]
    return parcel->bytes;
  return std::span(bytes).first(length);
}

struct EventEngine::Route {
  NodeId to_id{};
  Route* next = nullptr;  // the sender's next route, round and round
  Node* from = nullptr;
  Node* to = nullptr;
  PairAccount* account = nullptr;  // of (from, to)
  std::uint64_t order = 0;         // of its deliveries, incarnation 0
  std::optional<world::Link> link;  // empty: an AskingPair has it
};

// When a timer is due, and for when its expiry lies in the queue: one that is moved back is not
// queued again before it would have fired.
struct EventEngine::Timer {
  SimInstant due = SimInstant::never(), queued = SimInstant::never();
  std::uint32_t place = 0;  // in the queue, as a hint
};

// What few events need of a node.
struct EventEngine::Background {
  std::string name;
  std::size_t number = 0;  // among the senders
  std::vector<NodeId> beats_to, watches;
  world::Timeline crashes, stalls, gray_failures;
  world::Interval crash_now, stall_now, gray_now;
  world::TimelineView host_stalls;
  world::Clock clock;
  std::array<Timer, kTimers> timers;  // but for the first
  std::vector<Route> routes;
  std::vector<Message*> inbox;             // messages that came during a stall
  std::vector<protocol::TimerId> overdue;  // timers that came due during a stall
  std::vector<random::Stream> opened_draws;
  std::vector<std::string> draw_names;
  std::vector<std::byte> storage;
  std::unique_ptr<NodeView> view;                   // as one that several watch
  std::unique_ptr<world::TimelineView> own_stalls;  // as a monitor
};

// What every event reads comes first: there may be a hundred thousand nodes, and few lines of each
// should have to be fetched.
struct alignas(64) EventEngine::Node {
  std::unique_ptr<protocol::NodeProgram> program;
  std::array<Timer, 2> timers;  // the first
  NodeId id{};
  std::uint32_t rank = 0;        // by name: orders what happens at one instant
  std::uint64_t timer_data = 0;  // of the expiries of timer 0
  bool up = true;
  bool stalled = false;
  bool must_start = false;  // recovered during a stall: the process starts on waking
  bool shows_true_time = true;
  bool service_dead = false;  // while the process lives

  world::Sender sender;                // of messages that go along no route
  std::int64_t measured_messages = 0;  // sent and received
  Route* next_route = nullptr;
  Background* background = nullptr;
  Incarnation incarnation{};
  const random::Stream* draws = nullptr;  // those that its program has opened

  // As a monitor.
  std::vector<std::unique_ptr<PairAccount>> watched;
  std::vector<PairAccount*> watched_by_sender;  // per place in nodes_, or nullptr

  [[nodiscard]] Timer& timer_of(std::uint64_t timer) {
    return timer < timers.size() ? timers[timer] : background->timers[timer];
  }
  // Begins to fetch the first timers that lie in the background.
  void expect_later_timers() const { prefetch(&background->timers[timers.size()]); }
};

inline EventEngine::Node& EventEngine::node_of(NodeId node) {
  return nodes_[stage_->addresses[node.value].place];
}

inline EventEngine::Message& EventEngine::message_at(std::uint64_t place) {
  return messages_[place / kMessageBlock][place % kMessageBlock];
}

inline engine::Event EventEngine::expiry_of(const Node& node, std::uint64_t timer, SimInstant at) {
  return {at.ns, order_of(EventClass::timer, node.rank, timer), node.timer_data | timer};
}

[[gnu::always_inline]] inline void EventEngine::queue_timer(Node& node, std::uint64_t id) {
  Timer& timer = node.timer_of(id);
  timer.queued = timer.due;
  queue_.push_ahead(expiry_of(node, id, timer.due), (timer.due - clock_).ns, timer.place);
}

inline void EventEngine::fetch_ahead() {
  constexpr std::uint32_t kAhead = 2;
  const engine::Event* const event = queue_.glimpse(kAhead);
  if (event == nullptr) return;
  const auto event_class = static_cast<EventClass>(event->order >> 61);
  if (event_class == EventClass::fault) [[unlikely]]
    return;
  const Node* const node = event_class == EventClass::timer
                               ? &nodes_[event->data >> 40]
                               : message_at(static_cast<std::uint32_t>(event->data)).to;
  const auto fetch_lines = [](const void* first, int lines) {
    for (int i = 0; i < lines; ++i) __builtin_prefetch(static_cast<const char*>(first) + i * 64);
  };
  fetch_lines(node, 2);
  const Node*& before = fetched_[next_fetch_++ % fetched_.size()];
  if (before != nullptr) fetch_lines(before->program.get(), 3);
  before = node;
}

// Tells the steering which exchange the next messages belong to. No message: a timer has fired.
inline void EventEngine::take_up(const Message* message, NodeId initiator) {
  if (steering_ == nullptr) [[likely]]
    return;
  steering_->initiator = initiator;
  is_in_timer_ = message == nullptr;
}

inline void EventEngine::deliver(Message* message) {
  // A dead service answers nobody who asks for it.
  if (answers_for_service_ && message->to->service_dead && message->account == nullptr) [[unlikely]]
    return release(message);
  Node& node = *message->to;
  if (node.up) {
    current_ = &node;
    node.program->on_message(*this, message->from, message->payload());
  }
  release(message);
}

inline void EventEngine::release(Message* message) {
  if (message->length == Message::kParcel) [[unlikely]]
    free_parcels_.push_back(message->parcel);
  message->next_free = free_messages_;
  free_messages_ = message;
}

}  // namespace flatline::sim
