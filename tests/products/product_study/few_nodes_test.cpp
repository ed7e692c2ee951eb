#include "scenario/few_nodes.hpp"

#include "product_study/load.hpp"
#include "qos/measures.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "support/catch.hpp"
#include "sweep/execute.hpp"

namespace sweep = flatline::sweep;

namespace {

// The mean time until most members know of a crash, over about 90 crashes.
double noticed_after(int members, bool of_sample) {
  const std::string text = R"({"name": "crashes", "nodes": {"agent": )" + std::to_string(members) +
                           R"(}, "link": {"delay": "1ms"}, "watch": {"memberlist": {"members":
 "agent"}}, "faults": [{"crash": {"nodes": "agent", "mean_time_between": "1h", "down": "2m"}}],
 "duration": "20m"})";
  const auto loaded = flatline::study::load_text(text, "crashes", {}, {}, {});
  sweep::World world = flatline::loading::plan_of(loaded, false).world(0);
  if (of_sample) {
    flatline::scenario::keep_few(world.scenario, 4);
    REQUIRE(world.scenario.team->members.size() == 30);
    world.scenario.replications = 40;
  }
  double mean = 0;
  const sweep::Plan plan = sweep::plan_of({world});
  const auto use = [&](std::size_t, const sweep::World& one, const flatline::qos::Tally& tally) {
    const flatline::qos::Measurer measurer(tally, flatline::sim::knowledge_of(one.scenario));
    const auto rows = sweep::judged_rows(one);
    const auto most =
        std::ranges::find(rows, flatline::State::majority, &flatline::sim::JudgedRow::state);
    const auto all =
        measurer.measure(most->tallied, one.scenario.duration, one.scenario.replications);
    mean = *all[flatline::qos::measure_index("detection_time_mean_s")].mean;
  };
  REQUIRE(sweep::execute_in_memory(std::span(&plan, 1), use, {}).outcome ==
          sweep::Outcome::finished);
  return mean;
}

}  // namespace

TEST_CASE("a sample of a large team notices crashes as the whole team does") {
  const double all = noticed_after(300, false);
  // Gossip reaches all members of a sample a little sooner.
  CHECK(noticed_after(300, true) == Approx(all).epsilon(0.05));
  // A real team of thirty has a shorter suspicion timeout than a sample of thirty.
  CHECK(noticed_after(30, false) < 0.75 * all);
}
