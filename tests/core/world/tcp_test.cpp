// A reliable transport: what is lost comes late, in order, or with the connection is lost.

#include <map>
#include <memory>

#include "core/world/kit.hpp"
#include "support/catch.hpp"
#include "world/wire.hpp"

namespace flatline::world {
namespace {

const random::StreamFactory kTcpStreams(61, 0);

LinkRule tcp(Duration delay, double loss = 0) {
  LinkRule rule;
  rule.delay = kit::constant(delay);
  rule.loss = Loss{loss, std::nullopt};
  rule.transport = Transport::tcp;
  return rule;
}

SimInstant at_ms(std::int64_t ms) {
  return {milliseconds(ms).ns};
}

Conditions cut(std::int64_t from_ms, std::int64_t to_ms) {
  Conditions out;
  out.partitions = kit::fixed({{at_ms(from_ms), at_ms(to_ms)}});
  return out;
}

// Conditions whose acknowledgements take a link of this rule.
Conditions with_way_back(const LinkRule& rule, Conditions back, Timeline crashes = {},
                         Conditions out = {}) {
  out.return_path = std::make_shared<ReturnPath>(
      ReturnPath{{kit::law_of(rule), "link/b/0/a/0", std::move(back)}, std::move(crashes)});
  return out;
}

// Linux's timers fire late by up to an eighth, and by a tick of 4 ms at least.
bool is_on_timer(Duration waited, double exact_s) {
  return waited.seconds() > exact_s && waited.seconds() <= exact_s * 1.13 + 0.004;
}

}  // namespace

// k retransmissions with probability p^k (1 - p), after 2^(k - 1) timeouts: 5 standard errors of a
// count.
TEST_CASE("a lost message comes after 1, 2, 4 ... timeouts, as often as the loss says") {
  constexpr double kLoss = .3, kTimeout = .22;
  constexpr int kN = 100'000;
  // So far apart that none waits for another: a connection gives up after 16 minutes.
  Link link = kit::link_of(tcp(milliseconds(10), kLoss), kTcpStreams);
  std::map<int, int> counts;
  for (std::int64_t i = 0; i < kN; ++i) {
    const SimInstant at{i * seconds(2000).ns};
    const Passage passage = link.transmit(at, static_cast<std::uint64_t>(i), 100);
    REQUIRE(passage.fate == Fate::delivered);
    REQUIRE(passage.arrival == at + passage.waited + milliseconds(10));
    REQUIRE(passage.held_up_by == (passage.waited.ns > 0 ? Fate::lost : Fate::delivered));
    int k = passage.waited.ns > 0 ? 1 : 0;
    while (k > 0 && k < 9 && !is_on_timer(passage.waited, kTimeout * (1 << (k - 1)))) ++k;
    ++counts[k];
  }
  for (int k = 0; k < 9; ++k) {
    const double p = std::pow(kLoss, k) * (1 - kLoss);
    INFO(k << " retransmissions");
    CHECK(std::abs(counts[k] - kN * p) < 5 * std::sqrt(kN * p));
  }
  // Beyond: .3^9, 2 of them.
  CHECK(counts[9] < 10);
}

TEST_CASE("the first timeout lies a margin above the round trip") {
  for (const std::int64_t delay_ms : {1, 150, 400}) {
    Link link = kit::link_of(tcp(milliseconds(delay_ms)), kTcpStreams, cut(0, 1));
    CHECK(is_on_timer(link.transmit({0}, 0, 1).waited, .2 + .002 * static_cast<double>(delay_ms)));
  }
}

TEST_CASE("the timeout follows a round trip that changes") {
  Conditions conditions = cut(100'000, 100'001);
  conditions.shifts.emplace_back(IntervalSource({{at_ms(10'000), at_ms(200'000)}}),
                                 kit::sampler(kit::constant(milliseconds(500))),
                                 kTcpStreams.stream("extra"));
  Link link = kit::link_of(tcp(milliseconds(10)), kTcpStreams, std::move(conditions));
  for (std::int64_t s = 0; s < 100; ++s) link.transmit(at_ms(1000 * s), std::uint64_t(s), 1);
  CHECK(is_on_timer(link.transmit(at_ms(100'000), 100, 1).waited, .719));
}

TEST_CASE("timeouts double up to the longest") {
  LinkRule rule = tcp(milliseconds(10));
  rule.tcp = Tcp{milliseconds(980), seconds(3), 15};
  Link link = kit::link_of(rule, kTcpStreams, cut(0, 9500));
  // Transmissions at 0, 1, 2, 4, 7, 10 s.
  CHECK(is_on_timer(link.transmit({0}, 0, 1).waited, 10));
}

TEST_CASE("a message cut off comes with the first transmission after the partition") {
  // From 1000 ms on: transmissions after 0.22, 0.44, 0.88, 1.76, 3.52 s.
  for (const auto& [end, waited] : std::vector<std::pair<std::int64_t, double>>{
           {1001, .22}, {1220, .22}, {1230, .44}, {2700, 1.76}, {3000, 3.52}}) {
    Link link = kit::link_of(tcp(milliseconds(10)), kTcpStreams, cut(900, end));
    const Passage passage = link.transmit(at_ms(1000), 0, 1);
    CHECK(passage.fate == Fate::delivered);
    CHECK(passage.held_up_by == Fate::cut);
    CHECK(is_on_timer(passage.waited, waited));
    const Passage next = link.transmit(at_ms(1000) + nanoseconds(1), 1, 1);
    CHECK(next.arrival.ns >= passage.arrival.ns);
    CHECK(next.held_up_by == Fate::cut);
  }
}

TEST_CASE("messages wait for the acknowledgement from the second retry on, and go together") {
  Link link = kit::link_of(tcp(milliseconds(10)), kTcpStreams, cut(1000, 3500));
  CHECK(link.transmit(at_ms(0), 0, 1).held_up_by == Fate::delivered);
  const Passage first = link.transmit(at_ms(1000), 1, 1);
  CHECK(is_on_timer(first.waited, 3.52));
  for (std::int64_t s = 2; s <= 4; ++s) {
    const Passage behind = link.transmit(at_ms(1000 * s), static_cast<std::uint64_t>(s), 1);
    CHECK(behind.arrival == first.arrival + milliseconds(20));
    CHECK(behind.held_up_by == Fate::cut);
  }
  const Passage after = link.transmit(at_ms(5000), 5, 1);
  CHECK(after.arrival == at_ms(5010));
  CHECK(after.held_up_by == Fate::delivered);
}

TEST_CASE("a later message shows a loss sooner than the timer") {
  Link link = kit::link_of(tcp(milliseconds(10)), kTcpStreams, cut(1000, 1001));
  for (std::int64_t i = 0; i < 20; ++i) link.transmit(at_ms(50 * i), std::uint64_t(i), 1);
  // The next message leaves after 50 ms, and its acknowledgement is back after 70 ms.
  CHECK(link.transmit(at_ms(1000), 20, 1).arrival == at_ms(1080));
  CHECK(link.transmit(at_ms(1050), 21, 1).arrival == at_ms(1080));
  CHECK(link.transmit(at_ms(1100), 22, 1).arrival == at_ms(1110));
}

TEST_CASE("lost acknowledgements silence a sender whose messages would arrive") {
  const LinkRule rule = tcp(milliseconds(10));
  Link link = kit::link_of(rule, kTcpStreams, with_way_back(rule, cut(1000, 11'000)));
  link.transmit(at_ms(0), 0, 1);
  CHECK(link.transmit(at_ms(1000), 1, 1).arrival == at_ms(1010));
  // The first retry after the cut comes 64 timeouts after that message.
  const Passage blocked = link.transmit(at_ms(2000), 2, 1);
  CHECK(is_on_timer(blocked.arrival - at_ms(1000), 64 * .22));
  CHECK(blocked.held_up_by == Fate::cut);
}

TEST_CASE("a host that crashes sends nothing again") {
  const LinkRule rule = tcp(milliseconds(10));
  Link link = kit::link_of(
      rule, kTcpStreams,
      with_way_back(rule, {}, kit::fixed({{at_ms(1100), at_ms(1150)}}), cut(1000, 1001)));
  CHECK(link.transmit(at_ms(1000), 0, 1).fate == Fate::cut);
  const Passage anew = link.transmit(at_ms(1150), 1, 1);
  CHECK(anew.arrival == at_ms(1160));
  CHECK(anew.held_up_by == Fate::delivered);
}

TEST_CASE("a connection that is reset loses what was sent before, and nothing sent after") {
  LinkRule rule = tcp(milliseconds(10));
  rule.tcp = Tcp{milliseconds(200), seconds(120), 0};
  // Transmissions at 1000, 1224, 1448; reset at 1920, when the last has timed out.
  Link link = kit::link_of(rule, kTcpStreams, cut(1000, 1500));
  CHECK(link.transmit(at_ms(0), 0, 1).fate == Fate::delivered);
  CHECK(link.transmit(at_ms(1000), 1, 1).fate == Fate::cut);
  CHECK(link.transmit(at_ms(1450), 2, 1).fate == Fate::cut);
  CHECK(link.transmit(at_ms(1850), 3, 1).fate == Fate::cut);
  const Passage anew = link.transmit(at_ms(1950), 4, 1);
  CHECK(anew.held_up_by == Fate::delivered);
  CHECK(anew.arrival == at_ms(1960));
}

// A probe and one retry are always made, so a message is lost for good with probability p^3: .125,
// every 1000 s, so that connections are apart. 5 standard errors of 20000.
TEST_CASE("a message is given up as often as all its transmissions are lost") {
  LinkRule rule = tcp(milliseconds(10), .5);
  rule.tcp = Tcp{milliseconds(200), seconds(120), 0};
  Link link = kit::link_of(rule, kTcpStreams);
  double lost = 0;
  for (std::int64_t i = 0; i < 20'000; ++i) {
    const Passage passage = link.transmit({i * seconds(1000).ns}, static_cast<std::uint64_t>(i), 1);
    lost += passage.fate == Fate::lost ? 1 : 0;
  }
  CHECK(std::abs(lost / 20'000 - .125) < 5 * std::sqrt(.125 * .875 / 20'000));
}

// Five retries stand for 12.6 s from the first, which leaves after 1 s. Then come 2, 4, 8 and 16 s.
TEST_CASE("retries are a time, so a long path gets fewer") {
  LinkRule rule = tcp(milliseconds(150));
  rule.tcp = Tcp{milliseconds(200), seconds(120), 5};
  CHECK(is_on_timer(kit::link_of(rule, kTcpStreams, cut(0, 7000)).transmit({0}, 0, 1).waited, 8));
  CHECK(kit::link_of(rule, kTcpStreams, cut(0, 10'000)).transmit({0}, 0, 1).fate == Fate::cut);
}

// The acknowledgements of a filled hole are cut off for 10 s. Later, a second cut of 1 s shows the
// timeout: it is seconds long only if there was a hole.
TEST_CASE("copies of a filled hole make the timeout grow") {
  const auto wait_at_second_cut = [](std::int64_t first_cut_ms) {
    const LinkRule rule = tcp(milliseconds(10));
    Conditions out;
    out.partitions = kit::fixed(
        {{at_ms(first_cut_ms), at_ms(first_cut_ms + 1)}, {at_ms(30'000), at_ms(31'000)}});
    Link link =
        kit::link_of(rule, kTcpStreams, with_way_back(rule, cut(1125, 11'000), {}, std::move(out)));
    for (std::int64_t i = 0; i < 13; ++i) link.transmit(at_ms(100 * i), std::uint64_t(i), 1);
    return link.transmit(at_ms(30'000), 13, 1).waited;
  };
  CHECK(wait_at_second_cut(1050) < seconds(2));
  CHECK(wait_at_second_cut(1000) > seconds(2));
}

TEST_CASE("retransmissions meet the burst state of their own time") {
  // Good for 60 s, bad for 30 s, all lost while bad; known to the nanosecond.
  LinkRule rule = tcp(milliseconds(10));
  GilbertElliott bursts;
  bursts.laws = GilbertElliott::Laws{kit::constant(seconds(60)), kit::constant(seconds(30))};
  rule.loss = Loss{0, bursts};
  Link link = kit::link_of(rule, kTcpStreams);
  const auto is_bad = [](SimInstant t) { return t.ns % seconds(90).ns >= seconds(60).ns; };
  SimInstant last{0};
  for (std::int64_t ms = 0; ms < 900'000; ms += 700) {
    const Passage passage = link.transmit(at_ms(ms), static_cast<std::uint64_t>(ms), 1);
    REQUIRE(passage.arrival >= last);
    REQUIRE(!is_bad(at_ms(ms) + passage.waited));
    if (is_bad(at_ms(ms))) REQUIRE(passage.held_up_by == Fate::lost);
    // Before a burst, the connection has recovered from the last one.
    if (ms % 90'000 / 1000 == 59) REQUIRE(passage.waited.ns == 0);
    last = passage.arrival;
  }
}

TEST_CASE("what does not fit a queue is sent again") {
  LinkRule rule = tcp(milliseconds(10));
  rule.queue = Queue{1000, 100, 0, 1500, ""};
  Link link = kit::link_of(rule, kTcpStreams);
  CHECK(link.transmit({0}, 0, 100).arrival == at_ms(110));
  const Passage again = link.transmit(at_ms(60), 1, 100);
  CHECK(again.held_up_by == Fate::lost);
  // The next message, which is expected after 60 ms, shows the loss a round trip later.
  CHECK(again.waited == milliseconds(180));
  CHECK(again.arrival == at_ms(350));
}

}  // namespace flatline::world
