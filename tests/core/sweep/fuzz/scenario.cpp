// Scenario files: read, planned and, if that is quickly done, simulated.

#include "flatline/scenario/scenario.hpp"

#include <cstring>

#include "core/sweep/fuzz/scenario_mutator.hpp"
#include "scenario/troubles.hpp"
#include "support/fuzz.hpp"
#include "sweep/execute.hpp"
#include "sweep/plan.hpp"
#include "sweep/rows.hpp"

using namespace flatline;
using namespace flatline::fuzz;

namespace {

constexpr std::size_t kMostCombinations = 64;
constexpr double kMostJudgements = 2000;
constexpr std::size_t kMostNodes = 12;
constexpr Duration kLongestRun = minutes(2);

// Files that a scenario names: there are always the same two.
scenario::ReadOptions with_files() {
  scenario::ReadOptions options;
  options.read_durations = [](const std::string&) -> Result<random::RecordedTimes> {
    return random::RecordedTimes({1'000'000, 3'000'000});
  };
  options.read_matrix = [](const std::string&, const std::string&) -> Result<scenario::Matrix> {
    return scenario::Matrix{{0, 80'000'000}, {81'000'000, 0}};
  };
  return options;
}

std::size_t combinations(const scenario::Scenario& scenario) {
  std::size_t out = 1;
  for (const scenario::Axis& axis : scenario.sweep.axes)
    out *= std::min(axis.values.size(), 2 * kMostCombinations);
  return out;
}

// Every engine gives the same rows.
void check_run(const sweep::Plan& plan) {
  std::string first;
  for (const auto engine :
       {sweep::Engine::reference, sweep::suitable_engine(plan)}) {
    std::string rows;
    const auto use = [&](std::size_t, const sweep::World& world, const qos::Tally& tally) {
      rows += results::write_csv(sweep::cells_table(plan, world, tally));
    };
    sweep::ExecuteOptions options;
    options.engine = engine;
    sweep::execute_in_memory({&plan, 1}, use, options);
    if (first.empty()) first = rows;
    expect(rows == first, "the engines agree", first + "\n" + rows);
  }
}

void check_plan(const scenario::Document& document, const scenario::Scenario& scenario,
                const scenario::ReadOptions& options) {
  const auto plan = sweep::make_plan(document, scenario, "folder", options, true);
  if (!plan) return expect_words(plan.problems());
  expect(plan.value().cells > 0 && !plan.value().worlds.empty(), "a plan has cells");
  const sweep::World world = plan.value().world(plan.value().worlds.size() - 1);
  expect(world.cells.size() == plan.value().worlds.back().cells, "a plan knows its worlds");
  // What a world takes grows with its time and replications, even if hardly anything is sent.
  const bool is_small = scenario.world.cluster.size() <= kMostNodes && scenario.replications <= 3 &&
                        world.scenario.duration + world.warm_up <= kLongestRun;
  if (is_small &&
      sweep::planned_heartbeats(plan.value()) * static_cast<double>(plan.value().cells) <=
          kMostJudgements)
    check_run(plan.value());
}

bool is_valid(const std::string& text) {
  const auto document = scenario::Document::parse(text, "");
  return document.ok() && scenario::read_scenario(document.value(), "", with_files()).ok();
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto document = scenario::Document::parse(fuzz::text_of(data, size), "s.json");
  if (!document) {
    expect_place(document.problems(), "s.json");
    return 0;
  }
  const scenario::ReadOptions options = with_files();
  const auto scenario = scenario::read_scenario(document.value(), "folder", options);
  if (!scenario) {
    expect_place(scenario.problems(), "s.json");
    return 0;
  }
  const std::string resolved = resolved_json(scenario.value());
  const auto again = scenario::Document::parse(resolved, "resolved");
  expect(again.ok(), "a resolved scenario is JSON", resolved);
  const auto same = scenario::read_scenario(again.value(), "", options);
  expect(same.ok(), "a resolved scenario can be read", resolved);
  expect(resolved_json(same.value()) == resolved, "resolving twice changes nothing", resolved);
  const auto troubles = scenario::troubles(document.value(), "folder", options);
  if (!troubles) expect_words(troubles.problems());
  if (combinations(scenario.value()) <= kMostCombinations)
    check_plan(document.value(), scenario.value(), options);
  return 0;
}

// NOLINTNEXTLINE: the name is libFuzzer's.
extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t most, unsigned seed) {
  const auto root = scenario::parse_node(fuzz::text_of(data, size), "");
  if (!root || root.value().kind != scenario::Kind::object || seed % 16 == 0)
    return LLVMFuzzerMutate(data, size, most);
  fuzz::ScenarioMutator mutator(seed);
  std::string text;
  // Most changes are refused, and what is refused is never simulated.
  for (int tries = seed % 16 == 1 ? 1 : 12; tries > 0; --tries) {
    scenario::Node changed = root.value();
    mutator.change(changed);
    text = scenario::json_of(changed);
    if (text.size() <= most && is_valid(text)) break;
  }
  if (text.size() > most) return LLVMFuzzerMutate(data, size, most);
  std::memcpy(data, text.data(), text.size());
  return text.size();
}
