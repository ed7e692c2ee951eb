#include "flatline/world/bottleneck.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include "flatline/base/check.hpp"
#include "random/exponential_times.hpp"
#include "world/laws.hpp"
#include "world/packets.hpp"

namespace flatline::world {
namespace {

constexpr std::int64_t kNsPerSecond = 1'000'000'000;
constexpr int kFractionBits = 10;
// Below this mean, fractions of a nanosecond leave room for the tail of the law.
constexpr double kLongestInFractions = 0x1p44;
// Less work than this fits 64 bits together with that of a small block, and so does a message.
constexpr std::int64_t kLittleWork = std::int64_t{1} << 61;

// Whether the rest of a small block surely fits. The queue never holds more than it does now and
// what the packets alone would leave.
bool loses_none(const Packets& packets, __int128 work, __int128 room, bool has_lost) {
  return packets.is_small() && (room == 0 || (!has_lost && work + packets.peak() <= room));
}

}  // namespace

CrossTraffic cross_traffic(const Queue& queue) {
  CrossTraffic cross;
  if (queue.load <= 0 || queue.bytes_per_second <= 0) return cross;
  const double mean_ns = static_cast<double>(queue.packet_bytes) /
                         (queue.load * static_cast<double>(queue.bytes_per_second)) * 1e9;
  if (mean_ns >= static_cast<double>(kLongestTime.ns)) return cross;  // never in a run
  // Whole nanoseconds would change the load of a fast link by a thousandth.
  if (mean_ns < kLongestInFractions) cross.fraction_bits = kFractionBits;
  const double scaled = mean_ns * (1 << cross.fraction_bits);
  cross.gap = random::exponential_times(Duration{std::max<std::int64_t>(1, std::llround(scaled))});
  cross.any = true;
  return cross;
}

Bottleneck::Bottleneck(const Queue& queue, CrossTraffic cross, const random::StreamFactory& streams,
                       const std::string& name, SimInstant begin)
    : rate_(queue.bytes_per_second),
      by_rate_(std::max<std::int64_t>(1, rate_)),
      room_(static_cast<Work>(queue.buffer_bytes) * kNsPerSecond),
      packet_(static_cast<Work>(queue.packet_bytes) * kNsPerSecond),
      at_(begin) {
  FLATLINE_CHECK(rate_ > 0, "a queue has a rate");
  if (!cross.any) return;
  std::unique_ptr<Packets>& own = packets_;
  own = std::make_unique<Packets>(std::move(cross), streams.stream(name + "/cross"), begin, rate_,
                                  packet_, room_ > 0);
  next_at_ = packets_->at(0);
}

Bottleneck::OwnPackets::OwnPackets() = default;
Bottleneck::OwnPackets::OwnPackets(const OwnPackets& other)
    : std::unique_ptr<Packets>(other ? std::make_unique<Packets>(*other) : nullptr) {}
Bottleneck::OwnPackets::OwnPackets(OwnPackets&& other) noexcept = default;
Bottleneck::OwnPackets& Bottleneck::OwnPackets::operator=(OwnPackets other) noexcept {
  swap(other);
  return *this;
}
Bottleneck::OwnPackets::~OwnPackets() = default;

void Bottleneck::draw_ahead() {
  if (packets_) packets_->draw_ahead();
}

// Either the queue has been busy ever since at_, or it was empty once and holds only packets now.
// REQUIRES: no packet of the block is lost up to its `end`.
void Bottleneck::take_together(std::size_t end) {
  const SimInstant last = packets_->last();
  const std::int64_t change =
      static_cast<std::int64_t>(end - next_) * static_cast<std::int64_t>(packet_) -
      rate_ * (last - at_).ns;
  work_ = std::max<Work>(work_ + change, packets_->work_left());
  at_ = last;
}

template <typename Number>
void Bottleneck::take_each(std::size_t end) {
  const auto packet = static_cast<Number>(packet_), rate = Number{rate_};
  const auto room = static_cast<Number>(room_);
  auto work = static_cast<Number>(work_);
  SimInstant last = at_;
  packets_->for_each(next_, end, [&](SimInstant at) {
    work = std::max<Number>(0, work - rate * (at - last).ns) + packet;
    last = at;
    if (work > room && room > 0) [[unlikely]] {
      work -= packet;
      has_lost_ = true;
    }
  });
  work_ = work;
  at_ = last;
}

void Bottleneck::take_packets(SimInstant t) {
  Packets& packets = *packets_;
  const std::size_t end = t < packets.last() ? packets.number(packets.seek(t)) : packets.size();
  if (end == packets.size() && loses_none(packets, work_, room_, has_lost_)) {
    take_together(end);
  } else if (packets.is_small() && std::max(room_, work_) < Work{1} << 62) {
    take_each<std::int64_t>(end);
  } else {
    take_each<Work>(end);
  }
  next_ = end;
  if (next_ == packets.size()) {
    packets.draw_next();
    next_ = 0;
    has_lost_ = false;
  }
  next_at_ = packets.at(next_);
}

// Offers messages while they come within the block of packets, and surely nothing is lost. Returns
// how many. `passing` gets the work that each finds, its own included. As in take_together(), the
// queue has been busy ever since at_ or holds only packets.
std::size_t Bottleneck::offer_quickly(std::span<const SimInstant> times, Work message,
                                      Duration* passing) {
  if (!packets_) return 0;
  const Packets& packets = *packets_;
  const Work room = room_ > 0 ? std::min<Work>(room_, kLittleWork) : kLittleWork;
  if (!loses_none(packets, work_ + message, room, has_lost_)) return 0;
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): seek() fills what is read.
  std::array<std::size_t, Packets::kSought> slots;
  const std::size_t within = packets.seek(times, slots);
  if (within == 0) return 0;
  const auto limit = static_cast<std::int64_t>(room - packets.peak() - message);
  const auto own = static_cast<std::int64_t>(message);
  auto work = static_cast<std::int64_t>(work_);
  std::int64_t spent = work + packets.lead(at_, next_);  // idle, or on other work than the packets
  std::size_t n = 0;
  for (; n < within && work <= limit; ++n) {
    const std::int64_t lead = packets.lead(times[n], packets.number(slots[n]));
    spent = std::max({spent, packets.idle_before(slots[n]), lead}) + own;
    work = spent - lead;
    passing[n].ns = work;
  }
  work_ = work;
  at_ = times[n - 1];
  next_ = packets.number(slots[n - 1]);
  next_at_ = packets.at(next_);
  return n;
}

void Bottleneck::offer_all(std::span<const SimInstant> times, std::int64_t bytes,
                           Duration* passing) {
  const Work message = static_cast<Work>(bytes) * kNsPerSecond;
  // Work becomes time in one go: the loop of offer_quickly() is too short to hide a division.
  std::size_t timed = 0;
  const auto time_until = [&, rate = rate_, by_rate = by_rate_](std::size_t end) {
    for (; timed < end; ++timed)
      passing[timed].ns = std::min(by_rate.into(passing[timed].ns + rate - 1), kLongestTime.ns);
  };
  for (std::size_t i = 0; i < times.size();) {
    while (next_at_ <= times[i] && packets_->last() <= times[i]) take_packets(times[i]);
    const std::size_t quick = offer_quickly(times.subspan(i), message, passing + i);
    i += quick;
    if (quick > 0) continue;
    time_until(i);
    passing[i] = offer_slowly(times[i], message);
    timed = ++i;
  }
  time_until(times.size());
}

Duration Bottleneck::offer(SimInstant t, std::int64_t bytes) {
  Duration passing{};
  offer_all({&t, 1}, bytes, &passing);
  return passing;
}

// REQUIRES: `t` lies within the block of packets, if there are any.
Duration Bottleneck::offer_slowly(SimInstant t, Work message) {
  if (next_at_ <= t) take_packets(t);
  work_ = std::max<Work>(0, work_ - static_cast<Work>(rate_) * (t - at_).ns);
  at_ = t;
  const Work with_it = work_ + message;
  if (room_ > 0 && with_it > room_) return kNoRoom;
  work_ = with_it;
  const Work rounded_up = work_ + rate_ - 1;
  if (rounded_up <= std::numeric_limits<std::int64_t>::max()) [[likely]] {
    return Duration{
        std::min(by_rate_.into(static_cast<std::int64_t>(rounded_up)), kLongestTime.ns)};
  }
  return Duration{static_cast<std::int64_t>(std::min<Work>(rounded_up / rate_, kLongestTime.ns))};
}

}  // namespace flatline::world
