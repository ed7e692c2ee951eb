// Decides how many episodes of importance sampling a group of settings gets. A row's precision is
// its effective count of false alarms, mean^2 / variance. The header lists the rules for stopping.
#include "rare/group_estimate.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <mutex>
#include <ranges>
#include <utility>

#include "base/budgets.hpp"
#include "base/time_units.hpp"
#include "sim/uncertainty/phases.hpp"

namespace flatline::rare {
namespace {

// A fraction of the target rate. Steering forces faults that are as rare as this, which is a
// hundredth of the lowest rate that gets a figure.
constexpr double kRarest = 1e-3;

// No interval is trusted before each kind of fault has been forced in many ways. Cheap episodes
// go on up to budget::kLeastEpisodesNs, because a fault may have to hit one short moment between
// heartbeats.
constexpr double kFewestEpisodes = 3000, kFewestRuns = 24;
constexpr double kPartIfLarge =
    0.25;  // of these, if they would take half of budget::kMostEpisodesNs
// A row that has seen next to nothing needs kExploring times as many, and must lie kSafety times
// below its bound.
constexpr double kExploring = 2.5, kSafety = 30;
// After half of the fewest episodes the proposals have adapted once. In 943 rows of random worlds,
// the final rate was then at most 6.5 times the upper bound. After a third it was up to 50 times.
constexpr double kPartIfFar = 0.5, kFarBelow = 10;
// Effective counts at which the interval reaches from about 0.6 to 1.5 times the estimate.
constexpr double kFewestToDecide = 25;

scenario::Scenario scenario_for(scenario::Scenario steady, const Group& group) {
  steady.duration = group.episodes.whole_run();
  steady.replications = qos::BatchPlan::kBatches;  // Each run then has one batch.
  // A new seed keeps the draws independent of the ordinary run and of other groups.
  steady.seed = random::rehash(steady.seed + static_cast<std::uint64_t>(steady.duration.ns));
  return steady;
}

// The part of the fewest episodes that each of so many classes needs. Classes mostly share their
// ways to a false alarm, so together they need at most kOfAll times as many as one class, unless
// that leaves each less than kOfMany.
double part_of_class(std::size_t classes) {
  constexpr double kOfFew = 0.4, kOfMany = 0.1, kOfAll = 4.8;
  const auto count = static_cast<double>(classes);
  return std::max(1 / count, std::clamp(kOfAll / count, kOfMany, kOfFew));
}

// The runs of each class before a rate is trusted. Scattered losses hit in 1 of 500 episodes.
double runs_wanted(std::size_t classes, const Group& group, double work_of_one) {
  const double of_run =
      static_cast<double>(group.episodes.count) / (group.few_losses_fail_a_ping ? 8 : 1);
  return part_of_class(classes) *
         std::max({kFewestRuns, kFewestEpisodes / of_run, budget::kLeastEpisodesNs / work_of_one});
}

}  // namespace

// Only a cause that also trips two monitors can be overstated, and at most by what it adds itself.
double RowEstimate::overstated() const {
  if (!(all.mean() > 0 && unseen.mean() > 0 && repeated.mean() > 0)) return 0;
  const Rate of_one = unseen.rate(), of_two = repeated.rate();
  double sum = 0;
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    sum += std::min(unseen.mean() * of_one.shares[c], repeated.mean() * of_two.shares[c]);
  return sum / all.mean();
}

double usual_work(const scenario::Scenario& steady, std::size_t classes, const Group& group,
                  Precision precision) {
  // Rows on which several monitors agree take the most episodes.
  const double beyond_fewest = precision >= Precision::side      ? 0.9
                               : steady.push.most_monitors() > 1 ? 4
                                                                 : 1.3;
  const double one = work_of_run(steady, group.episodes);
  const double alarms = work_of_alarms(group.alarms_per_s) * group.episodes.whole_run().seconds();
  return std::clamp(beyond_fewest * (one + alarms) * static_cast<double>(classes) *
                        runs_wanted(classes, group, one),
                    budget::kSmoothEpisodesNs, budget::kMostEpisodesNs);
}

GroupEstimate::GroupEstimate(const scenario::Scenario& steady,
                             const std::vector<SenderClass>& classes, const Group& group,
                             std::vector<scenario::JudgedSetting> settings, Task task,
                             std::vector<RowEstimate> so_far)
    : scenario_(scenario_for(steady, group)),
      world_(scenario_, group.episodes.warm_up, kAllMistakes, false),
      classes_(classes),
      group_(group),
      settings_(std::move(settings)),
      judged_rows_(sim::rows_of(settings_, sim::has_several_monitors(steady.push))),
      task_(std::move(task)),
      probe_(scenario_, settings_.front()),
      progress_(classes.size()),
      rows_(std::move(so_far)),
      coincidences_(rows_.size()),
      at_unseen_phases_(rows_.size()),
      left_open_(settings_.size()),
      alarms_(settings_.size()),
      is_joint_(rows_.size()),
      may_fail_together_(sim::may_fail_pings_together(steady)),
      work_of_run_(work_of_run(steady, group.episodes)) {
  for (const SenderClass& one : classes)
    sources_.emplace_back(probe_, one.sender, group, kRarest * task_.down_to).stands_for =
        one.stands_for;
  can_faults_coincide_ = std::ranges::any_of(sources_, [](const FaultSources& one) {
    return !one.faults.empty() || one.pairs.size() > 1;
  });
  has_cuts_ = std::ranges::any_of(sources_, [](const auto& one) { return one.backoff.ns > 0; });
  const double work_of_round = work_of_run_ * static_cast<double>(classes.size());
  const double wanted = runs_wanted(classes.size(), group, work_of_run_);
  runs_needed_ = std::min(wanted, budget::kMostEpisodesNs / 2 / work_of_round);
  is_too_large_ = runs_needed_ < kPartIfLarge * wanted;
  // A curve decides no verdict, and the listed settings on it have had all episodes.
  if (std::ranges::contains(task_.goals, Precision::of_curve, &RowGoal::precision))
    runs_needed_ *= kPartIfFar;
  add_chance_rates();
  for (const RowEstimate& row : rows_) {
    work_ = std::max(work_, row.work);
    runs_ = std::max(runs_, row.next_run);
  }
}

bool GroupEstimate::run() {
  constexpr std::size_t kAtOnce = 16;  // runs between two looks at the limit of work
  constexpr double kNearEnd = 0.8;     // The usual work alone moves the progress no further.
  const double before = work_, usual = usual_work(scenario_, classes_.size(), group_);
  const double most = std::min(budget::kMostEpisodesNs, before + task_.most_work);
  double done = 0;
  while (work_ < most && !is_too_large_ && !can_end_early()) {
    const std::vector<std::size_t> runs = next_runs();
    if (runs.empty() || leave_hard_settings_open()) break;
    done = std::max({done, std::min(kNearEnd, (work_ - before) / usual),
                     std::min(share_tried(), share_done())});
    for (std::size_t i = 0; i < runs.size() && work_ < most; i += kAtOnce) {
      if (!add_runs(std::span(runs).subspan(i, std::min(kAtOnce, runs.size() - i)), done))
        return false;
    }
    adapt();
    update_coincidences();
  }
  return true;
}

bool GroupEstimate::leave_hard_settings_open() {
  // A split pays if the false alarms of the finished settings take half of the work. Otherwise much
  // work has to be left, and the split must shed a third of the settings.
  constexpr double kNearlyDone = 0.5;
  // A new group has to try every kind of fault again.
  const bool has_tried = share_tried() >= 1;
  if (work_ < 2 * budget::kSmoothEpisodesNs || work_ > budget::kMostEpisodesNs / 2) return false;
  std::vector<bool> open(settings_.size());
  for (const auto& [setting, state, row] : judged_rows_) {
    if (task_.goals[row].is_wanted &&
        (has_tried ? need_of(row) != Need::nothing : !is_frequent(row)))
      open[setting] = true;
  }
  double shed = 0, kept = 0;
  for (const Progress& one : progress_) kept += work_of_run_ * one.runs;
  for (std::size_t s = 0; s < open.size(); ++s)
    (open[s] ? kept : shed) += work_of_alarms(alarms_[s]);
  const bool sheds_settings = has_tried && share_done() <= kNearlyDone &&
                              work_ <= budget::kMostEpisodesNs / 3 &&
                              3 * std::ranges::count(open, true) <= 2 * std::ssize(open);
  if (shed <= kept && !sheds_settings) return false;
  left_open_ = std::move(open);
  return true;
}

RowEstimate GroupEstimate::so_far(std::size_t row) const {
  RowEstimate out = rows_[row];
  out.work = work_;
  out.next_run = runs_;
  return out;
}

VouchedRate GroupEstimate::rate(std::size_t row) const {
  VouchedRate out = rate_at_seen_phases(row);
  qos::Estimate& monthly = out.rate.monthly;
  if (!monthly.hi) return out;
  const double seen = monthly.mean.value_or(0);
  monthly.hi = std::max(*monthly.hi, seen + at_unseen_phases_[row]);
  if (at_unseen_phases_[row] > kMostUnseen * seen) out.rate = {{{}, {}, monthly.hi}, {}};
  return out;
}

VouchedRate GroupEstimate::rate_at_seen_phases(std::size_t row) const {
  if (!task_.goals[row].is_read) return {{}, kNotNeeded};
  if (is_frequent(row)) return {rows_[row].all.rate(), {}};
  if (!task_.goals[row].is_wanted && (share_tried() < 1 || need_of(row) == Need::exploring))
    return {{}, kNotNeeded};
  if (share_tried() < 1 && !can_end_early())
    return {{}, "trying every kind of fault would take the estimate too long"};
  if (rows_[row].all.heard() <= 0) return {};
  const Rate found = found_in(row);
  if (lies_below_chance(row))
    return {found, "the estimate found fewer false alarms than chance alone would make"};
  if (is_far_below_limit(row) && (share_tried() < 1 || count_of(row) < kFewestToBound))
    return {{{found.monthly.mean, 0, early_bound(row)}, found.shares}, {}};
  if (found.monthly.hi.value_or(0) < kLowest * task_.down_to)
    return {{{{}, {}, kLowest * task_.down_to}, {}}, {}};
  if (count_of(row) < kFewestToBound && meets_loose_goal(row))
    return {{{{}, {}, cautious_bound(row)}, {}}, {}};
  if (count_of(row) < kFewestToBound)
    return {found, "the estimate found too few of its false alarms within its limit of work"};
  return {found, {}};
}

// The runs read the same proposals, and are added in their order. So threads change no result.
bool GroupEstimate::add_runs(std::span<const std::size_t> of_classes, double done) {
  std::vector<WeightedAlarms> found(of_classes.size());
  std::mutex asking;
  bool goes_on = true;
  const auto job = [&](std::size_t i) {
    {
      const std::lock_guard lock(asking);
      goes_on = goes_on && task_.go_on(done);
      if (!goes_on) return;
    }
    found[i] = run_episodes(world_, settings_, sources_[of_classes[i]], group_,
                            runs_ + static_cast<std::uint32_t>(i), urgency_);
  };
  if (task_.for_each) task_.for_each(found.size(), job);
  for (std::size_t i = 0; !task_.for_each && i < found.size(); ++i) job(i);
  const double before = work_;
  for (std::size_t i = 0; goes_on && i < found.size(); ++i) add_run(of_classes[i], found[i]);
  if (task_.work != nullptr) *task_.work += work_ - before;
  return goes_on;
}

void GroupEstimate::add_run(std::size_t of_class, WeightedAlarms& found) {
  const SenderClass& senders = classes_[of_class];
  ++runs_;
  sources_[of_class].proposals.add_variances(*found.variances);
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const double share = row < found.pair_rows ? senders.share_of_pairs : senders.share_of_nodes;
    RowEstimate& own = rows_[row];
    const std::array sums{&own.all, &own.spared, &own.unseen, &own.repeated};
    for (auto&& [sum, by_cause] : std::views::zip(sums, found.monthly[row])) {
      for (double& monthly : by_cause) monthly *= share;
      sum->add(of_class, by_cause, share * found.heard[row]);
    }
  }
  Progress& progress = progress_[of_class];
  progress.runs += 1;
  progress.suspicions.resize(found.suspicions.size());
  for (std::size_t row = 0; row < found.suspicions.size(); ++row) {
    progress.suspicions[row].resize(found.suspicions[row].size());
    for (std::size_t pair = 0; pair < found.suspicions[row].size(); ++pair) {
      progress.suspicions[row][pair].monthly += found.suspicions[row][pair].monthly;
      progress.suspicions[row][pair].share_of_time += found.suspicions[row][pair].share_of_time;
    }
  }
  work_ += work_of_run_;
  for (std::size_t s = 0; s < alarms_.size(); ++s) {
    alarms_[s] += static_cast<double>(found.alarms[s]);
    work_ += work_of_alarms(static_cast<double>(found.alarms[s]));
  }
}

// Where faults cut a connection, a long silence has many ways, whose weights differ widely. A few
// false alarms then mostly lack the heavy ones, and understate their own variance.
Rate GroupEstimate::found_in(std::size_t row) const {
  Rate found = rows_[row].all.rate();
  if (has_cuts_ && found.monthly.hi)
    *found.monthly.hi *=
        std::sqrt(kPromised / std::clamp(count_of(row), kFewestToBound, kPromised));
  return found;
}

double cautious_bound_of(double upper_end, double effective_count) {
  return upper_end * kSafety / std::max(1.0, effective_count);
}

double GroupEstimate::cautious_bound(std::size_t row) const {
  return cautious_bound_of(found_in(row).monthly.hi.value_or(0), count_of(row));
}

// Whether the row meets a goal that asks for less than a tight interval.
bool GroupEstimate::meets_loose_goal(std::size_t row) const {
  const RowGoal& goal = task_.goals[row];
  const qos::Estimate rate = found_in(row).monthly;
  const double alarms = count_of(row);
  const bool is_costly = work_ >= budget::kSeekingEpisodesNs;
  if (goal.precision == Precision::tight_if_cheap && !is_costly) return false;
  if (goal.precision == Precision::of_curve)
    return alarms >= kFewestToDecide ||
           rate.hi < (alarms < kFewestToBound ? kLowest : 1) * task_.down_to;
  if (goal.precision == Precision::rough)
    return alarms >= (is_costly ? kFewestToBound : kFewestToDecide);
  if (alarms >= kFewestToDecide) return goal.limit > 0 && goal.knows_side(rate);
  if (is_far_below_limit(row)) return true;
  return (alarms >= kFewestToBound || share_tried() >= kExploring) &&
         cautious_bound(row) < goal.limit;
}

// Rows do not depend on the targets, so that a folder can be judged again. But most limits are
// round, and a little more work often decides them.
bool GroupEstimate::straddles_round_limit(std::size_t row) const {
  constexpr std::array kDaysOfLimits{1., 7., 30., 365.};
  // At this count the interval is within about 7 %, and a rate so near a limit may never be
  // decided. The second constant caps the extra work.
  constexpr double kEnough = 1000, kTimesFewest = 2.5;
  const double fewest = runs_needed_ * work_of_run_ * static_cast<double>(classes_.size());
  const RateEstimator& own = rows_[row].all;
  if (task_.goals[row].limit > 0 || is_joint_[row] || own.effective_count() >= kEnough ||
      work_ >= kTimesFewest * std::max(fewest, budget::kSmoothEpisodesNs))
    return false;
  const qos::Estimate rate = own.rate().monthly;
  return std::ranges::any_of(
      kDaysOfLimits, [&](double days) { return rate.lo < 30 / days && rate.hi > 30 / days; });
}

// The windows of several monitors cannot be forced at once. If their agreement depends on those
// windows, false alarms may come so slowly that no affordable work would find enough.
bool GroupEstimate::is_hopeless(std::size_t row) const {
  // Less than all the work, because the forecast rests on a handful of false alarms.
  constexpr double kAffordable = 0.6 * budget::kMostEpisodesNs;
  const double alarms = count_of(row);
  const double needed =
      rows_[row].all.rate().monthly.hi < task_.down_to ? kFewestToBound : kPromised;
  return is_joint_[row] && group_.episodes.is_remembered && work_ > budget::kSeekingEpisodesNs &&
         alarms < kFewestToBound && (alarms + 1) * kAffordable < needed * work_of_run_ * runs_;
}

// Whether the row errs in so many slots that a way which no episode has taken cannot matter.
bool GroupEstimate::is_frequent(std::size_t row) const {
  constexpr double kInSlot = 0.1;
  return count_of(row) >= kSmooth &&
         rows_[row].all.rate().monthly.lo >
             kInSlot * units::kSecondsPerMonth / group_.episodes.slot.seconds();
}

double GroupEstimate::early_bound(std::size_t row) const {
  return std::max(cautious_bound(row), kFarBelow * rows_[row].all.rate().monthly.hi.value_or(0));
}

bool GroupEstimate::is_far_below_limit(std::size_t row) const {
  return task_.goals[row].precision == Precision::side_unseen && share_tried() >= kPartIfFar &&
         count_of(row) > 0 && early_bound(row) < task_.goals[row].limit && !lies_below_chance(row);
}

// Whether no row needs all of the fewest episodes. Ways to a false alarm that no episode has tried
// yet could only add to a rate that is above its limit.
bool GroupEstimate::can_end_early() const {
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const RowGoal& goal = task_.goals[row];
    const bool is_above = goal.precision >= Precision::side && share_tried() >= kPartIfLarge &&
                          count_of(row) >= kFewestToDecide &&
                          rows_[row].all.rate().monthly.lo > goal.limit;
    if (goal.is_wanted && !is_above && !is_far_below_limit(row) && !is_frequent(row)) return false;
  }
  return runs_ > 0 && fewest_runs() > 0;
}

// Adapts the proposals. The rows with the least precise rates have the most influence.
void GroupEstimate::adapt() {
  // An update before a third of the fewest episodes would follow noise. Later ones come ever rarer.
  constexpr double kFirstEpisodes = 900, kFirstPart = 0.3, kLater = 1.7;
  urgency_.clear();
  for (std::size_t number = 0; number < rows_.size(); ++number) {
    const RateEstimator& row = rows_[number].all;
    const qos::Estimate rate = row.rate().monthly;
    const double monthly = rate.mean.value_or(0);
    const double alarms = std::max(kFewestToBound, row.effective_count());
    const bool matters = monthly > 0 && rate.hi >= kLowest * task_.down_to / kSafety;
    const double scale = std::max(monthly, kLowest * task_.down_to);
    const bool needs_less =
        rate.hi < task_.down_to || meets_loose_goal(number) || !task_.goals[number].is_wanted;
    urgency_.push_back(
        matters ? (needs_less ? kFewestToBound / kPromised : 1) / (scale * scale * alarms) : 0);
  }
  for (std::size_t c = 0; c < classes_.size(); ++c) {
    const double episodes = progress_[c].runs * static_cast<double>(group_.episodes.count);
    if (episodes < std::max(kFirstEpisodes, kLater * progress_[c].adapted_at) ||
        progress_[c].runs < kFirstPart * runs_needed_)
      continue;
    progress_[c].adapted_at = episodes;
    sources_[c].proposals.adapt();
  }
}

double GroupEstimate::fewest_runs() const {
  return std::ranges::min_element(progress_, {}, &Progress::runs)->runs;
}

// Runs done divided by runs needed, in the class with the fewest runs.
double GroupEstimate::share_tried() const {
  return fewest_runs() / runs_needed_;
}

// Roughly the share of the work that is done, judged by the least precise row.
double GroupEstimate::share_done() const {
  double least = 1;
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const Need need = task_.goals[row].is_wanted ? need_of(row) : Need::nothing;
    const double alarms = count_of(row);
    if (need == Need::exploring) least = std::min(least, share_tried() / kExploring);
    if (need != Need::precision) continue;
    least = std::min({least, std::max(alarms / kPromised, work_ / budget::kMostEpisodesNs),
                      std::max(alarms / kSmooth, work_ / budget::kSmoothEpisodesNs)});
  }
  return least;
}

GroupEstimate::Need GroupEstimate::need_of(std::size_t row) const {
  const double most = found_in(row).monthly.hi.value_or(0);
  const double alarms = count_of(row), lowest = kLowest * task_.down_to;
  const bool may_seek = work_ < budget::kSeekingEpisodesNs;
  const double harmless = std::max({most, lowest, task_.goals[row].limit / 2});
  if (may_seek && (lies_below_chance(row) || at_unseen_phases_[row] > harmless))
    return Need::exploring;
  if (meets_loose_goal(row) || is_hopeless(row)) return Need::nothing;
  if (most < lowest) {
    if (alarms >= kFewestToBound || !may_seek) return Need::nothing;
    if (can_faults_coincide_ && share_tried() < kExploring) return Need::exploring;
    return most * kSafety < lowest ? Need::nothing : Need::precision;
  }
  if (task_.goals[row].precision >= Precision::side && work_ < budget::kSmoothEpisodesNs)
    return Need::precision;
  const bool is_bounded =
      alarms >= (has_cuts_ ? kFewestToDecide : kFewestToBound) && most < task_.down_to;
  const bool is_precise =
      work_ < budget::kSmoothEpisodesNs ? alarms >= kSmooth : alarms >= kPromised || is_bounded;
  return is_precise && !straddles_round_limit(row) ? Need::nothing : Need::precision;
}

// The class of each of the next runs; empty if all rows are precise enough.
std::vector<std::size_t> GroupEstimate::next_runs() const {
  constexpr double kGrowth = 0.2;    // share of runs added between two checks of the precision
  constexpr double kFewestMore = 4;  // keeps several threads busy
  const auto grown = [&](double runs) {
    const double more = std::max(kFewestMore, 2 * std::ceil(kGrowth * runs / 2));
    return runs < runs_needed_ ? std::min(runs + more, std::ceil(runs_needed_)) : runs + more;
  };
  bool explores = share_tried() < 1;
  const RateEstimator* least = nullptr;
  for (std::size_t row = 0; row < rows_.size() && !explores; ++row) {
    const Need need = task_.goals[row].is_wanted ? need_of(row) : Need::nothing;
    explores = need == Need::exploring;
    if (need == Need::precision && (least == nullptr || count_of(row) < least->effective_count()))
      least = &rows_[row].all;
  }
  std::vector<std::size_t> runs;
  const auto add = [&](std::size_t of_class, double in_all) {
    const double more = std::max(0.0, in_all - progress_[of_class].runs);
    runs.insert(runs.end(), static_cast<std::size_t>(more), of_class);
  };
  if (explores) {
    for (std::size_t c = 0; c < classes_.size(); ++c) add(c, grown(fewest_runs()));
  } else if (least != nullptr) {
    add(least->least_known(), grown(progress_[least->least_known()].runs));
  }
  return runs;
}

}  // namespace flatline::rare
