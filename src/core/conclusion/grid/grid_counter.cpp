// Names and filters the grid's settings for the counter of failed checks that `pull` brings along.
#include "conclusion/grid/grid_counter.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "conclusion/grid/grid_roles.hpp"

namespace flatline::conclusion {

std::string format_key(const Grid& grid, const MeasuredSetting& point, const PullKey& key) {
  return key.axis ? exact_value(grid, *key.axis, grid.value_of(point, *key.axis)) : key.text;
}

std::vector<std::string> further_knobs(const Grid& grid, const MeasuredSetting& point,
                                       const Pulling& pull) {
  std::vector<std::string> out;
  for (const std::size_t p : grid.detectors[point.detector].named) {
    if (p != pull.interval.axis && p != pull.wait.axis && p != pull.fall.axis)
      out.push_back(knob_name(grid, p, grid.value_of(point, p)));
  }
  return out;
}

bool is_counter(const Grid& grid, const GridDetector& detector) {
  return results::may_be_counter(detector.kind, detector.label) && !grid.facts.names_pull;
}

const Pulling* pulling_of(const Grid& grid, const MeasuredSetting& point) {
  const std::optional<Pulling>& pull = grid.facts.pull;
  return pull && is_counter(grid, grid.detectors[point.detector]) ? &*pull : nullptr;
}

void drop_meaningless(Grid& grid, std::uint32_t counter) {
  const std::optional<Pulling>& pull = grid.facts.pull;
  const auto is_other = [&](const MeasuredSetting& point) { return point.detector != counter; };
  if (!pull || std::ranges::none_of(grid.points, is_other)) return;
  std::deque<MeasuredSetting> points;
  std::deque<std::uint32_t> ids;
  std::set<std::pair<std::uint32_t, std::vector<std::uint32_t>>> seen;
  for (MeasuredSetting point : grid.points) {
    if (!is_other(point) && pull->is_counter_idle) continue;
    std::vector<std::uint32_t> own;
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      const bool is_of_counter = p == pull->fall.axis || p == pull->rise.axis;
      own.push_back(is_of_counter && is_other(point) ? 0 : grid.id_of(point, p));
    }
    if ((pull->fall.axis || pull->rise.axis) && !seen.emplace(point.detector, own).second) continue;
    point.index = static_cast<std::uint32_t>(points.size());
    points.push_back(point);
    ids.insert(ids.end(), own.begin(), own.end());
  }
  grid.points = std::move(points);
  grid.value_ids = std::move(ids);
}

std::string counter_name(const Grid& grid, const MeasuredSetting& point) {
  const Pulling& pull = *pulling_of(grid, point);
  const std::vector<std::size_t>& named = grid.detectors[point.detector].named;
  std::string out = "wait " + format_key(grid, point, pull.wait);
  if (!pull.is_ping) out += ", fall " + format_key(grid, point, pull.fall);
  for (const std::string& knob : further_knobs(grid, point, pull)) out += ", " + knob;
  if (named.empty() || std::count(named.begin(), named.end(), pull.interval.axis) > 0)
    out += ", every " + format_key(grid, point, pull.interval);
  return out;
}

}  // namespace flatline::conclusion
