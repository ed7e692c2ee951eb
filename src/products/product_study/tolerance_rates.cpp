// Turns the curves into rates: each stop of a scenario is weighted by the alarms that its length
// causes.

#include <algorithm>
#include <cmath>

#include "base/months.hpp"
#include "base/plain_math.hpp"
#include "product_study/tolerance_curve.hpp"
#include "random/part.hpp"

namespace flatline::study {
namespace {

using Role = Tolerance::Role;

// Whether the trials model these stalls. In a trial, a node sends as soon as it wakes.
bool is_covered(const world::RandomStalls& stalls) {
  return stalls.on_wake != world::OnWake::skip;
}

// A distribution of lengths that is not a mixture. A lognormal one uses its formulas, because its
// table ends at a probability of 1e-17 and is slow to build.
class SimpleDistribution {
 public:
  explicit SimpleDistribution(const random::Distribution& distribution)
      : distribution_(distribution),
        is_lognormal_(distribution.family == random::Family::lognormal) {
    if (!is_lognormal_) table_ = random::compile(distribution).value();
  }

  [[nodiscard]] double mean_s() const {
    if (!is_lognormal_) return table_.mean_seconds();
    return distribution_.plus.seconds() +
           distribution_.value.seconds() * plain_exp(distribution_.shape * distribution_.shape / 2);
  }

  [[nodiscard]] double share_above(double length_s) const {
    constexpr double kFarthest = 37;  // standard deviations; beyond them the tail underflows
    if (!is_lognormal_) return random::share_above(table_, {std::llround(length_s * 1e9)});
    const double ratio = (length_s - distribution_.plus.seconds()) / distribution_.value.seconds();
    if (ratio <= 0) return 1;
    const double z = plain_log(ratio) / distribution_.shape;
    const double tail = std::abs(z) > kFarthest ? 0 : normal_tail(std::abs(z));
    return z < 0 ? 1 - tail : tail;
  }

 private:
  const random::Distribution& distribution_;
  bool is_lognormal_;
  random::Sampler table_;
};

double mean_length_s(const random::Distribution& distribution) {
  double mean = 0;
  for (const auto& part : random::plain_parts(distribution))
    mean += part.weight * SimpleDistribution(part.of).mean_s();
  return mean;
}

template <typename Fault>
double times_a_month(const Fault& fault, const random::Distribution& length) {
  const auto& between = fault.variation.between;
  const double gap_s = between ? mean_length_s(*between) : fault.mean_time_between.seconds();
  return kMonth / (gap_s + mean_length_s(length));
}

// The expected alarms of one stop. Each segment of the curve is weighted by the share of longer
// stops, which Simpson's rule averages over the segment.
double alarms_of_one_stop(const std::vector<Tolerance::Point>& points,
                          const random::Distribution& length) {
  double sum = 0;
  for (const auto& part : random::plain_parts(length)) {
    const SimpleDistribution distribution(part.of);
    for (std::size_t i = 1; i < points.size(); ++i) {
      const double from = points[i - 1].length_s, to = points[i].length_s;
      const double longer =
          (distribution.share_above(from) + 4 * distribution.share_above((from + to) / 2) +
           distribution.share_above(to)) /
          6;
      sum += part.weight * (points[i].alarms - points[i - 1].alarms) * longer;
    }
  }
  return sum;
}

// Adds `amount` to the entry of each node of the role that is among `nodes`.
void add_to_each(std::vector<double>& sums, const Role& role, const std::vector<NodeId>& nodes,
                 double amount) {
  std::size_t at = 0;
  for (const NodeId node : nodes) {
    // A fleet comes in order, and needs no search.
    if (at >= sums.size() || role.nodes[at].value != node.value)
      at =
          static_cast<std::size_t>(std::ranges::lower_bound(role.nodes, node) - role.nodes.begin());
    if (at < sums.size() && role.nodes[at].value == node.value) sums[at++] += amount;
  }
}

// For each node of the role: the alarms a month that its stops cause while it has that role.
std::vector<double> monthly_of_each(const Role& role, const world::Faults& faults) {
  std::vector<double> rates(role.nodes.size());
  for (const world::RandomStalls& stalls : faults.random_stalls) {
    if (!is_covered(stalls)) continue;
    add_to_each(
        rates, role, stalls.target.nodes,
        times_a_month(stalls, stalls.length) * alarms_of_one_stop(role.points, stalls.length));
  }
  return rates;
}

// The share of the time in which each candidate leads. A leader stays until it crashes or is
// declared dead, so a node that stops often seldom leads. Upgrades are assumed to end a term about
// once a month.
std::vector<double> leading_shares(const Role& leading, const world::Faults& faults) {
  std::vector<double> shares = monthly_of_each(leading, faults);
  for (const world::RandomCrashes& crashes : faults.random_crashes) {
    if (crashes.is_timing_only) continue;
    add_to_each(shares, leading, crashes.target.nodes, times_a_month(crashes, crashes.down));
  }
  double sum = 0;
  for (double& share : shares) sum += share = 1 / (share + 1);
  for (double& share : shares) share /= sum;
  return shares;
}

double time_in_role(const Role& role, double leading) {
  if (role.when == Role::When::always) return 1;
  return role.when == Role::When::leading ? leading : 1 - leading;
}

}  // namespace

std::vector<Tolerance::Point> all_roles_together(const std::vector<Role>& roles,
                                                 const scenario::Scenario& scenario) {
  std::vector<NodeId> stopped;
  for (const world::RandomStalls& stalls : scenario.world.faults.random_stalls)
    stopped.insert(stopped.end(), stalls.target.nodes.begin(), stalls.target.nodes.end());
  if (stopped.empty()) stopped = roles.front().nodes;
  std::vector<Tolerance::Point> points = roles.front().points;
  for (std::size_t r = 1; r < roles.size(); ++r) {
    for (const Tolerance::Point& point : roles[r].points)
      points.push_back(point_at(roles.front().points, point.length_s));
  }
  std::stable_sort(points.begin(), points.end(),
                   [](const auto& a, const auto& b) { return a.length_s < b.length_s; });
  for (const Role& role : roles) {
    std::vector<double> stops(role.nodes.size());
    add_to_each(stops, role, stopped, 1);
    const auto count = std::count_if(stops.begin(), stops.end(), [](double n) { return n > 0; });
    const double times =
        static_cast<double>(count) * time_in_role(role, 1 / static_cast<double>(role.nodes.size()));
    for (Tolerance::Point& point : points) {
      point.alarms = &role == &roles.front()
                         ? times * point.alarms
                         : point.alarms + times * point_at(role.points, point.length_s).alarms;
    }
  }
  points.front().alarms = 0;
  return points;
}

double Tolerance::monthly(const scenario::Scenario& scenario) const {
  const world::Faults& faults = scenario.world.faults;
  std::vector<double> leading;
  double sum = 0;
  for (const Role& role : roles) {
    if (role.when == Role::When::leading) leading = leading_shares(role, faults);
    const std::vector<double> rates = monthly_of_each(role, faults);
    for (std::size_t i = 0; i < rates.size(); ++i)
      sum += rates[i] * time_in_role(role, i < leading.size() ? leading[i] : 0);
  }
  return sum;
}

void remove_stops(scenario::Scenario& scenario) {
  std::vector<world::RandomStalls>& all = scenario.world.faults.random_stalls;
  // The stalls of a place stay, because they stop several nodes at once.
  for (world::RandomStalls& stalls : all) {
    if (is_covered(stalls)) stalls.target.nodes.clear();
  }
  std::erase_if(all, [](const world::RandomStalls& stalls) {
    return stalls.target.nodes.empty() && stalls.target.places.empty();
  });
}

}  // namespace flatline::study
