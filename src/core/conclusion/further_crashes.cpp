#include "conclusion/further_crashes.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <set>
#include <span>

#include "conclusion/conclusion.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/standing.hpp"
#include "qos/measures.hpp"
#include "rare/teams/team_estimate.hpp"
#include "report/choice/choosing.hpp"
#include "results/caches.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "study/answer.hpp"
#include "study/failure.hpp"
#include "study/plan_facts.hpp"
#include "sweep/axes.hpp"
#include "sweep/measure.hpp"

namespace flatline::study {
namespace {

using report::GridPoint;
using results::Table;

constexpr const char* kTimesCache = ".flatline-times";
// In nanoseconds of a core with 2 GHz: for each round of one setting, and for all together.
constexpr std::array kRoundNs{1.5e9, 5e9};
constexpr double kMostNs = 1.3e10;

std::span<const qos::MeasureInfo> time_measures() {
  return std::span(qos::measures()).first(qos::measure_index("detection_time_max_s") + 1);
}

// The rows of a cell, as further_times() gives them. Empty if a state was not reached.
std::vector<std::vector<results::Cell>> timed_rows(const sweep::Plan& plan, std::int64_t cell,
                                                   double budget_ns) {
  constexpr std::int64_t kMostCrashes = 100'000;
  const sweep::World world = sweep::world_of_cell(plan, static_cast<std::size_t>(cell));
  const std::optional<qos::Tally> crashes =
      rare::crash_experiments(world.scenario, {sweep::without_program(world.cells.front().judged)},
                              budget_ns, true, kMostCrashes);
  if (!crashes) return {};
  qos::Knowledge knowledge;
  knowledge.crashes_together = sim::crashes_together(world.scenario);
  const qos::Measurer measurer(*crashes, knowledge);
  std::vector<std::vector<results::Cell>> rows;
  for (const sim::JudgedRow& row : judged_rows(world)) {
    const std::vector<qos::Estimate> all =
        measurer.measure(row.tallied, world.scenario.duration, qos::BatchPlan::kBatches);
    const auto times = std::span(all).first(time_measures().size());
    if (!times.back().mean) continue;
    rows.push_back({cell, std::string(name_of(row.state))});
    for (const qos::Estimate& one : times)
      rows.back().insert(rows.back().end(), {results::cell_of(one.mean), results::cell_of(one.lo),
                                             results::cell_of(one.hi)});
  }
  return rows;
}

// The cells that some preference would choose if their open time limit turned out to be met.
std::set<std::int64_t> open_cells(const report::Grid& grid, const report::Asked& asked,
                                  const std::map<std::int64_t, std::size_t>& rounds) {
  const auto is_open = [&](const GridPoint& point) {
    return point.verdict.standing == Standing::undecided && point.is_surely_quiet &&
           !asked.limits[point.verdict.limit].is_rate() && is_usable(point) &&
           !point.has_unforeseen_crashes && std::isfinite(point.time.mean);
  };
  // A setting that seems too slow after one round gets no other.
  const auto is_done = [&](const GridPoint& point) {
    const auto done = rounds.find(point.cell);
    return done != rounds.end() && (done->second == kRoundNs.size() || !point.is_fast_enough);
  };
  const auto open_points = [&](const GridPoint& setting) {
    std::vector<GridPoint> out;
    std::ranges::copy_if(grid.points, std::back_inserter(out), [&](const GridPoint& point) {
      return is_open(point) && is_same_setting(grid, point, setting);
    });
    return out;
  };
  std::deque<GridPoint> settings = settings_of(grid);
  std::erase_if(settings, [&](const GridPoint& one) {
    return !is_met(one) && (!is_open(one) || std::ranges::any_of(open_points(one), is_done));
  });
  std::set<std::int64_t> cells;
  if (settings.empty()) return cells;
  for (const Preference prefer : report::kPreferences) {
    for (const GridPoint& point : open_points(*pick(grid, prefer, report::candidates_in(settings))))
      cells.insert(point.cell);
  }
  return cells;
}

bool may_be_open(const sweep::Plan& plan, const Judging& judging) {
  return sweep::summary_of(plan).has_roles &&
         !std::ranges::all_of(judging.targets, &scenario::Target::is_rate);
}

Table further_times(const sweep::Plan& plan, report::GridInput input, const Judging& judging,
                    const Effort& effort) {
  Table times{{"cell", "state"}, {}};
  for (const qos::MeasureInfo& measure : time_measures()) {
    for (const char* end : {"", "_lo", "_hi"})
      times.columns.push_back(std::string(measure.name) + end);
  }
  input.cells = [&times, given = input.cells](const report::UseLot& use) {
    return given([&](Table batch) { return take_times(times, batch), use(batch); });
  };
  const report::Asked asked = asked_by(judging);
  std::map<std::int64_t, std::size_t> rounds;
  for (double left_ns = kMostNs; effort.stop == nullptr || !*effort.stop;) {
    const double done = 1 - left_ns / kMostNs;
    std::vector<std::pair<std::int64_t, double>> jobs;
    for (const std::int64_t cell :
         open_cells(value_or_fail(read_grid(input, asked), kInputOutput), asked, rounds)) {
      const double ns = kRoundNs.at(rounds[cell]++);
      if (ns > left_ns || !world_of_cell(plan, static_cast<std::size_t>(cell)).scenario.team)
        continue;
      left_ns -= ns;
      jobs.emplace_back(cell, ns);
    }
    if (jobs.empty()) break;
    if (effort.on_progress) effort.on_progress(done);
    std::vector<std::vector<std::vector<results::Cell>>> found(jobs.size());
    sweep::Cores(std::max(1U, effort.jobs) - 1).for_each(jobs.size(), [&](std::size_t j) {
      found[j] = timed_rows(plan, jobs[j].first, jobs[j].second);
    });
    for (const auto& rows : found) times.rows.insert(times.rows.end(), rows.begin(), rows.end());
    // The cache has ten digits, and must give the same verdicts.
    times = results::read_csv(results::write_csv(times)).value();
  }
  return times;
}

}  // namespace

Table further_times(const sweep::Plan& plan, const Table& cells, const Judging& judging,
                    const Effort& effort) {
  if (!may_be_open(plan, judging)) return {};
  const auto batches = [&](const report::UseLot& use) { return use(cells); };
  return further_times(plan, input_of(plan, manifest_for(plan, {}), batches), judging, effort);
}

// The budget of a round may give a costly team fewer crashes than it had, so the interval decides.
bool take_times(const Table& times, Table& cells) {
  const auto width = [](const Table& table, std::size_t row) {
    return results::cell_number(table.at(row, "detection_time_mean_s_hi")).value_or(HUGE_VAL) -
           results::cell_number(table.at(row, "detection_time_mean_s_lo")).value_or(0);
  };
  for (std::size_t t = 0; t < times.rows.size(); ++t) {
    for (std::size_t r = 0; r < cells.rows.size(); ++r) {
      if (cells.rows[r].front() != times.at(t, "cell") ||
          cells.at(r, "state") != times.at(t, "state") || width(times, t) > width(cells, r))
        continue;
      for (std::size_t c = 2; c < times.columns.size(); ++c) {
        if (const auto own = cells.index_of(times.columns[c]))
          cells.rows[r][*own] = times.rows[t][c];
      }
    }
  }
  return !times.rows.empty();
}

void add_further_crashes(FolderTable& table, const Judging& judging, const Effort& effort) {
  const results::Manifest& manifest = table.manifest;
  if (!table.plan || !may_be_open(*table.plan, judging) || !manifest.complete ||
      manifest.engine == kReplay || table.input.source.earlier ||
      file_sha256(table.folder + "/cells.csv") != manifest.digest)
    return;
  Judging only_targets;
  only_targets.targets = judging.targets;
  const std::string key = input_digest(table.folder, *table.plan, only_targets);
  std::string kept = results::read_cache(table.folder, kTimesCache);
  if (!kept.starts_with(key)) {
    const Table times = further_times(*table.plan, table.input, judging, effort);
    if (times.rows.empty() || (effort.stop != nullptr && *effort.stop)) return;
    kept = key + results::write_csv(times);
    results::write_cache(table.folder, kTimesCache, kept);
  }
  table.input.cells = [times = results::read_csv(kept.substr(key.size())).value(),
                       given = table.input.cells](const report::UseLot& use) {
    return given([&](Table batch) { return take_times(times, batch), use(batch); });
  };
}

}  // namespace flatline::study
