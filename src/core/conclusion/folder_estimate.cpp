// The cache begins with a line that has the digest of its inputs. Rows of CSV follow, for the
// worlds that are done. Its own digest stands in the list of flatline's files, so a changed file is
// not read.
#include "conclusion/folder_estimate.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <mutex>
#include <tuple>

#include "build_info.hpp"
#include "conclusion/decision.hpp"
#include "flatline/base/evenly.hpp"
#include "flatline/random/kept_laws.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/results/own_files.hpp"
#include "flatline/results/sha256.hpp"
#include "flatline/study/answer.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/months.hpp"
#include "flatline/sweep/rows.hpp"
#include "report/text/next_step.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"
#include "scenario/node_sample.hpp"
#include "sim/external/programs.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/estimated_rows.hpp"

namespace flatline::study {
namespace {

// Nobody has asked for this wait. In nanoseconds of a core with 2 GHz.
constexpr double kLongestNs = 3e10;
// The forecast tries only a few settings of each world. This is what each further row adds.
constexpr double kOfRowNs = 2e6;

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

}  // namespace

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
  const double of_rows = kOfRowNs * static_cast<double>(plan.rows);
  if (plan.base.down_to || sweep::declines_estimate(plan) || sim::has_program(plan.base) ||
      of_rows > kLongestNs)
    return std::nullopt;
  std::optional<sweep::Plan> out = sweep::with_estimate(plan, depth_for(plan, judging));
  if (out && of_rows + sweep::planned_estimate_ns(*out) > kLongestNs) out.reset();
  return out;
}

std::optional<FolderEstimate> FolderEstimate::of(const std::string& folder, const sweep::Plan& plan,
                                                 const Judging& judging) {
  const auto manifest = value_or_fail(results::read_manifest(folder), kInputOutput);
  if (manifest.down_to || manifest.engine == kReplay || !manifest.complete ||
      manifest.edition != results::kEdition)
    return std::nullopt;
  std::optional<sweep::Plan> estimated = plan_of_own_estimate(plan, judging);
  if (!estimated) return std::nullopt;
  const report::Conclusion count = conclude(folder, &plan, judging, nullptr);
  const std::string cells = value_or_fail(results::read_file(folder + "/cells.csv"), kInputOutput);
  // Rows that somebody has edited may be others than those of the plan.
  if (results::sha256_hex(cells) != manifest.digest) return std::nullopt;
  FolderEstimate out;
  out.counted_ = value_or_fail(results::read_csv(cells), kInputOutput);
  if (!has_few_alarms(count.grid, out.counted_)) return std::nullopt;
  out.folder_ = folder;
  out.plan_ = *std::move(estimated);
  out.meeting_ = count.meeting;
  out.key_ = results::sha256_hex(manifest.digest + plan.sha256(FLATLINE_VERSION) +
                                 out.plan_.base.down_to.value_or("")) +
             "\n";
  out.lines_.resize(plan.worlds.size());
  out.read_cache();
  return out;
}

void FolderEstimate::read_cache() {
  const std::string path = folder_ + "/" + results::kEstimateCache;
  if (results::origin_of(path) != results::Origin::own) return;
  const Result<std::string> stored = results::read_file(path);
  if (!stored || !stored.value().starts_with(key_)) return;
  const auto table = results::read_csv(std::string_view(stored.value()).substr(key_.size()));
  if (!table) return;
  for (const std::vector<results::Cell>& row : table.value().rows) {
    const auto cell = static_cast<std::size_t>(results::cell_number(row.front()).value_or(0));
    const auto later =
        std::ranges::upper_bound(plan_.worlds, cell, {}, &sweep::WorldOutline::first_cell);
    results::append_csv_row(lines_[static_cast<std::size_t>(later - plan_.worlds.begin()) - 1],
                            row);
  }
}

bool FolderEstimate::is_complete() const {
  return std::ranges::none_of(lines_, &std::string::empty);
}

void FolderEstimate::complete(const Effort& effort) {
  if (is_complete()) return;
  const random::KeptLaws kept;
  std::vector<std::size_t> first_rows{0};
  double all_ns = 0, done_ns = 0;
  for (std::size_t w = 0; w < lines_.size(); ++w) {
    first_rows.push_back(first_rows.back() + plan_.worlds[w].rows);
    all_ns += lines_[w].empty() ? plan_.worlds[w].estimate_ns : 0;
  }
  std::mutex one_at_a_time;
  sweep::Cores cores(std::max(1U, effort.jobs) - 1);
  cores.for_each(lines_.size(), [&](std::size_t w) {
    double before = 0;
    const auto go_on = [&](double done) {
      const std::lock_guard lock(one_at_a_time);
      done_ns += plan_.worlds[w].estimate_ns * (done - std::exchange(before, done));
      if (effort.on_progress) effort.on_progress(done_ns / all_ns);
      return effort.stop == nullptr || !*effort.stop;
    };
    if (!lines_[w].empty() || !go_on(0)) return;
    lines_[w] =
        sweep::estimated_lines(plan_, w, counted_, first_rows[w], go_on, cores).value_or("");
    go_on(1);
  });
  std::ignore =
      results::OwnFiles(folder_, "estimate").replace({{results::kEstimateCache, key_ + csv()}});
}

std::string FolderEstimate::csv() const {
  std::string text = results::write_csv({sweep::cell_columns(plan_), {}});
  for (const std::string& lines : lines_) text += lines;
  return text;
}

report::TableLots FolderEstimate::rows() const {
  const auto table = std::make_shared<const results::Table>(results::read_csv(csv()).value());
  return [table](const report::UseLot& use) { return use(*table); };
}

}  // namespace flatline::study
