// Finds round values that the sweep does not list. The curves tell which may beat the choice. Where
// they have none, longer waits are tried. A rerun judges each value as a sweep would, by all
// targets and under every condition.

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>

#include "base/evenly.hpp"
#include "base/plain_math.hpp"
#include "base/units.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/curves/whole_curves.hpp"
#include "conclusion/steps/unlisted_value.hpp"
#include "conclusion/table/one_offs.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/verdict/judge.hpp"
#include "detect/program.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

// A value must also hold with this share of itself, so that it stands on no edge of a step.
constexpr double kOffEdge = 0.97;

// One line under each condition, and its values that may meet the targets.
struct Prospect {
  std::vector<const MeasuredLine*> lines;
  std::vector<double> values;

  [[nodiscard]] const MeasuredSetting& setting() const { return lines.front()->points.front(); }
  [[nodiscard]] double time_at(double value) const {
    double worst = 0;
    for (const MeasuredLine* line : lines) {
      const double own = interpolated(line->points, value,
                                      [](const MeasuredSetting& one) { return one.time.mean; });
      worst = std::isnan(own) ? HUGE_VAL : std::max(worst, own);
    }
    return worst;
  }

  // A rate falls about exponentially between two points. A point without a mean gives its bound.
  [[nodiscard]] Estimate rate_at(double value) const {
    Estimate worst;
    for (const MeasuredLine* line : lines) {
      for (const auto end : {&Estimate::mean, &Estimate::lo, &Estimate::hi}) {
        const double own = interpolated(line->points, value, [&](const MeasuredSetting& one) {
          return one.rate.*end > 0 ? plain_log(one.rate.*end) : kAbsent;
        });
        if (!std::isnan(own)) worst.*end = std::fmax(worst.*end, plain_exp(own));
      }
    }
    return worst;
  }
  // A step of the true curve may lie anywhere before the next point, so the rate is that of the
  // last.
  [[nodiscard]] MeasuredSetting candidate_at(double value) const {
    const std::vector<MeasuredSetting>& all = lines.front()->points;
    MeasuredSetting out = setting();
    out.time.set({time_at(value)});
    out.rate.set(
        rate_at(std::ranges::upper_bound(all, value, {}, &MeasuredSetting::value)[-1].value));
    return out;
  }

  // Finds the values with two significant digits at which the next point of each line is quiet.
  void find_values(double most) {
    const std::vector<MeasuredSetting>& all = lines.front()->points;
    for (double near = std::max(all.front().value, all.back().value / 1000);
         near <= all.back().value;) {
      const double value = in_digits(near, 2);
      near *= 1.004;
      const auto is_quiet = [&](const MeasuredLine* line) {
        const auto next =
            std::ranges::lower_bound(line->points, kOffEdge * value, {}, &MeasuredSetting::value);
        return next != line->points.end() && (std::isnan(most) || seems_to_keep(*next, most));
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
std::vector<Prospect> prospects_in(const Decision& c, const MeasuredLines& lines, double most) {
  std::map<std::vector<std::uint32_t>, Prospect> all;
  for (const MeasuredLine& line : lines) {
    const MeasuredSetting& first = line.points.front();
    std::vector<std::uint32_t> key{first.detector};
    for (const std::size_t p : c.grid.detectors[first.detector].named)
      key.push_back(p == line.parameter ? 0 : c.grid.id_of(first, p));
    all[key].lines.push_back(&line);
  }
  std::vector<Prospect> out;
  for (auto& [key, one] : all) {
    if (one.lines.size() != c.grid.conditions.size() ||
        !(one.lines.front()->points.back().value > 0) ||
        std::ranges::none_of(one.lines, &MeasuredLine::is_measured))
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
std::vector<sweep::SettingRows> proved_rows(sweep::World world, const Question& question,
                                            sweep::Budget& budget, const sweep::Control& control) {
  prepare_rerun(world, question);
  std::vector<sweep::WantedRate> wanted = wanted_for(question, world.scenario);
  for (sweep::WantedRate& one : wanted) one.precision = rare::Precision::side;
  sweep::Evaluated found =
      rerun(world, question, {.rates = wanted, .decides_close_rates = false}, budget, control);
  if (!found) return std::vector<sweep::SettingRows>(world.cells.size());
  for (sweep::SettingRows& rows : *found) {
    if (judge(rows, question).verdict != Verdict::met) rows.clear();
  }
  return *std::move(found);
}

// Keeps the candidates that surely meet the targets under each condition, also with a slightly
// lower value.
void keep_proved(CandidateBatch& batch, const Question& question, sweep::Budget& budget,
                 const sweep::Control& control) {
  for (std::size_t w = 0; w < batch.worlds.size() && !batch.candidates.empty(); ++w) {
    sweep::World world = batch.worlds[w];
    world.cells.clear();
    for (const Candidate& one : batch.candidates)
      world.cells.insert(world.cells.end(), {one.cells[w], one.lower_cells[w]});
    const std::vector<sweep::SettingRows> rows =
        proved_rows(std::move(world), question, budget, control);
    std::vector<Candidate> proved;
    for (std::size_t i = 0; i < batch.candidates.size(); ++i) {
      if (!rows[2 * i].empty() && !rows[2 * i + 1].empty()) proved.push_back(batch.candidates[i]);
    }
    batch.candidates = std::move(proved);
  }
}

void keep_with_headroom(CandidateBatch& batch, double factor, const Question& question,
                        sweep::Budget& budget, const sweep::Control& control) {
  const auto worlds_of = [&](const Contest::Numbers& some) {
    std::vector<sweep::World> worlds = batch.worlds;
    for (std::size_t w = 0; w < worlds.size(); ++w) {
      worlds[w].cells.clear();
      for (const std::size_t s : some) worlds[w].cells.push_back(batch.candidates[s].cells[w]);
    }
    return worlds;
  };
  const Contest contest{.settings = std::vector<Contest::Setting>(batch.candidates.size()),
                        .worlds_of = worlds_of,
                        .best_of = std::identity(),
                        .decides_close_rates = false};
  std::vector<Candidate> holding;
  for (const std::size_t s : those_with_headroom(contest, factor, question, budget, control))
    holding.push_back(batch.candidates[s]);
  batch.candidates = std::move(holding);
}

// Whether one-off faults trip the world's only setting in trials. A restart has no trials, so it
// counts if it trips any setting of the grid.
bool may_be_tripped(const sweep::World& world, const Grid& grid) {
  const auto restarts = [](const auto& all) {
    return std::ranges::contains(all, std::string(kRestarts));
  };
  const auto trips = rare::tripped_by(world.scenario, settings_in(world.cells), world.warm_up);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  return !trips[row_in_state(judged_rows(world), grid.state, state_of).tallied].empty() ||
         std::ranges::any_of(grid.trips, restarts);
}

class ValueSearch {
 public:
  ValueSearch(const Decision& c, const MeasuredLines& lines, const Question& question,
              const sweep::Control& control)
      : c_(c), lines_(lines), plan_(*c.plan), question_(question), control_(control.silent()) {
    constexpr double kShareOfRest = 0.25;
    control_.on_progress = [&control, done = kShareOfLines](const sweep::Progress&) mutable {
      control.report(done += kShareOfRest * (1 - done));
    };
  }

  // The best value on the curves. It must have `headroom`, and be clearly better than `rival`.
  std::optional<FoundValue> on_curves(Preference prefer, std::optional<double> headroom,
                                      const MeasuredSetting* rival) {
    constexpr double kFaster = 0.98;
    constexpr std::size_t kMostTried = 4;
    std::vector<Prospect> prospects = prospects_in(c_, lines_, quiet_limit(c_.grid, c_.asked));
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
        keep_with_headroom(batch, *headroom, question_, budget_, control_);
      keep_proved(batch, question_, budget_, control_);
      if (!batch.candidates.empty()) best = batch.candidates.front();
    }
    if (!best) return std::nullopt;
    return named(*best->prospect->lines.front(), best->value, best->time_s,
                 best->prospect->rate_at(best->value), headroom);
  }

  // A longer wait than that of the quietest setting in time. This needs no curve, so it also serves
  // teams and counts, and reaches beyond the end of an axis.
  std::optional<FoundValue> longer_wait(std::optional<double> headroom) {
    constexpr double kClearlyLonger = 1.05;
    const Grid& grid = c_.grid;
    std::deque<MeasuredSetting> settings = settings_of(grid);
    std::erase_if(settings, [&](const MeasuredSetting& one) {
      return !one.is_fast_enough || !std::isfinite(one.time.mean) || one.is_ruled_out ||
             !grid.detectors[one.detector].dial;
    });
    if (settings.empty()) return std::nullopt;
    const MeasuredSetting base =
        *std::ranges::min_element(settings, {}, [](const MeasuredSetting& one) {
          return std::tuple(one.always_suspects, measured_rate(one), -one.time.mean);
        });
    const std::size_t dial = grid.detectors[base.detector].dial.value();
    const sweep::ParameterColumn column = parameters_of(plan_)[dial];
    const std::vector<MeasuredSetting> line = line_around(grid, base, 1, 1);
    const MeasuredSetting& other = line.back().index != base.index ? line.back() : line.front();
    const auto time_of = [](const MeasuredSetting& one) {
      return std::fmax(one.time.mean, one.time.hi);
    };
    const double own = grid.value_of(base, dial).number;
    const double slope =
        (time_of(other) - time_of(base)) / (grid.value_of(other, dial).number - own);
    if (column.axis == nullptr || !(slope > 0) || !(own > 0)) return std::nullopt;
    const double in_time = own + (time_limit(grid, c_.asked) - time_of(base)) / slope;
    double last = own;
    for (const double times : {2, 4, 16}) {
      const double most = std::fmin(in_time, times * own);
      if (most < kClearlyLonger * last) break;
      const double value = column.is_count ? std::floor(most) : rounded_down(most);
      if (std::exchange(last, value) == value ||
          std::ranges::count(grid.values[dial], value, &GridValue::number) > 0)
        break;
      const std::optional<double> time_s = proved_time(base, column, value, headroom);
      if (!time_s) continue;
      // Without a time limit, the rerun does not time a team.
      return named({.parameter = dial, .state = "", .points = {base}}, value,
                   std::isnan(*time_s) ? base.time.mean + slope * (value - own) : *time_s,
                   {.hi = base.rate.hi}, headroom);
    }
    return std::nullopt;
  }

 private:
  [[nodiscard]] bool limits_rate() const { return !std::isnan(rate_limit(c_.grid, c_.asked)); }

  // Keeps the values in time that the preference would take instead of `rival` and of each other.
  void keep_finalists(std::vector<Prospect>& prospects, Preference prefer,
                      const MeasuredSetting* rival) const {
    constexpr double kWorthNaming = 0.9;
    const double longest = std::fmin(time_limit(c_.grid, c_.asked), kLongestTime.seconds());
    const auto is_better = [&](const MeasuredSetting& one) {
      if (prefer == Preference::quiet)
        return rival->rate.mean > std::fmax(c_.grid.down_to, 0) &&
               measured_rate(one) <= kMuchQuieter * rival->rate.mean;
      if (prefer == Preference::cheap && (is_cheaper(one, *rival) || is_cheaper(*rival, one)))
        return is_cheaper(one, *rival);
      return !(one.time.mean >= kWorthNaming * rival->time.mean);
    };
    std::deque<MeasuredSetting> all;
    std::map<const MeasuredSetting*, std::pair<Prospect*, double>> places;
    for (Prospect& prospect : prospects) {
      for (const double value : std::exchange(prospect.values, {})) {
        const MeasuredSetting one = prospect.candidate_at(value);
        if (one.time.mean >= longest || (rival != nullptr && !is_better(one))) continue;
        places[&all.emplace_back(one)] = {&prospect, value};
      }
    }
    for (const MeasuredSetting* one : finalists_of(c_.grid, prefer, candidates_in(all)))
      places.at(one).first->values.push_back(places.at(one).second);
  }

  // Adds the first values of a prospect, and so many `others`, to the batch of its worlds.
  void add_candidates(const Prospect& prospect, std::size_t others,
                      std::vector<CandidateBatch>& batches) {
    constexpr std::size_t kNearest = 6;
    CandidateBatch own;
    const std::vector<std::size_t> spread = evenly(prospect.values.size(), others);
    const sweep::ParameterColumn column =
        parameters_of(plan_)[prospect.lines.front()->parameter.value()];
    const bool has_where = column.axis != nullptr && !where_of(plan_).empty();
    for (std::size_t i = 0; i < prospect.values.size(); ++i) {
      const double value = prospect.values[i];
      if ((i < kNearest || std::ranges::contains(spread, i)) &&
          !(has_where && worlds_at(prospect.setting(), column, value).empty()))
        own.candidates.push_back({&prospect, value, prospect.time_at(value)});
    }
    for (const MeasuredLine* line : prospect.lines) {
      const std::optional<LineParameter> dial = LineParameter::of(plan_, c_.grid, *line);
      if (!dial) return;
      const bool must_outlast =
          (limits_rate() || (c_.choice.best && c_.choice.best->outlasts)) &&
          (c_.grid.trips.size() > 1 || rare::has_one_offs(dial->world().scenario));
      std::erase_if(own.candidates, [&](const Candidate& one) {
        // A rerun omits one-off faults, so a lower listed value must show that this outlasts them.
        const auto outlasts = [&](const MeasuredSetting& lower) {
          return lower.is_listed && lower.value <= one.value && lower.outlasts;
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
  [[nodiscard]] std::vector<sweep::World> worlds_at(const MeasuredSetting& base,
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
            (own.scenario.down_to || count_ns(world) < budget_.left_ns() / 2))
          worlds.push_back(std::move(world));
      }
    }
    return worlds.size() == c_.grid.conditions.size() ? worlds : std::vector<sweep::World>();
  }

  // The worst detection time of a value, if it surely meets the targets with `headroom`.
  std::optional<double> proved_time(const MeasuredSetting& base,
                                    const sweep::ParameterColumn& column, double value,
                                    std::optional<double> headroom) {
    std::vector<sweep::World> worlds = worlds_at(base, column, value);
    std::vector<sweep::World> all =
        worlds_at(base, column, column.is_count ? value : kOffEdge * value);
    if (worlds.empty() || all.empty()) return std::nullopt;
    if (!column.is_count) all.insert(all.begin(), worlds.begin(), worlds.end());
    double time_s = kAbsent;
    for (const sweep::World& world : all) {
      if (limits_rate() && may_be_tripped(world, c_.grid)) return std::nullopt;
      const std::vector<results::Row> rows =
          proved_rows(world, question_, budget_, control_).front();
      if (rows.empty()) return std::nullopt;
      time_s =
          std::fmax(time_s, row_in_state(rows, c_.grid.time_state).of(c_.grid.time_measure).mean);
    }
    const Contest alone{.settings = {Contest::Setting{}},
                        .worlds_of = [&](const auto&) { return worlds; },
                        .best_of = std::identity(),
                        .decides_close_rates = false};
    if (headroom && those_with_headroom(alone, *headroom, question_, budget_, control_).empty())
      return std::nullopt;
    return time_s;
  }

  [[nodiscard]] FoundValue named(const MeasuredLine& line, double value, double time_s,
                                 Estimate rate, std::optional<double> headroom) const {
    FoundValue out = unlisted_at(c_.grid, plan_, line, value);
    out.time_s = time_s;
    // The rerun has proved the limit, which the curve alone may leave open.
    const double most = quiet_limit(c_.grid, c_.asked);
    out.rate = rate.mean < rate.hi && !(rate.mean > most)
                   ? Estimate{rate.mean, rate.lo, std::fmin(rate.hi, most)}
                   : Estimate{.hi = std::fmin(rate.hi, most)};
    Headroom promise{headroom.value_or(1), "", headroom};
    describe_stresses({world_of_cell(plan_, static_cast<std::size_t>(out.beside))}, question_,
                      promise);
    out.named.headroom = promise.promised();
    return out;
  }

  const Decision& c_;
  const MeasuredLines& lines_;
  const sweep::Plan& plan_;
  const Question& question_;
  sweep::Budget budget_{budget::kUnlistedValueNs};
  sweep::Control control_;
};

}  // namespace

UnlistedValues unlisted_values(const Decision& c, const MeasuredLines& lines,
                               const Question& question, const sweep::Control& control) {
  const MeasuredSetting* const choice =
      c.choice.best && is_proved(c.choice) ? &*c.choice.best : nullptr;
  const std::optional<Headroom>& headroom = c.robustness.headroom;
  const std::optional<double> has =
      headroom ? std::optional(headroom->factor.value_or(headroom->asked)) : std::nullopt;
  const bool limits_rate = !std::isnan(quiet_limit(c.grid, c.asked));
  UnlistedValues out;
  if (limits_rate || (choice != nullptr && c.asked.prefer != Preference::fast))
    (limits_rate || c.asked.prefer ? out.between : out.safer) =
        ValueSearch(c, lines, question, control).on_curves(preference_of(c.asked), has, choice);
  if (!limits_rate ||
      (choice != nullptr ? !headroom || !headroom->is_short() : out.between.has_value()))
    return out;
  // A step must work at its first try, so these values keep away from the edge.
  const std::optional<double> needed = choice != nullptr ? question.headroom : std::nullopt;
  ValueSearch search(c, lines, question, control);
  if (headroom) out.safer = search.on_curves(Preference::quiet, needed, nullptr);
  if (!out.safer) out.safer = search.longer_wait(needed);
  return out;
}

}  // namespace flatline::conclusion
