// Replaces a world's counted rates of false alarms by the estimates of the module `rare`. A row
// keeps its count if that is precise, if the estimate is unreliable, or if the two clearly
// disagree.
#include "sweep/estimated.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <utility>
#include <variant>

#include "base/plain_math.hpp"
#include "base/text.hpp"
#include "base/time_units.hpp"
#include "detect/program.hpp"
#include "qos/measures.hpp"
#include "qos/scaled.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "results/consequence.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sweep/reported_rows.hpp"
#include "sweep/world_measurer.hpp"
#include "world/fault_list.hpp"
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

// What the ordinary run of a row adds to its measures.
struct Exposure {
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

// What the ordinary run of a world says about a row.
struct Count {
  std::vector<qos::Estimate> measures;
  Exposure exposure;
  bool has_few_phases = false;

  [[nodiscard]] bool has(const char* measure) const {
    return measures[qos::measure_index(measure)].mean > 0;
  }
  // A team that has split raises few new false alarms, and a short run may have met no fault.
  [[nodiscard]] bool may_be_too_low(const scenario::Scenario& scenario) const {
    return starts_calm(scenario.world) || has("lasting_mistake_share");
  }
};

// Crashes that end before the run does have no rate.
bool omits_crashes(const scenario::Scenario& scenario) {
  return rare::recurring_part(scenario).world.faults.scheduled_crashes.size() <
         scenario.world.faults.scheduled_crashes.size();
}

// Two 95 % intervals lie apart now and then, and a sweep has many rows. So the gap must be wide,
// and a count of a few false alarms must be very unlikely too.
std::string disagreement(const qos::Estimate& estimate, const Count& count, bool is_tripped,
                         const scenario::Scenario& scenario) {
  constexpr double kApart = 1.25;
  const qos::Estimate& counted = monthly_of(count.measures);
  // Few phases explain any count, unless crashes that the estimate leaves out explain it too.
  if (!estimate.hi || !counted.hi || (count.has_few_phases && !omits_crashes(scenario))) return "";
  if (*counted.hi * kApart < estimate.lo.value_or(0) && !count.may_be_too_low(scenario) &&
      !count.has_few_phases && sim::too_short(scenario).empty())
    return "the ordinary run had far fewer false alarms than the estimate";
  const double events = count.exposure.events;
  const bool has_more = counted.lo > kApart * *estimate.hi && !is_tripped &&
                        (2 * events >= qos::BatchPlan::kBatches ||
                         is_too_many(events, *estimate.hi * count.exposure.months));
  return has_more ? "the ordinary run had far more false alarms than the estimate" : "";
}

void take_shares(rare::VouchedRate& found, const qos::Tally& tally, std::size_t row) {
  const auto& causes = tally.rows[row].causes;
  const auto all = static_cast<double>(std::accumulate(causes.begin(), causes.end(), 0LL));
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    found.rate.shares[c] = static_cast<double>(causes[c]) / all;
}

// The ordinary run narrows an estimate that is not tight. So a longer run helps a protocol whose
// losses are only counted. And an upper bound alone, which reads as "none seen", gets the false
// alarms that the run did see. Returns whether the rate is now the counted one.
bool narrow_by_count(qos::Estimate& estimate, const Count& count, double down_to,
                     const scenario::Scenario& scenario) {
  const qos::Estimate& counted = monthly_of(count.measures);
  if (!estimate.hi || rare::is_tight(estimate, down_to) || count.has_few_phases ||
      counted.mean > estimate.hi)
    return false;
  const bool is_narrower = counted.hi && counted.hi < estimate.hi && counted.hi > estimate.lo &&
                           !count.may_be_too_low(scenario);
  if (estimate.mean && !is_narrower) return false;
  if (is_narrower) estimate.hi = counted.hi;
  if (counted.mean > 0) estimate.lo = std::max(estimate.lo, counted.lo);
  if (estimate.mean && estimate.mean >= estimate.lo && estimate.mean < estimate.hi) return false;
  if (counted.mean > 0 && counted.mean >= estimate.lo) {
    estimate.mean = counted.mean;
    return true;
  }
  // Neither rate lies in both intervals.
  if (estimate.lo > 0) {
    estimate.mean = std::sqrt(*estimate.lo * *estimate.hi);
  } else {
    estimate = {{}, {}, estimate.hi};
  }
  return false;
}

// Some settings of a world. Each of their rows has a number of its own, and one in the world.
struct Part {
  std::vector<sim::JudgedSetting> settings;
  std::vector<std::pair<std::size_t, std::size_t>> rows;
  std::size_t tallied = 0;

  Part(const World& world, const std::vector<bool>& takes) {
    for (std::size_t c = 0; c < takes.size(); ++c) {
      if (takes[c]) settings.push_back(world.cells[c].judged);
    }
    if (settings.empty()) return;
    const auto own = sim::rows_of(settings, sim::has_several_monitors(world.scenario.push));
    tallied = tallied_rows(own);
    for (const sim::JudgedRow& row : simulated_rows(world)) {
      if (takes[row.setting]) rows.emplace_back(own[rows.size()].tallied, row.tallied);
    }
  }
};

// REQUIRES: the arguments outlive the result.
rare::Task task_for(Budget& budget, const Control& control, Cores& cores) {
  return {.go_on =
              [&](double done) {
                control.report(done);
                return !control.is_stopped() && !budget.is_spent();
              },
          .for_each = [&](std::size_t count, const auto& job) { cores.for_each(count, job); },
          .work = budget.counter()};
}

}  // namespace

void mark_as_counted(const std::string& down_to, const std::string& why, results::Row& row) {
  row.down_to = rate_text(scenario::parse_down_to(down_to).value());
  row.is_short_of_goal = row.is_counted = true;
  row.counted_because = why.empty() ? "no estimate was made" : why;
  row.shares.assign(qos::kCauses, kAbsent);
}

const qos::Estimate& monthly_of(const std::vector<qos::Estimate>& measures) {
  return measures[qos::measure_index("false_alarms_per_node_month")];
}

bool is_well_counted(const qos::Estimate& monthly, double limit) {
  constexpr double kPrecise = 1.5;
  const auto is_open = [&](double most) { return monthly.lo < most && monthly.hi > most; };
  return monthly.lo && monthly.hi && *monthly.hi < kPrecise * *monthly.lo &&
         std::ranges::none_of(std::array{limit, 720., 30., 30. / 7, 1., 30. / 365}, is_open);
}

std::optional<Estimated> Estimated::of(const World& world, const qos::Tally& tally,
                                       const std::vector<WantedRate>& wanted, double most_ns,
                                       const std::vector<bool>& left_out, Budget& budget,
                                       const Control& control) {
  const scenario::Scenario& scenario = world.scenario;
  const std::vector<sim::JudgedRow> rows = simulated_rows(world);
  Estimated out;
  out.down_to_ = scenario::parse_down_to(*scenario.down_to).value();
  out.rows_.assign(tallied_rows(rows), {{{}, "the estimate cannot serve a program"}});
  std::vector<rare::RowGoal> goals = out.goals_ =
      goals_of(reported(rows, world), out.rows_.size(), wanted);

  std::vector<Count> counts(out.rows_.size());
  std::vector<bool> can_be_tried(world.cells.size()), needs_episodes(world.cells.size());
  const WorldMeasurer measurer(world, tally);
  // One run keeps the phases of pings and reports to the leader's ticks. Each trial has its own.
  const bool keeps_ticks = std::holds_alternative<protocol::SessionSettings>(scenario.watch) &&
                           world::loses_or_cuts(scenario.world) &&
                           !rare::only_counts_loss(scenario);
  for (const auto& [setting, state, row] : rows) {
    const sim::JudgedSetting& judged = world.cells[setting].judged;
    const Count& count =
        counts[row] = {measurer.measure(row, 0, {}).measures, Exposure::in(tally, row, scenario),
                       sim::counts_few_phases(scenario, judged, state)};
    can_be_tried[setting] =
        !detect::is_program(*judged.info) && (left_out.empty() || !left_out[setting]);
    const qos::Estimate& monthly = monthly_of(count.measures);
    if (is_well_counted(monthly, goals[row].limit) && !count.has_few_phases && !keeps_ticks &&
        !count.may_be_too_low(scenario)) {
      out.rows_[row] = {{{monthly}, ""}, true};
      take_shares(out.rows_[row].found, tally, row);
      goals[row].is_wanted = false;
    } else if (can_be_tried[setting]) {
      out.rows_[row].found.doubt = rare::kNotNeeded;
    }
    if (can_be_tried[setting] && goals[row].is_wanted) needs_episodes[setting] = true;
  }

  if (const Part tried(world, can_be_tried); !tried.settings.empty()) {
    Trips trips = rare::tripped_by(scenario, tried.settings, world.warm_up);
    for (const auto& [own, row] : tried.rows) out.rows_[row].tripped_by = std::move(trips[own]);
  }

  const Part open(world, needs_episodes);
  if (open.settings.empty()) return out;
  Cores own_cores(control.further_jobs());
  rare::Task task =
      task_for(budget, control, control.cores != nullptr ? *control.cores : own_cores);
  task.down_to = out.down_to_;
  task.most_work = most_ns;
  task.goals.assign(open.tallied, {false, false});
  for (const auto& [own, row] : open.rows) task.goals[own] = goals[row];
  auto rates = rare::estimate_with_doubts(scenario, open.settings, task);
  if (!rates) return std::nullopt;
  const bool omits_restarts = omits_crashes(scenario);
  for (const auto& [own, row] : open.rows) {
    Row& one = out.rows_[row];
    if (one.is_well_counted) continue;
    one.found = std::move((*rates)[own]);
    if (!one.found.doubt.empty()) continue;
    one.found.doubt =
        omits_restarts && counts[row].has("mistakes_by_restart")
            ? "restarts that repeat only a few times cause false alarms, and have no rate"
            : disagreement(one.found.rate.monthly, counts[row], !one.tripped_by.empty(), scenario);
    if (one.found.doubt.empty() && one.tripped_by.empty() &&
        narrow_by_count(one.found.rate.monthly, counts[row], out.down_to_, scenario))
      take_shares(one.found, tally, row);
  }
  return out;
}

void Estimated::replace_rates(std::vector<qos::Estimate>& measures, std::size_t row,
                              const qos::Tally& tally, const scenario::Scenario& scenario) const {
  if (rows_[row].is_well_counted) return;
  const Exposure exposure = Exposure::in(tally, row, scenario);
  qos::Estimate monthly = rows_[row].found.rate.monthly;
  if (qos::Estimate counted = monthly_of(measures); is_counted(row)) {
    // Whichever of the two is wrong, the upper end must not be too low.
    if (counted.hi) counted.hi = std::max(*counted.hi, monthly.hi.value_or(0));
    monthly = counted;
  }
  const qos::Estimate hourly = qos::times(monthly, 1 / units::kHoursPerMonth);
  const auto set = [&](std::string_view name, const qos::Estimate& to) {
    measures[qos::measure_index(name)] = to;
  };
  if (const double share = rows_[row].found.lasting_share; share > 0)
    set("lasting_mistake_share", {share, std::nullopt, std::nullopt});
  set("mistake_rate_per_hour", hourly);
  set("false_alarms_per_node_month", monthly);
  set("false_alarms_per_cluster_week",
      exposure.weekly > 0 ? qos::times(hourly, exposure.weekly) : qos::Estimate{});
  set("mistakes_per_heartbeat",
      exposure.of_heartbeat > 0 ? qos::times(hourly, exposure.of_heartbeat) : qos::Estimate{});
  set("mistake_recurrence_mean_s", qos::reciprocal(qos::times(hourly, 1 / units::kSecondsPerHour)));
}

qos::Estimate Estimated::of_nodes(std::size_t row, const std::vector<NodeId>& nodes) const {
  if (is_counted(row)) return {};
  qos::WeightedMean sum;
  bool are_all_seen = true;
  for (const auto& [node, share, monthly] : rows_[row].found.classes) {
    if (!std::ranges::contains(nodes, node)) continue;
    are_all_seen = are_all_seen && monthly.mean;
    sum.add(share, monthly);
  }
  const qos::Estimate all = sum.result();
  return are_all_seen && all.hi ? all : qos::Estimate{{}, {}, all.hi};
}

void Estimated::describe(std::size_t row, results::Row& out) const {
  const auto& [rate, doubt, lasting_share, classes] = rows_[row].found;
  out.down_to = rate_text(down_to_);
  out.is_short_of_goal = !doubt.empty() || !rare::is_tight(rate.monthly, down_to_);
  out.is_counted = is_counted(row);
  out.counted_because = doubt;
  out.shares.assign(qos::kCauses, kAbsent);
  if (doubt.empty() && rate.monthly.mean) std::ranges::copy(rate.shares, out.shares.begin());
}

}  // namespace flatline::sweep
