#include "sim/verdicts/guard.hpp"

#include <algorithm>

namespace flatline::sim {
namespace {

Duration since_slip(const CheckGrid& grid, SimInstant t) {
  const Duration rest{(t.ns - grid.phase.ns) % grid.in_step().ns};
  return rest.ns < 0 ? rest + grid.in_step() : rest;
}

}  // namespace

SimInstant CheckGrid::from(SimInstant t) const {
  if (every.ns == 0 || t == SimInstant::never() || t == SimInstant::before_all()) return t;
  const Duration since = since_slip(*this, t);
  return t + std::min(Duration{(every.ns - since.ns % every.ns) % every.ns}, in_step() - since);
}

SimInstant CheckGrid::upto(SimInstant t) const {
  if (every.ns == 0 || t == SimInstant::never() || t == SimInstant::before_all()) return t;
  return t - Duration{since_slip(*this, t).ns % every.ns};
}

GuardedStalls::GuardedStalls(world::Timeline stalls, const detect::PauseGuard& guard,
                             const CheckGrid& checks, SimInstant last_stall)
    : stalls_(std::move(stalls)),
      guard_(guard),
      checks_(checks),
      last_stall_(last_stall),
      next_(next_stall()) {}

// The next stall, with its hold if the monitor's looks before and after it are too far apart.
std::optional<GuardedStalls::Quiet> GuardedStalls::next_stall() {
  const auto stall = stalls_.next();
  if (!stall) return std::nullopt;
  // It also looked when it woke the last time.
  const SimInstant looked = std::max(checks_.upto(stall->start), last_wake_);
  last_wake_ = stall->end;
  Quiet quiet{stall->start, stall->end};
  if (quiet.end - looked > guard_.pause) quiet.end = checks_.from(quiet.end + guard_.hold);
  return quiet;
}

void GuardedStalls::extend() {
  if (!next_) {
    ahead_.push_back({SimInstant::never(), SimInstant::never()});
    return;
  }
  Quiet joined = *next_;
  bool renewed = false;
  while ((next_ = next_stall()) && next_->start <= joined.end) {
    joined.end = std::max(joined.end, next_->end);
    renewed = true;
  }
  if (renewed && joined.end >= last_stall_) joined.end = SimInstant::never();
  ahead_.push_back(joined);
}

SimInstant GuardedStalls::defer(SimInstant t) {
  if (t == SimInstant::never()) return t;
  while (ahead_.empty() || (ahead_.back().end <= t && ahead_.back().start != SimInstant::never()))
    extend();
  const auto next = std::partition_point(ahead_.begin(), ahead_.end(),
                                         [t](const Quiet& quiet) { return quiet.end <= t; });
  return next == ahead_.end() || t < next->start ? t : next->end;
}

void GuardedStalls::forget_before(SimInstant t) {
  while (!ahead_.empty() && ahead_.front().end <= t) ahead_.pop_front();
}

}  // namespace flatline::sim
