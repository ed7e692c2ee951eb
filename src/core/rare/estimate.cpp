#include "flatline/rare/estimate.hpp"

#include <algorithm>

#include "flatline/random/kept_laws.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sim/run.hpp"
#include "rare/groups.hpp"
#include "rare/rate_estimator.hpp"
#include "rare/steered_run.hpp"
#include "rare/subset.hpp"
#include "rare/unforced.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

// Both are fractions of the target rate. Steering forces troubles as rare as kRarest, so rates are
// reported down to kLowest. A row below kLowest gets only that upper bound.
constexpr double kRarest = 1e-3, kLowest = 0.1;

// Work is counted in heartbeats, so that it is the same on every machine. A heartbeat in a window
// and a false alarm cost as much as several heartbeats.
constexpr double kWorkInWindow = 10, kWorkOfAlarm = 4, kWorkOfRun = 2000;
// Up to kWorkForSmooth, a group aims at kSmooth, which gives a smooth curve. After that it aims at
// kPromised, up to kMostWork (about a minute).
constexpr double kWorkForSmooth = 8e6, kMostWork = 2e9;
// Effective counts of false alarms at which the ends of an interval differ by a factor of 1.25 and
// of 1.8.
constexpr double kSmooth = 400, kPromised = 60;
// A smaller effective count cannot show that a rate lies below the target rate.
constexpr double kFewestToBound = 12;
// No interval is trusted before each kind of trouble has been forced in many ways.
constexpr double kFewestEpisodes = 4000, kFewestRuns = 24;
constexpr double kLeastShare = 0.4;  // of these minimums, for each class of senders

Scenario scenario_for(Scenario steady, const Group& group) {
  steady.duration = group.episodes.whole_run();
  steady.replications = qos::BatchPlan::kBatches;  // Each run then has one batch.
  // A new seed keeps the draws independent of the ordinary run and of other groups.
  steady.seed = random::rehash(steady.seed + static_cast<std::uint64_t>(steady.duration.ns));
  return steady;
}

// Runs the episodes of one group until the rates of its rows are precise enough.
class GroupEstimate {
 public:
  GroupEstimate(const Scenario& steady, const std::vector<SenderClass>& classes, const Group& group,
                std::vector<JudgedSetting> settings, double down_to)
      : scenario_(scenario_for(steady, group)),
        world_(scenario_, {}, kAllMistakes, false),
        classes_(classes),
        episodes_(group.episodes),
        settings_(std::move(settings)),
        source_index_(steady, settings_.front(), episodes_, kRarest * down_to),
        down_to_(down_to),
        draws_(random::StreamFactory(scenario_.seed, 0).stream("senders")),
        runs_of_class_(classes.size()) {}

  // Returns false if `go_on` stopped it.
  bool run(const GoOn& go_on) {
    constexpr double kGrowth = 0.2;  // share of runs added between two checks of the precision
    double done = 0;
    while (work_ < kMostWork) {
      const std::optional<std::size_t> wanted = class_wanted();
      if (!wanted) break;
      const double known = share_known();
      const double more = 1 + kGrowth * runs_of_class_[*wanted];
      for (double i = 0; i < more && work_ < kMostWork; ++i) {
        done = std::max(done, std::min(share_tried(), known));
        if (!go_on(done)) return false;
        add_run(*wanted);
      }
      learn();
    }
    return true;
  }

  [[nodiscard]] Rate rate(std::size_t row) const {
    const Rate found = rows_[row].rate();
    if (share_tried() < 1 || rows_[row].heard() <= 0) return {};
    if (found.monthly.hi.value_or(0) >= kLowest * down_to_) return found;
    return {{{}, {}, kLowest * down_to_}, {}};
  }

 private:
  void add_run(std::size_t of_class) {
    const SenderClass& senders = classes_[of_class];
    const FaultSources& sources =
        source_index_.of(senders.senders[draws_.below(senders.senders.size())]);
    WeightedAlarms found = run_episodes(world_, settings_, sources, episodes_, runs_++,
                                        source_index_.proposals(), urgency_);
    rows_.resize(found.monthly.size(), RateEstimator(classes_.size()));
    for (std::size_t row = 0; row < rows_.size(); ++row) {
      const double pairs = static_cast<double>(sources.monitors) / senders.pairs_of_each;
      const double share = senders.share_of_nodes * (row < found.pair_rows ? pairs : 1);
      for (double& monthly : found.monthly[row]) monthly *= share;
      rows_[row].add(of_class, found.monthly[row], share * found.heard[row]);
    }
    runs_of_class_[of_class] += 1;
    const double seconds =
        episodes_.length().seconds() + kWorkInWindow * episodes_.window().seconds();
    work_ += seconds / scenario_.push.interval.seconds() *
                 static_cast<double>(episodes_.count * sources.links.size()) +
             kWorkOfAlarm * static_cast<double>(found.alarms) + kWorkOfRun;
  }

  // Adapts the proposals. The rows with the least precise rates have the most influence.
  void learn() {
    constexpr double kFirstEpisodes = 1000, kLater = 1.7;
    urgency_.clear();
    for (const RateEstimator& row : rows_) {
      const double monthly = row.rate().monthly.mean.value_or(0),
                   alarms = std::max(kFewestToBound, row.effective_count());
      const bool matters = monthly > 0 && row.rate().monthly.hi >= kLowest * down_to_;
      urgency_.push_back(matters ? 1 / (monthly * monthly * alarms) : 0);
    }
    const double episodes = static_cast<double>(runs_) * static_cast<double>(episodes_.count);
    if (episodes < std::max(kFirstEpisodes, kLater * learnt_at_)) return;
    learnt_at_ = episodes;
    source_index_.proposals().troubles.learn();
    source_index_.proposals().forcing.learn();
  }

  // Runs done divided by runs needed, in the class with the fewest runs.
  [[nodiscard]] double share_tried() const {
    const double share = std::max(kLeastShare, 1 / static_cast<double>(classes_.size()));
    const double wanted =
        share * std::max(kFewestRuns, kFewestEpisodes / static_cast<double>(episodes_.count));
    return *std::min_element(runs_of_class_.begin(), runs_of_class_.end()) / wanted;
  }

  // The least precise row; null if all rows are precise enough.
  [[nodiscard]] const RateEstimator* least_known() const {
    const RateEstimator* least = nullptr;
    for (const RateEstimator& row : rows_) {
      if (!is_known(row) && (least == nullptr || row.effective_count() < least->effective_count()))
        least = &row;
    }
    return least;
  }

  // Roughly the share of the work that is done, judged by the least precise row.
  [[nodiscard]] double share_known() const {
    const RateEstimator* const least = least_known();
    if (least == nullptr) return 1;
    const double promised = std::max(least->effective_count() / kPromised, work_ / kMostWork);
    return std::min(
        {1.0, promised, std::max(least->effective_count() / kSmooth, work_ / kWorkForSmooth)});
  }

  // The class that needs more runs; nothing if all rows are precise enough.
  [[nodiscard]] std::optional<std::size_t> class_wanted() const {
    if (share_tried() < 1) {
      return static_cast<std::size_t>(
          std::min_element(runs_of_class_.begin(), runs_of_class_.end()) - runs_of_class_.begin());
    }
    const RateEstimator* const least = least_known();
    return least != nullptr ? std::optional(least->least_known()) : std::nullopt;
  }

  [[nodiscard]] bool is_known(const RateEstimator& row) const {
    const double most = row.rate().monthly.hi.value_or(0), alarms = row.effective_count();
    if (most < kLowest * down_to_) return true;
    if (work_ < kWorkForSmooth) return alarms >= kSmooth;
    return alarms >= kPromised || (alarms >= kFewestToBound && most < down_to_);
  }

  Scenario scenario_;
  sim::PreparedWorld world_;
  const std::vector<SenderClass>& classes_;
  Episodes episodes_;
  std::vector<JudgedSetting> settings_;
  FaultSourceIndex source_index_;
  double down_to_;
  SequentialDraws draws_;
  std::vector<RateEstimator> rows_;  // by row of the group's tally
  std::vector<double> runs_of_class_;
  std::vector<double> urgency_;  // by row
  std::uint32_t runs_ = 0;
  double learnt_at_ = 0;  // episodes so far when the proposals last adapted
  double work_ = 0;
};

}  // namespace

bool is_tight(const qos::Estimate& monthly, double down_to) {
  return monthly.hi && (*monthly.hi < down_to || *monthly.hi <= 2 * monthly.lo.value_or(0));
}

std::optional<std::vector<Rate>> estimate(const Scenario& scenario,
                                          const std::vector<JudgedSetting>& settings,
                                          double down_to, const GoOn& go_on) {
  const random::KeptLaws kept;
  const Scenario steady = steady_part(scenario);
  std::vector<Rate> rates(sim::rows_of(settings, sim::has_several_monitors(steady.push)).size());
  const std::vector<SenderClass> classes = classes_of(steady);
  if (classes.empty()) return rates;
  const std::vector<Group> groups = groups_of(steady, classes, settings);
  for (const Group& group : groups) {
    const Subset own(steady, settings, group.settings);
    GroupEstimate found(steady, classes, group, own.settings, down_to);
    const auto of_all = [&](double done) {
      return go_on((static_cast<double>(&group - groups.data()) + done) /
                   static_cast<double>(groups.size()));
    };
    if (!found.run(of_all)) return std::nullopt;
    for (const Subset::Row& row : own.rows) rates[row.among_all] = found.rate(row.own);
  }
  add_unforced(steady, classes, settings, down_to, rates);
  return rates;
}

double expected_ns(const Scenario& scenario, std::size_t settings) {
  constexpr double kOfGroup = 2e8, kOfSetting = 1e6, kMostGroups = 6;
  const auto count = static_cast<double>(settings);
  return (kOfGroup * std::min(count, kMostGroups) + kOfSetting * count) *
         static_cast<double>(scenario.push.most_monitors());
}

}  // namespace flatline::rare
