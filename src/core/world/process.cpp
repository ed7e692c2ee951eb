#include "world/process.hpp"

#include <algorithm>
#include <cmath>

#include "random/exponential_times.hpp"
#include "world/laws.hpp"

namespace flatline::world {
namespace {

// The mean gap at the highest rate, which is `factor` times the mean rate.
Duration at_highest(Duration mean, double factor) {
  const double ns = static_cast<double>(mean.ns) / factor;
  return Duration{std::max<std::int64_t>(1, std::llround(ns))};
}

}  // namespace

std::optional<double> Process::cycle_s() const {
  if (!at) return mean_gap_s + length.mean_seconds();
  if (repeat.every.ns == 0 || repeat.times != 0) return std::nullopt;
  // A repetition that would overlap the one before is left out.
  const double every = repeat.every.seconds();
  return every * std::max(1.0, std::ceil(length.mean_seconds() / every));
}

Process random_process(Duration mean_time_between, const Variation& variation,
                       const random::Distribution& length) {
  Process process;
  process.length = compiled(length);
  if (variation.between) {
    process.gap = compiled(*variation.between);
  } else if (variation.diurnal) {
    process.diurnal = variation.diurnal;
    process.gap =
        random::exponential_times(at_highest(mean_time_between, 1 + variation.diurnal->amplitude));
  } else if (variation.bursty) {
    const Bursty& law = *variation.bursty;
    process.bursty = law;
    process.calm = random::exponential_times(law.calm_mean);
    process.busy = random::exponential_times(law.busy_mean);
    const double calm = law.calm_mean.seconds(), busy = law.busy_mean.seconds();
    const double highest = law.factor * (calm + busy) / (calm + law.factor * busy);
    process.gap = random::exponential_times(at_highest(mean_time_between, highest));
  } else {
    process.gap = random::exponential_times(mean_time_between);
    process.is_memoryless = true;
  }
  process.mean_gap_s = variation.between ? process.gap.mean_seconds() : mean_time_between.seconds();
  return process;
}

Process scheduled_process(Duration at, const Repeat& repeat, const random::Distribution& length) {
  return scheduled_process(at, repeat, compiled(length));
}

Process scheduled_process(Duration at, const Repeat& repeat, const random::Sampler& length) {
  Process process;
  process.at = at;
  process.repeat = repeat;
  process.length = length;
  return process;
}

Process process_of(const Strikes& strikes, const random::Distribution& length) {
  return strikes.at ? scheduled_process(*strikes.at, strikes.repeat, length)
                    : random_process(strikes.mean_time_between, strikes.variation, length);
}

IntervalSource source_of(const Process& process, const Origin& origin, const std::string& stream) {
  const auto draws = [&](const char* purpose) { return origin.streams.stream(stream + purpose); };
  const random::Stream lengths = draws("/length");
  if (process.at) {
    return {Periodic{{process.at->ns}, process.repeat}, process.length, lengths, process.on_wake};
  }
  const Renewal renewal{origin.begin, process.gap, draws("/gap")};
  if (!process.diurnal && !process.bursty) {
    return {renewal.begin, renewal.gap, process.length, renewal.gaps, lengths, process.on_wake};
  }
  Varying varying{renewal,      draws("/thinning"), process.diurnal,   process.bursty,
                  process.calm, process.busy,       draws("/sojourns")};
  return {std::move(varying), process.length, lengths, process.on_wake};
}

}  // namespace flatline::world
