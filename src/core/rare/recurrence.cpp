// The long-run rate, hazard and gaps of a recurring fault, from renewal theory.
#include "rare/recurrence.hpp"

#include <algorithm>
#include <utility>

#include "base/plain_math.hpp"

namespace flatline::rare {
namespace {

// The mean of f(sample in seconds), from evenly spaced quantiles. REQUIRES: f is bounded.
template <typename Function>
double mean_over(const random::Sampler& distribution, const Function& f) {
  // The error is at most the range of a monotonic f, divided by this number.
  constexpr int kQuantiles = 512;
  const Tails tails(distribution);
  double sum = 0;
  for (const Tails::Part& part : tails.parts()) {
    for (int i = 0; i < kQuantiles; ++i)
      sum += part.weight * f(Duration{part.sampler(bits_below_share((i + 0.5) / kQuantiles))});
  }
  return sum / kQuantiles;
}

// A repetition that would overlap the one before is left out.
Duration gap_to_repetition(Duration length, Duration every) {
  return length.ns == 0 ? every : Duration{(every.ns - length.ns % every.ns) % every.ns};
}

}  // namespace

Recurrence::Recurrence(world::Process of)
    : process(std::move(of)),
      size_biased_length(process.length),
      cycle_s(process.length.mean_seconds() + process.mean_gap_s),
      gaps_(process.gap),
      size_biased_gap_(process.gap) {
  using Kind = random::Sampler::Table::Kind;
  has_fixed_gaps_ = std::any_of(gaps_.parts().begin(), gaps_.parts().end(), [](const auto& part) {
    return part.sampler.table().kind == Kind::constant ||
           part.sampler.table().kind == Kind::empirical;
  });
  if (process.bursty) solve_bursty(*process.bursty);
  if (!process.at) return;
  cycle_s += mean_over(process.length, [&](Duration length) {
    return gap_to_repetition(length, process.repeat.every).seconds();
  });
}

// The states at the starts of the occurrences form a Markov chain, and this is its equilibrium.
// Busy times have fewer occurrences than their rate suggests, because none begins during another.
void Recurrence::solve_bursty(const world::Bursty& bursty) {
  const double to_busy = 1 / bursty.calm_mean.seconds(), to_calm = 1 / bursty.busy_mean.seconds();
  const double busy_rate = highest_hazard(), calm_rate = busy_rate / bursty.factor;
  // The chance that the next occurrence begins in busy times, by the state when its gap begins.
  const double all = calm_rate * busy_rate + calm_rate * to_calm + to_busy * busy_rate;
  const double from_calm = to_busy * busy_rate / all;
  const double from_busy = (calm_rate + to_busy) * busy_rate / all;
  // The same chance by the state at the start of the occurrence before.
  const auto after = [&](bool is_busy) {
    const double at_end =
        mean_over(process.length, [&](Duration length) { return busy_after(is_busy, length); });
    return from_calm + at_end * (from_busy - from_calm);
  };
  busy_at_start = after(false) / (1 - after(true) + after(false));
  const double gap_s = busy_at_start / busy_rate + (1 - busy_at_start) / calm_rate;
  busy_in_gap = busy_at_start / busy_rate / gap_s;
  cycle_s = process.length.mean_seconds() + gap_s;
}

// The hour changes slowly, so each hour has an equilibrium of its own.
double Recurrence::rate_at(SimInstant time_of_day) const {
  if (!process.diurnal) return 1 / cycle_s;
  const double hazard = highest_hazard() * world::share_of_peak(*process.diurnal, time_of_day);
  return hazard / (1 + hazard * process.length.mean_seconds());
}

double Recurrence::share_of_time(Duration left, Duration longest) const {
  const auto beyond = [&](Duration length) {
    return length > left && length <= longest ? (length - left).seconds() : 0;
  };
  return has_hazard() ? mean_over(process.length, beyond) / cycle_s : 0;
}

double Recurrence::hazard_after(Duration gap) const {
  // The hazard is density / survival, here as a difference over gap +- gap / 32. A wider step blurs
  // the hazard, and a narrower one shows the knots of the sampler's table.
  constexpr std::int64_t kSteps = 32;
  const Duration step = gap / kSteps + microseconds(1);
  const double before = gaps_.above(gap - step).share, after = gaps_.above(gap + step).share;
  return before > after ? (before - after) / (step.seconds() * (before + after)) : 0;
}

Duration Recurrence::gap_after(Duration length, SequentialDraws& draws) const {
  if (process.at) return gap_to_repetition(length, process.repeat.every);
  // As in an ordinary run, time goes on even if there is neither a gap nor a length.
  return {std::max<std::int64_t>(process.gap(draws.bits()), length.ns == 0 ? 1 : 0)};
}

Duration Recurrence::size_biased_gap(SequentialDraws& draws) const {
  if (!process.at) return size_biased_gap_.draw(draws);
  for (;;) {
    const Duration gap = gap_after({process.length(draws.bits())}, draws);
    if (draws.within(process.repeat.every) < gap) return gap;
  }
}

double Recurrence::share_of_crowded_gaps(Duration longest) const {
  constexpr std::int64_t kParts = 8;  // of which exponential gaps fill each about evenly
  // Gaps crowd if the first part holds clearly more than its eighth. Common gaps need no forcing,
  // which would take the place of steps that aim at the next heartbeat.
  constexpr double kCrowded = 0.2, kCommon = 0.4;
  if (process.at || has_varying_rate()) return 0;
  const double share = 1 - gaps_.above(longest).share;
  const bool is_crowded = 1 - gaps_.above(longest / kParts).share > kCrowded * share;
  return share < kCommon && (has_fixed_gaps_ || is_crowded) ? share : 0;
}

Duration Recurrence::gap_up_to(Duration longest, SequentialDraws& draws) const {
  return gaps_.draw(gaps_.above(nanoseconds(-1)), gaps_.above(longest), draws).time;
}

double Recurrence::busy_after(bool is_busy, Duration later) const {
  const double calm_s = process.bursty->calm_mean.seconds();
  const double busy_s = process.bursty->busy_mean.seconds();
  const double share = busy_s / (calm_s + busy_s);
  const double kept = plain_exp(-later.seconds() * (1 / calm_s + 1 / busy_s));
  return share + ((is_busy ? 1 : 0) - share) * kept;
}

}  // namespace flatline::rare
