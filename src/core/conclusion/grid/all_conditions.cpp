// Gives each setting its worst figures under all conditions.

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "conclusion/grid/grid.hpp"

namespace flatline::conclusion {
namespace {

// The higher of two interval ends. It is unknown if either end is unknown.
double higher_end(double a, double b) {
  return std::isnan(a) || std::isnan(b) ? kAbsent : std::max(a, b);
}

// Combines the worse figures of one setting under two conditions. The result names the condition
// with more false alarms.
MeasuredSetting worse_of(const MeasuredSetting& a, const MeasuredSetting& b) {
  MeasuredSetting out = std::fmax(b.rate.mean, 0) > std::fmax(a.rate.mean, 0) ? b : a;
  out.rate.hi = higher_end(a.rate.hi, b.rate.hi);
  for (const auto rate : {&MeasuredSetting::cluster_rate, &MeasuredSetting::node_rate}) {
    out.*rate = (std::fmax((b.*rate).mean, 0) > std::fmax((a.*rate).mean, 0) ? b : a).*rate;
    (out.*rate).hi = higher_end((a.*rate).hi, (b.*rate).hi);
  }
  for (std::size_t l = 0; l < out.by_limit.size(); ++l) {
    const LimitFigure &one = a.by_limit[l], &other = b.by_limit[l];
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
  out.lost = worse_of(a.lost, b.lost);
  out.judged = worse_of(a.judged, b.judged);
  out.tripped =
      std::max(std::pair(!a.outlasts, a.tripped), std::pair(!b.outlasts, b.tripped)).second;
  for (const auto holds : {&MeasuredSetting::outlasts, &MeasuredSetting::is_fast_enough,
                           &MeasuredSetting::seems_quiet, &MeasuredSetting::is_surely_quiet})
    out.*holds = a.*holds && b.*holds;
  for (const auto holds : {&MeasuredSetting::always_suspects, &MeasuredSetting::misses_crashes,
                           &MeasuredSetting::splits, &MeasuredSetting::has_unforeseen_crashes,
                           &MeasuredSetting::never_trusts, &MeasuredSetting::has_two_holders,
                           &MeasuredSetting::is_ruled_out})
    out.*holds = a.*holds || b.*holds;
  return out;
}

// The settings that were tried under every condition, each with its worst figures.
std::deque<MeasuredSetting> under_all_conditions(const Grid& grid) {
  std::map<std::vector<std::uint32_t>, std::pair<MeasuredSetting, std::size_t>> settings;
  for (const MeasuredSetting& point : grid.points) {
    std::vector<std::uint32_t> key{point.detector};
    for (const std::size_t p : grid.detectors[point.detector].named)
      key.push_back(grid.id_of(point, p));
    auto& [worst, count] = settings[key];
    worst = count++ == 0 ? point : worse_of(worst, point);
  }
  std::deque<MeasuredSetting> all;
  std::set<std::vector<std::uint32_t>> systems;
  for (const auto& [key, setting] : settings) {
    const auto& [own, count] = setting;
    if (count >= grid.conditions.size()) all.push_back(own);
    if (count >= grid.conditions.size() || !grid.facts.entries.is_system) continue;
    // Other groups may lack its keys or its detector. They add their figures, and it keeps its
    // cell.
    MeasuredSetting worst = own;
    std::vector<std::uint32_t> parts;
    for (const MeasuredSetting& point : grid.points) {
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

}  // namespace

std::deque<MeasuredSetting> settings_of(const Grid& grid) {
  return grid.conditions.size() == 1 ? grid.points : under_all_conditions(grid);
}

}  // namespace flatline::conclusion
