// Measures the settings of ranges. A short run first gives the detection times. Rates are then
// counted in one long run, or estimated from short waits to long ones until they are too rare to
// matter.

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "qos/scaled.hpp"
#include "rare/estimate.hpp"
#include "rare/one_offs.hpp"
#include "rare/teams/team_estimate.hpp"
#include "report/text/grid_words.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/target_words.hpp"
#include "sweep/estimated_plan.hpp"
#include "tune/request/prepared.hpp"
#include "tune/trials/cell_figures.hpp"
#include "tune/trials/rate_sources.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

std::vector<sweep::WantedRate> wanted_rates(const TrialOptions& options, bool is_coupled) {
  using rare::Precision;
  // A product's table shows one digit, and each estimate of a whole cluster is slow.
  const bool is_brief = options.is_rough || (options.is_of_product && is_coupled);
  const Precision of_limit = options.is_patient ? Precision::side_at_length
                             : is_brief         ? Precision::side
                                                : Precision::tight_if_cheap;
  std::vector<sweep::WantedRate> out{{options.state_of_rates(),
                                      is_brief ? Precision::rough : Precision::tight, 0,
                                      !options.is_of_product || is_coupled}};
  for (const scenario::Target& target : *options.targets) {
    if (!target.is_rate()) continue;
    const double limit = target.most * monthly_per(target, static_cast<std::size_t>(options.nodes));
    out.push_back({options.state_of(target), of_limit, options.left * limit});
  }
  return out;
}

class MeasuredRanges {
 public:
  MeasuredRanges(const std::vector<ClusterSetup>& setups, const std::vector<SettingRange>& ranges,
                 std::uint64_t number, const TrialOptions& options)
      : setups_(setups), ranges_(ranges), number_(number), options_(options), open_(ranges.size()) {
    for (std::size_t l = 0; l < ranges.size(); ++l) {
      found_.emplace_back(ranges[l].size());
      for (std::size_t i = 0; i < ranges[l].size(); ++i) open_[l].push_back(i);
    }
  }

  std::vector<std::vector<Figures>> times() {
    measure(open_, Purpose::timing, found_);
    return std::move(found_);
  }

  std::vector<std::vector<Figures>> figures() {
    method_ = method_for(setups_, options_);
    const ByRange all = open_;
    if (method_ == Method::count ||
        std::ranges::any_of(open_, [](const auto& values) { return values.size() > 1; })) {
      measure(open_, Purpose::timing, found_);
      for (std::size_t l = 0; l < ranges_.size(); ++l)
        std::erase_if(open_[l], [&](std::size_t i) { return is_count_enough(found_[l][i]); });
    }
    if (method_ != Method::estimate) {
      counted_ = found_;
      measure(open_, method_ == Method::count ? Purpose::count : Purpose::count_of_links, counted_);
    }
    const ByRange unknown = open_;
    if (method_ != Method::count) estimate_in_stages();
    if (method_ != Method::estimate) take_counts(unknown);
    for (std::size_t l = 0; l < ranges_.size(); ++l) {
      for (const std::size_t i : all[l])
        hold_against_evidence(found_[l][i], setups_.front().scenario(), options_);
      if (!options_.is_of_product) add_trips(l, all[l]);
    }
    return std::move(found_);
  }

 private:
  using ByRange = std::vector<std::vector<std::size_t>>;  // places of values
  using AllFigures = std::vector<std::vector<Figures>>;

  static constexpr std::uint64_t kAnotherLook = 1 << 16;  // beyond the numbers of all trials

  static bool is_empty(const ByRange& values) {
    return std::ranges::all_of(values, [](const auto& own) { return own.empty(); });
  }

  // An estimate takes longer the longer a setting waits. So a range is estimated in stages, and
  // only until its false alarms are too rare to have a figure.
  void estimate_in_stages() {
    for (ByRange stage = next_stage(); !is_empty(stage); stage = next_stage()) {
      measure(stage, Purpose::estimate, found_);
      if (options_.is_final && !options_.is_of_product) pool_undecided(stage);
      for (std::size_t l = 0; l < ranges_.size(); ++l) {
        if (!stage[l].empty()) bound_slower_ones(l, stage[l].back());
      }
    }
  }

  // The trials leave one-off faults out.
  void add_trips(std::size_t l, const std::vector<std::size_t>& values) {
    if (values.empty()) return;
    std::vector<sweep::Cell> cells;
    cells.reserve(values.size());
    for (const std::size_t i : values) cells.push_back({0, ranges_[l].setting(i)});
    const std::vector<std::string> trips =
        tripping_one_offs(setups_[ranges_[l].setup], cells, found_[l][values.front()].rate_state,
                          method_ != Method::count);
    for (std::size_t v = 0; v < values.size(); ++v) found_[l][values[v]].tripped_by = trips[v];
  }

  void take_counts(const ByRange& values) {
    for (std::size_t l = 0; l < ranges_.size(); ++l) {
      for (const std::size_t i : values[l])
        take_count(found_[l][i], counted_[l][i], method_, *options_.targets);
    }
  }

  [[nodiscard]] bool is_count_enough(const Figures& counted) const {
    // So frequent false alarms are counted well already, and would take most of a long run's time.
    constexpr double kOfHeartbeat = 1e-3;
    return method_ != Method::estimate &&
           counted.monthly.lo > kOfHeartbeat * kMonth / counted.interval.seconds();
  }

  ByRange next_stage() {
    constexpr double kFirstIntervals = 24, kLonger = 3;
    ByRange stage(ranges_.size());
    for (std::size_t l = 0; l < ranges_.size(); ++l) {
      std::vector<std::size_t>& open = open_[l];
      if (open.empty()) continue;
      const auto detection_s = [&](std::size_t i) {
        return found_[l][i].detection_mean.mean.value_or(1e300);
      };
      const double reach =
          std::max(kFirstIntervals * setups_[ranges_[l].setup].interval().seconds(),
                   kLonger * detection_s(open.front()));
      const auto end =
          std::ranges::find_if(open, [&](std::size_t i) { return detection_s(i) > reach; });
      stage[l].assign(open.begin(), end);
      open.erase(open.begin(), end);
    }
    return stage;
  }

  // Pools further estimates for the settings whose interval holds the limit.
  void pool_undecided(ByRange stage) {
    constexpr int kFurtherLooks = 4;
    for (int look = 0; look < kFurtherLooks; ++look) {
      for (std::size_t l = 0; l < ranges_.size(); ++l) {
        std::erase_if(stage[l], [&](std::size_t i) {
          const qos::Estimate& rate = found_[l][i].monthly;
          return !is_worth_pooling(found_[l][i]) || rate.lo > options_.monthly ||
                 rate.hi <= options_.monthly;
        });
      }
      if (is_empty(stage)) return;
      number_ += kAnotherLook;
      AllFigures again = found_;
      measure(stage, Purpose::estimate, again);
      for (std::size_t l = 0; l < ranges_.size(); ++l) {
        for (const std::size_t i : stage[l])
          pool(found_[l][i], std::move(again[l][i]), *options_.targets);
      }
    }
  }

  // A setting that waits longer makes no more false alarms, so the bound of `last` holds for it.
  void bound_slower_ones(std::size_t l, std::size_t last) {
    const Figures& known = found_[l][last];
    if (!is_too_rare(known, *options_.targets)) return;
    for (const std::size_t i : std::exchange(open_[l], {})) {
      for_each_rate(
          found_[l][i], known, *options_.targets,
          [](qos::Estimate& rate, const qos::Estimate& bound) { rate = {{}, {}, bound.hi}; });
      found_[l][i].majority.reset();
      found_[l][i].by_cause = {};
      found_[l][i].worst_group.clear();
      found_[l][i].average = 0;
      found_[l][i].method = known.method;
    }
  }

  // Where the figures of a cell belong.
  struct Origin {
    std::size_t range = 0, value = 0;
    double of_cluster = 1;  // the watched nodes over those that are simulated
  };

  void measure(const ByRange& wanted, Purpose purpose, AllFigures& out) const {
    TrialRun run{purpose, number_, 0};
    std::vector<std::vector<Origin>> of_setup(setups_.size());
    for (std::size_t l = 0; l < ranges_.size(); ++l) {
      for (const std::size_t i : wanted[l]) of_setup[ranges_[l].setup].push_back({l, i});
    }
    for (std::size_t s = 0; s < setups_.size(); ++s)
      run.conditions += of_setup[s].empty() ? 0 : setups_[s].worlds.back().condition + 1;
    std::vector<std::vector<sweep::World>> groups;
    std::vector<Origin> origins;
    for (std::size_t s = 0; s < setups_.size(); ++s) {
      if (of_setup[s].empty()) continue;
      std::vector<sweep::Cell> cells;
      run.judges = 0;
      for (const Origin& one : of_setup[s]) {
        const SettingRange& range = ranges_[one.range];
        cells.push_back({range.detector, range.setting(one.value)});
        run.judges += range.each_costs || one.value == wanted[one.range].front() ? 1U : 0U;
      }
      std::size_t condition = 0;
      for (std::vector<sweep::World>& hosts : trial_worlds(setups_[s], cells, run, options_)) {
        const scenario::Scenario& whole = setups_[s].worlds[condition].world.scenario;
        // The hosts of a record are simulated one by one, and their rates add up.
        const double of_cluster =
            (whole.evidence ? options_.nodes : static_cast<double>(watched_in_all(whole))) /
            static_cast<double>(watched_at_once(hosts.front().scenario));
        for (const Origin& one : of_setup[s]) origins.push_back({one.range, one.value, of_cluster});
        groups.push_back(std::move(hosts));
        ++condition;
      }
    }
    if (groups.empty()) return;
    std::vector<Figures> all = purpose == Purpose::estimate ? estimated(std::move(groups))
                                                            : counted_figures(groups, options_);
    std::map<std::pair<std::size_t, std::size_t>, std::vector<Figures>> by_condition;
    for (std::size_t c = 0; c < all.size(); ++c) {
      if (purpose == Purpose::timing) all[c].method = Method::short_count;
      all[c].is_repeatable =
          all[c].method != Method::short_count && !setups_.front().scenario().evidence;
      for (std::size_t t = 0; t < all[c].asked.size(); ++t) {
        if ((*options_.targets)[t].of_cluster())
          all[c].asked[t] = qos::times(all[c].asked[t], origins[c].of_cluster);
      }
      by_condition[{origins[c].range, origins[c].value}].push_back(std::move(all[c]));
    }
    for (const auto& [at, each] : by_condition)
      out[at.first][at.second] =
          under_all_conditions(setups_[ranges_[at.first].setup], each, options_);
  }

  // REQUIRES: each group has one world.
  [[nodiscard]] std::vector<Figures> estimated(
      std::vector<std::vector<sweep::World>> groups) const {
    std::vector<sweep::World> worlds;
    worlds.reserve(groups.size());
    for (std::vector<sweep::World>& hosts : groups) worlds.push_back(std::move(hosts.front()));
    const bool is_coupled = rare::is_coupled(worlds.front().scenario);
    return estimated_figures(std::move(worlds), options_, wanted_rates(options_, is_coupled));
  }

  const std::vector<ClusterSetup>& setups_;
  const std::vector<SettingRange>& ranges_;
  std::uint64_t number_;
  const TrialOptions& options_;
  ByRange open_;  // the values that have no rates yet
  Method method_ = Method::estimate;
  AllFigures found_, counted_;
};

}  // namespace

TrialOptions options_for(const TuneRequest& request, const Question& question) {
  TrialOptions options;
  options.targets = &request.targets;
  options.execute = request.execute;
  options.nodes = static_cast<double>(request.nodes());
  if (!request.origin.silences.empty()) {
    options.silences = &request.origin.silences;
    options.record_s = request.evidence()->record.seconds();
  }
  double depth = options.monthly = question.monthly;
  if (request.system) {
    // Tables show 0.001 a month on all nodes, and an estimate reaches a tenth of its depth.
    constexpr double kOnAllNodes = 0.01;
    options.state = request.system->dial().state;
    depth = std::min(depth, kOnAllNodes / options.nodes);
    options.is_of_product = true;
  } else if (is_estimated(request)) {
    // Off the grid, the limit counts if it is rarer than the scenario's "down_to".
    depth = std::min(depth, scenario::parse_down_to(*request.base().down_to).value());
  }
  options.down_to = format_depth(depth * kOnceAMonth);
  options.only_counts = declines_estimate(request.plans.front());
  // The user's count, the time that is lost and a limit per cluster concern all nodes alike.
  const auto limit = std::ranges::find_if(request.targets, &scenario::Target::is_rate);
  options.shows_average =
      request.seen ||
      (limit == request.targets.end() ? request.costs.has_value() : limit->of_cluster());
  return options;
}

std::vector<std::vector<Figures>> try_out(const std::vector<ClusterSetup>& setups,
                                          const std::vector<SettingRange>& ranges,
                                          std::uint64_t number, const TrialOptions& options) {
  return MeasuredRanges(setups, ranges, number, options).figures();
}

std::vector<std::vector<Figures>> time_crashes(const std::vector<ClusterSetup>& setups,
                                               const std::vector<SettingRange>& ranges,
                                               const TrialOptions& options) {
  return MeasuredRanges(setups, ranges, 0, options).times();
}

}  // namespace flatline::study
