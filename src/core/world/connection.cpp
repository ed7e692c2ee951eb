// Simulates both ends of a Linux TCP connection, packet by packet: acknowledgements, tail loss
// probes and retransmissions.
#include "world/connection.hpp"

#include "world/steering.hpp"

namespace flatline::world {
namespace {

constexpr std::int64_t kAcknowledgementBytes = 90;  // on the wire, with time stamps
// Where each end begins to number its packets. No message has such a number, and so the draws of a
// link differ for two connections that use it in opposite directions.
constexpr std::array kFirstPacket{std::uint64_t{6} << 61, std::uint64_t{7} << 61};

}  // namespace

Connection::End::End(LinkParts parts, const random::StreamFactory& streams, SimInstant begin)
    : law(parts.law.tcp), timeout(law, {}), wire(std::move(parts), streams, begin) {}

Connection::Connection(LinkParts out, LinkParts back, const random::StreamFactory& streams,
                       SimInstant begin)
    : ends_{End(std::move(out), streams, begin), End(std::move(back), streams, begin)} {
  ends_[0].packets = kFirstPacket[0];
  ends_[1].packets = kFirstPacket[1];
  restart();
}

void Connection::renew_timers() {
  const Duration round_trip = ends_[0].wire.median_delay() + ends_[1].wire.median_delay();
  for (End& end : ends_) {
    end.timeout = RetransmissionTimer(end.law, round_trip);
    end.sending.timeouts = std::min<std::int64_t>(end.sending.timeouts, 1);
  }
}

// Forced losses can leave a timeout of minutes, which ordinary losses then keep up. The false
// alarms of the next window would have no weight for that.
void Connection::forget_steered_past(SimInstant now) {
  const LinkSteering* const steering = ends_[0].wire.steering();
  if (steering == nullptr || now < next_window_) return;
  const SimInstant window = steering->next_window(now);
  if (window == now) return;
  next_window_ = window;
  forgot_at_ = now;
  renew_timers();
}

void Connection::restart() {
  renew_timers();
  for (End& end : ends_) {
    end.next_arrival = end.timer = SimInstant::never();
    end.sending = {};
    end.receiving = {};
    end.under_way.clear();
  }
  is_recovering_ = is_silent_ = false;
}

SimInstant Connection::send_bare(std::size_t end, SimInstant now) {
  return ends_[end].wire.carry_alone(now, ends_[end].packets++, kPastQueue).arrival;
}

void Connection::silence() {
  is_silent_ = true;
  for (End& end : ends_) end.timer = SimInstant::never();
}

void Connection::write(std::size_t end, SimInstant now, std::int64_t messages, std::int64_t bytes,
                       std::optional<std::uint64_t> number) {
  End& self = ends_[end];
  Sending& it = self.sending;
  self.bytes = bytes;
  numbers_messages_ = numbers_messages_ || number.has_value();
  it.written += messages;
  if (may_send(end)) send_new(end, now, number);
}

std::size_t Connection::send_calmly(std::span<const SimInstant> sent, std::uint64_t number,
                                    SimInstant* arrivals) {
  End &sender = ends_[0], &receiver = ends_[1];
  std::size_t i = 0;
  const auto send_drawn = [&](DrawnPackets& out, DrawnPackets& back,
                              RetransmissionTimer& timeout) __attribute__((always_inline)) {
    const std::uint64_t first_back = receiver.packets - i;
    for (; i < sent.size(); ++i) {
      const SimInstant now = sent[i], arrival = out.peek(now, number + i);
      const SimInstant acknowledged = back.peek(arrival, first_back + i);
      if (acknowledged == SimInstant::never()) break;
      out.commit(now, arrival);
      back.commit(arrival, acknowledged);
      timeout.learn(acknowledged - now);
      arrivals[i] = arrival;
    }
    receiver.packets = first_back + i;
  };
  DrawnPackets out = sender.wire.drawn(), back = receiver.wire.drawn();
  RetransmissionTimer timeout = sender.timeout;
  send_drawn(out, back, timeout);
  sender.wire.drawn().commit(out.now, out.last_arrival);
  receiver.wire.drawn().commit(back.now, back.last_arrival);
  sender.timeout = timeout;
  while (i < sent.size() && sender.wire.draw_steered(sent[i], number + i)) {
    const SimInstant arrival = sender.wire.drawn().peek(sent[i], number + i);
    if (arrival == SimInstant::never() || !receiver.wire.draw_steered(arrival, receiver.packets))
      break;
    send_drawn(sender.wire.drawn(), receiver.wire.drawn(), sender.timeout);
  }
  return i;
}

void Connection::send_new(std::size_t end, SimInstant now, std::optional<std::uint64_t> number) {
  Sending& it = ends_[end].sending;
  it.newest = std::exchange(it.sent, it.written);
  it.formed = now;
  if (it.acknowledged == it.newest) it.timed = it.oldest_left = now;
  if (it.acknowledged >= it.repairs_until) arm(ends_[end], now, true);
  send(end, now, it.newest, it.sent, number);
}

// Linux joins the open segments, but not with one that the other end is known to have.
void Connection::repeat_oldest(std::size_t end, SimInstant now) {
  End& self = ends_[end];
  Sending& it = self.sending;
  const bool has_hole = it.hole_end > it.acknowledged;
  if (!has_hole) it.newest = it.acknowledged;
  if (it.gives_up == SimInstant::never())
    it.gives_up = now + self.timeout.time_for(self.law.retries);
  it.repairs_until = it.sent;
  it.timed = SimInstant::never();
  it.oldest_left = now;
  arm(self, now, false);
  send(end, now, it.acknowledged, has_hole ? it.hole_end : it.sent);
}

void Connection::arm(End& end, SimInstant now, bool for_probe) const {
  end.sending.armed = now;
  end.sending.plans_probe = for_probe;
  if (is_recovering_) end.timer = due(end);
}

SimInstant Connection::due(const End& end) {
  const Sending& it = end.sending;
  return it.plans_probe ? end.timeout.probe(it.armed, it.oldest_left, it.newest <= it.acknowledged)
                        : end.timeout.expiry(it.armed, it.timeouts);
}

// Every packet carries an acknowledgement. One without messages is nothing else.
void Connection::send(std::size_t end, SimInstant now, std::int64_t first, std::int64_t last,
                      std::optional<std::uint64_t> number) {
  End& self = ends_[end];
  Receiving& heard = self.receiving;
  heard.owes_acknowledgement = false;
  const std::int64_t bytes = skips_queue_ && !number ? kPastQueue
                             : last > first          ? self.bytes
                                                     : kAcknowledgementBytes;
  const bool is_in_sequence = number || end == 1 || !numbers_messages_;
  const std::uint64_t index = number ? *number : self.packets++;
  const auto [arrival, fate] = is_in_sequence ? self.wire.carry(now, index, bytes)
                                              : self.wire.carry_alone(now, index, bytes);
  if (arrival == SimInstant::never()) [[unlikely]]
    return lose(now, fate);
  Sending& it = self.sending;
  if (const std::int64_t through = it.beyond.add(it.through, first, last); through > it.through) {
    it.through = through;
    it.through_left = now;
    it.through_arrival = arrival;
    if (fate == Fate::held) setback_ = fate;
  }
  self.under_way.push({arrival, now, first, last, heard.read, heard.echo, heard.beyond.first});
  self.next_arrival = std::min(self.next_arrival, arrival);
}

void Connection::lose(SimInstant now, Fate fate) {
  const bool begins = !std::exchange(is_recovering_, true);
  if (begins) first_cut_ = SimInstant::never();
  if (fate == Fate::cut) first_cut_ = std::min(first_cut_, now);
  for (End& end : ends_) {
    Sending& it = end.sending;
    it.recovered_at = it.sent;
    if (it.through < it.written) setback_ = fate;
    if (begins && it.acknowledged < it.sent) end.timer = std::max(now, due(end));
  }
}

Connection::Step Connection::step() {
  const SimInstant now = next();
  forget_steered_past(now);
  if (ends_[0].next_arrival == now) return arrive(0);
  if (ends_[1].next_arrival == now) return arrive(1);
  return time_out(ends_[0].timer == now ? 0 : 1);
}

Connection::Step Connection::arrive(std::size_t from) {
  Fifo<Packet>& under_way = ends_[from].under_way;
  const Packet packet = *under_way.begin();
  under_way.drop_before(under_way.begin() + 1);
  ends_[from].next_arrival = under_way.empty() ? SimInstant::never() : under_way.begin()->arrival;
  Step step{1 - from, 0, packet.left};
  Receiving& heard = ends_[step.end].receiving;
  if (packet.end > packet.first) {
    heard.owes_acknowledgement = !is_silent_;
    // A copy that ends before the acknowledged point is answered with the old time stamp. Its
    // sender then takes the whole wait for a round trip.
    if (packet.first <= heard.read && packet.end >= heard.read) heard.echo = packet.left;
    step.messages = heard.beyond.add(heard.read, packet.first, packet.end) - heard.read;
    heard.read += step.messages;
  }
  if (!is_silent_) take_acknowledgement(step.end, packet);
  return step;
}

void Connection::take_acknowledgement(std::size_t end, const Packet& packet) {
  End& self = ends_[end];
  Sending& it = self.sending;
  const SimInstant now = packet.arrival;
  if (packet.acknowledged <= it.acknowledged) {
    // A later message got through, and its acknowledgement shows the loss.
    if (packet.hole_end <= std::max(it.acknowledged, it.hole_end)) return;
    it.hole_end = packet.hole_end;
    if (!it.has_probed && it.timeouts == 0) self.timeout.learn(now - it.formed);
    return repeat_oldest(end, now);
  }
  // An acknowledgement that is late because others were lost counts as a long round trip.
  const SimInstant left = it.timed != SimInstant::never() ? it.timed : packet.echo;
  if (left >= forgot_at_) self.timeout.learn(now - left);
  it.acknowledged = packet.acknowledged;
  it.timeouts = 0;
  it.has_probed = it.has_probed && it.acknowledged < it.sent;
  it.timed = it.gives_up = self.timer = SimInstant::never();
  it.oldest_left = it.formed;
  it.armed = now;
  if (!is_recovering_) [[likely]]
    return;
  const auto has_recovered = [](const End& one) {
    return one.sending.acknowledged >= one.sending.recovered_at;
  };
  if (has_recovered(ends_[0]) && has_recovered(ends_[1]) &&
      ends_[1 - end].sending.sent == ends_[1 - end].sending.written) {
    is_recovering_ = false;
    ends_[1 - end].timer = SimInstant::never();
  }
  if (it.acknowledged < it.repairs_until) {
    repeat_oldest(end, now);
  } else if (it.acknowledged < it.sent) {
    arm(self, now, true);
  }
  if (it.sent < it.written) send_new(end, now, std::nullopt);
}

Connection::Step Connection::time_out(std::size_t end) {
  End& self = ends_[end];
  Sending& it = self.sending;
  const SimInstant now = self.timer;
  if (!it.plans_probe) {
    if (it.timeouts++ > 0 && now >= it.gives_up) return {end, 0, now, true};
    repeat_oldest(end, now);
    return {end, 0, now};
  }
  // The probe repeats the newest segment. Only one probe may be open.
  arm(self, now, false);
  if (!std::exchange(it.has_probed, true)) {
    it.timed = SimInstant::never();
    if (it.newest <= it.acknowledged) it.oldest_left = now;
    send(end, now, std::max(it.newest, it.acknowledged), it.sent);
  }
  return {end, 0, now};
}

}  // namespace flatline::world
