// Senders that share a queue see each other: what is written down of some of them is what all
// together do to them.

#include <algorithm>
#include <string>

#include "sim/replay/record.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

namespace flatline::sim {
namespace {

using namespace test;

const Duration kQueueWarmUp = s(5);

// 40 heartbeats of 200 bytes a second share 10 kB/s.
scenario::Scenario busy_uplink() {
  auto scenario = push_world(40, s(1), random::Distribution::constant(ms(1)), 0, s(60));
  scenario.push.bytes = 134;
  scenario.push.jitter_of = protocol::JitterOf::interval;
  scenario.push.jitter_ratio = 0.3;
  world::Queue queue;
  queue.bytes_per_second = 10'000;
  queue.shared = "uplink";
  scenario.world.default_link.queue = queue;
  return scenario;
}

std::vector<std::string> timeline_of(const scenario::Scenario& scenario, std::size_t senders,
                                     std::size_t shown) {
  const PreparedWorld world(scenario, kQueueWarmUp);
  std::vector<std::string> out;
  for (const TimelineEntry& e :
       record_timeline(world, {judged("fixed_timeout", {{"timeout", "1.2s"}})}, {0, 0, senders},
                       scenario.duration, 1'000'000)) {
    const auto end = scenario.push.from.begin() + static_cast<std::ptrdiff_t>(shown);
    if (std::find(scenario.push.from.begin(), end, e.monitored) != end)
      out.push_back(std::to_string(e.at.ns) + " " + std::to_string(e.monitored.value) + e.event);
  }
  return out;
}

}  // namespace

TEST_CASE("a timeline of some senders of a shared queue is that of all, the others left out") {
  const auto scenario = busy_uplink();
  const auto some = timeline_of(scenario, 3, scenario.push.from.size());
  CHECK(some.size() > 300);
  CHECK(some == timeline_of(scenario, scenario.push.from.size(), 3));
}

TEST_CASE("a recorded pair of a shared queue waits for the other senders") {
  const auto scenario = busy_uplink();
  const PreparedWorld world(scenario, kQueueWarmUp);
  std::vector<std::int64_t> recorded, arrived;
  Duration longest{};
  record_pair(world, [&](const BeatTaken& beat) {
    longest = std::max(longest, beat.taken - beat.sent);
    if (beat.taken.ns >= kQueueWarmUp.ns) recorded.push_back(beat.taken.ns - kQueueWarmUp.ns);
  });
  // Alone it takes 20 ms to get through, and 1 ms on the way.
  CHECK(longest > ms(60));
  for (const TimelineEntry& e : record_timeline(world, {}, {0, 0, 1}, scenario.duration, 100'000)) {
    if (std::string(e.event) == "arrive") arrived.push_back(e.at.ns);
  }
  CHECK(recorded == arrived);
}

}  // namespace flatline::sim
