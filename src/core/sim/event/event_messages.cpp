// How messages and timers get into the event engine's queue.

#include <algorithm>

#include "sim/event/event_engine.hpp"
#include "sim/event/event_nodes.hpp"

namespace flatline::sim {
namespace {

// As Linux does it: the first packet of a connection is sent again after 1 s, later ones after
// 200 ms; each time after twice as long.
constexpr Duration kConnectAgain = seconds(1), kSendAgain = milliseconds(200);
constexpr std::uint32_t kMostTries = 7;
constexpr std::int64_t kBareBytes = 60;  // of a packet without data

}  // namespace

EventEngine::Parcel* EventEngine::take_parcel(std::span<const std::byte> payload) {
  if (free_parcels_.empty())
    free_parcels_.push_back(parcels_.emplace_back(std::make_unique<Parcel>()).get());
  Parcel* const parcel = free_parcels_.back();
  free_parcels_.pop_back();
  parcel->bytes.assign(payload.begin(), payload.end());
  parcel->step = Parcel::Step::on_way;
  parcel->tries = 0;
  return parcel;
}

[[gnu::always_inline]] EventEngine::Message* EventEngine::make_message(
    NodeId from, Node& to, std::span<const std::byte> payload) {
  if (free_messages_ == nullptr) [[unlikely]] {
    if (made_messages_ % kMessageBlock == 0)
      messages_.push_back(std::make_unique<Message[]>(kMessageBlock));
    Message& added = message_at(made_messages_);
    added.place = made_messages_++;
    release(&added);
  }
  Message* const message = free_messages_;
  free_messages_ = message->next_free;
  message->from = from;
  message->to = &to;
  if (steering_ != nullptr) [[unlikely]]
    message->initiator = steering_->initiator;
  message->length = static_cast<std::uint32_t>(payload.size());
  // Nearly all are heartbeats, probes and short news: 16 to 32 bytes, of which two copies of 16,
  // which may overlap, take no call and no decision. By words, as they were written.
  const auto copy_two_words = [&](std::size_t at) {
    std::uint64_t words[2];
    std::memcpy(&words[0], payload.data() + at, 8);
    std::memcpy(&words[1], payload.data() + at + 8, 8);
    std::memcpy(message->bytes.data() + at, &words[0], 8);
    std::memcpy(message->bytes.data() + at + 8, &words[1], 8);
  };
  if (payload.size() - 16 <= Message::kShort - 16) [[likely]] {
    copy_two_words(0);
    copy_two_words(payload.size() - 16);
  } else if (payload.size() < 16) {
    if (!payload.empty()) std::memcpy(message->bytes.data(), payload.data(), payload.size());
  } else {
    message->parcel = take_parcel(payload);
    message->length = Message::kParcel;
  }
  return message;
}

[[gnu::always_inline]] void EventEngine::deliver_at(SimInstant arrival, std::uint64_t order,
                                                    std::uint64_t number, const Message& message) {
  queue_.push(
      {arrival.ns, order | order_of_incarnation(number), delivery_data(number, message.place)});
}

EventEngine::Route* EventEngine::route_to(NodeId to) {
  // Programs send to their peers in turn: the next route is nearly always the right one.
  Route* route = current_->next_route;
  if (route == nullptr) return nullptr;  // it has none
  if (route->to_id != to) [[unlikely]]
    route = find_route(to);
  if (route != nullptr) current_->next_route = route->next;
  return route;
}

EventEngine::Route* EventEngine::find_route(NodeId to) {
  for (Route& route : current_->background->routes) {
    if (route.to_id == to) return &route;
  }
  return nullptr;
}

void EventEngine::tell_of_send(NodeId from, NodeId to, std::optional<SeqNo> heartbeat,
                               const world::Passage& passage) {
  if (heartbeat) listener_->beat(from, to, *heartbeat);
  listener_->message("send", from, to, clock_);
  listener_->passage(from, to, passage, clock_);
  if (passage.fate != world::Fate::delivered) listener_->message("lost", from, to, clock_);
}

[[gnu::always_inline]] void EventEngine::count_sent(std::int64_t bytes) {
  if (clock_.ns < 0) [[unlikely]]
    return;
  ++current_->measured_messages;
  ++measured_messages_;
  measured_bytes_ += bytes + kHeaderBytes;
}

void EventEngine::beat(NodeId to, std::span<const std::byte> payload, std::int64_t bytes,
                       SeqNo heartbeat) {
  Route* const route = route_to(to);
  if (route == nullptr) return send(to, payload, bytes);
  count_sent(bytes);
  send_along(*route, payload, bytes, heartbeat);
}

[[gnu::always_inline]] void EventEngine::send_along(Route& route,
                                                    std::span<const std::byte> payload,
                                                    std::int64_t bytes, SeqNo heartbeat) {
  // Numbers of answers come again when the monitor has restarted.
  const std::uint64_t index = network_
                                  ? (std::uint64_t{1} << 62) + current_->sender.sent++
                                  : protocol::beat_index(route.from->incarnation, heartbeat.value);
  const world::Passage passage = route.link->transmit(clock_, index, bytes + kHeaderBytes);
  const bool delivered = passage.fate == world::Fate::delivered;
  if (listener_ != nullptr) [[unlikely]]
    tell_of_send(route.from->id, route.to_id, heartbeat, passage);
  if (route.from->service_dead && stage_->world->scenario().push.reports_health) [[unlikely]]
    return;
  PairAccount& account = *route.account;
  // Checks run over connections, which drop copies.
  const std::optional<SimInstant> copy = network_ ? std::nullopt : passage.duplicate;
  if (delivered) [[likely]] {
    if (network_) [[unlikely]]
      account.outdate_answers();
    if (passage.held_up_by != world::Fate::delivered) [[unlikely]]
      account.not_in_time(clock_, passage.held_up_by);
    account.in_flight(
        {clock_ + passage.waited, now(), passage.arrival, heartbeat, route.from->incarnation});
    if (copy) [[unlikely]]
      account.in_flight({clock_, now(), *copy, heartbeat, route.from->incarnation, true});
  } else {
    account.not_in_time(clock_, passage.fate);
  }
  account.sent(clock_, delivered);
  if (!delivered) [[unlikely]]
    return;
  Message* const message = make_message(route.from->id, *route.to, payload);
  message->account = route.account;
  deliver_at(passage.arrival, route.order, arrival_order(index, false), *message);
  if (copy) [[unlikely]]
    deliver_copy(*message, *copy, route.order, arrival_order(index, true));
}

void EventEngine::deliver_copy(const Message& original, SimInstant arrival, std::uint64_t order,
                               std::uint64_t number) {
  Message* const copy = make_message(original.from, *original.to, original.payload());
  copy->account = original.account;
  deliver_at(arrival, order, number, *copy);
}

void EventEngine::send(NodeId id, std::span<const std::byte> payload, std::int64_t bytes) {
  count_sent(bytes);
  Node& from = *current_;
  if (is_in_timer_) [[unlikely]]
    id = steering_->partner(from.id, id, clock_);
  // Of a large team the receiver is far away in memory: it is not looked at before the message is
  // there.
  const Stage::Address address = stage_->addresses[id.value];
  Node& to = nodes_[address.place];
  const world::Passage passage =
      network_->transmit(clock_, from.sender, from.id, id, bytes + kHeaderBytes);
  const bool delivered = passage.fate == world::Fate::delivered;
  if (listener_ != nullptr && !hearsay_) [[unlikely]]
    tell_of_send(from.id, id, std::nullopt, passage);
  if (ledger_) {
    ledger_->sent(clock_, delivered);
  } else if (hearsay_) {
    if (!delivered) Hearsay::miss(from.watched, to.watched, clock_, passage.fate);
  } else if (PairAccount* const asked = asked_by(from, to)) {
    asked->outdate_answers();
    if (!delivered) asked->not_in_time(clock_, passage.fate);
  }
  if (!delivered) [[unlikely]]
    return;
  const std::uint64_t order = order_of(EventClass::delivery, address.rank, from.rank);
  const std::uint64_t number = from.sender.sent;
  Message* const message = make_message(from.id, to, payload);
  message->account = nullptr;
  deliver_at(passage.arrival, order, arrival_order(number, false), *message);
  if (passage.duplicate && ledger_) [[unlikely]]
    deliver_copy(*message, *passage.duplicate, order, arrival_order(number, true));
}

void EventEngine::send(NodeId to, std::span<const std::byte> payload, std::int64_t bytes,
                       protocol::Dialogue dialogue) {
  Node& from = *current_;
  count_sent(bytes);
  Message* const message = make_message(from.id, node_of(to), {});
  message->account = nullptr;
  message->length = Message::kParcel;
  Parcel& parcel = *(message->parcel = take_parcel(payload));
  parcel.step =
      dialogue == protocol::Dialogue::opens ? Parcel::Step::connecting : Parcel::Step::sending;
  parcel.size = bytes + kHeaderBytes;
  parcel.sender = from.incarnation;
  go_on_connecting(message);
}

// Takes the next step, or waits and tries it again.
void EventEngine::go_on_connecting(Message* message) {
  Node &from = node_of(message->from), &to = *message->to;
  Parcel& parcel = *message->parcel;
  if (!from.up || from.incarnation != parcel.sender || parcel.tries == kMostTries)
    return release(message);
  const auto passes = [&](Node& sender, const Node& receiver, std::int64_t bytes) {
    return network_->transmit(clock_, sender.sender, sender.id, receiver.id, bytes);
  };
  const auto again = [&](Duration first) {
    return clock_ + first * (std::int64_t{1} << parcel.tries++);
  };
  SimInstant next{};
  if (parcel.step == Parcel::Step::connecting) {
    // The kernel answers for a process that is stalled, but nobody does for one that is down.
    const world::Passage there = passes(from, to, kBareBytes), back = passes(to, from, kBareBytes);
    if (to.up && there.fate == world::Fate::delivered && back.fate == world::Fate::delivered) {
      parcel.step = Parcel::Step::sending;
      parcel.tries = 0;
      next = there.arrival + (back.arrival - clock_);
    } else {
      next = again(kConnectAgain);
    }
  } else if (const world::Passage there = passes(from, to, parcel.size);
             there.fate == world::Fate::delivered) {
    parcel.step = Parcel::Step::on_way;
    next = there.arrival;
  } else {
    next = again(kSendAgain);
  }
  deliver_at(next, order_of(EventClass::delivery, to.rank, from.rank),
             arrival_order(from.sender.sent++, false), *message);
}

[[gnu::always_inline]] inline void EventEngine::expire_at(protocol::TimerId id, SimInstant due) {
  Timer& timer = current_->timer_of(id.value);
  timer.due = due;
  if (due < timer.queued) queue_timer(*current_, id.value);
}

void EventEngine::set_timer(protocol::TimerId id, LocalInstant at) {
  FLATLINE_CHECK(id.value < kTimers, "timer ids are small");
  if (!current_->shows_true_time) [[unlikely]]
    return set_timer_by_clock(id, at);
  expire_at(id, {at.ns});
}

void EventEngine::set_timer_by_clock(protocol::TimerId id, LocalInstant at) {
  world::Clock& clock = current_->background->clock;
  const SimInstant due = clock.when(at, world::Face::monotonic, clock_);
  clock.forget_before(clock_);
  expire_at(id, due);
}

void EventEngine::cancel_timer(protocol::TimerId id) {
  Node& node = *current_;
  Timer& timer = node.timer_of(id.value);
  timer.due = SimInstant::never();
  if (timer.queued != SimInstant::never() &&
      queue_.withdraw(expiry_of(node, id.value, timer.queued), timer.place))
    timer.queued = SimInstant::never();
}

}  // namespace flatline::sim
