// Recovers the period in which a user typed a limit on false alarms: the day of "5000/day".
#include "scenario/target_period.hpp"

#include <array>
#include <cmath>

#include "base/text.hpp"

namespace flatline::scenario {
namespace {

struct PeriodUnit {
  const char* name;
  const char* symbol;  // Null if several of them are counted in a smaller unit.
  double days;
};
constexpr std::array kPeriodUnits{
    PeriodUnit{"year", " years", 365},     PeriodUnit{"month", nullptr, 30},
    PeriodUnit{"week", nullptr, 7},        PeriodUnit{"day", "d", 1},
    PeriodUnit{"hour", "h", 1.0 / 24},     PeriodUnit{"minute", "min", 1.0 / 1440},
    PeriodUnit{"second", "s", 1.0 / 86400}};

}  // namespace

TargetPeriod period_of(const Target& target) {
  // Target::most has six digits, so the period is known to five.
  constexpr double kRounding = 1e-5, kMostUnits = 50'000;
  const double column_days = target.of_cluster() ? 7 : 30;
  const double days = target.count * column_days / target.most;
  for (const PeriodUnit& unit : kPeriodUnits) {
    const double units = std::round(days / unit.days);
    if (!(units >= 1 && units <= kMostUnits) ||
        std::fabs(days / unit.days - units) > kRounding * units)
      continue;
    const double factor = units * unit.days / column_days;
    const std::string name = unit.name, many = format_number(units);
    if (units == 1) return {target.count, factor, (name == "hour" ? "an " : "a ") + name, name};
    if (unit.symbol != nullptr)
      return {target.count, factor, std::string("in ").append(many).append(" ").append(name) + "s",
              many + unit.symbol};
  }
  const std::string name = target.of_cluster() ? "week" : "month";
  return {target.most, 1, "a " + name, name};
}

std::string text_as_typed(const Target& target) {
  if (!target.is_rate()) return target.text;
  const TargetPeriod period = period_of(target);
  return "false_alarms <= " + format_number(period.count) +
         (target.of_cluster() ? " per cluster-" : " per node-") + period.typed +
         (target.state.empty() ? "" : " of " + target.state);
}

}  // namespace flatline::scenario
