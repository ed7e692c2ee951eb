#include "flatline/world/bottleneck.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "flatline/base/check.hpp"
#include "flatline/random/exponential_times.hpp"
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
  packets_ = std::make_unique<Packets>(std::move(cross), streams.stream(name + "/cross"), begin,
                                       rate_, packet_, room_ > 0);
  next_at_ = packets_->at(0);
}

Bottleneck::~Bottleneck() = default;
Bottleneck::Bottleneck(Bottleneck&& other) noexcept = default;
Bottleneck& Bottleneck::operator=(Bottleneck&& other) noexcept = default;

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
  const std::size_t end =
      t < packets.last() ? packets.number(packets.next_after(t)) : packets.size();
  if (end == packets.size() && loses_none(packets, work_, room_, has_lost_)) {
    take_together(end);
  } else if (packets.is_small() && room_ < Work{1} << 62) {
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

Duration Bottleneck::offer(SimInstant t, std::int64_t bytes) {
  while (next_at_ <= t && packets_->last() <= t) take_packets(t);
  if (next_at_ <= t && work_ < kLittleWork && loses_none(*packets_, work_, room_, has_lost_)) {
    // As take_together(), up to `t`. The steps wait for each other, so they are few and narrow.
    const Packets::Next next = packets_->next_after(t);
    const std::size_t end = packets_->number(next);
    const std::int64_t if_busy =
        static_cast<std::int64_t>(work_) - rate_ * (t - at_).ns +
        static_cast<std::int64_t>(end - next_) * static_cast<std::int64_t>(packet_);
    work_ = std::max({if_busy, packets_->work_at(t, next), std::int64_t{0}});
    next_ = end;
    next_at_ = packets_->at(next);
  } else {
    if (next_at_ <= t) take_packets(t);
    work_ = std::max<Work>(0, work_ - static_cast<Work>(rate_) * (t - at_).ns);
  }
  at_ = t;
  const Work with_it = work_ + static_cast<Work>(bytes) * kNsPerSecond;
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
