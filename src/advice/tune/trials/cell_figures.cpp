// Simulates plans by the code of `sweep`, and reads the figures of settings from its tables.

#include "tune/trials/cell_figures.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <span>
#include <utility>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "conclusion/verdict/judge.hpp"
#include "qos/scaled.hpp"
#include "rare/estimate.hpp"
#include "results/consequence.hpp"
#include "results/rows.hpp"
#include "scenario/lost_majority.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/measure.hpp"
#include "sweep/rows_in_memory.hpp"

namespace flatline::study {
namespace {

using results::Measure;

// The rows of one cell, a state each.
class CellRows {
 public:
  explicit CellRows(std::span<const results::Row> rows) : rows_(rows) {
    for (const results::Row& row : rows) states_.push_back(row.state);
  }

  [[nodiscard]] const results::Row* find(const std::string& state) const {
    const auto at = results::decisive_state(states_, state);
    return at ? &rows_[*at] : nullptr;
  }

  [[nodiscard]] Figures figures(const TrialOptions& options,
                                const conclusion::Question& judging) const {
    const results::Row& timed = or_usual(options.state);
    const results::Row& rated = or_usual(options.state_of_rates());
    Figures out;
    static_cast<MainFigures&>(out) = main_figures(timed, options);
    out.monthly = main_figures(rated, options).monthly;
    out.average = rated.measured(Measure::alarms_of_node).mean.value_or(0);
    if (!options.shows_average) out.worst_group = rated.worst_group;
    out.time_state = timed.state;
    out.rate_state = rated.state;
    for (std::size_t t = 0; t < judging.targets.size(); ++t) {
      // As in a sweep, a setting without the state misses the target.
      constexpr double kNoSuchState = std::numeric_limits<double>::infinity();
      const conclusion::Judgement one = judge(rows_, judging, t);
      out.asked.push_back(one.row ? one.measured : qos::Estimate{{}, kNoSuchState, kNoSuchState});
      // For a product, so many false alarms give a warning beside the verdict on the targets.
      const bool only_warns = options.is_of_product && one.row && rows_[*one.row].always_suspects();
      out.at_best.push_back(only_warns ? Verdict::met : one.at_best);
    }
    out.never_trusts = rated.never_trusts() || timed.never_trusts();
    out.distrusts = out.never_trusts || rated.mostly_suspects();
    out.always_suspects = out.never_trusts || rated.always_suspects();
    const std::vector<double> shares = rated.cause_shares();
    for (std::size_t c = 0; c < std::min(shares.size(), qos::kCauses); ++c)
      out.by_cause[c] = std::llround(kCauseParts * shares[c]);
    const results::Row* majority = find("majority");
    if (options.state.empty() && majority != nullptr && majority != &rated)
      out.majority = main_figures(*majority, options);
    out.counted_because = rated.counted_because;
    out.method = rated.down_to.empty()         ? Method::count
                 : out.counted_because.empty() ? Method::estimate
                                               : Method::short_count;
    std::vector<std::string> tripping = rated.tripping_faults;
    if (rated.is_tripped_by_restarts) tripping.emplace_back("the restart");
    out.tripped_by = joined(tripping, " and ");
    return out;
  }

 private:
  [[nodiscard]] const results::Row& or_usual(const std::string& state) const {
    const results::Row* row = find(state);
    if (row == nullptr) row = find("");
    return row != nullptr ? *row : rows_.front();
  }

  static MainFigures main_figures(results::Row row, const TrialOptions& options) {
    if (!options.shows_average)
      row.measures[static_cast<std::size_t>(Measure::alarms_of_node)] =
          row.judged(Measure::alarms_of_node);
    return {row.measured(Measure::detection_mean), row.measured(Measure::detection_p99),
            row.measured(Measure::alarms_of_node)};
  }

  std::span<const results::Row> rows_;
  std::vector<std::string> states_;
};

// The figures of one entry of `watch`, with what its whole cluster has. One fault may strike all
// entries, so the ends of the intervals add up as the means do.
Figures in_cluster(const ClusterSetup& setup, const std::vector<Figures>& each, std::size_t entry,
                   const TrialOptions& options) {
  Figures out = each[entry];
  if (each.size() != setup.worlds.size() || setup.worlds[entry].system.empty()) return out;
  const auto plus = [](std::optional<double> a, std::optional<double> b) {
    return a && b ? *a + *b : a ? a : b;
  };
  const auto add = [&](qos::Estimate& sum, const qos::Estimate& one) {
    sum = {plus(sum.mean, one.mean), plus(sum.lo, one.lo),
           sum.hi && one.hi ? plus(sum.hi, one.hi) : std::nullopt};
  };
  qos::Estimate of_all{{}, {}, 0};
  double nodes = 0, alarms = 0;
  for (const std::size_t e : setup.entries_with(entry)) {
    const auto own = static_cast<double>(watched_in_all(setup.worlds[e].world.scenario));
    nodes += own;
    alarms += own * each[e].average;
    add(of_all, qos::times(each[e].monthly, own));
    for (std::size_t t = 0; e != entry && t < out.asked.size(); ++t) {
      if ((*options.targets)[t].of_cluster()) add(out.asked[t], each[e].asked[t]);
    }
  }
  out.average = alarms / nodes;
  if (options.shows_average) out.monthly = qos::times(of_all, 1 / nodes);
  return out;
}

[[noreturn]] void fail_as_interrupted(const TrialOptions& options) {
  fail(kInterrupted, options.execute.together == nullptr
                         ? "interrupted; nothing was saved, the same command starts again"
                         : "interrupted; the same command continues from what is done");
}

[[noreturn]] void fail_without_state(const scenario::Target& target) {
  fail(kInvalid, "\"" + target.text + "\": no setting has that state here; expected " +
                     (target.state == "dead" ? "detectors with dead_after" : "several monitors"));
}

}  // namespace

results::Rows rows_of_plan(const sweep::Plan& plan, const TrialOptions& options,
                           const std::vector<sweep::WantedRate>& wanted) {
  auto rows = sweep::rows_in_memory(plan, options.execute, wanted);
  if (!rows) fail_as_interrupted(options);
  return *std::move(rows);
}

std::vector<Figures> figures_in(results::Rows table, const sweep::Plan& plan,
                                const TrialOptions& options) {
  for (results::Row& row : table.rows) row = results::without_one_offs(std::move(row));
  conclusion::Question judging;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    if (plan.worlds[w].coupled && !scenario::lost_majority(plan.world(w).scenario).empty())
      judging.lost_majority.insert(static_cast<std::int64_t>(plan.worlds[w].first_cell));
  }
  for (scenario::Target target : *options.targets) {
    target.state = std::string(options.state_of(target));
    if (!results::decisive_state(table.states, target.state)) fail_without_state(target);
    judging.targets.push_back(std::move(target));
  }
  std::vector<Figures> out;
  for (const std::span<results::Row> rows : by_setting(table.rows))
    out.push_back(CellRows(rows).figures(options, judging));
  return out;
}

Figures under_all_conditions(const ClusterSetup& setup, const std::vector<Figures>& each,
                             const TrialOptions& options) {
  Figures out = in_cluster(setup, each, 0, options);
  for (std::size_t c = 1; c < each.size(); ++c)
    take_worst(out, in_cluster(setup, each, c, options));
  out.interval = setup.interval();
  return out;
}

std::vector<Figures> estimated_figures(std::vector<sweep::World> worlds,
                                       const TrialOptions& options,
                                       const std::vector<sweep::WantedRate>& wanted) {
  for (sweep::World& world : worlds) world.scenario.down_to = options.down_to;
  sweep::Plan plan = sweep::plan_of(worlds);
  plan.base.down_to = options.down_to;
  for (std::size_t w = 0; w < worlds.size(); ++w)
    plan.worlds[w].estimate_ns = rare::expected_ns(worlds[w].scenario, worlds[w].cells.size());
  return figures_in(rows_of_plan(plan, options, wanted), plan, options);
}

std::vector<Figures> counted_figures(const std::vector<std::vector<sweep::World>>& groups,
                                     const TrialOptions& options) {
  std::vector<sweep::Plan> plans;
  plans.reserve(groups.size());
  for (const std::vector<sweep::World>& hosts : groups) plans.push_back(sweep::plan_of(hosts));
  std::vector<qos::Tally> sums(groups.size());
  const auto add = [&](std::size_t group, const sweep::World&, const qos::Tally& tally) {
    sums[group].merge(tally);
  };
  if (sweep::execute_in_memory(plans, add, options.execute).outcome != sweep::Outcome::finished)
    fail_as_interrupted(options);
  std::vector<results::Rows> tables(groups.size());
  sweep::Cores(options.execute.further_jobs()).for_each(groups.size(), [&](std::size_t g) {
    sweep::World world = plans[g].world(0);
    for (const sweep::World& host : std::span(groups[g]).subspan(1))
      world.scenario.duration += host.scenario.duration;
    // The crash experiments then get the work that they have in a sweep that estimates.
    if (options.is_patient) world.scenario.down_to = options.down_to;
    sweep::Measured measured{{{}, std::move(sums[g])}};
    sweep::Budget unlimited;
    measure(world, {.one_offs = false, .rates = false, .is_patient = options.is_patient}, measured,
            unlimited, {})
        .value();
    tables[g] = sweep::stored_rows(plans[g], world, measured);
  });
  std::vector<Figures> out;
  for (std::size_t g = 0; g < tables.size(); ++g) {
    for (Figures& one : figures_in(tables[g], plans[g], options)) out.push_back(std::move(one));
  }
  return out;
}

}  // namespace flatline::study
