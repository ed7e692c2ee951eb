// Tests that the vectorised simulator counts what judging each heartbeat by itself does, with every
// instruction set, for grids of timeouts and phi thresholds over long runs. The lowest settings err
// often, so the code that marks and counts short false alarms does most of the work.

#include <array>
#include <string>
#include <vector>

#include "core/sim/engines.hpp"
#include "random/instruction_set.hpp"
#include "support/calm_worlds.hpp"

namespace flatline::sim {
namespace {

std::vector<JudgedSetting> grid_of(Duration interval, Dice& dice) {
  const char* const phi =
      std::array{"phi_normal", "phi_exponential", "phi_logistic"}[dice.below(3)];
  const std::string window = std::array{"1", "2", "20", "100", "300"}[dice.below(5)];
  // A threshold below 0.3 has a negative factor; 20 rows have a second entry for the rows above.
  const double lowest = std::array{0.1, 0.5, 1.0, 3.0}[dice.below(4)];
  const int rows = std::array{1, 3, 9, 20}[dice.below(4)];
  const std::string floor = format_duration(dice.one_in(2) ? Duration{} : interval / 20);
  std::vector<JudgedSetting> settings;
  for (int i = 0; i < rows; ++i) {
    const std::string threshold = format_number(lowest + 0.25 * i);
    settings.push_back(
        std::string(phi) == "phi_exponential"
            ? judged(phi, {{"threshold", threshold}, {"window", window}})
            : judged(phi,
                     {{"threshold", threshold}, {"window", window}, {"min_deviation", floor}}));
    settings.push_back(
        judged("fixed_timeout", {{"timeout", format_duration(interval * (11 + 3 * i) / 10)}}));
  }
  if (dice.one_in(4)) settings.front().dead_after = interval / 3;
  return settings;
}

scenario::Scenario grid_world(Dice& dice) {
  // With the longest interval, the sums of a window do not fit into the lanes.
  const Duration interval = std::array{microseconds(50), ms(250), s(2), s(3600)}[dice.below(4)];
  const double loss = std::array{0.0, 0.005, 0.05, 0.3}[dice.below(4)];
  scenario::Scenario scenario =
      push_world(2, interval, exponential(interval / 12), loss, interval * 6'000);
  scenario.push.jitter_of = protocol::JitterOf::interval;
  scenario.push.jitter_ratio = 0.1;
  for (const std::string group : {"worker", "monitor"}) {
    if (dice.one_in(2)) continue;
    scenario.world.faults.random_stalls.push_back(
        {{scenario.world.cluster.find(group), "stall/" + group + "#0"},
         interval * 1'500,
         exponential(interval * 4)});
  }
  return scenario;
}

void compare_grids(std::uint64_t first, std::uint64_t last) {
  const random::InstructionSet picked = random::instruction_set();
  const auto sets = random::available_instruction_sets();
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    random::use_instruction_set(sets[seed % sets.size()]);
    Dice dice(seed * 15'485'863);
    scenario::Scenario scenario =
        seed % 4 == 0 ? CalmWorldMaker(seed).scenario() : grid_world(dice);
    scenario.seed = seed;
    const Sampling sampling{dice.one_in(3) ? Sampling{}.size : 256};
    const PreparedWorld world(scenario, scenario.push.interval * 10, dice.one_in(2) ? 50 : 0,
                              !dice.one_in(8), sampling);
    compare(world, grid_of(scenario.push.interval, dice));
  }
  random::use_instruction_set(picked);
}

}  // namespace

TEST_CASE("both engines give the same tallies for grids whose lowest settings err often",
          "[slow]") {
  compare_grids(1, 200);
}

TEST_CASE("both engines give the same tallies for 3000 such grids", "[exhaustive]") {
  const Seeds seeds = seeds_to_run({201, 3200});
  compare_grids(seeds.first, seeds.last);
}

}  // namespace flatline::sim
