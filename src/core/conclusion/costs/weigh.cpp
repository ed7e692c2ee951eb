// lost time = crashes * mean detection time + false alarms * cost of one
// Worse faults only add false alarms, so a setting is tried in the worse world only while it loses
// less in the scenario than the best one does there.
#include "conclusion/costs/weigh.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <set>

#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/costs/restarts.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/trials/worsening.hpp"
#include "detect/program.hpp"
#include "loading/costs.hpp"
#include "random/kept_laws.hpp"
#include "scenario/target_words.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

using Points = std::vector<MeasuredSetting*>;

// The false alarms of a node, or the restarts of the cluster, per second.
struct Alarms {
  double seen = 0, unseen = 0;

  // Beyond its record, a fitted model's own figure is only a guess.
  static Alarms of(const Estimate& rate, double unit, bool is_assumed) {
    return rate.mean > 0 && !is_assumed ? Alarms{rate.mean * unit, 0} : Alarms{0, rate.hi * unit};
  }
};

class Weigher {
 public:
  Weigher(const Decision& d, const Question& question, const sweep::Control& control)
      : d_(d),
        costs_(*question.costs),
        headroom_(question.headroom.value_or(kHeadroomOfCosts)),
        on_rates_{.targets = given_targets({}, {"1/week per cluster"})},
        control_(control.silent()) {}

  [[nodiscard]] const std::set<std::string>& counted_singly() const { return counted_singly_; }
  [[nodiscard]] bool has_failed() const { return has_failed_; }

  void weigh_by_table(const scenario::Scenario& scenario, const Points& points) const {
    const double crashes = loading::costly_crashes(scenario, costs_);
    for (MeasuredSetting* const point : points) {
      point->lost = {.to_crashes = crashes * point->mean_s};
      set(costs_.is_of_cluster ? Alarms::of(point->cluster_rate, 1, point->is_assumed)
                               : Alarms::of(point->monthly, kOnceAMonth, point->is_assumed),
          *point);
    }
  }

  // The points are the cells of the world. Its table may count a restart many times, or lack the
  // depth that these costs need.
  void weigh(sweep::World world, const Points& points) {
    weigh_by_table(world.scenario, points);
    if (!can_be_rerun(world)) return;
    prepare_rerun(world, on_rates_);
    const bool is_deeper = deepen(world.scenario);
    const SharedFaults shared = costs_.is_of_cluster ? take_shared_faults(world) : SharedFaults();
    counted_singly_.insert(shared.others.begin(), shared.others.end());
    if (shared.measured.empty() && !is_deeper) return;
    const auto alarms = alarms_in(world, shared, points);
    if (!alarms && !shared.measured.empty()) counted_singly_.emplace("shared faults");
    for (std::size_t p = 0; alarms && p < points.size(); ++p) set((*alarms)[p], *points[p]);
  }

  void weigh_with_headroom(sweep::World world, const Points& points) {
    prepare_rerun(world, on_rates_);
    deepen(world.scenario);
    const bool is_possible = can_be_rerun(world) && worsen_faults(world.scenario, headroom_);
    const SharedFaults shared =
        is_possible && costs_.is_of_cluster ? take_shared_faults(world) : SharedFaults();
    const auto alarms = is_possible ? alarms_in(world, shared, points) : std::nullopt;
    has_failed_ = has_failed_ || !alarms;
    for (std::size_t p = 0; alarms && p < points.size(); ++p) {
      LostTime& lost = points[p]->lost;
      lost.with_headroom = lost.to_crashes + std::fmax(lost.to_alarms, cost_of((*alarms)[p]));
    }
  }

 private:
  [[nodiscard]] bool can_be_rerun(const sweep::World& world) const {
    return d_.can_be_rerun() && !detect::is_program(*world.cells.front().judged.info);
  }

  [[nodiscard]] double cost_of(const Alarms& alarms) const {
    return (alarms.seen + alarms.unseen) * costs_.false_alarm.seconds();
  }

  void set(const Alarms& alarms, MeasuredSetting& point) const {
    point.lost.to_alarms = cost_of(alarms);
    point.lost.unseen = cost_of({0, alarms.unseen});
  }

  // Returns whether the estimate now goes deeper than the table's.
  bool deepen(scenario::Scenario& scenario) const {
    const std::string depth =
        format_depth(loading::negligible_alarms(scenario, costs_) * kOnceAMonth);
    if (!scenario.down_to || scenario::parse_down_to(depth).value() >=
                                 scenario::parse_down_to(*scenario.down_to).value())
      return false;
    scenario.down_to = depth;
    return true;
  }

  [[nodiscard]] std::optional<std::vector<Alarms>> alarms_in(const sweep::World& world,
                                                             const SharedFaults& shared,
                                                             const Points& points) const {
    const std::string& state = d_.grid.state_of_rate_limit;
    const Rerun how{.rates = {{state, rare::Precision::rough,
                               loading::negligible_alarms(world.scenario, costs_), false}},
                    .times = WhenTimed::always};
    sweep::Budget unlimited;
    const sweep::Evaluated found = rerun(world, on_rates_, how, unlimited, control_);
    if (!found) return std::nullopt;
    std::vector<Alarms> out;
    std::vector<WithoutShared> known;
    for (const auto& [point, rows] : std::views::zip(points, *found)) {
      const results::Row& row = row_in_state(rows, state);
      const Estimate& monthly = row.of(results::Measure::alarms_of_node);
      out.push_back(costs_.is_of_cluster ? Alarms::of(row.of(results::Measure::alarms_of_cluster),
                                                      kOnceAWeek, row.assumed)
                                         : Alarms::of(monthly, kOnceAMonth, row.assumed));
      known.push_back({point->p99_s, std::fmax(monthly.mean, 0) * kOnceAMonth});
    }
    const auto restarts = restarts_from(shared.measured, world, known, state, control_);
    if (!restarts) return std::nullopt;
    for (auto&& [alarms, more] : std::views::zip(out, *restarts)) alarms.seen += more;
    return out;
  }

  const Decision& d_;
  scenario::Costs costs_;
  double headroom_;
  Question on_rates_;  // It needs no detection times, and no worst group.
  sweep::Control control_;
  std::set<std::string> counted_singly_;
  bool has_failed_ = false;
};

// Calls `use` with each world of these points, and with those that are its cells.
void for_each_world(const sweep::Plan& plan, const Points& points, const auto& use) {
  std::map<std::size_t, Points> by_world;
  for (MeasuredSetting* const point : points) {
    const auto cell = static_cast<std::size_t>(point->cell);
    by_world[sweep::outline_of_cell(plan, cell).first_cell].push_back(point);
  }
  for (const Points& own : by_world | std::views::values) {
    const auto cell_of = [](const MeasuredSetting* one) {
      return static_cast<std::size_t>(one->cell);
    };
    use(sweep::world_of_cells(
            plan, own | std::views::transform(cell_of) | std::ranges::to<std::vector>()),
        own);
  }
}

// The settings that may yet lose less with headroom than all that were tried. The first round also
// has the current setting, which the answer compares.
std::vector<MeasuredSetting> next_to_try(const Decision& d) {
  constexpr double kLikely = 1.5;
  std::deque<MeasuredSetting> all = settings_of(d.grid);
  const bool has_met = !d.asked.limits.empty() && std::ranges::any_of(all, is_met);
  const auto may_win = [&](const MeasuredSetting& one) {
    return (has_met ? is_met(one) : is_usable(one)) && std::isfinite(one.lost.all());
  };
  double best = HUGE_VAL, least_open = HUGE_VAL;
  for (const MeasuredSetting& one : all | std::views::filter(may_win)) {
    best = std::fmin(best, one.lost.with_headroom);
    if (std::isnan(one.lost.with_headroom)) least_open = std::min(least_open, one.lost.all());
  }
  std::vector<MeasuredSetting> out;
  for (const MeasuredSetting& one : all) {
    const bool is_wanted = is_current(d.grid, one) ? is_usable(one) && std::isfinite(one.lost.all())
                                                   : may_win(one) && one.lost.all() < best &&
                                                         one.lost.all() <= kLikely * least_open;
    if (is_wanted && std::isnan(one.lost.with_headroom)) out.push_back(one);
  }
  return out;
}

void add_headroom(Decision& d, Weigher& weigher, const sweep::Control& control) {
  for (std::vector<MeasuredSetting> some = next_to_try(d); !some.empty(); some = next_to_try(d)) {
    Points points;
    for (MeasuredSetting& point : d.grid.points) {
      const auto is_it = [&](const auto& one) { return is_same_setting(d.grid, one, point); };
      if (std::ranges::any_of(some, is_it)) points.push_back(&point);
    }
    for_each_world(*d.plan, points, [&](sweep::World world, const Points& own) {
      weigher.weigh_with_headroom(std::move(world), own);
    });
    if (!weigher.has_failed() && !control.is_stopped()) continue;
    // Figures with and without headroom do not compare.
    for (MeasuredSetting& point : d.grid.points) point.lost.with_headroom = kAbsent;
    d.weighing->headroom.obstacle = "the worse world cannot be simulated";
    return;
  }
}

void weigh_anew(Decision& d, const Question& question, const sweep::Control& control) {
  const scenario::Costs& costs = *question.costs;
  const scenario::Scenario first =
      d.plan != nullptr ? d.plan->world(0).scenario : *question.scenario;
  Weighing& weighing = d.weighing.emplace(
      Weighing{.false_alarm_s = costs.false_alarm.seconds(),
               .is_of_cluster = costs.is_of_cluster,
               .crashes = loading::costly_crashes(first, costs),
               .headroom = {.asked = question.headroom.value_or(kHeadroomOfCosts),
                            .obstacle = obstacle_to_trials(d)}});
  Weigher weigher(d, question, control);
  Points all;
  for (MeasuredSetting& point : d.grid.points) all.push_back(&point);
  if (costs.is_of_cluster && !d.can_be_rerun()) weighing.counted_singly = {"shared faults"};
  if (d.plan == nullptr) return weigher.weigh_by_table(first, all);
  loading::require_costs_fit(*d.plan, costs);
  for_each_world(*d.plan, all, [&](sweep::World world, const Points& own) {
    describe_stresses({world}, {}, weighing.headroom);
    weigher.weigh(std::move(world), own);
  });
  weighing.counted_singly.append_range(weigher.counted_singly());
  if (weighing.has_headroom()) add_headroom(d, weigher, control);
}

}  // namespace

void weigh_settings(Decision& d, const Question& question, Findings& findings,
                    const sweep::Control& control) {
  const random::KeptLaws kept;
  const auto& [weighing, lost] = find_once(findings.costs, [&] {
    weigh_anew(d, question, control);
    return std::pair(*d.weighing, d.grid.points | std::views::transform(&MeasuredSetting::lost) |
                                      std::ranges::to<std::vector>());
  });
  d.weighing = weighing;
  for (auto&& [point, own] : std::views::zip(d.grid.points, lost)) point.lost = own;
}

void weigh_unlisted(Decision& d, const Question& question, const sweep::Control& control) {
  const random::KeptLaws kept;
  Weigher weigher(d, question, control);
  Current& current = *d.current;
  const std::vector<sweep::World> worlds = worlds_of(d, *current.worst);
  for (auto&& [world, point] : std::views::zip(worlds, current.points)) {
    weigher.weigh(world, {&point});
    if (d.weighing->has_headroom()) weigher.weigh_with_headroom(world, {&point});
    current.worst->lost =
        &point == &current.points.front() ? point.lost : worse_of(current.worst->lost, point.lost);
  }
}

}  // namespace flatline::conclusion
