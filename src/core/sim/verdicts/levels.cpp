// Records the detectors' levels of suspicion over time, for plots.
#include "sim/verdicts/levels.hpp"

#include <memory>
#include <string_view>
#include <utility>

#include "sim/event/event_engine.hpp"

namespace flatline::sim {
namespace {

// The engine asks its detectors only for deadlines. So this listener feeds the same heartbeats to
// detectors of its own, and reads their levels.
class LevelRecorder final : public Listener {
 public:
  LevelRecorder(const scenario::Scenario& scenario, const std::vector<JudgedSetting>& settings,
                SimInstant from, Duration step)
      : settings_(&settings),
        interval_(scenario.push.interval),
        step_(step),
        from_(from),
        next_(from),
        sender_(scenario.push.from[scenario.push.first_watched()]),
        monitor_(scenario.push.monitors_of(scenario.push.first_watched()).front()) {
    start_detectors();
  }

  void observed(NodeId monitored, NodeId monitor, const detect::Observation& observation,
                SimInstant at) override {
    if (monitored != sender_ || monitor != monitor_) return;
    note_until(at);
    note(at);
    for (const auto& [setting, family] : detectors_) family->observe({at.ns}, observation);
    note(at);
  }

  void node(const char* event, NodeId node, SimInstant at) override {
    if (node != monitor_ || std::string_view(event) != "crash") return;
    note_until(at);
    start_detectors();
  }

  std::vector<Level> take(SimInstant end) {
    note_until(end);
    return std::move(levels_);
  }

 private:
  void start_detectors() {
    detectors_.clear();
    for (std::size_t i = 0; i < settings_->size(); ++i) {
      const JudgedSetting& judged = (*settings_)[i];
      if (!detect::has_level(*judged.info, judged.setting)) continue;
      detectors_.emplace_back(
          i, detect::make_family(*judged.info, {&judged.setting, 1}, {interval_, nullptr, true}));
    }
  }

  void note(SimInstant at) {
    if (at < from_) return;
    for (const auto& [setting, family] : detectors_)
      levels_.push_back({at, setting, family->suspicion(0, {at.ns})});
  }

  void note_until(SimInstant end) {
    for (; next_ < end; next_ = next_ + step_) note(next_);
  }

  const std::vector<JudgedSetting>* settings_;
  Duration interval_, step_;
  SimInstant from_, next_;
  NodeId sender_, monitor_;
  std::vector<std::pair<std::size_t, std::unique_ptr<detect::Family>>> detectors_;
  std::vector<Level> levels_;
};

}  // namespace

std::vector<Level> record_levels(const PreparedWorld& world,
                                 const std::vector<JudgedSetting>& settings, SimInstant from,
                                 SimInstant to, Duration step) {
  const scenario::Scenario& scenario = world.scenario();
  Stage stage(world, settings, 0);
  qos::Tally tally = stage.make_tally();
  LevelRecorder recorder(scenario, settings, from, step);
  const std::size_t watched = scenario.push.first_watched();
  EventEngine engine(stage, coupled(scenario, {0, watched, watched + 1}), to, tally,
                     Judging::one_by_one, &recorder);
  engine.run(nullptr);
  return recorder.take(to);
}

}  // namespace flatline::sim
