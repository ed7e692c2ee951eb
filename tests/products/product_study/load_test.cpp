#include "product_study/load.hpp"

#include "base/failure.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::study;

namespace {

constexpr const char* kScenario =
    R"({"name": "fitted", "nodes": {"worker": 1, "monitor": 1},
        "link": {"delay": {"empirical": "delays.csv"}},
        "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
        "detectors": [{"fixed_timeout": {"timeout": "3s"}}], "duration": "1h"})";

}  // namespace

TEST_CASE("a scenario in memory draws from files in memory") {
  const std::vector<report::SideFile> files{{"delays.csv", "delay_ns\n1000000\n3000000\n"}};
  const loading::LoadedScenario loaded = load_text(kScenario, "fit", files, {{"timeout=5s"}, {}, "7"});
  CHECK(loaded.scenario.seed == 7);
  CHECK(loaded.options.read_durations("delays.csv").value().all() ==
        std::vector<std::int64_t>{1'000'000, 3'000'000});
  CHECK(plan_of(loaded, true).cells == 1);
}

TEST_CASE("a file that is neither in memory nor on disk is named") {
  try {
    load_text(kScenario, "fit", {}, {});
    CHECK(false);
  } catch (const Failure& failure) {
    CHECK(failure.code == kInvalid);
    CHECK(failure.message.find("delays.csv") != std::string::npos);
  }
}
