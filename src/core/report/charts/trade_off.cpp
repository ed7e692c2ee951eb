#include "report/charts/trade_off.hpp"

#include <cmath>
#include <map>

namespace flatline::report {
namespace {

// A row without a positive latency, or with neither rate nor bound, cannot be placed on logarithmic
// axes.
bool point_of(const Row& row, std::size_t index, Measure latency, TradePoint& point) {
  point.row = index;
  point.latency = row.of(latency);
  const Estimate rate = row.monthly();
  const double height = rate.mean > 0 ? rate.mean : rate.hi;
  return point.latency.mean > 0 && std::isfinite(point.latency.mean) && height > 0 &&
         std::isfinite(height);
}

}  // namespace

std::vector<TradeGroup> trade_off(const Rows& rows, const std::string& state, Measure latency) {
  std::vector<TradeGroup> groups;
  std::map<std::string, std::size_t> place;
  for (std::size_t i = 0; i < rows.rows.size(); ++i) {
    TradePoint point;
    if (!rows.rows[i].tells_of(state) || !point_of(rows.rows[i], i, latency, point)) continue;
    const std::string condition = condition_text(rows, rows.rows[i]);
    const auto [at, is_new] = place.emplace(condition, groups.size());
    if (is_new) groups.push_back({condition, {}});
    groups[at->second].points.push_back(point);
  }
  return groups;
}

}  // namespace flatline::report
