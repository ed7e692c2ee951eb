#include "report/text/column_units.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "base/layout.hpp"
#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/rough_rates.hpp"

namespace flatline::report {

namespace {

constexpr std::array<TimeUnit, 4> kTableUnits{{{"h", 3600}, {"min", 60}, {"s", 1}, {"ms", 1e-3}}};
constexpr double kMostInUnit = 10'000;

// People read 0.5 s, but not 0.5 min.
double least_in(const TimeUnit& unit) {
  return unit.seconds > 1 ? 1 : 0.1;
}

// Of "150s" or "10m". Null if it has several.
const TimeUnit* unit_typed(const std::string& time) {
  const std::string name =
      time.substr(std::min(time.size(), time.find_first_not_of("0123456789.")));
  const auto found = std::ranges::find(kTableUnits, name == "m" ? "min" : name, &TimeUnit::name);
  return found == kTableUnits.end() ? nullptr : &*found;
}

// A state or a group must not make its column much wider than the rest of the heading does.
std::string narrow_lines(const std::string& scope) {
  constexpr std::size_t kWidth = 14;
  std::string out;
  if (scope.empty()) return out;
  for (const std::string& line :
       layout::lines_of(scope.substr(1), std::max(kWidth, layout::longest_word(scope))))
    out += "\n" + line;
  return out;
}

// Whether each of these times reads well in the unit, with all its digits.
bool fit(const std::vector<double>& seconds, const TimeUnit& unit) {
  return std::ranges::all_of(seconds, [&](double one) {
    const double value = one / unit.seconds;
    return value == 0 || (value >= least_in(unit) / (unit.seconds > 1 ? 1 : 2) &&
                          value < kMostInUnit && in_digits(value, 3) == in_digits(value, 9));
  });
}

}  // namespace

Grid with_one_unit_each(const Conclusion& c, const Shortlist& rows) {
  Grid out = c.grid;
  for (std::size_t p = 0; p < out.values.size() && !rows.empty(); ++p) {
    std::vector<double> seconds;
    for (const ShortRow& row : rows) {
      if (const double own = numbers_of(out, row.at)[p]; own > 0) seconds.push_back(own);
    }
    if (seconds.empty() || !out.table.parameters[p].is_time) continue;
    const auto [least, most] = std::ranges::minmax(seconds);
    std::vector wanted{time_unit(most), time_unit(least), TimeUnit{"s", 1}};
    if (part_of(out, p) != Tunes::interval)
      wanted.insert(wanted.begin(), FigureColumn::of_time(c, *c.chosen()).time_unit());
    const auto unit =
        std::ranges::find_if(wanted, [&](const TimeUnit& one) { return fit(seconds, one); });
    if (unit != wanted.end()) out.units.emplace(p, *unit);
  }
  return out;
}

FigureColumn FigureColumn::of_time(const Conclusion& c, const MeasuredSetting& setting) {
  FigureColumn out(c.grid, false, time_limit(c.grid, c.asked));
  out.choose_time_unit(c, setting);
  out.take_scope(c, setting);
  out.heading_ = time_heading(c.grid, "\n") + narrow_lines(out.scope_.heading(" in "));
  return out;
}

FigureColumn FigureColumn::of_rate(const Conclusion& c, const MeasuredSetting& setting) {
  const Grid& grid = c.grid;
  FigureColumn out(grid, true, rate_limit(grid, c.asked));
  const bool is_bound = !setting.rate.has_mean() && setting.is_estimated;
  const double own = is_bound ? setting.rate.hi : setting.rate.mean;
  out.period_ =
      grid.period.name.empty() ? period_for(std::isnan(own) ? kOnceAMonth : own) : grid.period;
  out.take_scope(c, setting);
  out.heading_ = alarm_word(grid) + "s\nof " + rate_unit(grid) + "\n" + out.period_.name +
                 narrow_lines(out.scope_.heading(" in "));
  return out;
}

FigureColumn FigureColumn::of_limit(const Conclusion& c, const MeasuredSetting& setting,
                                    std::size_t limit) {
  const Limit& own = c.asked.limits[limit];
  FigureColumn out(c.grid, own.is_rate(), own.most * unit_of(own));
  out.limit_ = limit;
  out.take_scope(c, setting);
  const bool names_state = c.grid.names_states;
  const std::string state = own.state.empty() ? c.grid.usual_state : own.state;
  if (own.is_rate()) {
    out.period_ = own.period.name.empty() ? period_for(out.most_) : own.period;
    const bool is_of_all = own.measure == Measure::alarms_of_cluster;
    out.heading_ = (names_state ? "wrongly\n" + state : alarm_word(c.grid) + "s") +
                   (is_of_all     ? "\nin all\n"
                    : names_state ? "\n"
                                  : "\nof one node\n") +
                   out.period_.name + narrow_lines(out.scope_.group_heading(" in "));
  } else {
    out.choose_time_unit(c, setting);
    out.heading_ =
        (names_state ? state : "detected") + "\nwithin\n(" + percentile_name(own.measure) + ")";
  }
  return out;
}

void FigureColumn::take_scope(const Conclusion& c, const MeasuredSetting& setting) {
  scope_.add(figure_in(setting));
  for (const ShortRow& row : c.alternatives.shortlist) {
    if (!row.at.always_suspects) scope_.add(figure_in(row.at));
  }
}

void FigureColumn::choose_time_unit(const Conclusion& c, const MeasuredSetting& setting) {
  constexpr double kManySeconds = 600, kFewMilliseconds = 0.1;
  const double mean = figure_in(setting).mean, own_s = std::isfinite(mean) ? mean : most_;
  if (own_s >= kManySeconds || own_s < (most_ >= 1 ? kFewMilliseconds : 1))
    of_time_ = flatline::time_unit(own_s);
  const auto limit = std::ranges::find_if(c.asked.limits, std::not_fn(&Limit::is_rate));
  const TimeUnit* const typed = limit != c.asked.limits.end() ? unit_typed(limit->typed) : nullptr;
  // The user's own unit, or a smaller one if a wait would have many digits in it.
  std::vector<double> waits;
  for (const ShortRow& row : c.alternatives.shortlist) {
    const auto dial = c.grid.detectors[row.at.detector].dial;
    if (row.is_listed() && dial && c.grid.table.parameters[*dial].is_time)
      waits.push_back(c.grid.value_of(row.at, *dial).number);
  }
  for (const TimeUnit* unit = typed; unit != nullptr && unit <= &kTableUnits.back(); ++unit) {
    if (own_s >= least_in(*unit) * unit->seconds && own_s < kMostInUnit * unit->seconds &&
        (unit->seconds <= 1 || fit(waits, *unit))) {
      of_time_ = *unit;
      return;
    }
  }
}

std::string FigureColumn::open_end(const MeasuredSetting& point) const {
  const Estimate& figure = figure_in(point);
  const double most = most_ * conclusion::kRoundingOfLimit;
  if (point.judged.verdict != Verdict::undecided || !(figure.mean <= most) || figure.hi <= most)
    return "";
  if (!std::isfinite(figure.hi)) return " (or more)";
  return " (up to " +
         plain_number(is_rate_ ? rounded_up(figure.hi / period_.once)
                               : seconds_rounded_up(figure.hi) / of_time_.seconds) +
         ")";
}

const conclusion::Figure& FigureColumn::figure_in(const MeasuredSetting& point) const {
  if (!limit_) return is_rate_ ? point.rate : point.time;
  return point.by_limit[*limit_];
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

std::string name_in_units(const Grid& in_units, const Grid& grid, const MeasuredSetting& point) {
  std::string name = setting_name(in_units, point);
  if (!point.named) return name;
  const std::vector<double> numbers = numbers_of(grid, point);
  for (const std::size_t p : in_units.units | std::views::keys) {
    const conclusion::GridValue value{format_number(numbers[p]), numbers[p],
                                      exact_time(numbers[p])};
    const std::string usual = knob_name(grid, p, value);
    if (const std::size_t at = name.find(usual); at != std::string::npos)
      name.replace(at, usual.size(), knob_name(in_units, p, value));
  }
  return name;
}

}  // namespace flatline::report
