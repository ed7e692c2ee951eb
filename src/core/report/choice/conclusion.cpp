// Reads the grid and chooses a setting, by its worst figures under all conditions.
#include "report/choice/conclusion.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "base/evenly.hpp"
#include "report/adapter/stored_facts.hpp"
#include "report/choice/choosing.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostConditionChoices = 12;

Fit worse_of(const Fit& a, const Fit& b) {
  Fit out = b.rank() > a.rank() ? b : a;
  out.recurring = std::max(a.recurring, b.recurring);
  return out;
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
  for (const auto rate : {&GridPoint::cluster_rate, &GridPoint::node_rate}) {
    out.*rate = (std::fmax((b.*rate).mean, 0) > std::fmax((a.*rate).mean, 0) ? b : a).*rate;
    (out.*rate).hi = higher_end((a.*rate).hi, (b.*rate).hi);
  }
  for (std::size_t l = 0; l < out.by_limit.size(); ++l) {
    const Estimate &one = a.by_limit[l], &other = b.by_limit[l];
    out.by_limit[l] = std::fmax(other.mean, 0) > std::fmax(one.mean, 0) ? other : one;
    out.by_limit[l].hi = higher_end(one.hi, other.hi);
  }
  out.no_leader_share = std::fmax(a.no_leader_share, b.no_leader_share);
  out.bytes = std::fmax(a.bytes, b.bytes);
  out.busiest = std::fmax(a.busiest, b.busiest);
  out.time = !b.time.has_mean() || b.time.mean > a.time.mean ? b.time : a.time;
  out.time.hi = higher_end(a.time.hi, b.time.hi);
  out.time_in_rate_state = std::fmax(a.time_in_rate_state, b.time_in_rate_state);
  out.is_estimated = a.is_estimated && b.is_estimated;
  out.counted_because = std::max(a.counted_because, b.counted_because);
  out.messages = std::fmax(a.messages, b.messages);
  out.verdict = worse_of(a.verdict, b.verdict);
  out.tripped =
      std::max(std::pair(!a.outlasts, a.tripped), std::pair(!b.outlasts, b.tripped)).second;
  for (const auto holds : {&GridPoint::outlasts, &GridPoint::is_fast_enough,
                           &GridPoint::seems_quiet, &GridPoint::is_surely_quiet})
    out.*holds = a.*holds && b.*holds;
  for (const auto holds :
       {&GridPoint::always_suspects, &GridPoint::misses_crashes, &GridPoint::splits,
        &GridPoint::has_unforeseen_crashes, &GridPoint::never_trusts, &GridPoint::has_two_holders,
        &GridPoint::is_ruled_out})
    out.*holds = a.*holds || b.*holds;
  return out;
}

// The settings that were tried under every condition, each with its worst figures.
std::deque<GridPoint> under_all_conditions(const Grid& grid) {
  std::map<std::vector<std::uint32_t>, std::pair<GridPoint, std::size_t>> settings;
  for (const GridPoint& point : grid.points) {
    std::vector<std::uint32_t> key{point.detector};
    for (const std::size_t p : grid.detectors[point.detector].named)
      key.push_back(grid.id_of(point, p));
    auto& [worst, count] = settings[key];
    worst = count++ == 0 ? point : worse_of(worst, point);
  }
  std::deque<GridPoint> all;
  std::set<std::vector<std::uint32_t>> systems;
  for (const auto& [key, setting] : settings) {
    const auto& [own, count] = setting;
    if (count >= grid.conditions.size()) all.push_back(own);
    if (count >= grid.conditions.size() || !grid.facts.entries.is_system) continue;
    // Other groups may lack its keys or its detector. They add their figures, and it keeps its
    // cell.
    GridPoint worst = own;
    std::vector<std::uint32_t> parts;
    for (const GridPoint& point : grid.points) {
      if (!is_same_setting(grid, point, own)) continue;
      worst = worse_of(worst, point);
      parts.push_back(point.index);
    }
    std::tie(worst.cell, worst.index, worst.row, worst.detector, worst.condition) =
        std::tie(own.cell, own.index, own.row, own.detector, own.condition);
    if (parts.size() >= grid.conditions.size() && systems.insert(parts).second)
      all.push_back(worst);
  }
  return all;
}

void decide_among(const std::deque<GridPoint>& settings, Conclusion& c) {
  c.choice = choose(c.grid, c.asked, candidates_in(settings));
  if (c.choice.best) c.choice.set = set_in_columns(c.grid, *c.choice.best);
}

Choice choice_under(const Grid& grid, Asked asked, std::size_t condition) {
  asked.preferred.reset();
  Candidates all;
  for (const GridPoint& point : grid.points) {
    if (point.condition == condition) all.push_back(&point);
  }
  return choose(grid, asked, all);
}

}  // namespace

std::string_view name_of(Standing standing) {
  switch (standing) {
    case Standing::met:
      return "met";
    case Standing::undecided:
      return "undecided";
    case Standing::beyond_evidence:
      return "beyond_evidence";
    case Standing::missed:
      break;
  }
  return "missed";
}

std::deque<GridPoint> settings_of(const Grid& grid) {
  return grid.conditions.size() == 1 ? grid.points : under_all_conditions(grid);
}

Result<Conclusion> conclude(GridInput input, Asked asked) {
  Result<Grid> read = read_grid(input, asked);
  if (!read) return read.problems();
  Conclusion out{std::move(input), std::move(asked), std::move(read).value(), {}, {}};
  const Grid& grid = out.grid;
  if (grid.conditions.size() == 1) {
    decide_among(grid.points, out);
    return out;
  }
  decide_among(under_all_conditions(grid), out);
  for (const std::size_t condition : evenly(grid.conditions.size(), kMostConditionChoices))
    out.by_condition.push_back({condition, choice_under(grid, out.asked, condition)});
  return out;
}

}  // namespace flatline::report
