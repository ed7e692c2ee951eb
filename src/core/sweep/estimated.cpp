// Replaces a world's counted rates of false alarms by the estimates of the module `rare`. A row
// keeps its count if the estimate is unreliable, or if the count clearly contradicts the estimate.
#include "sweep/estimated.hpp"

#include <algorithm>
#include <utility>

#include "base/time_units.hpp"
#include "detect/program.hpp"
#include "flatline/base/plain_math.hpp"
#include "flatline/base/text.hpp"
#include "flatline/qos/measures.hpp"
#include "flatline/qos/scaled.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sim/knowledge.hpp"
#include "flatline/sweep/rows.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "results/consequence.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sweep/reported_rows.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

// The rate in a normal form such as "1/year", however the scenario wrote it.
std::string rate_text(double monthly) {
  constexpr int kDigits = 6;
  for (const auto& [days, name] :
       {std::pair(1., "day"), std::pair(7., "week"), std::pair(30., "month")}) {
    const std::string count = format_number(monthly * days / 30, kDigits);
    if (count.find('.') == std::string::npos && count.find('e') == std::string::npos)
      return count + "/" + name;
  }
  return format_number(monthly * 365 / 30, kDigits) + "/year";
}

// Whether a run may be too short to show the steady rate, because a fault starts it at a set time
// or with a whole gap.
bool starts_calm(const world::Model& model) {
  const auto alternates = [](const world::LinkRule& rule) {
    return rule.loss && rule.loss->bursts && rule.loss->bursts->laws;
  };
  const auto faults = list_of(model.faults);
  return any_link_rule(model, alternates) || std::ranges::any_of(faults, [](const auto& fault) {
           return fault.at || fault.variation->between;
         });
}

// Whether so many separate events are too unlikely if `expected` are expected (Chernoff's bound).
bool is_too_many(double events, double expected) {
  constexpr double kUnlikely = 1e-4;
  return events > expected &&
         events * (1 + plain_log(expected / events)) - expected < plain_log(kUnlikely);
}

const qos::Estimate& monthly_of(const std::vector<qos::Estimate>& measures) {
  return measures[qos::measure_index("false_alarms_per_node_month")];
}

// The tally of a team has rows that no table shows.
std::size_t tallied_rows(const std::vector<sim::JudgedRow>& rows) {
  return std::ranges::max_element(rows, {}, &sim::JudgedRow::tallied)->tallied + 1;
}

std::vector<rare::RowGoal> goals_of(const std::vector<sim::JudgedRow>& rows, std::size_t tallied,
                                    const std::vector<WantedRate>& wanted) {
  std::vector<rare::RowGoal> goals(tallied, {wanted.empty(), false});
  for (rare::RowGoal& goal : goals)
    goal.is_read = std::ranges::all_of(wanted, &WantedRate::reads_others);
  for (std::size_t first = 0, end = 0; first < rows.size(); first = end) {
    std::vector<std::string> states;
    for (; end < rows.size() && rows[end].setting == rows[first].setting; ++end)
      states.emplace_back(name_of(rows[end].state));
    goals[rows[first + results::decisive_state(states, "").value_or(0)].tallied].is_main = true;
    for (const auto& [state, precision, limit, reads_others] : wanted) {
      rare::RowGoal& goal =
          goals[rows[first + results::decisive_state(states, state).value_or(0)].tallied];
      goal.is_wanted = goal.is_main = goal.is_read = true;
      goal.precision = precision;
      if (limit > 0) goal.limit = goal.limit > 0 ? std::min(goal.limit, limit) : limit;
    }
  }
  return goals;
}

}  // namespace

std::vector<std::string> estimate_columns() {
  std::vector<std::string> columns{"estimated"};
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    columns.push_back("share_by_" + std::string(qos::name_of(static_cast<qos::Cause>(c))));
  columns.emplace_back("tripped_by");
  return columns;
}

std::optional<Estimated> Estimated::of(const World& world, const std::vector<WantedRate>& wanted,
                                       const Work& work, double most_ns, const Trips& known) {
  const auto is_program = [](const Cell& cell) { return detect::is_program(*cell.judged.info); };
  std::vector<sim::JudgedSetting> settings;
  for (const Cell& cell : world.cells) {
    if (!is_program(cell)) settings.push_back(cell.judged);
  }
  Estimated out;
  out.world_ = &world;
  out.down_to_ = scenario::parse_down_to(*world.scenario.down_to).value();
  const std::vector<sim::JudgedRow> rows = simulated_rows(world);
  out.rates_.assign(tallied_rows(rows), {{}, "the estimate cannot serve a program"});
  out.tripped_by_.resize(out.rates_.size());
  out.has_few_phases_.resize(out.rates_.size());
  for (const sim::JudgedRow& row : rows) {
    out.has_few_phases_[row.tallied] =
        sim::counts_few_phases(world.scenario, world.cells[row.setting].judged, row.state);
  }
  const std::size_t set_crashes = world.scenario.world.faults.scheduled_crashes.size();
  out.omits_crashes_ =
      !rare::is_coupled(world.scenario) ||
      rare::recurring_part(world.scenario).world.faults.scheduled_crashes.size() < set_crashes;
  if (settings.empty()) return out;
  const auto estimated = sim::rows_of(settings, sim::has_several_monitors(world.scenario.push));
  rare::Task task{
      out.down_to_, work.go_on,
      {},           goals_of(reported(estimated, world), tallied_rows(estimated), wanted),
      work.used_ns, most_ns};
  if (Cores* const cores = work.cores)
    task.for_each = [cores](std::size_t count, const auto& job) { cores->for_each(count, job); };
  auto rates = rare::estimate_with_doubts(world.scenario, settings, task);
  if (!rates) return std::nullopt;
  // The count has tried the faults that come once. An estimate adds those that repeat a few times.
  Trips tripped =
      rare::tripped_by(known.empty() ? world.scenario : rare::without_one_offs(world.scenario),
                       settings, world.warm_up);
  for (std::size_t row = 0; row < known.size(); ++row)
    tripped[row].insert(tripped[row].begin(), known[row].begin(), known[row].end());
  auto own = estimated.begin();
  for (const sim::JudgedRow& row : rows) {
    if (is_program(world.cells[row.setting])) continue;
    out.rates_[row.tallied] = std::move((*rates)[own->tallied]);
    out.tripped_by_[row.tallied] = std::move(tripped[own->tallied]);
    ++own;
  }
  return out;
}

std::vector<std::string> Estimated::one_offs(std::size_t row,
                                             const std::vector<qos::Estimate>& measures) const {
  std::vector<std::string> faults = tripped_by_[row];
  if (omits_crashes_ && measures[qos::measure_index("mistakes_by_restart")].mean > 0)
    faults.emplace_back(results::kRestart);
  return faults;
}

// What the ordinary run of a row adds to its measures.
struct Estimated::Exposure {
  // The false alarms of the cluster in a week, and those of a heartbeat, if the row has one an
  // hour. 0 if that is unknown.
  double weekly = 0, of_heartbeat = 0;
  double months = 0;  // in which the row could err
  double events = 0;  // the separate times at which it did

  static Exposure in(const qos::Tally& tally, std::size_t row, const scenario::Scenario& scenario) {
    double watched_s = 0, heartbeats = 0, events = 0;
    for (const qos::CommonBatch& batch : row < tally.pair_rows ? tally.common : tally.of_nodes)
      watched_s += static_cast<double>(batch.both_up_ns) * 1e-9;
    for (const qos::RowBatch& batch : tally.rows[row].batches) {
      watched_s -= static_cast<double>(batch.unknown_ns) * 1e-9;
      events += batch.mistakes > 0 ? 1 : 0;
    }
    for (const qos::CommonBatch& batch : tally.common)
      heartbeats += static_cast<double>(batch.heartbeats);
    const double at_once = watched_s / (scenario.duration.seconds() * scenario.replications);
    return {units::kHoursPerWeek * at_once,
            heartbeats > 0 ? watched_s / units::kSecondsPerHour / heartbeats : 0,
            watched_s / units::kSecondsPerMonth, events};
  }
};

// Two 95 % intervals lie apart now and then, and a sweep has many rows. So the gap must be wide,
// and a count of a few false alarms must be very unlikely too.
bool Estimated::disagrees(std::size_t row, const std::vector<qos::Estimate>& measures,
                          const Exposure& exposure) const {
  constexpr double kApart = 1.25;
  const qos::Estimate &estimate = rates_[row].rate.monthly, &counted = monthly_of(measures);
  if (!estimate.hi || !counted.hi || has_few_phases_[row]) return false;
  // A team that has split raises few new false alarms, and a short run may have met no fault.
  if (*counted.hi * kApart < estimate.lo.value_or(0))
    return !starts_calm(world_->scenario.world) && sim::too_short(world_->scenario).empty() &&
           !(measures[qos::measure_index("lasting_mistake_share")].mean > 0);
  if (counted.lo.value_or(0) <= kApart * *estimate.hi || !one_offs(row, measures).empty())
    return false;
  return 2 * exposure.events >= qos::BatchPlan::kBatches ||
         is_too_many(exposure.events, *estimate.hi * exposure.months);
}

void Estimated::replace_rates(std::vector<qos::Estimate>& measures, std::size_t row,
                              const qos::Tally& tally) const {
  const Exposure exposure = Exposure::in(tally, row, world_->scenario);
  qos::Estimate monthly = rates_[row].rate.monthly;
  if (qos::Estimate counted = monthly_of(measures);
      !rates_[row].doubt.empty() || disagrees(row, measures, exposure)) {
    // Whichever of the two is wrong, the upper end must not be too low.
    if (counted.hi) counted.hi = std::max(*counted.hi, monthly.hi.value_or(0));
    monthly = counted;
  }
  const qos::Estimate hourly = qos::times(monthly, 1 / units::kHoursPerMonth);
  const auto set = [&](std::string_view name, const qos::Estimate& to) {
    measures[qos::measure_index(name)] = to;
  };
  if (const double share = rates_[row].lasting_share; share > 0)
    set("lasting_mistake_share", {share, std::nullopt, std::nullopt});
  set("mistake_rate_per_hour", hourly);
  set("false_alarms_per_node_month", monthly);
  set("false_alarms_per_cluster_week",
      exposure.weekly > 0 ? qos::times(hourly, exposure.weekly) : qos::Estimate{});
  set("mistakes_per_heartbeat",
      exposure.of_heartbeat > 0 ? qos::times(hourly, exposure.of_heartbeat) : qos::Estimate{});
  set("mistake_recurrence_mean_s", qos::reciprocal(qos::times(hourly, 1 / units::kSecondsPerHour)));
}

std::string Estimated::why_counted(std::size_t row,
                                   const std::vector<qos::Estimate>& measures) const {
  const auto& [rate, doubt, lasting_share] = rates_[row];
  const qos::Estimate& shown = monthly_of(measures);
  if (!doubt.empty() || shown.mean == rate.monthly.mean) return doubt;
  return std::string("the ordinary run had far ") +
         (shown.mean > rate.monthly.mean ? "more" : "fewer") + " false alarms than the estimate";
}

std::vector<results::Cell> Estimated::cells(std::size_t row,
                                            const std::vector<qos::Estimate>& measures) const {
  const rare::Rate& rate = rates_[row].rate;
  const std::string why = why_counted(row, measures);
  const bool is_tight = why.empty() && rare::is_tight(rate.monthly, down_to_);
  std::vector<results::Cell> out;
  static_assert(kNotTight == results::kShortOfGoal, "the reader of rows looks for this mark");
  out.emplace_back(std::string(is_tight ? kTight : kNotTight) + rate_text(down_to_) +
                   (why.empty() ? "" : std::string(results::kCountedBecause) + why));
  for (const double share : rate.shares)
    out.push_back(why.empty() && rate.monthly.mean ? results::Cell(share) : results::Cell());
  out.emplace_back(results::tripped_by_text(one_offs(row, measures)));
  return out;
}

}  // namespace flatline::sweep
