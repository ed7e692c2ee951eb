// Lets a caller drive the event engine step by step, for the trials of a team.
#include "sim/short_run.hpp"

#include "sim/event/event_engine.hpp"

namespace flatline::sim {

struct ShortRun::Parts {
  Parts(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
        std::uint32_t number, world::Steering* steering)
      : stage(world, settings, number, steering),
        tally(stage.make_tally()),
        engine(stage, coupled(world.scenario(), {number}), stage.end, tally, Judging::together,
               nullptr) {}

  [[nodiscard]] bool has_team() const { return stage.world->scenario().team != nullptr; }

  Stage stage;
  qos::Tally tally;
  EventEngine engine;
};

ShortRun::ShortRun(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                   std::uint32_t number, world::Steering* steering)
    : parts_(std::make_unique<Parts>(world, settings, number, steering)) {}
ShortRun::~ShortRun() = default;

void ShortRun::run_until(SimInstant until) {
  parts_->engine.advance(until, nullptr, nullptr);
}

void ShortRun::crash(NodeId node, bool is_timed) {
  parts_->engine.crash_now(node, is_timed);
}

void ShortRun::restart(NodeId node) {
  parts_->engine.restart_now(node);
}

void ShortRun::skip(SimInstant at, Duration time) {
  parts_->engine.ledger().skip(at, time);
}

void ShortRun::forget_since_first_call() {
  parts_->engine.forget_since_first_call();
}

qos::Tally ShortRun::finish() {
  parts_->engine.finish();
  return std::move(parts_->tally);
}

std::optional<NodeId> ShortRun::leader() const {
  return parts_->has_team() ? parts_->engine.ledger().leader() : std::nullopt;
}

bool ShortRun::is_up(NodeId node) const {
  return !parts_->has_team() || parts_->engine.ledger().is_up(node);
}

bool ShortRun::is_settled(bool of_those_up) const {
  return !parts_->has_team() || parts_->engine.ledger().is_settled(of_those_up);
}

bool ShortRun::is_detected(NodeId node, State state) const {
  return parts_->has_team() && parts_->engine.ledger().is_detected(node, state);
}

}  // namespace flatline::sim
