#include "world/connection.hpp"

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

void Connection::restart() {
  const Duration round_trip = ends_[0].wire.median_delay() + ends_[1].wire.median_delay();
  for (End& end : ends_) {
    end.next_arrival = end.timer = SimInstant::never();
    end.sending = {};
    end.receiving = {};
    end.under_way.clear();
    end.timeout = RetransmissionTimer(end.law, round_trip);
  }
  is_recovering_ = is_silent_ = false;
}

void Connection::silence() {
  is_silent_ = true;
  for (End& end : ends_) end.timer = SimInstant::never();
}

void Connection::write(std::size_t end, SimInstant now, std::int64_t bytes,
                       std::optional<std::uint64_t> number) {
  End& self = ends_[end];
  Sending& it = self.sending;
  self.bytes = bytes;
  numbers_messages_ = numbers_messages_ || number.has_value();
  ++it.written;
  if (!may_send(end)) return;
  const std::int64_t first = std::exchange(it.sent, it.written);
  it.formed = now;
  if (it.acknowledged == first) {
    it.timed = now;
    arm(self, now);
  }
  send(end, now, first, it.sent, number);
}

void Connection::arm(End& end, SimInstant now) const {
  end.sending.armed = now;
  if (is_recovering_) end.timer = end.timeout.expiry(now, end.sending.retransmissions);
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
  if (first <= it.through && last > it.through) {
    it.through = last;
    it.through_left = now;
    it.through_arrival = arrival;
    if (fate == Fate::held) setback_ = fate;
  }
  self.under_way.push({arrival, now, first, last, heard.read, heard.echo, heard.has_hole});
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
    if (begins && it.acknowledged < it.sent)
      end.timer = std::max(now, end.timeout.expiry(it.armed, 0));
  }
}

Connection::Step Connection::step() {
  const SimInstant now = next();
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
    // A retransmission repeats all open messages, so what lies beyond a hole need not be kept.
    heard.has_hole = packet.first > heard.read;
    if (!heard.has_hole) {
      heard.echo = packet.left;
      step.messages = std::max<std::int64_t>(0, packet.end - heard.read);
      heard.read += step.messages;
    }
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
    if (!packet.tells_of_hole || it.acknowledged == it.sent || it.has_filled_hole) return;
    it.has_filled_hole = true;
    it.timed = SimInstant::never();
    return send(end, now, it.acknowledged, it.sent);
  }
  // An acknowledgement that is late because others were lost counts as a long round trip.
  self.timeout.learn(now - (it.timed != SimInstant::never() ? it.timed : packet.echo));
  it.acknowledged = packet.acknowledged;
  it.retransmissions = 0;
  it.has_filled_hole = false;
  it.timed = self.timer = SimInstant::never();
  it.armed = now;
  if (!is_recovering_) [[likely]]
    return;
  const auto has_recovered = [](const End& one) {
    return one.sending.acknowledged >= one.sending.recovered_at;
  };
  const bool sends_again = it.acknowledged < it.recovered_at || it.sent < it.written;
  if (has_recovered(ends_[0]) && has_recovered(ends_[1]) &&
      ends_[1 - end].sending.sent == ends_[1 - end].sending.written) {
    is_recovering_ = false;
    ends_[1 - end].timer = SimInstant::never();
  }
  if (it.acknowledged < it.written) arm(self, now);
  if (!sends_again) return;
  if (std::exchange(it.sent, it.written) < it.written) it.formed = now;
  send(end, now, it.acknowledged, it.sent);
}

Connection::Step Connection::time_out(std::size_t end) {
  End& self = ends_[end];
  Sending& it = self.sending;
  const SimInstant now = self.timer;
  // The tail loss probe is not one of the retries.
  if (it.retransmissions > self.law.retries) return {end, 0, now, true};
  ++it.retransmissions;
  it.timed = SimInstant::never();
  arm(self, now);
  send(end, now, it.acknowledged, it.sent);
  return {end, 0, now};
}

}  // namespace flatline::world
