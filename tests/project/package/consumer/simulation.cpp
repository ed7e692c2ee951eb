// Reads a scenario, simulates it, and counts the false alarms ("mistakes") of its first detector.
#include <cstdio>

#include "flatline/scenario/scenario.hpp"
#include "flatline/sim/run.hpp"

using namespace flatline;

constexpr const char* kScenario = R"({
  "nodes": {"worker": 2, "monitor": 1},
  "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.1},
  "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
  "detectors": [{"fixed_timeout": {"timeout": "1500ms"}}],
  "duration": "1h"
})";

int refuse(const Problems& problems) {
  std::fprintf(stderr, "%s\n", text_of(problems).c_str());
  return 1;
}

int main() {
  const auto document = scenario::Document::parse(kScenario, "example");
  if (!document.ok()) return refuse(document.problems());
  const auto read = scenario::read_scenario(document.value(), "");
  if (!read.ok()) return refuse(read.problems());
  const scenario::Scenario& scenario = read.value();

  const sim::PreparedWorld world(scenario, seconds(10));  // with its warm-up
  const sim::Block all{0, 0, scenario.push.from.size()};  // replication 0, all watched nodes
  const qos::Tally tally = sim::run_events(world, {scenario.detectors.front()}, all, nullptr);
  long long mistakes = 0;
  for (const auto& batch : tally.rows.at(0).batches) mistakes += batch.mistakes;
  std::printf("%lld mistakes\n", mistakes);
}
