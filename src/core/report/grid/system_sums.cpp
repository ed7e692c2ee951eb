#include "report/grid/system_sums.hpp"

#include <cmath>
#include <map>
#include <vector>

namespace flatline::report {
namespace {

struct OfCluster {
  Estimate rate;
  double messages = kAbsent, bytes = kAbsent, watched = kAbsent;

  void take_least(const GridPoint& point, bool is_first) {
    const Estimate& own = point.cluster_rate;
    if (is_first || own.hi < rate.hi || (own.has_hi() && !rate.has_hi())) rate = own;
    messages = std::fmin(messages, point.messages);
    bytes = std::fmin(bytes, point.bytes);
    watched = std::fmin(watched, point.watched);
  }

  // One fault may strike all entries, so the ends of the intervals add up as the means do.
  void add_to(GridPoint& point) const {
    const auto seen = [](double a, double b) { return std::isnan(a) ? b : a + std::fmax(b, 0); };
    Estimate& sum = point.cluster_rate;
    sum = {seen(sum.mean, rate.mean), seen(sum.lo, rate.lo), sum.hi + rate.hi};
    point.messages += messages;
    point.bytes += bytes;
    point.watched += watched;
  }
};

}  // namespace

void add_up_entries(Grid& grid) {
  const results::WatchEntries& entries = grid.facts.entries;
  if (!entries.is_system) return;
  // By the conditions other than the entry.
  std::map<std::vector<std::uint32_t>, std::vector<GridPoint>> worlds;
  for (const GridPoint& point : grid.points) {
    std::vector<std::uint32_t> key;
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      const Parameter& parameter = grid.table.parameters[p];
      if (parameter.is_condition && parameter.column != "watch")
        key.push_back(grid.id_of(point, p));
    }
    worlds[key].push_back(point);
  }
  for (const auto& [key, points] : worlds) {
    for (const GridPoint& point : points) {
      std::map<std::int64_t, OfCluster> others;  // by the first cell of their entry
      for (const GridPoint& other : points) {
        const std::int64_t entry = entries.of(other.cell).first_cell;
        if (entry == entries.of(point.cell).first_cell ||
            !(is_same_setting(grid, other, point) || is_same_setting(grid, point, other)))
          continue;
        const auto [least, is_first] = others.try_emplace(entry);
        least->second.take_least(other, is_first);
      }
      for (const auto& [entry, least] : others) least.add_to(grid.points[point.index]);
    }
  }
}

}  // namespace flatline::report
