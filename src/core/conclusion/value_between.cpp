// Finds round values that the sweep does not list. The curves tell which may beat the choice. Where
// they have none, longer waits are tried. A rerun judges each value as a sweep would, by all
// targets and under every condition.

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>

#include "base/evenly.hpp"
#include "base/plain_math.hpp"
#include "conclusion/grid_robustness.hpp"
#include "conclusion/headroom.hpp"
#include "conclusion/lot_judge.hpp"
#include "conclusion/rerun.hpp"
#include "conclusion/unlisted_value.hpp"
#include "conclusion/whole_curves.hpp"
#include "detect/program.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "report/adapter/one_offs.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/dial_lines.hpp"
#include "report/text/units.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

using report::DialPoint;
using report::GridPoint;
using report::Unlisted;

// A value must also hold with this share of itself, so that it stands on no edge of a step.
constexpr double kOffEdge = 0.97;

// One line under each condition, and its values that may meet the targets.
struct Prospect {
  std::vector<const report::DialLine*> lines;
  std::vector<double> values;

  [[nodiscard]] const GridPoint& setting() const { return lines.front()->points.front().at; }
  [[nodiscard]] double time_at(double value) const {
    double worst = 0;
    for (const report::DialLine* line : lines) {
      const double own =
          interpolated(line->points, value, [](const DialPoint& one) { return one.at.time.mean; });
      worst = std::isnan(own) ? HUGE_VAL : std::max(worst, own);
    }
    return worst;
  }

  // A rate falls about exponentially between two points. A point without a mean gives its bound.
  [[nodiscard]] report::Estimate rate_at(double value) const {
    report::Estimate worst;
    for (const report::DialLine* line : lines) {
      for (const auto end :
           {&report::Estimate::mean, &report::Estimate::lo, &report::Estimate::hi}) {
        const double own = interpolated(line->points, value, [&](const DialPoint& one) {
          return one.at.rate.*end > 0 ? plain_log(one.at.rate.*end) : report::kAbsent;
        });
        if (!std::isnan(own)) worst.*end = std::fmax(worst.*end, plain_exp(own));
      }
    }
    return worst;
  }
  // A step of the true curve may lie anywhere before the next point, so the rate is that of the
  // last.
  [[nodiscard]] GridPoint candidate_at(double value) const {
    const std::vector<DialPoint>& all = lines.front()->points;
    GridPoint out = setting();
    out.time = {time_at(value)};
    out.rate = rate_at(std::ranges::upper_bound(all, value, {}, &DialPoint::value)[-1].value);
    return out;
  }

  // Finds the values with two significant digits at which the next point of each line is quiet.
  void find_values(double most) {
    const std::vector<DialPoint>& all = lines.front()->points;
    for (double near = std::max(all.front().value, all.back().value / 1000);
         near <= all.back().value;) {
      const double value = report::in_digits(near, 2);
      near *= 1.004;
      const auto is_quiet = [&](const report::DialLine* line) {
        const auto next =
            std::ranges::lower_bound(line->points, kOffEdge * value, {}, &DialPoint::value);
        return next != line->points.end() && (std::isnan(most) || seems_to_keep(next->at, most));
      };
      const auto is_listed = [&](const auto& one) { return one.is_listed && one.value == value; };
      if (!std::ranges::contains(values, value) && value >= all.front().value &&
          value <= all.back().value && std::ranges::none_of(all, is_listed) &&
          std::ranges::all_of(lines, is_quiet))
        values.push_back(value);
    }
  }
};

// The fastest first.
std::vector<Prospect> prospects_in(const report::Conclusion& c, double most) {
  std::map<std::vector<std::uint32_t>, Prospect> all;
  for (const report::DialLine& line : c.lines) {
    const report::GridPoint& first = line.points.front().at;
    std::vector<std::uint32_t> key{first.detector};
    for (const std::size_t p : c.grid.detectors[first.detector].named)
      key.push_back(p == line.dial ? 0 : c.grid.id_of(first, p));
    all[key].lines.push_back(&line);
  }
  std::vector<Prospect> out;
  for (auto& [key, one] : all) {
    if (one.lines.size() != c.grid.conditions.size() ||
        !(one.lines.front()->points.back().value > 0) ||
        std::ranges::none_of(one.lines, &report::DialLine::is_measured))
      continue;
    one.find_values(most);
    if (!one.values.empty()) out.push_back(std::move(one));
  }
  std::ranges::stable_sort(out, {},
                           [](const Prospect& one) { return one.time_at(one.values.front()); });
  return out;
}

// A value of a prospect, with its setting under each condition and that of a slightly lower value.
struct Candidate {
  const Prospect* prospect = nullptr;
  double value = 0, time_s = 0;
  std::vector<sweep::Cell> cells = {}, lower_cells = {};
};

// The candidates that share their simulations, whatever their detectors.
struct CandidateBatch {
  std::vector<sweep::World> worlds;  // one for each condition
  std::vector<Candidate> candidates;
};

// The rows of each cell that surely meets the targets. Those of the other cells are empty.
RowsOfCells proved_rows(sweep::World world, const Judging& judging, const Effort& effort) {
  prepare_rerun(world, judging);
  std::vector<sweep::WantedRate> wanted = wanted_for(judging, world.scenario);
  for (sweep::WantedRate& one : wanted) one.precision = rare::Precision::side;
  std::optional<RerunResult> found = rerun(world, wanted, effort, judging);
  if (!found) return RowsOfCells(world.cells.size());
  for (std::vector<report::Row>& rows : found->cells) {
    if (LotJudge(rows, judging).worst({0, rows.size()}).standing != Standing::met) rows.clear();
  }
  return std::move(found->cells);
}

// Keeps the candidates that surely meet the targets under each condition, also with a slightly
// lower value.
void keep_proved(CandidateBatch& batch, const Judging& judging, const Effort& effort) {
  for (std::size_t w = 0; w < batch.worlds.size() && !batch.candidates.empty(); ++w) {
    sweep::World world = batch.worlds[w];
    world.cells.clear();
    for (const Candidate& one : batch.candidates)
      world.cells.insert(world.cells.end(), {one.cells[w], one.lower_cells[w]});
    const RowsOfCells rows = proved_rows(std::move(world), judging, effort);
    std::vector<Candidate> proved;
    for (std::size_t i = 0; i < batch.candidates.size(); ++i) {
      if (!rows[2 * i].empty() && !rows[2 * i + 1].empty()) proved.push_back(batch.candidates[i]);
    }
    batch.candidates = std::move(proved);
  }
}

void keep_with_headroom(CandidateBatch& batch, double factor, const Judging& judging,
                        const Effort& effort) {
  const auto worlds_of = [&](const Contest::Numbers& some) {
    std::vector<sweep::World> worlds = batch.worlds;
    for (std::size_t w = 0; w < worlds.size(); ++w) {
      worlds[w].cells.clear();
      for (const std::size_t s : some) worlds[w].cells.push_back(batch.candidates[s].cells[w]);
    }
    return worlds;
  };
  const Contest contest{std::vector<Contest::Setting>(batch.candidates.size()), worlds_of,
                        std::identity()};
  std::vector<Candidate> holding;
  for (const std::size_t s : those_with_headroom(contest, factor, judging, effort))
    holding.push_back(batch.candidates[s]);
  batch.candidates = std::move(holding);
}

// Whether one-off faults trip the world's only setting in trials. A restart has no trials, so it
// counts if it trips any setting of the grid.
bool may_be_tripped(const sweep::World& world, const report::Grid& grid) {
  const auto restarts = [](const auto& all) {
    return std::ranges::contains(all, std::string(report::kRestarts));
  };
  const auto trips = rare::tripped_by(world.scenario, settings_in(world.cells), world.warm_up);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  return !trips[row_in_state(judged_rows(world), grid.state, state_of).tallied].empty() ||
         std::ranges::any_of(grid.trips, restarts);
}

class ValueSearch {
 public:
  ValueSearch(const report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
              const Effort& effort)
      : c_(c),
        plan_(plan),
        judging_(judging),
        budget_ns_(effort.rerun_ns),
        effort_{.jobs = effort.jobs,
                .stop = effort.stop,
                .decides_close_rates = false,
                .budget_ns = &budget_ns_} {
    constexpr double kShareOfRest = 0.25;
    if (!effort.on_progress) return;
    effort_.on_progress = [&effort, done = kShareOfLines](double) mutable {
      effort.on_progress(done += kShareOfRest * (1 - done));
    };
  }

  // The best value on the curves. It must have `headroom`, and be clearly better than `rival`.
  std::optional<Unlisted> on_curves(Preference prefer, std::optional<double> headroom,
                                    const GridPoint* rival) {
    constexpr double kFaster = 0.98;
    constexpr std::size_t kMostTried = 4;
    std::vector<Prospect> prospects = prospects_in(c_, quiet_limit(c_.grid, c_.asked));
    keep_finalists(prospects, prefer, rival);
    std::erase_if(prospects, [](const Prospect& one) { return one.values.empty(); });
    prospects.resize(std::min(prospects.size(), kMostTried));
    std::vector<CandidateBatch> batches;
    for (const Prospect& one : prospects) add_candidates(one, headroom ? 18 : 6, batches);
    std::optional<Candidate> best;
    for (CandidateBatch& batch : batches) {
      std::erase_if(batch.candidates, [&](const Candidate& one) {
        return best && one.time_s >= kFaster * best->time_s;
      });
      std::ranges::stable_sort(batch.candidates, {}, &Candidate::time_s);
      // Most candidates fail in a worse world, and the others are quickly proved in their own.
      if (headroom && !batch.candidates.empty())
        keep_with_headroom(batch, *headroom, judging_, effort_);
      keep_proved(batch, judging_, effort_);
      if (!batch.candidates.empty()) best = batch.candidates.front();
    }
    if (!best) return std::nullopt;
    return named(*best->prospect->lines.front(), best->value, best->time_s,
                 best->prospect->rate_at(best->value), headroom);
  }

  // A longer wait than that of the quietest setting in time. This needs no curve, so it also serves
  // teams and counts, and reaches beyond the end of an axis.
  std::optional<Unlisted> longer_wait(std::optional<double> headroom) {
    constexpr double kClearlyLonger = 1.05;
    const report::Grid& grid = c_.grid;
    std::deque<GridPoint> settings = settings_of(grid);
    std::erase_if(settings, [&](const GridPoint& one) {
      return !one.is_fast_enough || !std::isfinite(one.time.mean) || one.is_ruled_out ||
             !grid.detectors[one.detector].dial;
    });
    if (settings.empty()) return std::nullopt;
    const GridPoint base = *std::ranges::min_element(settings, {}, [](const GridPoint& one) {
      return std::tuple(one.always_suspects, measured_rate(one), -one.time.mean);
    });
    const std::size_t dial = grid.detectors[base.detector].dial.value();
    const sweep::ParameterColumn column = parameters_of(plan_)[dial];
    const std::vector<GridPoint> line = line_around(grid, base, 1, 1);
    const GridPoint& other = line.back().index != base.index ? line.back() : line.front();
    const auto time_of = [](const GridPoint& one) { return std::fmax(one.time.mean, one.time.hi); };
    const double own = grid.value_of(base, dial).number;
    const double slope =
        (time_of(other) - time_of(base)) / (grid.value_of(other, dial).number - own);
    if (column.axis == nullptr || !(slope > 0) || !(own > 0)) return std::nullopt;
    const double in_time = own + (time_limit(grid, c_.asked) - time_of(base)) / slope;
    double last = own;
    for (const double times : {2, 4, 16}) {
      const double most = std::fmin(in_time, times * own);
      if (most < kClearlyLonger * last) break;
      const double value = column.is_count ? std::floor(most) : report::rounded_down(most);
      if (std::exchange(last, value) == value ||
          std::ranges::count(grid.values[dial], value, &report::GridValue::number) > 0)
        break;
      const std::optional<double> time_s = proved_time(base, column, value, headroom);
      if (!time_s) continue;
      // Without a time limit, the rerun does not time a team.
      return named({dial, "", {{base}}}, value,
                   std::isnan(*time_s) ? base.time.mean + slope * (value - own) : *time_s,
                   {.hi = base.rate.hi}, headroom);
    }
    return std::nullopt;
  }

 private:
  [[nodiscard]] bool limits_rate() const { return !std::isnan(rate_limit(c_.grid, c_.asked)); }

  // Keeps the values in time that the preference would take instead of `rival` and of each other.
  void keep_finalists(std::vector<Prospect>& prospects, Preference prefer,
                      const GridPoint* rival) const {
    constexpr double kWorthNaming = 0.9;
    const double longest = std::fmin(time_limit(c_.grid, c_.asked), kLongestTime.seconds());
    const auto is_better = [&](const GridPoint& one) {
      if (prefer == Preference::quiet)
        return rival->rate.mean > std::fmax(c_.grid.down_to, 0) &&
               measured_rate(one) <= report::kMuchQuieter * rival->rate.mean;
      if (prefer == Preference::cheap && (is_cheaper(one, *rival) || is_cheaper(*rival, one)))
        return is_cheaper(one, *rival);
      return !(one.time.mean >= kWorthNaming * rival->time.mean);
    };
    std::deque<GridPoint> all;
    std::map<const GridPoint*, std::pair<Prospect*, double>> places;
    for (Prospect& prospect : prospects) {
      for (const double value : std::exchange(prospect.values, {})) {
        const GridPoint one = prospect.candidate_at(value);
        if (one.time.mean >= longest || (rival != nullptr && !is_better(one))) continue;
        places[&all.emplace_back(one)] = {&prospect, value};
      }
    }
    for (const GridPoint* one : finalists_of(c_.grid, prefer, report::candidates_in(all)))
      places.at(one).first->values.push_back(places.at(one).second);
  }

  // Adds the first values of a prospect, and so many `others`, to the batch of its worlds.
  void add_candidates(const Prospect& prospect, std::size_t others,
                      std::vector<CandidateBatch>& batches) {
    constexpr std::size_t kNearest = 6;
    CandidateBatch own;
    const std::vector<std::size_t> spread = evenly(prospect.values.size(), others);
    const sweep::ParameterColumn column =
        parameters_of(plan_)[prospect.lines.front()->dial.value()];
    const bool has_where = column.axis != nullptr && !where_of(plan_).empty();
    for (std::size_t i = 0; i < prospect.values.size(); ++i) {
      const double value = prospect.values[i];
      if ((i < kNearest || std::ranges::contains(spread, i)) &&
          !(has_where && worlds_at(prospect.setting(), column, value).empty()))
        own.candidates.push_back({&prospect, value, prospect.time_at(value)});
    }
    for (const report::DialLine* line : prospect.lines) {
      const std::optional<LineDial> dial = LineDial::of(plan_, c_.grid, *line);
      if (!dial) return;
      const bool must_outlast =
          (limits_rate() || (c_.choice.best && c_.choice.best->outlasts)) &&
          (c_.grid.trips.size() > 1 || rare::has_one_offs(dial->world().scenario));
      std::erase_if(own.candidates, [&](const Candidate& one) {
        // A rerun omits one-off faults, so a lower listed value must show that this outlasts them.
        const auto outlasts = [&](const DialPoint& lower) {
          return lower.is_listed && lower.value <= one.value && lower.at.outlasts;
        };
        return (must_outlast && std::ranges::none_of(line->points, outlasts)) ||
               !dial->at(one.value) || !dial->at(kOffEdge * one.value);
      });
      for (Candidate& one : own.candidates) {
        one.cells.push_back(dial->at(one.value).value());
        one.lower_cells.push_back(dial->at(kOffEdge * one.value).value());
      }
      own.worlds.push_back(dial->world());
    }
    const auto first_cell = &sweep::World::first_cell;
    const auto same = std::ranges::find_if(batches, [&](const CandidateBatch& one) {
      return std::ranges::equal(one.worlds, own.worlds, {}, first_cell, first_cell);
    });
    if (same == batches.end()) return batches.push_back(std::move(own));
    same->candidates.insert(same->candidates.end(), own.candidates.begin(), own.candidates.end());
  }

  // The world of a setting with another value, under each condition. Empty if the scenario or its
  // "where" refuses the value, or if a world would take too long.
  [[nodiscard]] std::vector<sweep::World> worlds_at(const GridPoint& base,
                                                    const sweep::ParameterColumn& column,
                                                    double value) const {
    const std::optional<sweep::Plan> other =
        with_value(plan_, *column.axis, text_for(column, value));
    const auto others_in = [&](const sweep::Plan& plan, std::size_t cell) {
      std::map<std::string, std::string> out;
      for (const auto& [axis, text] : assignments_of(plan, cell)) out[axis->axis.name] = text;
      out[column.axis->axis.name].clear();
      return out;
    };
    std::vector<sweep::World> worlds;
    for (const std::size_t listed : cells_of_setting(c_.grid, base)) {
      const sweep::World own = world_of_cell(plan_, listed);
      const auto wanted = others_in(plan_, listed);
      for (std::size_t cell = 0; other && cell < other->cells; ++cell) {
        if (others_in(*other, cell) != wanted) continue;
        sweep::World world = world_of_cell(*other, cell);
        world.scenario.down_to = own.scenario.down_to;
        if (world.cells.front().detector == own.cells.front().detector &&
            !detect::is_program(*own.cells.front().judged.info) &&
            (own.scenario.down_to || count_ns(world) < budget_ns_ / 2))
          worlds.push_back(std::move(world));
      }
    }
    return worlds.size() == c_.grid.conditions.size() ? worlds : std::vector<sweep::World>();
  }

  // The worst detection time of a value, if it surely meets the targets with `headroom`.
  std::optional<double> proved_time(const GridPoint& base, const sweep::ParameterColumn& column,
                                    double value, std::optional<double> headroom) {
    std::vector<sweep::World> worlds = worlds_at(base, column, value);
    std::vector<sweep::World> all =
        worlds_at(base, column, column.is_count ? value : kOffEdge * value);
    if (worlds.empty() || all.empty()) return std::nullopt;
    if (!column.is_count) all.insert(all.begin(), worlds.begin(), worlds.end());
    double time_s = report::kAbsent;
    for (const sweep::World& world : all) {
      if (limits_rate() && may_be_tripped(world, c_.grid)) return std::nullopt;
      const std::vector<report::Row> rows = proved_rows(world, judging_, effort_).front();
      if (rows.empty()) return std::nullopt;
      time_s =
          std::fmax(time_s, row_in_state(rows, c_.grid.time_state).of(c_.grid.time_measure).mean);
    }
    const Contest alone{{Contest::Setting{}}, [&](const auto&) { return worlds; }, std::identity()};
    if (headroom && those_with_headroom(alone, *headroom, judging_, effort_).empty())
      return std::nullopt;
    return time_s;
  }

  [[nodiscard]] Unlisted named(const report::DialLine& line, double value, double time_s,
                               report::Estimate rate, std::optional<double> headroom) const {
    Unlisted out = unlisted_at(c_.grid, plan_, line, value);
    out.time_s = time_s;
    // The rerun has proved the limit, which the curve alone may leave open.
    const double most = quiet_limit(c_.grid, c_.asked);
    out.rate = rate.mean < rate.hi && !(rate.mean > most)
                   ? report::Estimate{rate.mean, rate.lo, std::fmin(rate.hi, most)}
                   : report::Estimate{.hi = std::fmin(rate.hi, most)};
    report::Headroom promise{headroom.value_or(1), "", headroom};
    describe_stresses({world_of_cell(plan_, static_cast<std::size_t>(out.beside))}, judging_,
                      promise);
    out.headroom = promise.promised();
    return out;
  }

  const report::Conclusion& c_;
  const sweep::Plan& plan_;
  const Judging& judging_;
  double budget_ns_;
  Effort effort_;
};

}  // namespace

UnlistedValues unlisted_values(const report::Conclusion& c, const sweep::Plan& plan,
                               const Judging& judging, const Effort& effort) {
  const GridPoint* const choice = c.choice.best && is_proved(c.choice) ? &*c.choice.best : nullptr;
  const std::optional<report::Headroom>& headroom = c.headroom;
  const std::optional<double> has =
      headroom ? std::optional(headroom->factor.value_or(headroom->asked)) : std::nullopt;
  const bool limits_rate = !std::isnan(quiet_limit(c.grid, c.asked));
  UnlistedValues out;
  if (limits_rate || (choice != nullptr && c.asked.prefer != Preference::fast))
    (limits_rate || c.asked.prefer ? out.between : out.safer) =
        ValueSearch(c, plan, judging, effort).on_curves(preference_of(c.asked), has, choice);
  if (!limits_rate ||
      (choice != nullptr ? !headroom || !headroom->is_short() : out.between.has_value()))
    return out;
  // A step must work at its first try, so these values keep away from the edge.
  const std::optional<double> needed = choice != nullptr ? judging.headroom : std::nullopt;
  ValueSearch search(c, plan, judging, effort);
  if (headroom) out.safer = search.on_curves(Preference::quiet, needed, nullptr);
  if (!out.safer) out.safer = search.longer_wait(needed);
  return out;
}

}  // namespace flatline::study
