// Measures settings by importance sampling. An ordinary run first gives the detection times. Rates
// are then estimated from short waits to long ones, until they are too rare to matter.

#include "tune/trials/estimated_trial.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <span>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/qos/scaled.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/report/rows.hpp"
#include "flatline/results/judged_state.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/few_nodes.hpp"
#include "flatline/study/months.hpp"
#include "report/input/recurring.hpp"
#include "scenario/node_sample.hpp"
#include "study/small_cluster.hpp"
#include "sweep/cells_in_memory.hpp"
#include "sweep/estimated_plan.hpp"
#include "tune/search/swept_grid.hpp"
#include "tune/trials/trial_results.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

using report::Measure;

// The rows of one cell, a state each.
class CellRows {
 public:
  explicit CellRows(std::span<const report::Row> rows) : rows_(rows) {
    for (const report::Row& row : rows) states_.push_back(row.state);
  }

  [[nodiscard]] const report::Row* find(const std::string& state) const {
    const auto at = results::judged_state(states_, state);
    return at ? &rows_[*at] : nullptr;
  }

  [[nodiscard]] Figures figures(const TrialOptions& options, const Judging& judging) const {
    const report::Row& timed = or_usual(options.state);
    const report::Row& rated = or_usual(options.state_of_rates());
    Figures out;
    static_cast<Sight&>(out) = sight(timed);
    out.monthly = sight(rated).monthly;
    out.time_state = timed.state;
    out.rate_state = rated.state;
    const LotJudge judge(rows_, judging);
    for (std::size_t t = 0; t < judging.targets.size(); ++t) {
      // As in a sweep, a setting without the state misses the target.
      constexpr double kNoSuchState = std::numeric_limits<double>::infinity();
      const TargetJudged one = judge.judge({0, rows_.size()}, t);
      out.asked.push_back(one.row ? one.measured : qos::Estimate{{}, kNoSuchState, kNoSuchState});
    }
    out.always_suspects = rated.always_suspects();
    constexpr double kParts = 1e6;
    const std::vector<double> shares = rated.cause_shares();
    for (std::size_t c = 0; c < std::min(shares.size(), qos::kCauses); ++c)
      out.by_cause[c] = std::llround(kParts * shares[c]);
    const report::Row* majority = find("majority");
    if (options.state.empty() && majority != nullptr && majority != &rated)
      out.majority = sight(*majority);
    out.counted_because = rated.counted_because;
    std::vector<std::string> tripping = rated.tripping_faults;
    if (rated.is_tripped_by_restarts) tripping.emplace_back("the restart");
    out.tripped_by = joined(tripping, " and ");
    return out;
  }

 private:
  [[nodiscard]] const report::Row& or_usual(const std::string& state) const {
    const report::Row* row = find(state);
    if (row == nullptr) row = find("");
    return row != nullptr ? *row : rows_.front();
  }

  static Sight sight(const report::Row& row) {
    return {row.measured(Measure::detection_mean), row.measured(Measure::detection_p99),
            row.measured(Measure::alarms_of_node)};
  }

  std::span<const report::Row> rows_;
  std::vector<std::string> states_;
};

// The ordinary run gives the detection times, and checks the estimate. It may keep the scenario's
// length, as far as that needs it.
void set_ordinary_run(scenario::Scenario& scenario, bool keeps_length) {
  constexpr std::size_t kNodes = 32;
  constexpr double kFewestBeats = 2e5, kMostBeats = 4e6, kFewestOfPair = 200;
  if (scenario.team) {
    // Crash experiments give its detection times, so the run only checks the estimate.
    constexpr std::int64_t kIntervals = 1000;
    if (rare::last_set_time(scenario) == Duration{})
      scenario.duration = std::min(scenario.duration, scenario.push.interval * kIntervals);
    return;
  }
  keep_few(scenario, kNodes);
  scenario.node_sample = nullptr;
  drop_unused_nodes(scenario);
  const auto nodes = static_cast<double>(watched_at_once(scenario));
  const double pairs = nodes * static_cast<double>(scenario.push.most_monitors());
  // A pair may keep one phase for a whole run, so a few pairs need several runs.
  const double runs = std::ceil(kNodes / nodes);
  const double interval_s = scenario.push.interval.seconds();
  const double own = pairs * scenario.replications * scenario.duration.seconds() / interval_s;
  const double each = std::clamp(keeps_length ? own : 0, kFewestBeats, kMostBeats) / (pairs * runs);
  const double length_s =
      std::min(std::max(each, kFewestOfPair) * interval_s, (kLongestTime / 2).seconds());
  scenario.replications = static_cast<std::uint32_t>(runs);
  // Whether a fault at a set time recurs depends on the length of the run.
  if (rare::last_set_time(scenario) == Duration{}) {
    scenario.duration = Duration{std::llround(length_s * 1e9)};
  } else if (length_s < scenario.duration.seconds()) {
    scenario.replications =
        static_cast<std::uint32_t>(std::ceil(runs * length_s / scenario.duration.seconds()));
  }
}

// The mean of `count` independent estimates and one more.
void pool_rate(qos::Estimate& known, const qos::Estimate& next, double count) {
  const auto is_whole = [](const qos::Estimate& one) { return one.mean && one.lo && one.hi; };
  if (!is_whole(known) || !is_whole(next)) {
    if (known.hi && (!next.hi || *next.hi > *known.hi)) known = next;
    return;
  }
  const auto pooled_error = [&](double a, double b) {
    return std::sqrt(count * count * a * a + b * b) / (count + 1);
  };
  const double mean = (count * *known.mean + *next.mean) / (count + 1);
  known = {mean, mean - pooled_error(*known.mean - *known.lo, *next.mean - *next.lo),
           mean + pooled_error(*known.hi - *known.mean, *next.hi - *next.mean)};
}

// The search for the fastest setting asks only which settings keep the limits.
bool needs_only_verdict(const TrialOptions& options) {
  return options.wants_fastest && options.troubles.times == 0;
}

std::vector<sweep::WantedRate> wanted_rates(const TrialOptions& options) {
  using rare::Precision;
  // Without a limit, the table of a product shows one digit.
  const bool is_rough = options.is_of_product && options.monthly == 0;
  std::vector<sweep::WantedRate> out{
      {options.state_of_rates(), is_rough ? Precision::rough : Precision::tight}};
  for (const scenario::Target& target : *options.targets) {
    if (!target.is_rate()) continue;
    const double limit = target.most * monthly_per(target, static_cast<std::size_t>(options.nodes));
    out.push_back({options.state_of(target),
                   needs_only_verdict(options) ? Precision::side : Precision::tight_if_cheap,
                   limit});
  }
  return out;
}

class EstimatedTrial {
 public:
  EstimatedTrial(const std::vector<Site>& sites, const std::vector<Line>& lines,
                 std::uint64_t number, const TrialOptions& options)
      : sites_(sites), lines_(lines), number_(number), options_(options), open_(lines.size()) {
    for (std::size_t l = 0; l < lines.size(); ++l) {
      found_.emplace_back(lines[l].size());
      for (std::size_t i = 0; i < lines[l].size(); ++i) {
        if (options.grid && options.grid->has(sites[lines[l].site], lines[l], i)) {
          found_[l][i] =
              options.grid->figures(sites[lines[l].site], lines[l], i, wanted_rates(options));
        } else {
          open_[l].push_back(i);
        }
      }
    }
  }

  // An estimate takes longer the longer a setting waits. So a line is estimated in stages, and only
  // until its false alarms are too rare to have a figure.
  std::vector<std::vector<Figures>> figures() {
    if (std::ranges::any_of(open_, [](const auto& values) { return values.size() > 1; })) {
      measure(open_, Rates::counted, found_);
      for (std::size_t l = 0; l < lines_.size(); ++l)
        std::erase_if(open_[l], [&](std::size_t i) { return is_count_enough(found_[l][i]); });
    }
    while (!is_empty(open_)) {
      const ByLine stage = next_stage();
      if (is_empty(stage)) break;
      measure(stage, Rates::estimated, found_);
      if (options_.is_final) pool_undecided(stage);
      scale_to_count(stage);
      for (std::size_t l = 0; l < lines_.size(); ++l) {
        if (!stage[l].empty()) bound_slower_ones(l, stage[l].back());
      }
    }
    return std::move(found_);
  }

 private:
  using ByLine = std::vector<std::vector<std::size_t>>;  // places of values
  using AllFigures = std::vector<std::vector<Figures>>;
  enum class Rates : std::uint8_t { counted, estimated };

  static constexpr std::uint64_t kAnotherLook = 1 << 16;  // beyond the numbers of all trials

  static bool is_empty(const ByLine& values) {
    return std::ranges::all_of(values, [](const auto& own) { return own.empty(); });
  }

  // Whether a rate is surely more than `times` its limit.
  [[nodiscard]] bool is_too_noisy(const Figures& one, double times) const {
    for (std::size_t t = 0; t < one.asked.size(); ++t) {
      const scenario::Target& target = (*options_.targets)[t];
      if (target.is_rate() && one.asked[t].lo > times * target.most) return true;
    }
    return false;
  }

  [[nodiscard]] bool is_count_enough(const Figures& counted) const {
    return needs_only_verdict(options_) && is_too_noisy(counted, 2) &&
           rare::is_tight(counted.monthly, 0) && !has_set_times();
  }

  // The count of such faults depends on the length of the run.
  [[nodiscard]] bool has_set_times() const {
    return rare::last_set_time(sites_.front().scenario()).ns > 0;
  }

  [[nodiscard]] bool keeps_limits(const Figures& one, bool only_of_rates) const {
    for (std::size_t t = 0; t < one.asked.size(); ++t) {
      const scenario::Target& target = (*options_.targets)[t];
      if ((target.is_rate() || !only_of_rates) && one.asked[t].hi.value_or(1e300) > target.most)
        return false;
    }
    return true;
  }

  // Whether a setting of the grid on another line meets all targets, and is faster.
  [[nodiscard]] bool is_beaten(std::size_t l, std::size_t i) const {
    const auto beats = [&](const Figures& one) {
      return one.is_swept && !one.always_suspects && one.detection_p99.mean &&
             keeps_limits(one, false) && one.detection_p99.mean < found_[l][i].detection_p99.mean &&
             one.detection_mean.mean < found_[l][i].detection_mean.mean;
    };
    for (std::size_t other = 0; other < lines_.size() && needs_only_verdict(options_); ++other) {
      if (other != l && lines_[other].site == lines_[l].site &&
          std::ranges::any_of(found_[other], beats))
        return true;
    }
    return false;
  }

  ByLine next_stage() {
    constexpr double kFirstIntervals = 24, kLonger = 3;
    ByLine stage(lines_.size());
    for (std::size_t l = 0; l < lines_.size(); ++l) {
      std::vector<std::size_t>& open = open_[l];
      // A line that is still too noisy where it falls behind cannot win. Its counts will do.
      if (const std::size_t i = open.empty() ? 0 : open.front();
          i > 0 && is_beaten(l, i - 1) && is_too_noisy(found_[l][i - 1], 1))
        open.clear();
      if (open.empty()) continue;
      const auto detection_s = [&](std::size_t i) {
        return found_[l][i].detection_mean.mean.value_or(1e300);
      };
      const double reach = std::max(kFirstIntervals * sites_[lines_[l].site].interval().seconds(),
                                    kLonger * detection_s(open.front()));
      const auto end =
          std::ranges::find_if(open, [&](std::size_t i) { return detection_s(i) > reach; });
      stage[l].assign(open.begin(), end);
      open.erase(open.begin(), end);
    }
    return stage;
  }

  // Pools further estimates for the settings whose interval holds the limit.
  void pool_undecided(ByLine stage) {
    constexpr int kFurtherLooks = 4;
    for (int look = 0; look < kFurtherLooks; ++look) {
      for (std::size_t l = 0; l < lines_.size(); ++l) {
        std::erase_if(stage[l], [&](std::size_t i) {
          const qos::Estimate& rate = found_[l][i].monthly;
          return !is_worth_pooling(found_[l][i]) || rate.lo > options_.monthly ||
                 rate.hi <= options_.monthly;
        });
      }
      if (is_empty(stage)) return;
      number_ += kAnotherLook;
      AllFigures again = found_;
      measure(stage, Rates::estimated, again);
      for (std::size_t l = 0; l < lines_.size(); ++l) {
        for (const std::size_t i : stage[l]) pool(found_[l][i], std::move(again[l][i]), options_);
      }
    }
  }

  // Whether a far faster value of the line keeps the limits, so that nobody would take `last`.
  [[nodiscard]] bool is_far_too_slow(std::size_t l, std::size_t last) const {
    constexpr double kFarFaster = 8;
    const auto suffices = [&](const Figures& one) {
      return keeps_limits(one, true) && kFarFaster * one.detection_p99.mean.value_or(1e300) <
                                            found_[l][last].detection_p99.mean;
    };
    return options_.wants_fastest &&
           std::ranges::any_of(std::span(found_[l]).first(last), suffices);
  }

  // A setting that waits longer makes no more false alarms, so the bound of `last` holds for it.
  void bound_slower_ones(std::size_t l, std::size_t last) {
    const Figures& known = found_[l][last];
    if (!is_too_rare(known, options_) && !is_far_too_slow(l, last)) return;
    for (const std::size_t i : std::exchange(open_[l], {})) {
      for_each_rate(found_[l][i], known, *options_.targets,
                    [](qos::Estimate& rate, const qos::Estimate& bound) {
                      rate = {{}, {}, bound.hi};
                    });
      found_[l][i].majority.reset();
      found_[l][i].by_cause = {};
    }
  }

  void scale_to_count(const ByLine& stage) {
    for (std::size_t l = 0; l < lines_.size(); ++l) {
      for (const std::size_t i : stage[l]) {
        for_each_rate(
            found_[l][i], found_[l][i], *options_.targets,
            [&](qos::Estimate& rate, const auto&) { rate = as_counted(rate, options_.troubles); });
      }
    }
  }

  // Where the figures of a cell belong.
  struct Origin {
    std::size_t line = 0, value = 0;
    double of_cluster = 1;  // the watched nodes over those that are simulated
    bool is_first = true;   // of the conditions
  };

  [[nodiscard]] sweep::World world_with(const Met& met,
                                        const std::vector<sweep::Cell>& cells) const {
    sweep::World world{{}, met.world.scenario, {}, cells};
    scenario::Scenario& scenario = world.scenario;
    set_ordinary_run(scenario, !options_.is_of_product);
    scenario.seed += number_ * kOtherSeed;
    scenario.down_to.reset();
    for (sweep::Cell& cell : world.cells) {
      // A detector that the search has added has no entry, and its rows need no label of their own.
      if (cell.detector >= scenario.detectors.size()) cell.detector = 0;
    }
    world.warm_up = warm_up_for_cells(world);
    break_ties(scenario);
    return world;
  }

  void measure(const ByLine& wanted, Rates rates, AllFigures& out) const {
    std::vector<sweep::World> worlds;
    std::vector<Origin> origins;
    for (std::size_t s = 0; s < sites_.size(); ++s) {
      std::vector<sweep::Cell> cells;
      std::vector<Origin> own;
      for (std::size_t l = 0; l < lines_.size(); ++l) {
        if (lines_[l].site != s) continue;
        for (const std::size_t i : wanted[l]) {
          cells.push_back({lines_[l].detector, lines_[l].setting(i)});
          own.push_back({l, i});
        }
      }
      if (cells.empty()) continue;
      for (const Met& met : sites_[s].worlds) {
        worlds.push_back(world_with(met, cells));
        const double of_cluster = static_cast<double>(watched_in_all(met.world.scenario)) /
                                  static_cast<double>(watched_at_once(worlds.back().scenario));
        for (const Origin& one : own)
          origins.push_back({one.line, one.value, of_cluster, &met == &sites_[s].worlds.front()});
      }
    }
    sweep::Plan plan = sweep::plan_of(std::move(worlds));
    plan.base.times_all = false;  // as in a scenario, this keeps the length of the runs
    if (rates != Rates::counted) plan = *sweep::with_estimate(std::move(plan), options_.down_to);
    std::vector<Figures> all =
        figures_in(cells_of(std::move(plan), options_, wanted_rates(options_)), options_);
    for (std::size_t c = 0; c < all.size(); ++c) take(origins[c], std::move(all[c]), out);
  }

  void take(const Origin& origin, Figures here, AllFigures& out) const {
    here.interval = sites_[lines_[origin.line].site].interval();
    for (std::size_t t = 0; t < here.asked.size(); ++t) {
      if ((*options_.targets)[t].of_cluster())
        here.asked[t] = qos::times(here.asked[t], origin.of_cluster);
    }
    Figures& known = out[origin.line][origin.value];
    origin.is_first ? void(known = std::move(here)) : take_worst(known, here);
  }

  const std::vector<Site>& sites_;
  const std::vector<Line>& lines_;
  std::uint64_t number_;
  const TrialOptions& options_;
  ByLine open_;  // the values that have no rates yet
  AllFigures found_;
};

}  // namespace

std::string depth_for(double monthly) {
  constexpr double kMonthsOfYear = 365.0 / 30, kRarestYearly = 0.001;
  constexpr int kDigits = 3;
  return format_number(std::clamp(monthly * kMonthsOfYear, kRarestYearly, 1.0), kDigits) + "/year";
}

bool is_too_rare(const Figures& figures, const TrialOptions& options) {
  bool out = figures.counted_because.empty();
  for_each_rate(figures, figures, *options.targets, [&](const qos::Estimate& rate, const auto&) {
    out = out && !rate.mean && rate.hi;
  });
  return out;
}

bool is_worth_pooling(const Figures& figures) {
  // A wide interval shows that the estimate ran into its limit of work.
  constexpr double kWide = 2;
  const qos::Estimate& rate = figures.monthly;
  return !figures.is_swept && figures.counted_because.empty() && rate.lo && rate.hi &&
         *rate.hi < kWide * *rate.lo;
}

void pool(Figures& known, Figures next, const TrialOptions& options) {
  // If the count contradicts one estimate, the earlier ones are in doubt too.
  if (!next.counted_because.empty()) {
    known = std::move(next);
  } else if (is_worth_pooling(known)) {
    for_each_rate(known, next, *options.targets,
                  [&](qos::Estimate& rate, const qos::Estimate& other) {
                    pool_rate(rate, other, known.estimates);
                  });
    ++known.estimates;
  }
}

Duration warm_up_for_cells(const sweep::World& world) {
  std::int64_t samples = 0;
  for (const sweep::Cell& cell : world.cells)
    samples = std::max(samples, detect::samples_wanted(*cell.judged.info, cell.judged.setting));
  return world.scenario.warm_up.value_or(
      sim::automatic_warm_up(samples, world.scenario.push.interval));
}

bool can_estimate(const Site& site, const TrialOptions& options) {
  return !options.down_to.empty() && std::ranges::all_of(site.worlds, [&](const Met& met) {
    const scenario::Scenario& scenario = met.world.scenario;
    // A product's ladder has many steps, and the estimate of a whole cluster is slow for each.
    if (options.is_of_product && (scenario.team || scenario.push.gossips)) return false;
    return rare::obstacle_in(scenario).empty();
  });
}

results::Table cells_of(sweep::Plan plan, const TrialOptions& options,
                        const std::vector<sweep::WantedRate>& wanted) {
  auto cells = sweep::cells_in_memory(std::move(plan), options.execute, wanted);
  if (!cells) fail_as_interrupted(options);
  return *std::move(cells);
}

std::vector<Figures> figures_in(const results::Table& cells, const TrialOptions& options,
                                const report::Facts* facts) {
  report::Rows table = value_or_fail(report::read_rows(cells), kFailed);
  for (report::Row& row : table.rows) row = report::without_one_offs(std::move(row));
  Judging judging;
  for (scenario::Target target : *options.targets) {
    target.state = std::string(options.state_of(target));
    if (!results::judged_state(table.states, target.state)) fail_without_state(target);
    judging.targets.push_back(std::move(target));
  }
  std::vector<report::Row>& rows = table.rows;
  std::vector<Figures> out;
  for (std::size_t first = 0, last = 0; first < rows.size(); first = last) {
    while (last < rows.size() && rows[last].cell == rows[first].cell) ++last;
    if (facts != nullptr) take_late_alarms(*facts, std::span(rows).subspan(first, last - first));
    out.push_back(CellRows(std::span(rows).subspan(first, last - first)).figures(options, judging));
  }
  return out;
}

std::vector<std::vector<Figures>> estimate_lines(const std::vector<Site>& sites,
                                                 const std::vector<Line>& lines,
                                                 std::uint64_t number,
                                                 const TrialOptions& options) {
  return EstimatedTrial(sites, lines, number, options).figures();
}

}  // namespace flatline::study
