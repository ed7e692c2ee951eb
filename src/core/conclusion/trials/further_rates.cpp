// flatline never complains about a duration that it chose itself. The setting that the rule `safe`
// would take gets longer and longer simulations, until its rate is decided.

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "conclusion/choice/safe.hpp"
#include "conclusion/trials/further_work.hpp"
#include "conclusion/trials/rerun.hpp"
#include "qos/intervals.hpp"
#include "rare/teams/team_estimate.hpp"
#include "results/row_cells.hpp"
#include "sweep/axes.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

class RateProver {
 public:
  RateProver(const MeasuredTable& table, const Question& question, const sweep::Control& control)
      : table_(table),
        question_(with_usual_aim(question)),
        asked_(asked_by(question_)),
        whole_ns_(question.limits_rate() ? budget::kFurtherRatesNs : budget::kFurtherRatesOfAimNs),
        budget_(whole_ns_),
        control_(control) {}

  std::vector<results::Row> prove() {
    while (!control_.is_stopped() && !budget_.is_spent()) {
      const Grid grid =
          value_or_fail(read_grid(with_figures(table_, found_), asked_), kInputOutput);
      const std::optional<MeasuredSetting> setting = next_setting(grid);
      if (!setting) break;
      bool has_worked = false;
      // A rate near its limit takes very long to decide, so another interval is tried first.
      if (durations_.contains(setting->cell) && setting->rate.has_mean() &&
          has_alternative(grid, *setting)) {
        given_up_.insert(setting->cell);
        continue;
      }
      for (const MeasuredSetting& point : grid.points) {
        if (is_same_setting(grid, point, *setting) && is_open(grid, point))
          has_worked = work_on(grid, point) || has_worked;
      }
      if (!has_worked) given_up_.insert(setting->cell);
    }
    return found_;
  }

 private:
  [[nodiscard]] bool is_open(const Grid& grid, const MeasuredSetting& point) const {
    return !point.is_surely_quiet && is_usable(point) &&
           !(point.rate.lo > rate_limit(grid, asked_));
  }

  [[nodiscard]] bool has_alternative(const Grid& grid, const MeasuredSetting& own) const {
    return std::ranges::any_of(settings_of(grid), [&](const MeasuredSetting& one) {
      return one.is_fast_enough && is_usable(one) && !given_up_.contains(one.cell) &&
             (one.is_surely_quiet ||
              (!one.rate.has_mean() && (is_cheaper(own, one) || is_faster(own, one))));
    });
  }

  // The choice if all open rates turned out well. If there is none, one that shows what is needed.
  [[nodiscard]] std::optional<MeasuredSetting> next_setting(const Grid& grid) const {
    const std::deque<MeasuredSetting> settings = settings_of(grid);
    const Candidates all = candidates_in(settings);
    Candidates likely, unlikely, too_slow;
    for (const MeasuredSetting* one : without_refuted(grid, asked_, all)) {
      if (!is_usable(*one) ||
          !(one->is_surely_quiet || (is_open(grid, *one) && !given_up_.contains(one->cell))))
        continue;
      if (one->is_fast_enough) (one->seems_quiet ? likely : unlikely).push_back(one);
      if (!one->is_fast_enough && one->seems_quiet) too_slow.push_back(one);
    }
    const bool has_proved = std::ranges::any_of(too_slow, &MeasuredSetting::is_surely_quiet);
    const MeasuredSetting* next = !likely.empty()     ? safe_choice(grid, asked_, likely, all).best
                                  : !unlikely.empty() ? most_patient_of(grid, unlikely)
                                  : !too_slow.empty() && !has_proved
                                      ? most_patient_of(grid, too_slow)
                                      : nullptr;
    // In a count, the fastest setting that is proved is merely the one that had the longest run.
    if (next != nullptr && next->is_surely_quiet && !likely.empty() && !grid.is_estimated &&
        preference_of(asked_) == Preference::fast)
      next = fastest_of(grid, likely);
    return next != nullptr && !next->is_surely_quiet ? std::optional(*next) : std::nullopt;
  }

  // Returns false if no further work can tell more.
  bool work_on(const Grid& grid, const MeasuredSetting& point) {
    constexpr double kLeastGrowth = 3, kForLuck = 1.15;
    sweep::World world = world_of_cell(*table_.plan, static_cast<std::size_t>(point.cell));
    scenario::Scenario& own = world.scenario;
    const auto [before, is_first] = durations_.try_emplace(point.cell, own.duration);
    const bool needs_count =
        !own.down_to || point.counted_because != 0 || rare::only_counts_loss(own);
    if (!needs_count && !is_first) return false;
    // Faults alone may prove that a rate is too high, which spares a long count.
    const bool tries_faults = is_first && own.down_to && point.counted_because == 0 &&
                              point.rate.has_mean() && !point.seems_quiet;
    if (needs_count && !tries_faults) {
      // A run without a false alarm must be so long to prove the limit.
      const double nodes = grid.is_of_cluster ? 1 : std::fmax(point.own_nodes, 1);
      const double proving_s =
          kForLuck * qos::garwood(0, 1).hi / (rate_limit(grid, asked_) * nodes * own.replications);
      const double affordable_s = own.duration.seconds() * budget_.left_ns() / count_ns(world);
      const double length_s =
          std::min({std::max(proving_s, kLeastGrowth * before->second.seconds()), affordable_s,
                    (kLongestTime / 4).seconds()});
      // A limit that the user never set is not worth a run that cannot prove it.
      if (length_s < 2 * before->second.seconds() ||
          (whole_ns_ < budget::kFurtherRatesNs && length_s < proving_s))
        return false;
      // Whole multiples keep the periods of faults at set times.
      before->second = own.duration =
          own.duration * std::llround(std::ceil(length_s / own.duration.seconds()));
    }
    if (!needs_count) world = with_few_nodes(std::move(world), question_);
    sweep::Want want{.trust = false,
                     .times = false,
                     .one_offs = false,
                     .states = wanted_for(question_, own),
                     .is_one_of_many = true};
    for (sweep::WantedRate& one : want.states)
      one.precision =
          needs_count && !tries_faults ? rare::Precision::side : rare::Precision::side_at_length;
    want.most_ns = budget::kRerunEstimateNs;
    control_.report(std::min(1.0, budget_.used_ns() / (budget_.used_ns() + count_ns(world) + 1)));
    sweep::Budget used;
    const sweep::Evaluated settings = evaluate(world, std::move(want), used, control_.silent());
    budget_.spend(used.used_ns());
    if (!settings) return false;
    for (results::Row row : settings->front()) {
      row.cell = point.cell;
      std::fill_n(row.measures.begin(), results::kDetectionMeasures, Estimate());
      round_as_stored(row);  // The cache must give the same verdicts.
      found_.push_back(std::move(row));
    }
    return true;
  }

  const MeasuredTable& table_;
  Question question_;
  Asked asked_;
  double whole_ns_;
  sweep::Budget budget_;
  const sweep::Control& control_;
  std::vector<results::Row> found_;
  std::map<std::int64_t, Duration> durations_;  // By cell: its last run.
  std::set<std::int64_t> given_up_;
};

}  // namespace

std::vector<results::Row> further_rates(const MeasuredTable& table, const Question& question,
                                        const sweep::Control& control) {
  return RateProver(table, question, control).prove();
}

}  // namespace flatline::conclusion
