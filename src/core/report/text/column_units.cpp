#include "report/text/column_units.hpp"

#include <algorithm>
#include <cmath>

#include "conclusion/choice/choosing.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/rough_rates.hpp"

namespace flatline::report {

FigureColumn FigureColumn::of_time(const Conclusion& c, const MeasuredSetting& setting) {
  FigureColumn out(c.grid, false, time_limit(c.grid, c.asked));
  out.choose_time_unit(setting);
  out.heading_ = has_two_states(c.grid)
                     ? "detection (" + percentile_name(c.grid) + ")\nof " + c.grid.time_state
                     : time_heading(c.grid, "\n");
  return out;
}

FigureColumn FigureColumn::of_rate(const Conclusion& c, const MeasuredSetting& setting) {
  const Grid& grid = c.grid;
  FigureColumn out(grid, true, rate_limit(grid, c.asked));
  const bool is_bound = !setting.rate.has_mean() && setting.is_estimated;
  const double own = is_bound ? setting.rate.hi : setting.rate.mean;
  out.period_ =
      grid.period.name.empty() ? period_for(std::isnan(own) ? kOnceAMonth : own) : grid.period;
  out.heading_ = alarm_word(grid) + "s\nof " +
                 (has_two_states(grid) ? grid.state : rate_unit(grid)) + "\n" + out.period_.name;
  return out;
}

FigureColumn FigureColumn::of_limit(const Conclusion& c, const MeasuredSetting& setting,
                                    std::size_t limit) {
  const Limit& own = c.asked.limits[limit];
  FigureColumn out(c.grid, own.is_rate(), own.most * unit_of(own));
  out.limit_ = limit;
  const auto is_other = [&](const Limit& one) { return one.state != own.state; };
  const bool names_state = std::ranges::any_of(c.asked.limits, is_other);
  const std::string state = own.state.empty() ? c.grid.usual_state : own.state;
  if (own.is_rate()) {
    out.period_ = own.period.name.empty() ? period_for(out.most_) : own.period;
    const bool is_of_all = own.measure == Measure::alarms_of_cluster;
    out.heading_ = (names_state ? "wrongly\n" + state : alarm_word(c.grid) + "s") +
                   (is_of_all     ? "\nin all\n"
                    : names_state ? "\n"
                                  : "\nof one node\n") +
                   out.period_.name;
  } else {
    out.choose_time_unit(setting);
    out.heading_ =
        (names_state ? state : "detected") + "\nwithin\n(" + percentile_name(own.measure) + ")";
  }
  return out;
}

void FigureColumn::choose_time_unit(const MeasuredSetting& setting) {
  constexpr double kManySeconds = 600, kFewMilliseconds = 0.1;
  const double mean = figure_in(setting).mean, own_s = std::isfinite(mean) ? mean : most_;
  if (own_s >= kManySeconds || own_s < (most_ >= 1 ? kFewMilliseconds : 1))
    of_time_ = time_unit(own_s);
}

Estimate FigureColumn::figure_in(const MeasuredSetting& point) const {
  if (!limit_) return (is_rate_ ? point.rate : point.time).numbers();
  return point.by_limit[*limit_].numbers();
}

std::string FigureColumn::cell(const MeasuredSetting& point) const {
  MeasuredSetting own = point;
  (is_rate_ ? own.rate : own.time).set(figure_in(point));
  if (!is_rate_) {
    if (!std::isfinite(own.time.mean)) return time_cell(own);
    const double seconds = seconds_rounded_up(own.time.mean);
    const double shown =
        own.time.mean <= most_ * conclusion::kRoundingOfLimit ? std::min(seconds, most_) : seconds;
    return plain_number(shown / of_time_.seconds) + " " + std::string(of_time_.name);
  }
  const bool has_bound = own.is_estimated && own.rate.hi > 0 && std::isfinite(own.rate.hi);
  if (own.always_suspects || !(own.rate.mean > 0 || has_bound)) return rate_cell(*grid_, own);
  return (own.rate.mean > 0 && is_rough(own) ? "~" : "") + rate_count(period_, own.rate, most_);
}

std::string FigureColumn::limit() const {
  if (std::isnan(most_)) return "";
  return is_rate_ ? plain_number(in_digits(most_ / period_.once, 3))
                  : plain_number(most_ / of_time_.seconds) + " " + std::string(of_time_.name);
}

}  // namespace flatline::report
