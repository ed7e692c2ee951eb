// Random worlds with members that act on what they find.

#include "support/teams.hpp"

#include "flatline/protocol/gossip.hpp"
#include "support/catch.hpp"
#include "support/random_worlds.hpp"

namespace flatline::sim {
namespace {

using test::Dice;

constexpr std::uint64_t kTeamWorlds = 300;

/// All trouble is over after the first half.
void trouble_first_half(scenario::Scenario& scenario, Dice& dice) {
  const Duration half = scenario.duration / 2;
  const auto somebody = [&] { return scenario.push.from[dice.below(scenario.push.from.size())]; };
  const auto instant = [&] {
    return Duration{static_cast<std::int64_t>(dice.below(static_cast<std::uint64_t>(half.ns / 2)))};
  };
  world::Faults& faults = scenario.world.faults;
  for (std::uint64_t i = dice.below(4); i > 0; --i) {
    world::ScheduledCrash crash;
    crash.node = somebody();
    crash.at = instant();
    crash.closes = dice.one_in(2);
    if (!dice.one_in(4)) crash.recover_after = dice.tenths(seconds(10), 1, 30);
    const auto is_same = [&](const auto& other) { return other.node == crash.node; };
    const auto& all = faults.scheduled_crashes;
    if (std::none_of(all.begin(), all.end(), is_same)) faults.scheduled_crashes.push_back(crash);
  }
  for (std::uint64_t i = dice.below(4); i > 0; --i)
    faults.scheduled_stalls.push_back({{somebody()}, instant(), dice.tenths(seconds(10), 1, 30)});
}

template <typename Settings>
scenario::Scenario team_of(Settings settings, Dice& dice) {
  const auto size = static_cast<std::uint32_t>(5 + dice.below(20));
  if (dice.one_in(3)) settings.phase = protocol::Phase::synchronised;
  const double loss = dice.one_in(2) ? 0.01 * static_cast<double>(dice.below(5)) : 0;
  scenario::Scenario scenario = test::team_world(settings, size, loss, minutes(8));
  world::LinkRule& link = scenario.world.default_link;
  if (dice.one_in(2)) link.delay = test::exponential(dice.tenths(milliseconds(10), 1, 30));
  if (dice.one_in(4)) link.duplicate = 0.2;
  if (dice.one_in(4)) link.order = world::Order::fifo;
  trouble_first_half(scenario, dice);
  return scenario;
}

scenario::Scenario random_team(std::uint64_t seed) {
  Dice dice(seed);
  scenario::Scenario out;
  switch (seed % 3) {
    case 0: {
      protocol::SwimSettings swim;
      // Without any help or suspicion it promises nothing: who is held dead is out.
      swim.indirect = static_cast<std::int64_t>(1 + dice.below(3));
      swim.suspicion = dice.one_in(2) ? std::nullopt : std::optional(seconds(3));
      out = team_of(swim, dice);
      break;
    }
    case 1:
      out = team_of(protocol::MemberlistSettings(), dice);
      break;
    default: {
      protocol::GossipSettings gossip;
      gossip.fan_out = static_cast<std::int64_t>(1 + dice.below(3));
      gossip.fail_after = dice.tenths(seconds(10), 20, 40);
      out = team_of(gossip, dice);
    }
  }
  out.seed = seed;
  return out;
}

/// Time for which live members held live members dead, in the last batch.
std::int64_t wrongly_dead_at_last(const qos::Tally& tally) {
  return static_cast<std::int64_t>(tally.rows[test::TeamRun::kDead].batches.back().suspected_ns);
}

}  // namespace

TEST_CASE("teams: nobody who lives is held dead for ever", "[slow]") {
  std::uint64_t found = 0;
  for (std::uint64_t seed = 1; seed <= kTeamWorlds; ++seed) {
    const scenario::Scenario scenario = random_team(seed);
    const test::TeamRun run(scenario);
    const auto batch = scenario.duration.ns / static_cast<std::int64_t>(run.tally().common.size());
    INFO("seed " << seed << ", " << scenario.team->verdicts().name << ", "
                 << scenario.push.from.size() << " members");
    // Less than one of them for the whole batch.
    CHECK(wrongly_dead_at_last(run.tally()) < batch);
    found += run.value(test::TeamRun::kDead, "crash_detection_time_mean_s") > 0 ? 1u : 0u;
  }
  CHECK(found > kTeamWorlds / 3);
}

}  // namespace flatline::sim
