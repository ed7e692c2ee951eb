#include "flatline/report/conclusion.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "flatline/base/evenly.hpp"
#include "report/choice/choosing.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostConditionChoices = 12;

Fit worse_of(const Fit& a, const Fit& b) {
  return std::tie(b.standing, b.excess) > std::tie(a.standing, a.excess) ? b : a;
}

// The higher of two interval ends. It is unknown if either end is unknown.
double higher_end(double a, double b) {
  return std::isnan(a) || std::isnan(b) ? kAbsent : std::max(a, b);
}

// Combines the worse figures of one setting under two conditions. The result names the condition
// with more false alarms.
GridPoint worse_of(const GridPoint& a, const GridPoint& b) {
  GridPoint out = std::fmax(b.rate.mean, 0) > std::fmax(a.rate.mean, 0) ? b : a;
  out.rate.hi = higher_end(a.rate.hi, b.rate.hi);
  out.cluster_rate =
      (std::fmax(b.cluster_rate.mean, 0) > std::fmax(a.cluster_rate.mean, 0) ? b : a).cluster_rate;
  out.cluster_rate.hi = higher_end(a.cluster_rate.hi, b.cluster_rate.hi);
  out.bytes = std::fmax(a.bytes, b.bytes);
  out.time = !b.time.has_mean() || b.time.mean > a.time.mean ? b.time : a.time;
  out.time.hi = higher_end(a.time.hi, b.time.hi);
  out.time_in_rate_state = std::fmax(a.time_in_rate_state, b.time_in_rate_state);
  out.is_estimated = a.is_estimated && b.is_estimated;
  out.counted_because = std::max(a.counted_because, b.counted_because);
  out.messages = std::fmax(a.messages, b.messages);
  out.counted = worse_of(a.counted, b.counted);
  out.apart = worse_of(a.apart, b.apart);
  out.tripped = std::max(a.tripped, b.tripped);
  out.always_suspects = a.always_suspects || b.always_suspects;
  out.misses_crashes = a.misses_crashes || b.misses_crashes;
  return out;
}

// Chooses among the settings that were tried under every condition.
Choice choice_for_all_conditions(const Grid& grid, const Asked& asked) {
  std::map<std::vector<std::uint32_t>, std::pair<GridPoint, std::size_t>> settings;
  for (const GridPoint& point : grid.points) {
    std::vector<std::uint32_t> key{point.detector};
    for (const std::size_t p : grid.detectors[point.detector].named)
      key.push_back(grid.id_of(point, p));
    auto& [worst, count] = settings[key];
    worst = count++ == 0 ? point : worse_of(worst, point);
  }
  Candidates all;
  for (const auto& [key, setting] : settings) {
    if (setting.second >= grid.conditions.size()) all.push_back(&setting.first);
  }
  return choose(grid, asked, all);
}

Choice choice_under(const Grid& grid, const Asked& asked, std::size_t condition) {
  Candidates all;
  for (const GridPoint& point : grid.points) {
    if (point.condition == condition) all.push_back(&point);
  }
  return choose(grid, asked, all);
}

}  // namespace

Result<Conclusion> conclude(GridInput input, Asked asked) {
  Result<Grid> read = read_grid(input, asked);
  if (!read) return read.problems();
  Conclusion out{std::move(input), std::move(asked), std::move(read).value(), {}, {}, 0};
  const Grid& grid = out.grid;
  out.meeting = grid.unasked_meeting;
  for (const GridPoint& point : grid.points)
    out.meeting += !out.asked.limits.empty() && point.counted.standing == Standing::met ? 1U : 0U;
  if (grid.conditions.size() == 1) {
    out.choice = choice_under(grid, out.asked, 0);
    return out;
  }
  out.choice = choice_for_all_conditions(grid, out.asked);
  for (const std::size_t condition : evenly(grid.conditions.size(), kMostConditionChoices))
    out.by_condition.push_back({condition, choice_under(grid, out.asked, condition)});
  return out;
}

}  // namespace flatline::report
