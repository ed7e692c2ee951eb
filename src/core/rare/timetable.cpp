#include "rare/timetable.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "rare/groups.hpp"
#include "rare/tails.hpp"
#include "rare/teams/team_estimate.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

struct Slot {
  Duration at{}, every{};
  Duration length{};  // Hardly any occurrence lasts longer.
  bool is_crash = false;
};

std::vector<Slot> slots_of(const world::Faults& faults) {
  constexpr double kHardlyEver = 1e-4;
  std::vector<Slot> out;
  out.reserve(faults.scheduled_crashes.size());
  for (const world::ScheduledCrash& crash : faults.scheduled_crashes)
    out.push_back({.at = crash.at,
                   .every = crash.repeat.every,
                   .length = crash.recover_after.value_or(Duration{}) + crash.slow_start,
                   .is_crash = true});
  for (const auto& fault : list_of(faults)) {
    if (!fault.at || fault.kind == world::FaultKind::crash) continue;
    Slot& slot = out.emplace_back(Slot{.at = *fault.at, .every = fault.repeat->every});
    if (fault.set_length != nullptr) slot.length = *fault.set_length;
    if (fault.length == nullptr) continue;
    const random::Sampler lengths = random::compile(*fault.length).value();
    const Tails::Tail tail = Tails(lengths).with_share(kHardlyEver);
    slot.length = tail.share > kHardlyEver ? Duration{lengths.max_ns()} : tail.above;
  }
  return out;
}

// Whether `next` never begins during `last`, or within `gap` after it.
bool keeps_away(const Slot& next, const Slot& last, Duration gap) {
  const std::int64_t step = std::gcd(last.every.ns, next.every.ns);
  return Duration{((next.at - last.at).ns % step + step) % step} > last.length + gap;
}

}  // namespace

std::optional<Duration> common_period(std::span<const Duration> periods) {
  constexpr std::int64_t kMostTurns = 64;  // A week, a month and a year need 42.
  const Duration longest = std::ranges::max(periods);
  for (std::int64_t turns = 1; turns <= kMostTurns && longest < kLongestTime * 4 / turns; ++turns) {
    const Duration common = longest * turns;
    if (std::ranges::all_of(periods, [&](Duration one) { return common.ns % one.ns == 0; }))
      return common;
  }
  return std::nullopt;
}

bool can_keep_timetable(const scenario::Scenario& recurring) {
  const std::vector<Slot> slots = slots_of(recurring.world.faults);
  if (slots.empty()) return true;
  if (!is_coupled(recurring)) {
    std::vector<Duration> periods;
    for (const Slot& slot : slots) {
      // A repetition that would overlap the last one is left out, which no timetable shows.
      if (slot.length >= slot.every) return false;
      periods.push_back(slot.every);
    }
    return common_period(periods).has_value();
  }
  constexpr std::int64_t kIntervalsToRecover = 100;
  const Duration gap = recurring.push.interval * kIntervalsToRecover +
                       world::longest_backoff(recurring.world) + time_of(lingering_s(recurring));
  return std::ranges::all_of(slots, [&](const Slot& next) {
    return std::ranges::all_of(slots, [&](const Slot& last) {
      const bool are_one = next.is_crash && last.is_crash && next.every == last.every;
      return &next == &last || are_one || keeps_away(next, last, gap);
    });
  });
}

}  // namespace flatline::rare
