// Counts the false alarms of ever more histories, until each rate is precise enough.
#include "rare/restarts.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <numeric>

#include "base/budgets.hpp"
#include "base/time_units.hpp"
#include "qos/troubles.hpp"
#include "rare/crash_history.hpp"
#include "rare/group_estimate.hpp"
#include "rare/model_queries.hpp"
#include "rare/one_offs.hpp"
#include "rare/subset.hpp"
#include "sim/uncertainty/phases.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

// A run has about so many crashes, unless that takes more heartbeats than these.
constexpr double kCrashesOfRun = 64, kHeartbeatsOfHistory = 2e5;
// Fewer runs would not show whether false alarms come in clusters.
constexpr std::size_t kFewestHistories = 8;
// Up to budget::kFineRestartsNs, the count may add so little to the width of an interval. After
// that, the interval only has to be tight. Beyond budget::kHopelessRestartsNs, it also has to be
// within reach.
constexpr double kFineWidth = 0.1;

// What the runs of one class of senders say about a row.
struct ClassCount {
  double runs = 0, alarms = 0, squares = 0;
  std::array<double, qos::kCauses> by_cause{};
  double all_s = 0, watched_s = 0,
         cut_s = 0;  // of one pair or node; the last is part of the second

  // Alarms that come together raise the variance above that of a Poisson count.
  [[nodiscard]] double variance() const {
    return runs < 2 ? squares : std::max(alarms, (squares * runs - alarms * alarms) / (runs - 1));
  }
};

// The rate of a row, with the distance to its upper end that the count alone causes.
struct Total {
  Rate rate;
  double stray = 0;
  double unseen = 0;  // what the count may have missed if it has seen nothing
};

class RestartCount {
 public:
  RestartCount(const Scenario& recurring, const std::vector<SenderClass>& classes,
               Settling settling, const Task& task)
      : scenario_(recurring), classes_(classes), settling_(settling), task_(task) {
    scenario_.replications = qos::BatchPlan::kBatches;  // Each run then has one batch.
    scenario_.seed =
        random::rehash(scenario_.seed + static_cast<std::uint64_t>(settling.of_recovery.ns));
    const double heartbeats = (settling.of_crash * 2 + settling.of_recovery).seconds() /
                              scenario_.push.interval.seconds() *
                              static_cast<double>(scenario_.push.most_monitors());
    crashes_of_run_ =
        std::clamp(kHeartbeatsOfHistory / heartbeats, kCrashesOfRun / 4, kCrashesOfRun);
    const sim::PreparedWorld world(scenario_, {}, 0, false);
    for (const SenderClass& one : classes) sources_.emplace_back(world, one.sender);
  }

  // `open`: the indices of the settings that it counts.
  bool run(const std::vector<JudgedSetting>& settings, std::vector<std::size_t> open,
           std::vector<VouchedRate>& rates) {
    const std::vector<VouchedRate> steady = rates;
    counts_.assign(rates.size(), std::vector<ClassCount>(classes_.size()));
    const auto struck = static_cast<std::size_t>(std::ranges::count_if(sources_, has_crashes));
    std::size_t more = struck > 0 ? std::max<std::size_t>(2, kFewestHistories / struck) : 0;
    while (more > 0 && !open.empty()) {
      const Subset some(scenario_, settings, open);
      if (!add_runs(some, more)) return false;
      open.clear();
      for (const Subset::Row& row : some.rows) {
        if (!steady[row.among_all].rate.monthly.hi) continue;
        const Total total = total_of(row, steady[row.among_all].rate);
        rates[row.among_all].rate = total.rate;
        if (needs_more(row.among_all, total) && (open.empty() || open.back() != row.setting))
          open.push_back(row.setting);
      }
      const double left = std::min(budget::kMostRestartsNs,
                                   std::max(budget::kHopelessRestartsNs, task_.most_work)) -
                          work_;
      const auto runs = static_cast<double>(runs_);
      more = static_cast<std::size_t>(std::clamp(left / work_ * runs, 0.0, std::ceil(runs / 2)));
    }
    return true;
  }

 private:
  static bool has_crashes(const CrashSources& sources) { return !sources.by_stream.empty(); }
  static bool is_of_pairs(State state) { return state == State::suspected || state == State::dead; }

  struct Run {
    std::size_t of_class = 0;
    std::uint32_t replication = 0;
    qos::Tally tally = {};
    CrashHistory::Cut cut = {};
    Duration kept = {};
    std::size_t crashes = 0;
  };

  // Adds so many runs to each class. They are added up in their order, so threads change no result.
  bool add_runs(const Subset& some, std::size_t more) {
    constexpr std::size_t kAtOnce = 32;
    std::vector<Run> runs;
    for (std::size_t i = 0; i < more * classes_.size(); ++i) {
      if (const std::size_t c = i % classes_.size(); has_crashes(sources_[c]))
        runs.push_back({c, next_replication_++});
      if (runs.size() < kAtOnce && i + 1 < more * classes_.size()) continue;
      if (!task_.go_on(1)) return false;
      const auto job = [&](std::size_t r) {
        Run& run = runs[r];
        const CrashSources& sources = sources_[run.of_class];
        CrashHistory history(scenario_, sources, settling_, crashes_of_run_, run.replication);
        Scenario kept = scenario_;
        kept.duration = run.kept = history.duration();
        const sim::PreparedWorld world(kept, settling_.of_recovery, 0, false);
        run.tally = sim::run_steered(
            world, some.settings, {run.replication, sources.sender, sources.sender + 1}, &history);
        run.cut = history.cut();
        run.crashes = history.crashes();
      };
      if (task_.for_each) task_.for_each(runs.size(), job);
      for (std::size_t r = 0; !task_.for_each && r < runs.size(); ++r) job(r);
      for (const Run& run : runs) add(some, run);
      runs.clear();
    }
    runs_ += more;
    return true;
  }

  void add(const Subset& some, const Run& run) {
    constexpr double kOfCrash = 2000, kOfNode = 200;
    double work = work_of_run(scenario_, {.rest = run.kept,
                                          .interval = scenario_.push.interval,
                                          .count = 1,
                                          .warm_up = settling_.of_recovery}) +
                  kOfCrash * static_cast<double>(run.crashes) +
                  kOfNode * scenario_.world.cluster.size();
    for (const JudgedSetting& judged : some.settings)
      work += work_of_solving(judged) * static_cast<double>(run.tally.common.front().heartbeats);
    for (const Subset::Row& row : some.rows) {
      const bool of_pairs = is_of_pairs(row.state);
      const qos::RowTally& tally = run.tally.rows[row.own];
      const qos::RowBatch& batch = tally.batches.front();
      const qos::CommonBatch& common = (of_pairs ? run.tally.common : run.tally.of_nodes).front();
      const double pairs = of_pairs ? static_cast<double>(sources_[run.of_class].monitors) : 1;
      const double cut_s = of_pairs ? run.cut.of_pair_s : run.cut.watched_s;
      const auto alarms = static_cast<double>(batch.mistakes);
      ClassCount& count = counts_[row.among_all][run.of_class];
      count.runs += 1;
      count.alarms += alarms;
      count.squares += alarms * alarms;
      for (std::size_t c = 0; c < qos::kCauses; ++c)
        count.by_cause[c] += static_cast<double>(tally.causes[c]);
      count.all_s += run.kept.seconds() + run.cut.all_s;
      count.watched_s +=
          static_cast<double>(common.both_up_ns - batch.unknown_ns) * 1e-9 / pairs + cut_s;
      count.cut_s += cut_s;
      work += work_of_alarms(alarms);
    }
    work_ += work;
    if (task_.work != nullptr) *task_.work += work;
  }

  [[nodiscard]] Total total_of(const Subset::Row& row, const Rate& steady) const {
    // Each is a sum over the classes, by their shares of the time.
    double watched = 0, cut = 0, counted = 0, variance = 0, unseen = 0;
    std::array<double, qos::kCauses> by_cause{};
    for (std::size_t c = 0; c < classes_.size(); ++c) {
      const bool of_pairs = is_of_pairs(row.state);
      const double share = of_pairs ? classes_[c].share_of_pairs : classes_[c].share_of_nodes;
      const ClassCount& count = counts_[row.among_all][c];
      watched += count.runs > 0 ? share * count.watched_s / count.all_s : share;
      cut += count.runs > 0 ? share * count.cut_s / count.all_s : share;
      if (count.runs == 0) continue;
      // One restart of the node can trip all its pairs.
      const double of_event = share * units::kSecondsPerMonth / count.all_s;
      const double of_alarm = of_event / (of_pairs ? static_cast<double>(sources_[c].monitors) : 1);
      counted += of_alarm * count.alarms;
      variance += of_alarm * of_alarm * count.variance();
      unseen = std::max(unseen, qos::kMayBeMissed * of_event);
      for (std::size_t k = 0; k < qos::kCauses; ++k) by_cause[k] += of_alarm * count.by_cause[k];
    }
    if (watched <= 0) return {};
    const double calm = cut / watched, mean = counted / watched;
    unseen /= watched;
    const qos::Estimate own =
        mean > 0 ? interval_around(mean, variance / watched / watched) : qos::Estimate{0, 0, 0};
    const double stray = std::max(*own.hi - mean, unseen);
    const double usual = calm * steady.monthly.mean.value_or(0), sum = usual + mean;
    const double above = calm * *steady.monthly.hi - usual;
    // Two counts that have seen nothing bound their sum as the shorter one bounds its own part.
    if (sum <= 0) return {{{{}, {}, std::max(*steady.monthly.hi, stray)}, {}}, stray, unseen};
    const double below = usual - calm * steady.monthly.lo.value_or(0), under = mean - *own.lo;
    Rate rate{{sum, sum - std::sqrt(below * below + under * under),
               sum + std::sqrt(above * above + stray * stray)}};
    for (std::size_t k = 0; k < qos::kCauses; ++k)
      rate.shares[k] = (steady.shares[k] * usual + by_cause[k] / watched) / sum;
    return {rate, stray, unseen};
  }

  [[nodiscard]] bool needs_more(std::size_t row, const Total& total) const {
    const RowGoal goal = task_.goals.empty() ? RowGoal{} : task_.goals[row];
    const auto& [mean, lo, hi] = total.rate.monthly;
    if (!goal.is_wanted || !hi) return false;
    // The rest of the interval is that of the episodes, which this count cannot narrow.
    const double width = *hi - mean.value_or(0);
    if (total.stray <= std::max(kLowest * task_.down_to, width / 2)) return false;
    const bool is_open = goal.limit > 0 && lo.value_or(0) < goal.limit && *hi > goal.limit;
    if (goal.precision >= Precision::side && goal.limit > 0) return is_open;
    if (work_ < budget::kFineRestartsNs && goal.precision == Precision::tight)
      return total.stray > kFineWidth * mean.value_or(0);
    const double needed = std::max(task_.down_to, mean.value_or(0));
    if (work_ > budget::kHopelessRestartsNs &&
        work_ * total.unseen > budget::kMostRestartsNs * needed)
      return is_open;
    // Most limits are round, and a little more work often decides them.
    const auto straddles = [&rate = total.rate.monthly](double days) {
      return rate.lo < 30 / days && rate.hi > 30 / days;
    };
    return is_open || !is_tight(total.rate.monthly, task_.down_to) ||
           (work_ < budget::kHopelessRestartsNs && goal.precision == Precision::tight &&
            std::ranges::any_of(std::array{1., 7., 30., 365.}, straddles));
  }

  Scenario scenario_;
  const std::vector<SenderClass>& classes_;
  Settling settling_;
  const Task& task_;
  std::deque<CrashSources> sources_;             // by class
  std::vector<std::vector<ClassCount>> counts_;  // by row and class
  double crashes_of_run_ = 0, work_ = 0;
  std::size_t runs_ = 0;  // of each class
  std::uint32_t next_replication_ = 0;
};

// A connection to a monitor that was down comes back with its next retry.
double reconnection_s(const Scenario& recurring, const std::vector<SenderClass>& classes) {
  if (!has_tcp(recurring.world)) return 0;
  const sim::PreparedWorld world(recurring, {}, 0, false);
  for (const SenderClass& one : classes) {
    for (const auto& [stream, source] : CrashSources(world, one.sender).by_stream) {
      if (!source.monitors.empty()) return longest_backoff(recurring.world).seconds();
    }
  }
  return 0;
}

}  // namespace

bool add_restarts(const Scenario& recurring, const std::vector<JudgedSetting>& settings,
                  const Task& task, std::vector<VouchedRate>& rates) {
  // Settings share their histories if they settle within this factor of each other.
  constexpr std::int64_t kSpread = 8;
  const world::Faults& faults = recurring.world.faults;
  if (faults.scheduled_crashes.empty() && faults.random_crashes.empty()) return true;
  const Scenario steady = steady_part(recurring);
  const std::vector<SenderClass> classes = classes_of(recurring);
  const std::vector<Duration> patience = patience_of(steady, classes_of(steady), settings);
  const double usual_s =
      3 * steady.push.interval.seconds() + lingering_s(steady) + reconnection_s(recurring, classes);
  std::vector<Settling> settlings;
  for (std::size_t s = 0; s < settings.size(); ++s) {
    const JudgedSetting judged = sim::with_ticks_as_checks(steady.push, settings[s]);
    const double wait_s =
        usual_s + (patience[s] * 2 + judged.check_every.value_or(Duration{})).seconds();
    settlings.push_back({time_of(wait_s), time_of(wait_s + memory_s(steady, judged))});
  }
  std::vector<std::size_t> left(settings.size());
  std::iota(left.begin(), left.end(), std::size_t{0});
  while (!left.empty()) {
    Settling longest;
    for (const std::size_t s : left)
      longest.of_recovery = std::max(longest.of_recovery, settlings[s].of_recovery);
    const auto shorter = std::stable_partition(left.begin(), left.end(), [&](std::size_t s) {
      return settlings[s].of_recovery * kSpread >= longest.of_recovery;
    });
    const std::vector<std::size_t> own(left.begin(), shorter);
    for (const std::size_t s : own)
      longest.of_crash = std::max(longest.of_crash, settlings[s].of_crash);
    if (!RestartCount(recurring, classes, longest, task).run(settings, own, rates)) return false;
    left.erase(left.begin(), shorter);
  }
  return true;
}

}  // namespace flatline::rare
