#include "flatline/recordings/recording.hpp"

#include "build_info.hpp"
#include "flatline/sim/record.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/trace/recording.hpp"

namespace flatline::study {

bool write_recording(const std::string& path, const sweep::World& world) {
  const scenario::Scenario& scenario = world.scenario;
  trace::RecordingHeader header;
  header.interval = scenario.push.interval;
  header.one_clock = true;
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
