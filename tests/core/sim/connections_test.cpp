// Tests that the stream and event simulators agree over TCP, for pushed heartbeats and for pings.

#include "core/sim/engines.hpp"
#include "detect/ping_counter.hpp"
#include "support/troubled_worlds.hpp"

namespace flatline::sim {
namespace {

// A world in which everything goes wrong, and whose retransmissions come within a few intervals.
scenario::Scenario connected_world(std::uint64_t seed) {
  Dice dice(seed * 104'729);
  scenario::Scenario scenario = nasty_world(seed);
  if (dice.one_in(2)) add_trouble(scenario, seed);
  world::LinkRule& link = scenario.world.default_link;
  link.transport = world::Transport::tcp;
  link.tcp = world::Tcp{dice.tenths(scenario.push.interval, 1, 20), scenario.push.interval * 30,
                        static_cast<std::int64_t>(dice.below(8))};
  if (dice.one_in(2)) {
    link.stretches.reset();
    link.delay = exponential(dice.tenths(scenario.push.interval, 1, 3));
    link.loss->probability = 0.01 * static_cast<double>(dice.below(6));
    scenario.duration = scenario.push.interval * 400;
  }
  return scenario;
}

JudgedSetting counter(const protocol::PushSettings& push, Duration wait, std::int64_t fall,
                      std::int64_t rise) {
  const bool waits = push.asks->after_reply;
  JudgedSetting out{&detect::ping_counter(fall, rise)};
  out.setting =
      detect::read_setting(
          *out.info, {{"interval", format_duration(push.interval + (waits ? wait : Duration{}))},
                      {"timeout", format_duration(waits ? Duration{} : wait)},
                      {"fall", std::to_string(fall)},
                      {"rise", std::to_string(rise)}})
          .value();
  return out;
}

void compare_pushes(std::uint64_t first, std::uint64_t last) {
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    tell_progress(seed);
    const scenario::Scenario scenario = connected_world(seed);
    compare(scenario, some_detectors(scenario.push.interval, seed));
  }
}

void compare_pings(std::uint64_t first, std::uint64_t last) {
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    tell_progress(seed);
    Dice dice(seed);
    scenario::Scenario scenario = connected_world(seed);
    protocol::PushSettings& push = scenario.push;
    push.timers_first = false;
    push.asks = protocol::Asking{push.interval, dice.one_in(2), 0, dice.one_in(2), true};
    std::vector<JudgedSetting> settings = some_detectors(push.interval, seed);
    for (std::int64_t halves = 1; halves <= 6; ++halves)
      settings.push_back(counter(push, push.interval * halves / 2, 1, 1));
    settings.push_back(counter(push, push.interval, 3, 2));
    compare(scenario, settings);
  }
}

}  // namespace

TEST_CASE("both engines give the same tallies for heartbeats over tcp", "[slow]") {
  compare_pushes(1, 80);
}

TEST_CASE("both engines give the same tallies for pings over tcp", "[slow]") {
  compare_pings(1, 80);
}

TEST_CASE("both engines give the same tallies in many worlds over tcp", "[exhaustive]") {
  compare_pushes(81, kManyWorlds);
  compare_pings(81, kManyWorlds);
}

}  // namespace flatline::sim
