// Compares the pause that a setting survives with documented silences, and words the result.

#include "product_study/survival.hpp"

#include <algorithm>
#include <cmath>
#include <format>

namespace flatline::study {
namespace {

std::string with_length(const systems::Silence& silence) {
  return std::format("{} ({})", silence.what, survives_text(silence.length.seconds()));
}

}  // namespace

Survival survival_of(const Tolerance& stops, const std::function<Tolerance()>& cuts,
                     bool lacks_jvm) {
  std::vector<systems::Silence> all = systems::silences();
  std::ranges::stable_sort(all, [](const auto& a, const auto& b) { return a.length < b.length; });
  const auto outlasts = [](const systems::Silence& silence, const Tolerance& tolerance) {
    const std::optional<double> survived = tolerance.survives_s();
    return survived && silence.length.seconds() > *survived;
  };
  Survival survival;
  std::optional<Tolerance> of_cuts;
  for (const systems::Silence& silence : all) {
    // A node that is cut off is silent for at least as long as one that stops.
    bool is_fatal = outlasts(silence, stops);
    if (silence.is_cut && !is_fatal) {
      if (!of_cuts) of_cuts = cuts();
      is_fatal = outlasts(silence, *of_cuts);
    }
    if (!is_fatal) survival.survived.push_back(silence);
    if (is_fatal && !survival.next) survival.next = silence;
    // `below` and `above` are shown beside the longest survived stop, so they must be stops too.
    if (silence.is_cut || survival.above || (lacks_jvm && silence.name.ends_with("-gc"))) continue;
    (is_fatal ? survival.above : survival.below) = silence;
    survival.is_close = stops.chance(silence.length.seconds()) < 0.5;
  }
  return survival;
}

std::string survival_sentence(const Survival& survival) {
  const auto& [survived, next, below, above, is_close] = survival;
  if (!below)
    return above ? std::format("That is not enough even for {}.", with_length(*above)) : "";
  if (!above)
    return std::format("That is enough even for {}.", with_length(next ? *below : survived.back()));
  return std::format("That is enough for {}, but not {}for {}.", with_length(*below),
                     is_close ? "always " : "", with_length(*above));
}

std::string survives_text(std::optional<double> survives_s) {
  constexpr std::int64_t kSecondUs = 1'000'000, kMinuteUs = 60 * kSecondUs,
                         kHourUs = 60 * kMinuteUs;
  if (!survives_s) return "any length";
  const auto us = static_cast<std::int64_t>(std::floor(*survives_s * 1e6 + 1e-3));
  if (us >= 100 * kMinuteUs) {
    const std::int64_t tens = us % kHourUs / (10 * kMinuteUs);
    return std::format("{} h", us / kHourUs) + (tens > 0 ? std::format(" {}0 min", tens) : "");
  }
  if (us >= 2 * kMinuteUs) {
    const std::int64_t tens = us >= 10 * kMinuteUs ? 0 : us % kMinuteUs / (10 * kSecondUs);
    return std::format("{} min", us / kMinuteUs) + (tens > 0 ? std::format(" {}0 s", tens) : "");
  }
  std::int64_t unit = 1;
  while (us / unit >= 100) unit *= 10;
  const std::int64_t kept = us / unit * unit;
  if (kept > 0 && kept < kSecondUs / 10)
    return std::format("{:.15g} ms", static_cast<double>(kept) / 1e3);
  return std::format("{:.15g} s", static_cast<double>(kept) / 1e6);
}

}  // namespace flatline::study
