#include "recordings/recording.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "build_info.hpp"
#include "sim/replay/record.hpp"
#include "trace/heartbeats/recording.hpp"

namespace flatline::study {
namespace {

// Arrivals are recorded in true time, and send times by the sender's clock.
bool sends_true_time(const scenario::Scenario& scenario) {
  const NodeId sender = scenario.push.from[scenario.push.first_watched()];
  return std::ranges::none_of(scenario.world.clocks, [&](const auto& rule) {
    return std::ranges::count(rule.nodes, sender) > 0 &&
           (rule.drift_ppm.value_or(0) != 0 || rule.drift_spread_ppm.value_or(0) != 0 ||
            rule.wander_ppm.value_or(0) != 0);
  });
}

}  // namespace

bool write_recording(const std::string& path, const sweep::World& world) {
  const scenario::Scenario& scenario = world.scenario;
  trace::RecordingHeader header;
  header.interval = scenario.push.interval;
  header.one_clock = sends_true_time(scenario);
  header.notes = {"simulated by flatline " FLATLINE_VERSION " from \"" + scenario.name +
                  "\", seed " + std::to_string(scenario.seed)};
  auto writer = value_or_fail(trace::RecordingWriter::create(path, header), kInputOutput);
  const sim::PreparedWorld prepared(scenario, world.warm_up);
  const sim::BeatsTaken end = sim::record_pair(prepared, [&](const sim::BeatTaken& beat) {
    writer.add({beat.seq, {beat.sent.ns}, {beat.taken.ns}, beat.skipped, beat.waited});
  });
  value_or_fail(writer.finish({end.sent, 0}), kInputOutput);
  return end.restarted;
}

}  // namespace flatline::study
