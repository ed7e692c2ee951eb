#include "report/grid/grid_counter.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "flatline/base/words.hpp"
#include "report/grid/grid_roles.hpp"

namespace flatline::report {
namespace {

const std::string& key_said(const Grid& grid, const GridPoint& point, const PullKey& key) {
  return key.axis ? grid.value_of(point, *key.axis).said : key.said;
}

// What else varies, such as "retries 2".
std::vector<std::string> further_knobs(const Grid& grid, const GridPoint& point,
                                       const Pulling& pull) {
  std::vector<std::string> out;
  for (const std::size_t p : grid.detectors[point.detector].named) {
    if (p != pull.interval.axis && p != pull.wait.axis && p != pull.fall.axis)
      out.push_back(knob_name(grid, p, grid.value_of(point, p)));
  }
  return out;
}

}  // namespace

const Situation& situation_of(const Grid& grid) {
  static const Situation kUsual;
  return grid.situation ? *grid.situation : kUsual;
}

bool is_counter(const Grid& grid, const GridDetector& detector) {
  return may_be_counter(detector.kind, detector.label) && !situation_of(grid).names_pull;
}

const Pulling* pulling_of(const Grid& grid, const GridPoint& point) {
  const std::optional<Pulling>& pull = situation_of(grid).pull;
  return pull && is_counter(grid, grid.detectors[point.detector]) ? &*pull : nullptr;
}

void drop_meaningless(Grid& grid, std::uint32_t counter) {
  const std::optional<Pulling>& pull = situation_of(grid).pull;
  const auto is_other = [&](const GridPoint& point) { return point.detector != counter; };
  if (!pull || std::none_of(grid.points.begin(), grid.points.end(), is_other)) return;
  std::deque<GridPoint> points;
  std::deque<std::uint32_t> ids;
  std::set<std::pair<std::uint32_t, std::vector<std::uint32_t>>> seen;
  for (GridPoint point : grid.points) {
    if (!is_other(point) && pull->is_counter_idle) {
      grid.unasked_meeting += point.counted.standing == Standing::met ? 1U : 0U;
      continue;
    }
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

std::string counter_name(const Grid& grid, const GridPoint& point) {
  const Pulling& pull = *pulling_of(grid, point);
  const std::vector<std::size_t>& named = grid.detectors[point.detector].named;
  std::string out = "wait " + key_said(grid, point, pull.wait);
  if (!pull.is_ping) out += ", fall " + key_said(grid, point, pull.fall);
  for (const std::string& knob : further_knobs(grid, point, pull)) out += ", " + knob;
  if (named.empty() || std::count(named.begin(), named.end(), pull.interval.axis) > 0)
    out += ", every " + key_said(grid, point, pull.interval);
  return out;
}

std::string counter_order(const Grid& grid, const GridPoint& point) {
  const Pulling& pull = *pulling_of(grid, point);
  const std::string& fall = key_said(grid, point, pull.fall);
  const std::string every = " every " + key_said(grid, point, pull.interval);
  const std::string wait = "wait " + key_said(grid, point, pull.wait) + " for the answer";
  const std::string with = joined(further_knobs(grid, point, pull), " and ");
  const std::string order =
      pull.is_ping ? "Ping" + every + ", and " + wait
                   : "Check" + every + ", " + wait + ", and give up after " +
                         (fall == "1" ? "the first failure" : fall + " failures in a row");
  return with.empty() ? order : order + ", with " + with;
}

}  // namespace flatline::report
