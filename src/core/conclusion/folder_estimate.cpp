// The cache begins with a line that has the digests of its plan and of its other inputs. Rows of
// CSV follow, for the worlds that are done.
#include "conclusion/folder_estimate.hpp"

#include <algorithm>
#include <cmath>

#include "build_info.hpp"
#include "conclusion/decision.hpp"
#include "flatline/base/evenly.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/results/own_files.hpp"
#include "flatline/results/sha256.hpp"
#include "flatline/study/answer.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/months.hpp"
#include "flatline/sweep/rows.hpp"
#include "report/input/facts.hpp"
#include "report/text/grid_words.hpp"
#include "results/caches.hpp"
#include "results/one_off_columns.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/cells_in_memory.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/kept_counts.hpp"
#include "sweep/work_size.hpp"

namespace flatline::study {
namespace {

// Nobody has asked for this wait. In nanoseconds of a core with 2 GHz.
constexpr double kLongestNs = 3e10;
// The forecast tries only a few settings of each world. This is what each further row adds.
constexpr double kOfRowNs = 2e6;

// Whether an estimate could decide a verdict. A team also gets more crash experiments with it.
bool has_open_target(const report::Grid& grid, bool has_teams) {
  return std::ranges::any_of(grid.points, [&](const report::GridPoint& point) {
    return (point.apart.standing == report::Standing::undecided ||
            point.counted.standing == report::Standing::undecided) &&
           (!point.is_surely_quiet || (has_teams && !point.time.has_hi()));
  });
}

bool needs_estimate(const FolderTable& count, const Judging& judging, bool has_to_choose) {
  if (!count.plan || (!has_to_choose && judging.targets.empty()) || !takes_estimate(count))
    return false;
  const report::Grid grid = value_or_fail(read_grid(count.input, asked_by(judging)), kInputOutput);
  if (has_open_target(grid, price_of(*count.plan).crashes_ns > 0)) return true;
  if (!has_to_choose) return false;
  const auto cells = value_or_fail(results::read_file(count.folder + "/cells.csv"), kInputOutput);
  return has_few_alarms(grid, value_or_fail(results::read_csv(cells), kInputOutput));
}

// Version 1.1.0 gave its estimates no further crash experiments.
bool lacks_crashes(const FolderTable& stored, const Judging& judging) {
  if (stored.manifest.edition == results::kEdition) return false;
  const report::Grid grid = value_or_fail(read_grid(stored.input, asked_by(judging)), kInputOutput);
  return std::ranges::any_of(grid.points, [](const report::GridPoint& point) {
    return point.apart.standing == report::Standing::undecided && !point.time.has_hi();
  });
}

// By world. A world that is not done has no lines.
std::vector<std::string> cached_lines(const std::string& folder, const sweep::Plan& plan,
                                      const std::string& key) {
  std::vector<std::string> lines(plan.worlds.size());
  const std::string stored = results::read_cache(folder, results::kEstimateCache);
  const auto table = results::read_csv(stored.starts_with(key) ? stored.substr(key.size()) : "");
  if (!table || table.value().columns != cell_columns(plan)) return lines;
  for (const std::vector<results::Cell>& row : table.value().rows) {
    const auto cell = static_cast<std::size_t>(results::cell_number(row.front()).value_or(0));
    const auto later =
        std::ranges::upper_bound(plan.worlds, cell, {}, &sweep::WorldOutline::first_cell);
    results::append_csv_row(lines[static_cast<std::size_t>(later - plan.worlds.begin()) - 1], row);
  }
  return lines;
}

// Runs the plan with "down_to", from the sums that its count has kept.
std::string estimate_csv(const FolderTable& count, const std::string& down_to,
                         const Effort& effort) {
  auto counts = sweep::kept_counts(count.folder, count.manifest.plan_sha256);
  const sweep::Plan plan = with_estimate(count.plan.value(), down_to, counts.empty()).value();
  const std::string key =
      count.manifest.plan_sha256 +
      results::sha256_hex(count.manifest.digest + plan.sha256(FLATLINE_VERSION)) + "\n";
  std::vector<std::string> lines = cached_lines(count.folder, plan, key);
  std::vector<sweep::Portion> open = all_portions(plan);
  std::erase_if(open, [&](const sweep::Portion& one) { return !lines[one.world].empty(); });
  const auto tell = [&](const sweep::Progress& progress) {
    if (effort.on_progress) effort.on_progress(progress.done);
  };
  const bool is_whole =
      measure_lines(plan, open, {suitable_engine(plan), effort.jobs, effort.stop, tell},
                    {.most_ns = 2 * kLongestNs, .follows_count = true}, std::move(counts),
                    [&](std::size_t w, std::string own) { lines[w] = std::move(own); });
  std::string csv = results::write_csv({cell_columns(plan), {}});
  for (const std::string& own : lines) csv += own;
  results::write_cache(count.folder, results::kEstimateCache, key + csv);
  if (!is_whole)
    fail(kInterrupted, "interrupted; the counted tables in " + count.folder +
                           " are whole, and the same command continues the estimate");
  return csv;
}

}  // namespace

// Of several conditions, the largest cluster decides.
std::string depth_for(const sweep::Plan& plan, const Judging& judging) {
  constexpr std::size_t kMostWorlds = 200;
  double monthly = HUGE_VAL;
  for (const std::size_t w : evenly(plan.worlds.size(), kMostWorlds)) {
    const std::size_t nodes = watched_in_all(plan.world(w).scenario);
    for (const scenario::Target& target : judging.targets) {
      if (target.is_rate()) monthly = std::min(monthly, target.most * monthly_per(target, nodes));
    }
  }
  return report::format_depth(monthly * report::kOnceAMonth);
}

// Ten false alarms give a rate within a factor of two.
bool has_few_alarms(const report::Grid& grid, const results::Table& rows) {
  constexpr double kEnough = 10;
  const std::string recurring = results::recurring_column("mistakes");
  const std::string column = rows.index_of(recurring) ? recurring : "mistakes";
  return std::ranges::any_of(grid.points, [&](const report::GridPoint& point) {
    const auto first = std::ranges::partition_point(rows.rows, [&](const auto& row) {
      return results::cell_number(row.front()) < static_cast<double>(point.cell);
    });
    const std::size_t row = static_cast<std::size_t>(first - rows.rows.begin()) + point.row;
    return results::cell_number(rows.at(row, column)) < kEnough;
  });
}

std::optional<sweep::Plan> plan_of_own_estimate(const sweep::Plan& plan, const Judging& judging) {
  if (!may_estimate_by_itself(plan)) return std::nullopt;
  std::optional<sweep::Plan> out = sweep::with_estimate(plan, depth_for(plan, judging));
  if (out && kOfRowNs * static_cast<double>(plan.rows) + price_of(*out).estimate_ns > kLongestNs)
    out.reset();
  return out;
}

FolderTable with_needed_estimate(FolderTable count, const Judging& judging, bool has_to_choose,
                                 const Effort& effort,
                                 const std::function<void(const std::string&)>& announce) {
  FolderTable stored = with_stored_estimate(count);
  if (!needs_estimate(count, judging, has_to_choose)) return stored;
  const std::string down_to = depth_for(count.plan.value(), judging);
  if ((stored.plan && stored.plan->base.down_to == down_to && !lacks_crashes(stored, judging)) ||
      !plan_of_own_estimate(*count.plan, judging))
    return stored;
  announce(down_to);
  add_estimate(count, estimate_csv(count, down_to, effort));
  return count;
}

}  // namespace flatline::study
