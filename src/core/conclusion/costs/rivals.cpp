#include "conclusion/costs/rivals.hpp"

#include <algorithm>
#include <cmath>

#include "conclusion/choice/choosing.hpp"
#include "conclusion/grid/grid_roles.hpp"

namespace flatline::conclusion {

std::optional<MeasuredSetting> least_loss_as_given(const Decision& c) {
  constexpr double kNotablyLess = 0.97, kNotablyMore = 1.03;
  if (!c.choice.is_by_costs) return std::nullopt;
  const LostTime& own = c.chosen()->lost;
  std::optional<MeasuredSetting> out;
  for (const MeasuredSetting& one : settings_of(c.grid)) {
    if (one.lost.with_headroom > kNotablyMore * own.with_headroom &&
        one.lost.all() < (out ? out->lost.all() : kNotablyLess * own.all()))
      out = one;
  }
  return out;
}

bool may_lose_less_unlisted(const Decision& c) {
  constexpr double kWorthSaving = 0.3;
  if (!c.choice.is_by_costs || c.is_searched() || (c.choice.settings == 1 && !c.current))
    return false;
  const MeasuredSetting& own = *c.chosen();
  double sooner = 0, later = HUGE_VAL;  // what crashes cost its neighbours
  for (const MeasuredSetting& one : settings_on_line(c.grid, *c.choice.best)) {
    const double lost = one.lost.to_crashes;
    if (lost < own.lost.to_crashes) sooner = std::max(sooner, lost);
    if (lost > own.lost.to_crashes) later = std::min(later, lost);
  }
  // A shorter wait can only save on crashes, and a longer one on false alarms.
  const double to_alarms = std::fmax(own.lost.with_headroom, own.lost.all()) - own.lost.to_crashes;
  return std::max(own.lost.to_crashes - sooner, std::min(to_alarms, later - own.lost.to_crashes)) >
         kWorthSaving * own.lost.all();
}

std::optional<MeasuredSetting> least_loss_beyond_limits(const Decision& c) {
  constexpr double kFarLess = 0.8;
  if (!c.choice.is_by_costs || c.asked.limits.empty()) return std::nullopt;
  std::optional<MeasuredSetting> out;
  for (const MeasuredSetting& one : settings_of(c.grid)) {
    if (is_usable(one) && !is_met(one) &&
        one.lost.all() < (out ? out->lost.all() : kFarLess * c.chosen()->lost.all()))
      out = one;
  }
  return out;
}

}  // namespace flatline::conclusion
