// Tests that sending a batch ("run") of messages over a simulated link with extra features, such as
// a queue, gives the same result as sending each by itself, with every instruction set.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/world/kit.hpp"
#include "flatline/world/divisor.hpp"
#include "flatline/world/link.hpp"
#include "random/instruction_set.hpp"
#include "support/catch.hpp"
#include "world/correlated_draws.hpp"

namespace flatline::world {
namespace {

class Choices {
 public:
  explicit Choices(std::uint64_t seed) : streams(seed, 0), draws_(streams.stream("choices")) {}
  std::uint64_t bits() { return draws_.bits(drawn_++); }
  std::int64_t below(std::int64_t n) {
    return static_cast<std::int64_t>(uniform_below(bits(), static_cast<std::uint64_t>(n)));
  }
  std::int64_t of_any_size() { return static_cast<std::int64_t>(bits() >> (1 + below(63))); }
  bool one_in(std::int64_t n) { return below(n) == 0; }
  template <typename Value>
  Value of(std::initializer_list<Value> values) {
    return values.begin()[uniform_below(bits(), values.size())];
  }

  const random::StreamFactory streams;

 private:
  random::Stream draws_;
  std::uint64_t drawn_ = 0;
};

template <typename Check>
void with_each_instruction_set(Check check) {
  const random::InstructionSet before = random::instruction_set();
  for (const random::InstructionSet set : random::available_instruction_sets()) {
    INFO(random::name_of(set));
    random::use_instruction_set(set);
    check();
  }
  random::use_instruction_set(before);
}

random::Distribution some_record(Choices& choose, std::int64_t size, std::int64_t zero_but_one_in) {
  random::Distribution record;
  record.family = random::Family::empirical;
  for (std::int64_t i = 0; i < size; ++i)
    record.values.push_back(choose.one_in(zero_but_one_in) ? choose.below(400'000'000) : 0);
  return record;
}

LinkLaw some_law(Choices& choose) {
  LinkRule rule;
  rule.delay = kit::exponential(choose.of({nanoseconds(1), milliseconds(30), seconds(2)}));
  rule.loss = Loss{choose.of({0.0, .02, .3, .9}), std::nullopt};
  if (choose.one_in(3)) {
    const Duration bad = choose.of({milliseconds(3), seconds(2)});
    rule.loss->bursts = GilbertElliott{bad * 5, bad, .05, choose.of({.7, 1.0})};
  }
  if (choose.one_in(3)) rule.order = Order::fifo;
  if (choose.one_in(3)) rule.duplicate = choose.of({.01, .5, 1.0});
  if (choose.one_in(3)) {
    rule.correlation_time = choose.of({microseconds(200), milliseconds(500), hours(1)});
  } else if (choose.one_in(2)) {
    const auto size = choose.of<std::int64_t>({1, 7, 500});
    rule.stretches = Stretches{choose.of({milliseconds(30), seconds(10)}),
                               choose.of({nanoseconds(1), milliseconds(100), seconds(3)})};
    const bool is_recorded = !choose.one_in(4);
    if (is_recorded) rule.delay = some_record(choose, size, 1);
    if (!is_recorded || choose.one_in(2))
      rule.stretches->sender_stalls = some_record(choose, size, 5);
    if (choose.one_in(2)) rule.stretches->monitor_stalls = some_record(choose, size, 5);
  }
  if (choose.one_in(3)) {
    rule.queue = Queue{choose.of({1000, 20'001}), choose.of({0, 3000, 12'000}),
                       choose.of({0.0, .6}), choose.of({70, 700}), ""};
  }
  if (choose.one_in(3)) {
    rule.transport = Transport::tcp;
    rule.tcp = Tcp{milliseconds(200), seconds(2), choose.of({0, 2, 15})};
  }
  LinkLaw law = kit::law_of(rule);
  if (choose.one_in(2)) law.shift = milliseconds(30);
  return law;
}

Conditions some_conditions(Choices& choose, SimInstant begin) {
  const auto source = [&](const std::string& name, Duration gap, Duration length) {
    return IntervalSource(begin, kit::sampler(kit::exponential(gap)),
                          kit::sampler(kit::exponential(length)), choose.streams.stream(name),
                          choose.streams.stream(name + "/length"), OnWake::send);
  };
  Conditions conditions;
  for (const std::string route : {"route 1", "route 2"}) {
    if (!choose.one_in(3)) continue;
    conditions.shifts.emplace_back(source(route, seconds(5), seconds(3)),
                                   kit::sampler(kit::exponential(milliseconds(80))),
                                   choose.streams.stream(route + "/level"));
  }
  if (choose.one_in(3))
    conditions.backlogs.emplace_back(Timeline({source("load", seconds(9), seconds(1))}), 1.5, .5);
  if (choose.one_in(3)) conditions.partitions = Timeline({source("cut", seconds(20), seconds(1))});
  if (choose.one_in(3)) conditions.hold_ups = Timeline({source("hold", seconds(20), seconds(1))});
  return conditions;
}

// Every 100 ms: exactly, or on average and with ties.
std::vector<SimInstant> some_sends(Choices& choose, SimInstant begin) {
  const bool is_regular = choose.one_in(3);
  std::vector<SimInstant> sent{begin};
  while (sent.size() < 900) {
    const std::int64_t drawn = choose.one_in(9) ? 0 : choose.below(200'000'000);
    sent.push_back(sent.back() + (is_regular ? milliseconds(100) : Duration{drawn}));
  }
  return sent;
}

// The result of a run, as one Passage for each message.
std::vector<Passage> passages_of_run(Link& link, std::span<const SimInstant> sent,
                                     std::uint64_t first) {
  std::vector<SimInstant> arrival(sent.size());
  Incidents incidents{{{}}, {0}, {{}}};
  link.transmit_run(sent, first, kit::kBytes, arrival, incidents);
  std::vector<Passage> passages(sent.size());
  for (std::size_t i = 0; i < sent.size(); ++i) {
    if (arrival[i] == SimInstant::never()) passages[i].fate = Fate::lost;
    if (arrival[i] != SimInstant::never()) passages[i].arrival = arrival[i];
  }
  for (const Incidents::Copy& copy : incidents.copies)
    passages.at(copy.message).duplicate = copy.arrival;
  for (const std::size_t late : incidents.late) passages.at(late).held_up_by = Fate::lost;
  return passages;
}

struct MetInRuns {
  std::int64_t messages = 0, lost = 0, copies = 0, late = 0;
};

void compare_link(std::uint64_t seed, MetInRuns& met) {
  Choices choose(seed);
  const SimInstant begin{-20'000'000'000};
  const LinkLaw law = some_law(choose);
  const Conditions conditions = some_conditions(choose, begin);
  const std::vector<SimInstant> sent = some_sends(choose, begin);
  Link link(law, choose.streams, "link/a/0/b/0", conditions, begin);
  Link single(law, choose.streams, "link/a/0/b/0", conditions, begin);
  for (std::size_t i = 0; i < sent.size();) {
    const auto next = sent.begin() + static_cast<std::ptrdiff_t>(i);
    const auto end = std::lower_bound(next, sent.end(), link.next_interruption(*next));
    const auto n = static_cast<std::size_t>(
        std::min<std::int64_t>(end - next, choose.below(choose.of({4, 600}))));
    const std::vector<Passage> passages = n > 0 ? passages_of_run(link, {next, n}, i)
                                                : std::vector{link.transmit(*next, i, kit::kBytes)};
    for (const Passage& passage : passages) {
      const Passage expected = single.transmit(sent[i], i, kit::kBytes);
      if (passage.fate != expected.fate || passage.arrival != expected.arrival ||
          passage.duplicate != expected.duplicate || passage.held_up_by != expected.held_up_by)
        FAIL("seed " << seed << ", message " << i);
      ++i;
      if (n == 0) continue;
      ++met.messages;
      met.lost += passage.fate == Fate::lost;
      met.copies += passage.duplicate.has_value();
      met.late += passage.held_up_by == Fate::lost;
    }
  }
}

// A queue that takes each packet by itself.
class ObviousQueue {
 public:
  ObviousQueue(const Queue& law, const random::Stream& draws)
      : law_(law), cross_(cross_traffic(law)), draws_(draws), next_(cross_.gap(draws.bits(0))) {}

  std::optional<Duration> pass(SimInstant t, std::int64_t bytes) {
    for (; next_ >> cross_.fraction_bits <= t.ns; next_ += cross_.gap(draws_.bits(++packets)))
      lost_packets += !take(next_ >> cross_.fraction_bits, law_.packet_bytes);
    if (!take(t.ns, bytes)) return std::nullopt;
    const __int128 ns = (work_ + law_.bytes_per_second - 1) / law_.bytes_per_second;
    return Duration{static_cast<std::int64_t>(std::min<__int128>(ns, kLongestTime.ns))};
  }
  std::uint64_t packets = 0;
  std::int64_t lost_packets = 0;

 private:
  bool take(__int128 at, __int128 bytes) {
    constexpr __int128 kScale = 1'000'000'000;
    work_ = std::max<__int128>(0, work_ - (at - at_) * law_.bytes_per_second);
    at_ = at;
    if (law_.buffer_bytes > 0 && work_ + bytes * kScale > law_.buffer_bytes * kScale) return false;
    work_ += bytes * kScale;
    return true;
  }

  Queue law_;
  CrossTraffic cross_;
  random::Stream draws_;
  __int128 next_, at_ = 0, work_ = 0;
};

// Returns how many packets were lost.
std::int64_t compare_queue(std::uint64_t seed) {
  Choices choose(seed);
  Queue law;
  law.bytes_per_second = choose.of<std::int64_t>({1, 123'457, 1'250'000'000, 400'000'000'000});
  law.load = choose.of({.001, .2, .5, .97});
  law.packet_bytes = choose.of({1, 1500, 1500, 65'000});
  law.buffer_bytes = law.packet_bytes * choose.of({0, 0, 1, 3, 6, 12, 5'000'000}) + choose.below(2);
  Bottleneck queue(law, cross_traffic(law), choose.streams, "q", {0});
  ObviousQueue obvious(law, choose.streams.stream("q/cross"));
  const double gap_ns = 1e9 * static_cast<double>(law.packet_bytes) /
                        (law.load * static_cast<double>(law.bytes_per_second));
  const double apart = std::min(2 + gap_ns * choose.of({.5, 30.0, 900.0}), 1e15);
  const std::int64_t bytes = choose.of<std::int64_t>({0, 100, law.packet_bytes});
  SimInstant t{};
  for (int i = 0; i < 300 && obvious.packets < 20'000; ++i) {
    if (i == 5 && choose.one_in(2)) queue.draw_ahead();
    t += Duration{choose.below(static_cast<std::int64_t>(apart))};
    if (queue.pass(t, bytes) != obvious.pass(t, bytes)) FAIL("seed " << seed << ", message " << i);
  }
  return obvious.lost_packets;
}

}  // namespace

TEST_CASE("runs on links with anything extra give what single messages give", "[slow]") {
  with_each_instruction_set([] {
    MetInRuns met;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) compare_link(seed, met);
    CHECK(met.messages > 300'000);
    CHECK(met.lost > 10'000);
    CHECK(met.copies > 10'000);
    CHECK(met.late > 10'000);
  });
}

TEST_CASE("a queue that takes packets together gives what it would give packet by packet",
          "[slow]") {
  with_each_instruction_set([] {
    std::int64_t lost_packets = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) lost_packets += compare_queue(seed);
    CHECK(lost_packets > 10'000);
  });
}

// Compares the draws, not the delays: a delay depends on the top bits of its draw, so a wrong last
// bit would show only once in a million.
TEST_CASE("correlated draws of a run have all the bits of single ones") {
  with_each_instruction_set([] {
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      Choices choose(seed);
      const Duration tau{std::int64_t{1} << choose.below(50)};
      // Gaps so long that the weight of the old score underflows to 0.
      const std::int64_t longest = 1 + std::min(tau.ns, hours(1).ns) * choose.of({1, 40, 900});
      CorrelatedDraws together(tau), single(tau);
      std::vector<SimInstant> sent;
      std::vector<std::uint64_t> bits, expected;
      for (SimInstant t{}; sent.size() < 200; t += Duration{choose.below(longest)}) {
        sent.push_back(t);
        // Some scores lie beyond the table of the tail.
        bits.push_back(seed % 4 == 0 ? choose.bits() >> 54 : choose.bits());
        expected.push_back(single.next(t, bits.back()));
      }
      together.next_run(sent, bits);
      REQUIRE(bits == expected);
    }
  });
}

TEST_CASE("a divisor divides exactly") {
  Choices choose(1);
  for (int i = 0; i < 100'000; ++i) {
    const std::int64_t by = std::max<std::int64_t>(1, choose.of_any_size());
    const std::int64_t any = i % 8 == 0 ? INT64_MAX : choose.of_any_size();
    for (const std::int64_t n :
         {any, any - any % by, std::max<std::int64_t>(0, any - any % by - 1)}) {
      if (Divisor(by).into(n) != n / by) FAIL(n << " / " << by);
    }
  }
}

}  // namespace flatline::world
