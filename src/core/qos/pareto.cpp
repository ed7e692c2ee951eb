#include "qos/pareto.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace flatline::qos {

std::vector<bool> pareto_front(std::span<const CostPair> points) {
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (!std::isnan(points[i].first) && !std::isnan(points[i].second)) order.push_back(i);
  }
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    if (points[a].first != points[b].first) return points[a].first < points[b].first;
    return points[a].second < points[b].second;
  });
  std::vector<bool> best(points.size(), false);
  double least = std::numeric_limits<double>::infinity();
  for (const std::size_t i : order) {
    if (points[i].second >= least) continue;
    best[i] = true;
    least = points[i].second;
  }
  return best;
}

}  // namespace flatline::qos
