// Times more crashes of the team settings whose time limit is open.

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/trials/further_work.hpp"
#include "results/caches.hpp"
#include "results/row_cells.hpp"
#include "sweep/axes.hpp"
#include "sweep/evaluate.hpp"

namespace flatline::conclusion {
namespace {

using results::Row;

constexpr std::array kRoundNs{budget::kFirstCrashRoundNs, budget::kSecondCrashRoundNs};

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
  for (const Preference prefer : kRules) {
    for (const MeasuredSetting& point :
         open_points(*pick(grid, asked, prefer, candidates_in(settings))))
      cells.insert(point.cell);
  }
  return cells;
}

}  // namespace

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
    const Grid grid = value_or_fail(read_grid(with_figures(table, times), asked), kInputOutput);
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

}  // namespace flatline::conclusion
