// The curves tell which round values may beat the choice. A rerun then judges these as a sweep
// would, by all targets and under every condition.

#include <algorithm>
#include <cmath>
#include <map>

#include "conclusion/decision.hpp"
#include "conclusion/headroom.hpp"
#include "conclusion/lot_judge.hpp"
#include "conclusion/node_groups.hpp"
#include "conclusion/rerun.hpp"
#include "conclusion/whole_curves.hpp"
#include "flatline/base/evenly.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/rates.hpp"
#include "rare/scripted.hpp"
#include "report/choice/choosing.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

using report::DialPoint;

// A value must also hold with this share of itself, so that it stands on no edge of a step.
constexpr double kOffEdge = 0.97;

// One line under each condition, and its values that may meet the targets.
struct Prospect {
  std::vector<const report::DialLine*> lines;
  std::vector<double> values;

  [[nodiscard]] const report::GridPoint& setting() const {
    return lines.front()->points.front().at;
  }
  [[nodiscard]] double time_at(double value) const {
    double worst = 0;
    for (const report::DialLine* line : lines) {
      const double own =
          interpolated(line->points, value, [](const DialPoint& one) { return one.at.time.mean; });
      worst = std::isnan(own) ? HUGE_VAL : std::max(worst, own);
    }
    return worst;
  }

  // Finds the values with two significant digits at which the next point of each line is quiet.
  void find_values(double most) {
    const std::vector<DialPoint>& all = lines.front()->points;
    for (double near = std::max(all.front().value, all.back().value / 1000);
         near <= all.back().value;) {
      const double value = report::in_digits(near, 2);
      near *= 1.004;
      const auto is_quiet = [&](const report::DialLine* line) {
        const auto next =
            std::ranges::lower_bound(line->points, kOffEdge * value, {}, &DialPoint::value);
        return next != line->points.end() && seems_to_keep(next->at, most);
      };
      const auto is_listed = [&](const DialPoint& one) {
        return one.is_listed && one.value == value;
      };
      if (!holds(values, value) && value >= all.front().value && value <= all.back().value &&
          std::ranges::none_of(all, is_listed) && std::ranges::all_of(lines, is_quiet))
        values.push_back(value);
    }
  }
};

// The fastest first.
std::vector<Prospect> prospects_in(const report::Conclusion& c, double most) {
  std::map<std::vector<std::uint32_t>, Prospect> all;
  for (const report::DialLine& line : robustness_of(c).lines) {
    const report::GridPoint& first = line.points.front().at;
    std::vector<std::uint32_t> key{first.detector};
    for (const std::size_t p : c.grid.detectors[first.detector].named)
      key.push_back(p == line.dial ? 0 : c.grid.id_of(first, p));
    all[key].lines.push_back(&line);
  }
  std::vector<Prospect> out;
  for (auto& [key, one] : all) {
    if (one.lines.size() != c.grid.conditions.size() ||
        !(one.lines.front()->points.back().value > 0) ||
        std::ranges::none_of(one.lines, &report::DialLine::is_measured))
      continue;
    one.find_values(most);
    if (!one.values.empty()) out.push_back(std::move(one));
  }
  std::ranges::stable_sort(out, {},
                           [](const Prospect& one) { return one.time_at(one.values.front()); });
  return out;
}

sweep::World world_with(const LineDial& dial, const std::vector<double>& values) {
  sweep::World world = dial.world();
  world.cells.clear();
  for (const double value : values) world.cells.push_back(dial.at(value).value());
  return world;
}

// The values that surely meet the targets under one condition, also with a little less.
std::vector<double> proved_values(const LineDial& dial, std::vector<double> values,
                                  const Judging& judging, const Effort& effort) {
  std::erase_if(values,
                [&](double value) { return !dial.at(value) || !dial.at(kOffEdge * value); });
  if (values.empty()) return {};
  std::vector<double> both, out;
  for (const double value : values) both.insert(both.end(), {value, kOffEdge * value});
  sweep::World world = world_with(dial, both);
  prepare_rerun(world, judging);
  std::vector<sweep::WantedRate> wanted = wanted_for(judging, world.scenario);
  for (sweep::WantedRate& one : wanted) one.precision = rare::Precision::side;
  const std::optional<RerunResult> found = rerun(world, wanted, effort, judging);
  const auto is_met = [&](const std::vector<report::Row>& rows) {
    return LotJudge(rows, judging).worst({0, rows.size()}).standing == Standing::met;
  };
  for (std::size_t i = 0; found && i < values.size(); ++i) {
    if (is_met(found->cells[2 * i]) && is_met(found->cells[2 * i + 1])) out.push_back(values[i]);
  }
  return out;
}

// A rerun omits one-off faults, so only a lower listed value shows that a value outlasts them.
bool outlasts_at(const report::DialLine& line, double value) {
  return std::ranges::any_of(line.points, [&](const DialPoint& one) {
    return one.is_listed && one.value <= value && one.at.outlasts;
  });
}

std::optional<double> first_proved(const report::Conclusion& c, const sweep::Plan& plan,
                                   const Prospect& prospect, const Judging& judging,
                                   const Effort& effort) {
  constexpr std::size_t kNearest = 6;
  const std::vector<std::size_t> spread = evenly(prospect.values.size(), judging.headroom ? 24 : 6);
  std::vector<double> values;
  for (std::size_t i = 0; i < prospect.values.size(); ++i) {
    if (i < kNearest || holds(spread, i)) values.push_back(prospect.values[i]);
  }
  std::vector<LineDial> dials;
  bool has_groups = false;
  for (const report::DialLine* line : prospect.lines) {
    const std::optional<LineDial> dial = LineDial::of(plan, c.grid, *line);
    if (!dial) return std::nullopt;
    const scenario::Scenario& scenario = dial->world().scenario;
    has_groups = has_groups || !unlike_groups(scenario).empty();
    if (c.choice.best && c.choice.best->outlasts && !rare::one_offs_in(scenario).empty())
      std::erase_if(values, [&](double value) { return !outlasts_at(*line, value); });
    values = proved_values(dials.emplace_back(*dial), values, judging, effort);
    if (values.empty()) return std::nullopt;
  }
  const std::optional<report::Headroom>& headroom = robustness_of(c).headroom;
  if (!headroom && !has_groups) return values.front();
  const auto worlds_of = [&](const Contest::Numbers& some) {
    std::vector<double> own(some.size());
    std::transform(some.begin(), some.end(), own.begin(), [&](std::size_t s) { return values[s]; });
    std::vector<sweep::World> worlds(dials.size());
    std::transform(dials.begin(), dials.end(), worlds.begin(),
                   [&](const LineDial& dial) { return world_with(dial, own); });
    return worlds;
  };
  const Contest contest{std::vector<Contest::Setting>(values.size()), worlds_of, std::identity()};
  const double factor = headroom ? headroom->factor.value_or(headroom->asked) : 1;
  const auto best = best_with_headroom(contest, factor, judging, effort);
  return best ? std::optional(values[*best]) : std::nullopt;
}

report::Between named(const report::Grid& grid, const sweep::Plan& plan, const Prospect& prospect,
                      double value) {
  const report::GridPoint& point = prospect.setting();
  const std::size_t dial = prospect.lines.front()->dial.value();
  const sweep::ParameterColumn column = parameters_of(plan)[dial];
  const std::string text = format_number(value);
  const std::string key =
      (column.axis != nullptr ? column.axis->name_in_cell() : column.label + "." + column.name) +
      "=";
  std::vector<std::string> set =
      set_arguments_of(plan, static_cast<std::size_t>(point.cell), {}).value();
  auto own =
      std::ranges::find_if(set, [&](const std::string& one) { return one.starts_with(key); });
  if (own == set.end()) own = set.emplace(set.begin());
  *own = key + (column.is_time ? format_duration(Duration{std::llround(value * 1e9)}) : text);
  return {setting_name_at(grid, *prospect.lines.front(), value),
          grid.detectors[point.detector].label, set, prospect.time_at(value)};
}

}  // namespace

std::optional<report::Between> value_between(const report::Conclusion& c, const sweep::Plan& plan,
                                             const Judging& judging, const Effort& effort) {
  constexpr double kWorthNaming = 0.9, kFaster = 0.98;
  constexpr int kMostTried = 4;
  // Without a limit on the rate, the quietest setting wins and not the fastest.
  const double most = c.asked.limits.empty() ? report::kOnceAMonth : rate_limit(c.grid, c.asked);
  if (std::isnan(most)) return std::nullopt;
  double longest = std::fmin(time_limit(c.grid, c.asked), kLongestTime.seconds());
  if (c.choice.best && is_proved(c.choice))
    longest = std::fmin(longest, kWorthNaming * c.choice.best->time.mean);
  double budget_ns = effort.rerun_ns;
  const Effort shared{.jobs = effort.jobs, .stop = effort.stop, .budget_ns = &budget_ns};
  std::optional<report::Between> out;
  int tried = 0;
  for (Prospect& prospect : prospects_in(c, most)) {
    std::erase_if(prospect.values,
                  [&](double value) { return prospect.time_at(value) >= longest; });
    if (prospect.values.empty() || ++tried > kMostTried) continue;
    if (const std::optional<double> value = first_proved(c, plan, prospect, judging, shared)) {
      out = named(c.grid, plan, prospect, *value);
      longest = kFaster * out->time_s;
    }
  }
  return out;
}

}  // namespace flatline::study
