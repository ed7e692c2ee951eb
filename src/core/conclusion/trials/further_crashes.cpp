#include "conclusion/trials/further_crashes.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/trials/findings.hpp"
#include "loading/input_file.hpp"
#include "results/caches.hpp"
#include "results/row_cells.hpp"
#include "sweep/axes.hpp"
#include "sweep/evaluate.hpp"

namespace flatline::conclusion {
namespace {

using results::Row;

constexpr const char* kTimesCache = ".flatline-times";
constexpr std::array kRoundNs{budget::kFirstCrashRoundNs, budget::kSecondCrashRoundNs};

// Gives a row the times that belong to it. The budget of a round may give a costly team fewer
// crashes than it had, so the interval decides.
void take_times(const std::vector<Row>& times, Row& row) {
  const auto width = [](const Row& one) {
    const qos::Estimate mean = one.measured(results::Measure::detection_mean);
    return mean.hi.value_or(HUGE_VAL) - mean.lo.value_or(0);
  };
  for (const Row& timed : times) {
    if (timed.cell == row.cell && timed.state == row.state && !(width(timed) > width(row)))
      std::copy_n(timed.measures.begin(), results::kDetectionMeasures, row.measures.begin());
  }
}

// The same for the cells that are printed. A table that cannot be read stays as it is.
void take_times(const std::vector<Row>& times, results::Table& cells) {
  Result<results::Rows> rows = read_rows(cells);
  for (std::size_t r = 0; rows && r < cells.rows.size(); ++r) {
    Row& row = rows.value().rows[r];
    if (!std::ranges::contains(times, row.cell, &Row::cell)) continue;
    take_times(times, row);
    for (std::size_t m = 0; m < results::kDetectionMeasures; ++m) {
      const auto [mean, lo, hi] = results::known_parts(row.measures[m]);
      for (const auto& [end, value] : {std::pair("", mean), {"_lo", lo}, {"_hi", hi}}) {
        if (const auto column = cells.index_of(std::string(results::kMeasureColumns[m]) + end))
          cells.rows[r][*column] = results::cell_of(value);
      }
    }
  }
}

MeasuredTable with_times(MeasuredTable table, const std::vector<Row>& times) {
  if (times.empty()) return table;
  if (table.rows) {
    results::Rows rows = *table.rows;
    for (Row& row : rows.rows) take_times(times, row);
    table.rows = std::make_shared<const results::Rows>(std::move(rows));
  } else {
    table.cells = [times, given = table.cells](const results::UseLot& use) {
      return given([&](results::Table batch) { return take_times(times, batch), use(batch); });
    };
  }
  return table;
}

// The cells that some preference would choose if their open time limit turned out to be met.
std::set<std::int64_t> open_cells(const Grid& grid, const Asked& asked,
                                  const std::map<std::int64_t, std::size_t>& rounds) {
  const auto is_open = [&](const MeasuredSetting& point) {
    return point.judged.verdict == Verdict::undecided && point.is_surely_quiet &&
           !asked.limits[point.judged.target].is_rate() && is_usable(point) &&
           !point.has_unforeseen_crashes && std::isfinite(point.time.mean);
  };
  // A setting that seems too slow after one round gets no other.
  const auto is_done = [&](const MeasuredSetting& point) {
    const auto done = rounds.find(point.cell);
    return done != rounds.end() && (done->second == kRoundNs.size() || !point.is_fast_enough);
  };
  const auto open_points = [&](const MeasuredSetting& setting) {
    std::vector<MeasuredSetting> out;
    std::ranges::copy_if(grid.points, std::back_inserter(out), [&](const MeasuredSetting& point) {
      return is_open(point) && is_same_setting(grid, point, setting);
    });
    return out;
  };
  std::deque<MeasuredSetting> settings = settings_of(grid);
  std::erase_if(settings, [&](const MeasuredSetting& one) {
    return !is_met(one) && (!is_open(one) || std::ranges::any_of(open_points(one), is_done));
  });
  std::set<std::int64_t> cells;
  if (settings.empty()) return cells;
  for (const Preference prefer : kPreferences) {
    for (const MeasuredSetting& point : open_points(*pick(grid, prefer, candidates_in(settings))))
      cells.insert(point.cell);
  }
  return cells;
}

// Rows with a cell, a state and detection times.
std::vector<Row> further_times(const MeasuredTable& table, const Question& question,
                               const sweep::Control& control) {
  struct Round {
    std::int64_t cell = 0;
    sweep::World world;
    sweep::Budget budget;
    sweep::SettingRows rows = {};
  };
  const Asked asked = asked_by(question);
  std::vector<Row> times;
  std::map<std::int64_t, std::size_t> rounds_done;
  for (sweep::Budget all(budget::kFurtherCrashesNs); !control.is_stopped();) {
    const double done = all.used_ns() / budget::kFurtherCrashesNs;
    const Grid grid = value_or_fail(read_grid(with_times(table, times), asked), kInputOutput);
    std::vector<Round> rounds;
    for (const std::int64_t cell : open_cells(grid, asked, rounds_done)) {
      const double ns = kRoundNs.at(rounds_done[cell]++);
      sweep::World world = world_of_cell(*table.plan, static_cast<std::size_t>(cell));
      if (ns > all.left_ns() || !world.scenario.team) continue;
      all.spend(ns);
      rounds.push_back({.cell = cell, .world = std::move(world), .budget = sweep::Budget(ns)});
    }
    if (rounds.empty()) break;
    control.report(done);
    sweep::Cores(control.further_jobs()).for_each(rounds.size(), [&](std::size_t r) {
      rounds[r].rows = evaluate_crashes(rounds[r].world, rounds[r].budget);
    });
    for (Round& round : rounds) {
      for (Row& row : round.rows) {
        row.cell = round.cell;
        round_as_stored(row);  // The cache must give the same verdicts.
        times.push_back(std::move(row));
      }
    }
  }
  return times;
}

// The same from the cache of the table's folder, or for it.
std::vector<Row> kept_times(const MeasuredTable& table, const Question& question,
                            const sweep::Control& control) {
  const std::string key = input_digest(table, {.targets = question.targets});
  if (const std::string kept = results::read_cache(table.folder, kTimesCache);
      kept.starts_with(key)) {
    const Result<results::Table> cells = results::read_csv(kept.substr(key.size()));
    if (const auto rows = cells ? read_rows(cells.value()) : cells.problems())
      return rows.value().rows;
  }
  results::Rows times;
  times.rows = further_times(table, question, control);
  if (control.is_stopped()) return {};
  if (!times.rows.empty())
    results::write_cache(table.folder, kTimesCache, key + write_csv(table_of(times)));
  return times.rows;
}

}  // namespace

MeasuredTable with_further_crashes(MeasuredTable table, const Question& question,
                                   const sweep::Control& control) {
  if (!table.plan || !question.limits_time() || table.source.replayed || !table.source.complete ||
      table.source.earlier || !summary_of(*table.plan).has_roles)
    return table;
  const bool is_stored = !table.folder.empty();
  if (is_stored && loading::file_sha256(table.folder + "/cells.csv") != table.manifest.digest)
    return table;
  const std::vector<Row> times = (is_stored ? kept_times : further_times)(table, question, control);
  return with_times(std::move(table), times);
}

}  // namespace flatline::conclusion
