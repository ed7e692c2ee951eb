// Chooses the ticks and labels for axes of detection times and of false-alarm rates.
#include <algorithm>

#include "base/holds.hpp"
#include "report/charts/curves.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/drawing/scene.hpp"
#include "report/text/rates.hpp"

namespace flatline::report {
namespace {

// Round times, the roundest first.
std::vector<double> round_times() {
  std::vector<double> out{1, 10, 60, 600, 3600, 86400, 0.1, 0.01, 1e-3, 1e-4, 1e-5, 1e-6};
  out.insert(out.end(), {5, 2, 30, 20, 300, 120, 1800, 21600});
  for (const double digit : {5, 2}) {
    for (const double power : {0.1, 0.01, 1e-3, 1e-4, 1e-5}) out.push_back(digit * power);
  }
  return out;
}

// "once a day", but "10 a day" and "1 in 10 years".
std::string short_rate(double per_second) {
  const std::vector<double> once_a_unit{1,          1.0 / 60,    kOnceAnHour, kOnceADay,
                                        kOnceAWeek, kOnceAMonth, kOnceAYear};
  return holds(once_a_unit, per_second) ? limit_said(per_second) : count_said({per_second});
}

}  // namespace

std::vector<Tick> time_ticks(const Scale& seconds) {
  std::vector<double> values = round_times();
  std::erase_if(values, [&](double value) { return value < seconds.lo() || value > seconds.hi(); });
  constexpr int kFewest = 4;
  if (std::ssize(values) < kFewest) {
    for (const double value : linear_ticks(seconds.lo(), seconds.hi(), 2 * kFewest))
      values.push_back(value);
  }
  // The fastest points need a tick too.
  if (const double first = in_digits(seconds.lo() * 1.3, 1);
      first >= seconds.lo() &&
      std::ranges::all_of(values, [&](double value) { return first < value; }))
    values.push_back(first);
  constexpr double kBetweenTicks = 10;
  LabelSpacing spacing(kBetweenTicks);
  std::vector<Tick> out;
  for (const double value : values) {
    const Tick tick{value, exact_time(value, 4)};
    if (spacing.reserve(seconds.at(value), label_width(tick.label))) out.push_back(tick);
  }
  return out;
}

std::vector<Tick> rate_ticks(const Scale& per_second, double gap) {
  std::vector<Tick> out;
  LabelSpacing spacing(gap);
  const auto add = [&](std::initializer_list<double> values, double room) {
    spacing.set_gap(room);
    for (const double value : values) {
      if (value >= per_second.lo() && value <= per_second.hi() &&
          spacing.reserve(per_second.at(value)))
        out.push_back({value, short_rate(value)});
    }
  };
  add({kOnceAMonth, kOnceADay, kOnceAnHour, kOnceAYear, 1.0 / 60, 1, kOnceAWeek, kOnceAYear / 10,
       kOnceAYear / 100, 100},
      gap);
  constexpr double kSparse = 48;
  add({10 * kOnceAnHour, 5 * kOnceADay, 4 * kOnceAYear, 10.0 / 60, 10}, kSparse);
  // A short axis needs finer steps, or a point would lie beyond the last tick.
  constexpr double kEmpty = 60;
  for (const double count : {10, 5, 2}) {
    for (const double unit : {kOnceAYear, kOnceAMonth, kOnceADay, kOnceAnHour, 1.0 / 60, 1.0})
      add({count * unit}, kEmpty);
  }
  return out;
}

}  // namespace flatline::report
