// Who is called worse, on simulated worlds whose truth is known.
#include "evidence/compare.hpp"

#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/failure.hpp"
#include "evidence/compare_pairs.hpp"
#include "flatline/scenario/scenario.hpp"
#include "results/store.hpp"
#include "support/catch.hpp"
#include "support/temporary_folder.hpp"
#include "sweep/rows.hpp"

using namespace flatline;
using namespace flatline::study;

namespace {

using Json = nlohmann::ordered_json;

// Each lost heartbeat is a false alarm: their rate is that of the losses that follow none.
Json scenario_with(const Json& loss, const std::string& duration = "12000s") {
  return {{"name", "small"},
          {"nodes", {{"worker", 1}, {"monitor", 1}}},
          {"link", {{"delay", "10ms"}, {"loss", loss}}},
          {"watch", {{"push", {{"from", "worker"}, {"to", "monitor"}, {"interval", "1s"}}}}},
          {"detectors", Json::array({{{"fixed_timeout", {{"timeout", "1.5s"}}}}})},
          {"duration", duration}};
}

// Spells in which a third is lost: a dozen false alarms each.
const Json kBursts = {
    {"gilbert_elliott",
     {{"good_mean", "300s"}, {"bad_mean", "50s"}, {"loss_good", 0}, {"loss_bad", 0.33}}}};

sweep::Plan plan_of(Json scenario, int seed) {
  scenario["seed"] = seed;
  scenario["down_to"] = "none";  // compare tests the counts.
  const auto document = scenario::Document::parse(scenario.dump(), "test.json");
  REQUIRE(document.ok());
  const auto read = scenario::read_scenario(document.value(), ".");
  INFO((read.ok() ? std::string() : text_of(read.problems())));
  REQUIRE(read.ok());
  return sweep::make_plan(document.value(), read.value(), ".", {}, false).value();
}

Json compared(Compared a, Compared b) {
  CompareRequest request;
  request.a = std::move(a);
  request.b = std::move(b);
  request.execute.engine = sweep::Engine::stream;
  return Json::parse(compare(request).json);
}

Compared simulated(const Json& scenario, int seed) {
  return {"test.json", plan_of(scenario, seed)};
}

// As flatline run leaves them.
Compared stored(const Json& scenario, int seed, const std::string& path) {
  const sweep::Plan plan = plan_of(scenario, seed);
  const auto folder = results::ResultsFolder::open(path, plan.sha256("test"));
  REQUIRE(folder.ok());
  sweep::ExecuteOptions options;
  options.engine = sweep::Engine::stream;
  REQUIRE(sweep::execute(plan, folder.value(), options).ok());
  results::Manifest manifest;
  manifest.name = plan.base.name;
  manifest.seed = plan.base.seed;
  manifest.replications = plan.base.replications;
  manifest.duration = scenario["duration"];
  REQUIRE(folder.value().finish(sweep::stored_files(plan, folder.value()), manifest).ok());
  return {path, std::nullopt};
}

constexpr int kSeeds = 400;

// The share of seeds in which B is called worse. `other`: how far the seed of B is from that of A.
double called_worse(const Json& a, const Json& b, int other, bool in_folders) {
  int worse = 0;
  int fewest = 1 << 30;
  for (int seed = 1; seed <= kSeeds; ++seed) {
    const test::TemporaryFolder folder;
    const Json found =
        in_folders ? compared(stored(a, seed, folder / "a"), stored(b, seed + other, folder / "b"))
                   : compared(simulated(a, seed), simulated(b, seed + other));
    worse += found["worse"] ? 1 : 0;
    fewest = std::min(fewest, found["pairs"][0]["a"]["false_alarms"].get<int>());
  }
  INFO("A made " << fewest << " false alarms at least");
  return static_cast<double>(worse) / kSeeds;
}

// Worlds with a long memory, or with troubles that many nodes share.
Json lasting(int workers, const char* interval, const Json& loss, const Json& faults,
             const Json& detector) {
  return {{"name", "lasting"},
          {"nodes", {{"w", workers}, {"m", 1}}},
          {"link", {{"loss", loss}}},
          {"watch", {{"push", {{"from", "w"}, {"to", "m"}, {"interval", interval}}}}},
          {"faults", faults},
          {"detectors", Json::array({detector})}};
}

Json bursts(const char* good, const char* bad, double loss) {
  return {{"gilbert_elliott", {{"good_mean", good}, {"bad_mean", bad}, {"loss_bad", loss}}}};
}

Json stalls(const char* between, const Json& length) {
  return {{"stall", {{"nodes", "w"}, {"mean_time_between", between}, {"length", length}}}};
}

Json timeout(const char* time) {
  return {{"fixed_timeout", {{"timeout", time}}}};
}

struct Lasting {
  Json scenario;
  int hours;
};

std::vector<Lasting> lasting_worlds() {
  const Json minutes = {{"exponential", {{"mean", "1m"}}}};
  const Json phi = {{"phi_normal", {{"threshold", 8}, {"min_deviation", "100ms"}}}};
  const Json cut = {
      {"partition", {{"a", "w"}, {"b", "m"}, {"mean_time_between", "21d"}, {"length", "30m"}}}};
  return {{lasting(1, "10s", bursts("12h", "6h", 0.5), Json::array(), timeout("35s")), 48},
          {lasting(2, "10s", 0.01, Json::array({stalls("5h", minutes)}), phi), 72},
          {lasting(2, "10s", bursts("12h", "2h", 0.3), Json::array(), phi), 96},
          {lasting(5, "1m", 0, Json::array({stalls("20d", "4h")}), timeout("5m")), 720},
          {lasting(20, "2m", 0.01, Json::array({cut}), timeout("5m")), 1440}};
}

// How many pairs of each world are called different in any way, by false alarms or detection time.
int called_different(const Lasting& world, int pairs) {
  constexpr std::array<std::pair<double, double>, 4> kLengths{
      {{1, 1}, {1, 2}, {1, 0.3}, {0.5, 1.5}}};
  int different = 0;
  for (int seed = 1; seed <= pairs; ++seed) {
    const auto side = [&](double length, int its_seed) {
      Json scenario = world.scenario;
      scenario["duration"] = std::to_string(std::lround(world.hours * length * 60)) + "m";
      return simulated(scenario, its_seed);
    };
    const auto& [a, b] = kLengths[static_cast<std::size_t>(seed) % kLengths.size()];
    const Json found = compared(side(a, seed), side(b, seed + 100'000));
    const Json& pair = found["pairs"][0];
    const Json &fewer = pair["ratio"]["hi"], &sooner = pair["later_s"]["hi"];
    const double least_s = 0.01 * pair["a"]["detection_time_mean_s"].get<double>();
    different += found["worse"] || found["slower"] ||
                         (fewer.is_number() && fewer.get<double>() < 1) ||
                         (sooner.is_number() && sooner.get<double>() < -least_s)
                     ? 1
                     : 0;
  }
  return different;
}

// Of all pairs, and of those of each world, where chance plays a larger part.
void check_equal_settings(int pairs, double most_in_all, double most_in_one) {
  int all = 0, different = 0;
  for (const Lasting& world : lasting_worlds()) {
    const int here = called_different(world, pairs);
    INFO(world.scenario.dump());
    CHECK(here <= most_in_one * pairs);
    all += pairs;
    different += here;
  }
  CAPTURE(all, different);
  CHECK(different <= most_in_all * all);
}

}  // namespace

TEST_CASE("equal settings are rarely called different where troubles last or are shared") {
  check_equal_settings(24, 0.07, 0.17);
}

TEST_CASE("of a thousand pairs of equal settings at most 7 % are called different",
          "[exhaustive]") {
  check_equal_settings(200, 0.07, 0.09);
}

TEST_CASE("the same settings in the same world do not differ") {
  const Json found = compared(simulated(scenario_with(0.03), 1), simulated(scenario_with(0.03), 1));
  CHECK_FALSE(found["worse"]);
  CHECK_FALSE(found["slower"]);
  CHECK(found["pairs"][0]["ratio"]["value"] == 1);
  CHECK(found["pairs"][0]["later_s"]["value"] == 0);
}

TEST_CASE("a folder tells the same as its scenario, simulated anew") {
  const test::TemporaryFolder folder;
  const Json a = scenario_with(0.03), b = scenario_with(0.04);
  const Json now = compared(simulated(a, 1), simulated(b, 1));
  const Json then = compared(stored(a, 1, folder / "a"), stored(b, 1, folder / "b"));
  const Json mixed = compared({folder / "a", std::nullopt}, simulated(b, 1));
  for (const Json* one : {&then, &mixed}) {
    for (const char* part : {"value", "lo", "hi"}) {
      CHECK((*one)["pairs"][0]["ratio"][part].get<double>() ==
            Approx(now["pairs"][0]["ratio"][part].get<double>()).epsilon(1e-6));
    }
    CHECK((*one)["worse"] == now["worse"]);
  }
}

TEST_CASE("settings meet their like: by label, by kind, by place") {
  const auto setting = [](const std::string& kind, const std::string& label,
                          const std::string& timeout) {
    return SideSetting{
        kind, label, {{"timeout", timeout}}, {SideRow{"suspected", {}, {}, {}, 0, 0, {}}}};
  };
  Side a, b;
  a.settings = {setting("fixed_timeout", "mine", "1 s"), setting("phi_normal", "x", "2 s"),
                setting("akka", "y", "3 s"), setting("akka", "z", "3 s")};
  b.settings = {setting("cassandra", "w", "3 s"), setting("phi_normal", "v", "2 s"),
                setting("fixed_timeout", "mine", "4 s")};
  const Comparison found = comparison_of(a, b);
  REQUIRE(found.pairs.size() == 3);
  CHECK(found.pairs[0].b->label == "mine");
  CHECK(found.pairs[1].b->label == "v");
  CHECK(found.pairs[2].b->label == "w");
  REQUIRE(found.a_alone.size() == 1);
  CHECK(found.a_alone[0]->label == "z");

  // Of two sweeps, equal values meet, and the others stay alone.
  a.settings = {setting("akka", "akka", "1 s"), setting("akka", "akka", "2 s")};
  b.settings = {setting("akka", "akka", "2 s"), setting("akka", "akka", "3 s")};
  const Comparison sweeps = comparison_of(a, b);
  REQUIRE(sweeps.pairs.size() == 1);
  CHECK(sweeps.pairs[0].a->values == sweeps.pairs[0].b->values);
  CHECK(sweeps.a_alone.size() == 1);
  CHECK(sweeps.b_alone.size() == 1);
}

TEST_CASE("what a cluster acts on is judged") {
  const auto rows = [](std::initializer_list<const char*> states) {
    SideSetting setting;
    for (const char* state : states) setting.rows.push_back({state, {}, {}, {}, 0, 0, {}});
    return setting.acted_on().state;
  };
  CHECK(rows({"suspected"}) == "suspected");
  CHECK(rows({"suspected", "dead"}) == "dead");
  CHECK(rows({"suspected", "dead", "first", "majority"}) == "first");
}

TEST_CASE("many comparisons are each made surer") {
  CHECK(level_for(1) == Approx(0.95));
  CHECK(level_for(2) == Approx(0.95));
  CHECK(level_for(5) == Approx(0.98));
}

TEST_CASE("a third more false alarms are seen, and chance is not", "[exhaustive]") {
  // Alone, a lost heartbeat makes a false alarm: 0.03 * 0.97 and 0.0404 * 0.9596 of them, a third
  // more.
  const Json quiet = scenario_with(0.03), loud = scenario_with(0.0404);
  const Json bursts = scenario_with(kBursts);
  for (const bool in_folders : {false, true}) {
    INFO((in_folders ? "folders" : "scenarios"));
    CHECK(called_worse(quiet, loud, 0, in_folders) >= 0.9);
    CHECK(called_worse(quiet, loud, 1000, in_folders) >= 0.9);
    CHECK(called_worse(quiet, quiet, 1000, in_folders) <= 0.05);
    CHECK(called_worse(bursts, bursts, 1000, in_folders) <= 0.05);
  }
}
