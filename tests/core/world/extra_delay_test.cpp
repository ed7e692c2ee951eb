// Delays that come from the time of sending: changed routes, backlogs.

#include "flatline/world/extra_delay.hpp"

#include "core/world/kit.hpp"
#include "support/catch.hpp"

namespace flatline::world {
namespace {

const random::StreamFactory kExtraStreams(31, 0);

}  // namespace

TEST_CASE("a changed route adds one level to all messages of a change, and another to the next") {
  Model model;
  model.cluster = Cluster({{"a", 1}, {"b", 1}, {"c", 1}});
  RouteChange change;
  change.sides = {{{0}}, {{1}}, Direction::a_to_b};
  change.stream = "route/a|b#0";
  change.strikes.at = seconds(10);
  // Each lasts up to the next: they touch, and are two all the same.
  change.strikes.repeat = {seconds(5), 3};
  change.strikes.length = kit::constant(seconds(5));
  change.extra = kit::exponential(milliseconds(20));
  model.faults.route_changes = {change};
  const Truth truth(model, kExtraStreams, {});
  CHECK(truth.route_shifts({1}, {0}).empty());
  CHECK(truth.route_shifts({0}, {2}).empty());
  LinkRule rule;
  rule.delay = kit::constant(milliseconds(7));
  Conditions conditions;
  conditions.shifts = truth.route_shifts({0}, {1});
  REQUIRE(conditions.shifts.size() == 1);
  Link link = kit::link_of(rule, kExtraStreams, conditions);
  const random::Sampler extra = kit::sampler(change.extra);
  const random::Stream draws = kExtraStreams.stream("route/a|b#0/extra");
  for (std::int64_t ms = 0; ms < 40'000; ms += 250) {
    const SimInstant at{milliseconds(ms).ns};
    std::int64_t level = 0;
    if (ms >= 10'000 && ms < 25'000) {
      level = extra(draws.bits(static_cast<std::uint64_t>((ms - 10'000) / 5000)));
    }
    REQUIRE((link.transmit(at, static_cast<std::uint64_t>(ms), 100).arrival - at).ns ==
            milliseconds(7).ns + level);
  }
}

TEST_CASE("what is sent during a hold-up leaves at its end and then takes its own delay") {
  Model model;
  model.cluster = Cluster({{"a", 1}, {"b", 1}, {"c", 1}});
  // [10, 14) and [12, 16) overlap, [16, 17) touches them: all is held until 17 s.
  for (const auto& [at, length] : {std::pair{10, 4}, {12, 4}, {16, 1}, {30, 1}}) {
    HoldUp hold_up{{{{0}}, {{1}}, Direction::a_to_b}, "hold_up/a>b#" + std::to_string(at), {}};
    hold_up.strikes.at = seconds(at);
    hold_up.strikes.length = kit::constant(seconds(length));
    model.faults.hold_ups.push_back(hold_up);
  }
  const Truth truth(model, kExtraStreams, {});
  CHECK(truth.hold_ups({1}, {0}).empty());
  CHECK(truth.hold_ups({0}, {2}).empty());
  LinkRule rule;
  rule.delay = kit::exponential(milliseconds(300));
  rule.loss = Loss{.2, std::nullopt};
  rule.duplicate = .5;
  Conditions conditions;
  conditions.hold_ups = truth.hold_ups({0}, {1});
  Link held = kit::link_of(rule, kExtraStreams, conditions),
       free = kit::link_of(rule, kExtraStreams);
  int copies = 0;
  for (std::int64_t ms = 0; ms < 40'000; ms += 50) {
    const SimInstant at{milliseconds(ms).ns};
    const bool first = ms >= 10'000 && ms < 17'000, second = ms >= 30'000 && ms < 31'000;
    const Duration wait = milliseconds(first ? 17'000 - ms : second ? 31'000 - ms : 0);
    const Passage late = held.transmit(at, static_cast<std::uint64_t>(ms), 100);
    const Passage plain = free.transmit(at, static_cast<std::uint64_t>(ms), 100);
    REQUIRE(late.fate == plain.fate);
    if (late.fate != Fate::delivered) continue;
    REQUIRE(late.arrival == plain.arrival + wait);
    REQUIRE(late.held_up_by == (wait.ns > 0 ? Fate::held : Fate::delivered));
    REQUIRE(late.duplicate.has_value() == plain.duplicate.has_value());
    if (!late.duplicate) continue;
    REQUIRE(*late.duplicate == *plain.duplicate + wait);
    ++copies;
  }
  CHECK(copies > 200);
}

TEST_CASE("a connection sends again during a hold-up and is held up then") {
  LinkRule rule;
  rule.delay = kit::constant(milliseconds(10));
  rule.transport = Transport::tcp;
  Conditions conditions;
  conditions.partitions = kit::fixed({{{0}, {milliseconds(100).ns}}});
  conditions.hold_ups = kit::fixed({{{milliseconds(150).ns}, {milliseconds(500).ns}}});
  Link link = kit::link_of(rule, kExtraStreams, conditions);
  // Cut at 50, sent again at 272, on its way from 500 on.
  const Passage cut = link.transmit({milliseconds(50).ns}, 0, 1);
  CHECK(cut.arrival.ns == milliseconds(510).ns);
  CHECK(cut.held_up_by == Fate::cut);
  const Passage held = link.transmit({milliseconds(400).ns}, 1, 1);
  CHECK(held.arrival.ns == milliseconds(510).ns);
  CHECK(held.held_up_by == Fate::held);
  CHECK(link.transmit({milliseconds(525).ns}, 2, 1).held_up_by == Fate::delivered);
}

TEST_CASE("a backlog is a triangle: it grows, is worked off, and grows again from what is left") {
  const auto overloads = [] {
    return kit::fixed({{{1000}, {2000}}, {{4000}, {4500}}, {{20'000}, {20'001}}});
  };
  // Up by 2 per ns, down by 1/2: 2000 at 2000, 1000 at 4000, 2000 at 4500, nothing from 8500 on.
  const auto truth = [](std::int64_t t) -> std::int64_t {
    if (t < 1000) return 0;
    if (t <= 2000) return 2 * (t - 1000);
    if (t <= 4000) return 2000 - (t - 2000) / 2;
    if (t <= 4500) return 1000 + 2 * (t - 4000);
    if (t <= 8500) return 2000 - (t - 4500) / 2;
    if (t <= 20'000) return 0;
    return t == 20'001 ? 2 : t == 20'002 || t == 20'003 ? 2 - (t - 20'001) / 2 : 1;
  };
  for (const std::int64_t step : {1, 7, 499, 2500}) {
    Backlog backlog(overloads(), 2, .5);
    std::int64_t wrong = 0;
    for (std::int64_t t = 0; t <= 20'002; t += step) wrong += backlog.at({t}).ns != truth(t);
    INFO("asked every " << step << " ns");
    CHECK(wrong == 0);
  }
}

TEST_CASE("a backlog does not depend on when it is asked about, and lets nobody overtake") {
  const random::Stream gaps = kExtraStreams.stream("gaps"),
                       lengths = kExtraStreams.stream("lengths"),
                       asked = kExtraStreams.stream("asked");
  const auto overloads = [&] {
    std::vector<IntervalSource> sources;
    sources.emplace_back(SimInstant{0}, kit::sampler(kit::exponential(seconds(30))),
                         kit::sampler(kit::exponential(seconds(5))), gaps, lengths, OnWake::send);
    return Timeline(std::move(sources));
  };
  Backlog often(overloads(), .37, .21), seldom(overloads(), .37, .21);
  SimInstant t{0};
  std::int64_t last = 0;
  int busy = 0;
  for (std::uint64_t i = 0; i < 20'000; ++i) {
    t += Duration{static_cast<std::int64_t>(uniform_below(asked.bits(i), 1'000'000'000))};
    const Duration now = often.at(t);
    REQUIRE((t + now).ns >= last);
    last = (t + now).ns;
    busy += now.ns > 0 ? 1 : 0;
    if (i % 17 == 0) REQUIRE(seldom.at(t) == now);
  }
  CHECK(busy > 2000);
  CHECK(busy < 18'000);
}

TEST_CASE("a message is held up by the overload of its sender and of its receiver") {
  Model model;
  model.cluster = Cluster({{"a", 1}, {"b", 1}, {"c", 1}});
  for (const std::uint32_t node : {0u, 1u}) {
    Overload overload;
    overload.target = {{{node}}, "overload/" + std::to_string(node), {}};
    overload.strikes.at = seconds(10);
    overload.strikes.length = kit::constant(seconds(4));
    overload.growth = node == 0 ? 1 : .5;
    model.faults.overloads.push_back(overload);
  }
  const Truth truth(model, kExtraStreams, {});
  const auto at_12 = [&](NodeId from, NodeId to) {
    std::int64_t sum = 0;
    for (Backlog& backlog : truth.backlogs(from, to)) sum += backlog.at({seconds(12).ns}).ns;
    return sum;
  };
  CHECK(at_12({0}, {1}) == seconds(3).ns);
  CHECK(at_12({1}, {0}) == seconds(3).ns);
  CHECK(at_12({0}, {2}) == seconds(2).ns);
  CHECK(at_12({2}, {1}) == seconds(1).ns);
  CHECK(truth.overloads({0}).next()->end.ns == seconds(14).ns);
  CHECK(kit::walk(truth.overloads({2})).empty());
}

}  // namespace flatline::world
