#include "world/clock.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"
#include "world/normal.hpp"

namespace flatline::world {
namespace {

// Rates are in 1e-15 s per second: a walk of a thousandth of a ppm an hour still makes whole steps.
constexpr std::int64_t kOne = 1'000'000'000'000'000;
constexpr double kPpm = 1e9;
// However far the rate wanders, a clock goes on.
constexpr double kFastest = 5e14;
// So many pieces are made at a time, and walked through before a search pays.
constexpr std::size_t kFewPieces = 8;

// Rounds as std::llround() does, without a call.
std::int64_t rate_of(double rate) {
  const double bounded = std::clamp(rate, -kFastest, kFastest);
  const auto whole = static_cast<std::int64_t>(bounded);
  return whole + static_cast<std::int64_t>(2 * (bounded - static_cast<double>(whole)));
}

}  // namespace

std::vector<ClockLaw> clock_laws(const Model& model) {
  std::vector<ClockLaw> laws(model.clocks.empty() ? 0 : model.cluster.size());
  for (const ClockRule& rule : model.clocks) {
    for (const NodeId node : rule.nodes) {
      ClockLaw& law = laws[node.value];
      if (rule.drift_ppm) law.drift_ppm = *rule.drift_ppm;
      if (rule.drift_spread_ppm) law.drift_spread_ppm = *rule.drift_spread_ppm;
      if (rule.wander_ppm) law.wander_ppm = *rule.wander_ppm;
      if (rule.granularity) law.granularity = *rule.granularity;
    }
  }
  return laws;
}

Clock::Clock(const ClockLaw& law, const random::StreamFactory& streams, const std::string& name,
             Timeline steps, SimInstant begin, SimInstant end)
    : perfect_(law.drift_ppm == 0 && law.drift_spread_ppm == 0 && law.wander_ppm == 0 &&
               law.granularity.ns == 0 && steps.empty()),
      is_set_(!steps.empty()),
      granularity_(law.granularity.ns),
      wander_draws_(streams.stream("clock/" + name + "/wander")),
      steps_(std::move(steps)),
      end_(end) {
  FLATLINE_CHECK(begin.ns <= 0, "a clock starts at zero or before");
  Piece first;
  first.from = begin;
  first.monotonic = begin.ns;
  double ppm = law.drift_ppm;
  if (law.drift_spread_ppm != 0) {
    ppm += law.drift_spread_ppm * normal_from(streams.stream("clock/" + name + "/drift").bits(0));
  }
  first.rate = rate_of(ppm * kPpm);
  await_step(first);
  pieces_.push_back(first);
  if (law.wander_ppm != 0) {
    wander_ = law.wander_ppm * kPpm * std::sqrt(kWanderStep.seconds() / 3600);
    next_wander_ = begin + kWanderStep;
  }
  first_until_ = until(0);
}

Pace Clock::Piece::shown() const {
  return {fraction, rate, kOne};
}

Pace Clock::Piece::wait() const {
  const std::int64_t slope = kOne + rate;
  return {slope - 1 - fraction, -rate, slope};
}

void Clock::await_step(Piece& piece) {
  const std::optional<Interval> step = steps_.next();
  piece.next_step = step ? std::max(piece.from, step->start) : SimInstant::never();
  if (piece.next_step > end_) piece.next_step = SimInstant::never();
  if (step) next_step_by_ = step->by;
}

// When piece i ends; never() if it goes on for ever.
SimInstant Clock::until(std::size_t i) const {
  if (i + 1 < pieces_.size()) return pieces_[i + 1].from;
  const SimInstant change = std::min(pieces_.back().next_step, next_wander_);
  return change > end_ ? SimInstant::never() : change;
}

// The next piece, unless the last goes on for ever.
[[gnu::flatten]] bool Clock::extend() {
  const SimInstant from = until(pieces_.size() - 1);
  if (from == SimInstant::never()) return false;
  const Piece& last = pieces_.back();
  const Pace::Quotient shown = last.shown()((from - last.from).ns);
  const std::int64_t monotonic = last.monotonic + static_cast<std::int64_t>(shown.whole);
  if (is_set_) tops_.push(monotonic + last.forward - last.back);
  std::int64_t rate = last.rate;
  if (next_wander_ <= from) {
    rate = rate_of(static_cast<double>(rate) +
                   wander_ * normal_from(wander_draws_.bits(wander_index_++)));
    next_wander_ += kWanderStep;
  }
  // It is written in place: a copy would wait for each of its parts.
  Piece& next = pieces_.emplace_back();
  const Piece& before = pieces_[pieces_.size() - 2];
  next = {from, monotonic, shown.rest, rate, before.forward, before.back, before.next_step};
  if (next.next_step <= from) {
    (next_step_by_.ns > 0 ? next.forward : next.back) += std::abs(next_step_by_.ns);
    await_step(next);
  }
  return true;
}

// The last piece that has begun, or the first if none has. The piece after it is made, too. Mostly
// it lies a few pieces after the piece `near`.
template <typename Begun>
std::size_t Clock::last_piece(std::size_t near, Begun begun) {
  while (begun(pieces_.back())) {
    if (!extend()) return pieces_.size() - 1;
    // In a row, the draws for several pieces overlap in the processor.
    for (std::size_t i = 1; i < kFewPieces && wander_ != 0; ++i) extend();
  }
  const Piece* next = pieces_.data() + first_ + 1;
  const Piece* const end = pieces_.data() + pieces_.size();
  if (near >= first_ && begun(pieces_[near])) {
    next = pieces_.data() + near + 1;
    for (std::size_t i = 0; i < kFewPieces; ++i, ++next) {
      if (!begun(*next)) return near + i;
    }
  }
  return static_cast<std::size_t>(std::partition_point(next, end, begun) - pieces_.data()) - 1;
}

void Clock::find_present(SimInstant t) {
  const std::size_t i = last_piece(present_.piece, [t](const Piece& p) { return p.from <= t; });
  const Piece& piece = pieces_[i];
  present_ = {piece.from,    until(i), piece.next_step, piece.monotonic, piece.forward,
              piece.shown(), i};
}

// False if the first piece begins with so much.
bool Clock::find_target(std::int64_t reading) {
  if (reading <= pieces_[first_].monotonic) return false;
  const std::size_t i =
      last_piece(target_.piece, [reading](const Piece& p) { return p.monotonic < reading; });
  const Piece& piece = pieces_[i];
  const std::int64_t top = i + 1 < pieces_.size() ? pieces_[i + 1].monotonic : INT64_MAX;
  target_ = {piece.monotonic, top, piece.from, piece.wait(), i};
  return true;
}

// when() for a wall clock that is set.
SimInstant Clock::wall_reaches(std::int64_t reading, SimInstant since) {
  const Present& now = present(since);
  const SimInstant unless_set = std::max(since, reaches(reading - now.forward));
  return unless_set < now.next_step ? unless_set : across_steps(reading, since);
}

// The same if it is set before the timer fires.
SimInstant Clock::across_steps(std::int64_t reading, SimInstant since) {
  std::size_t i = present(since).piece;
  const std::int64_t height = reading - pieces_[i].back;
  // It may lie far ahead, and is asked for again and again: no walk through what is known.
  for (;; ++i) {
    i = first_ + tops_.first_reaching(height, i - first_);
    const bool last = i + 1 == pieces_.size() && !extend();
    const Piece& piece = pieces_[i];
    const std::int64_t rest = height - (piece.monotonic + piece.forward - piece.back);
    // The first instant from the piece's start on, were it the last.
    const __int128 wait = rest > 0 ? piece.wait()(rest).whole : 0;
    const __int128 at = std::max<__int128>(piece.from.ns + wait, since.ns);
    if (at < until(i).ns) return {static_cast<std::int64_t>(at)};
    if (last) return SimInstant::never();
  }
}

std::optional<SimInstant> Clock::step_in(SimInstant from, SimInstant to) {
  if (!is_set_) return std::nullopt;
  const SimInstant step = present(from).next_step;
  return step <= to && step != SimInstant::never() ? std::optional(step) : std::nullopt;
}

void Clock::drop_before(SimInstant t) {
  const std::size_t keep = present(t).piece;
  if (is_set_) tops_.drop(keep - first_);
  first_ = keep;
  first_until_ = present_.until;
  // The others move up seldom enough that it costs little for each.
  if (2 * first_ < pieces_.size()) return;
  pieces_.erase(pieces_.begin(), pieces_.begin() + static_cast<std::ptrdiff_t>(first_));
  present_.piece = 0;
  target_.piece -= std::min(target_.piece, first_);
  first_ = 0;
}

}  // namespace flatline::world
