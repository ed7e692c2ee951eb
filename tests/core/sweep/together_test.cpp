// Several processes that share the simulations of one question.

#include "sweep/together.hpp"

#include <map>

#include "qos/tally_bytes.hpp"
#include "support/catch.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {
namespace {

using Left = std::map<std::string, std::string>;  // what is in the folder
using Tallies = std::map<std::pair<std::size_t, std::size_t>, std::string>;

Plan planned_with(const std::string& sweep) {
  const auto document = scenario::Document::parse(R"({
    "name": "shared", "nodes": {"w": 12, "m": 1}, "duration": "5m", "replications": 3,
    "link": {"delay": {"exponential": {"mean": "50ms"}}, "loss": 0.05},
    "watch": {"push": {"from": "w", "to": "m", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}}], "sweep": )" +
                                                      sweep + "}",
                                                  "test.json");
  const auto base = scenario::read_scenario(document.value(), ".");
  return make_plan(document.value(), base.value(), ".", {}, true).value();
}

Tallies simulated(const std::vector<Plan>& plans, Together* together) {
  Tallies tallies;
  const UseTally use = [&](std::size_t plan, const World& world, const qos::Tally& tally) {
    CHECK(tallies.emplace(std::pair(plan, world.first_cell), qos::to_bytes(tally)).second);
  };
  ExecuteOptions options;
  options.engine = Engine::stream;
  options.together = together;
  if (together == nullptr) {
    execute_in_memory(plans, use, options);
    return tallies;
  }
  std::vector<Portion> worlds = all_portions(plans[0]);
  for (const Portion& more : all_portions(plans[1], 1)) worlds.push_back(more);
  CHECK(execute_together(plans, worlds, use, options).outcome == Outcome::finished);
  return tallies;
}

Together shard_at(Left& left, std::size_t number, std::size_t& written) {
  return {{number, 3},
          [&left](const std::string& name) -> std::optional<std::string> {
            const auto found = left.find(name);
            return found == left.end() ? std::nullopt : std::optional(found->second);
          },
          [&left, &written](const std::string& name, const std::string& bytes) {
            ++written;
            left[name] = bytes;
          }};
}

}  // namespace

TEST_CASE("shards that share a round get what one process gets, whatever the others left") {
  // Many small worlds, and one that is cut.
  const std::vector<Plan> plans{planned_with(R"({"loss": {"from": 0, "to": 0.3, "points": 31}})"),
                                planned_with(R"({"loss": [0.5]})")};
  const Tallies alone = simulated(plans, nullptr);
  REQUIRE(alone.size() == 32);
  Left left;
  std::size_t written = 0;
  Together first = shard_at(left, 1, written);
  CHECK(simulated(plans, &first) == alone);
  CHECK(written == 12);
  Together second = shard_at(left, 2, written);
  CHECK(simulated(plans, &second) == alone);
  CHECK(written == 12);  // all was there

  const Left whole = left;
  left.erase("round-0-piece-3");
  left["round-0-piece-5"] += "x";
  left["round-0-piece-7"].pop_back();
  Together third = shard_at(left, 3, written);
  CHECK(simulated(plans, &third) == alone);
  CHECK(written == 15);
  CHECK(left == whole);  // whoever does a piece does the same
  CHECK(third.rounds == 1);
}

}  // namespace flatline::sweep
