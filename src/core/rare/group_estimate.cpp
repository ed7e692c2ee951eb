#include "rare/group_estimate.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "rare/steered_run.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

// A fraction of the target rate. Steering forces troubles that are as rare as this.
constexpr double kRarest = 1e-3;

// Work is counted in plain heartbeats, so that it is the same on every machine. A heartbeat in a
// window costs more, and so does one that an engine must take alone. So does an event.
constexpr double kWorkInWindow = 10, kWorkAlone = 6, kWorkOfEvent = 4, kWorkOfRun = 2000;
// Up to kWorkForSmooth, a group aims at kSmooth, which gives a smooth curve. After that it aims at
// kPromised, up to kMostWork (about a minute). It seeks ways that it has hardly seen up to
// kWorkForSeeking.
constexpr double kWorkForSmooth = 8e6, kWorkForSeeking = 5e7, kMostWork = 8e8;
// Effective counts of false alarms at which the ends of an interval differ by a factor of 1.25 and
// of 1.8.
constexpr double kSmooth = 400, kPromised = 60;
// A smaller effective count cannot show that a rate lies below the target rate.
constexpr double kFewestToBound = 12;
// No interval is trusted before each kind of trouble has been forced in many ways. Cheap episodes
// go on up to kLeastWork, because a trouble may have to hit one short moment between heartbeats.
constexpr double kFewestEpisodes = 4000, kFewestRuns = 24, kLeastWork = 3e6;
constexpr double kPartIfLarge = 0.25;  // of these, if they would take half of kMostWork
// A row that has seen next to nothing needs kExploring times as many, and must lie kSafety times
// below its bound.
constexpr double kExploring = 2.5, kSafety = 30;
// An estimate may lie this much below the coincidences, which are rough themselves.
constexpr double kBelowChance = 3;

scenario::Scenario scenario_for(scenario::Scenario steady, const Group& group) {
  steady.duration = group.episodes.whole_run();
  steady.replications = qos::BatchPlan::kBatches;  // Each run then has one batch.
  // A new seed keeps the draws independent of the ordinary run and of other groups.
  steady.seed = random::rehash(steady.seed + static_cast<std::uint64_t>(steady.duration.ns));
  return steady;
}

// The part of the fewest episodes that each of so many classes needs.
double part_of_class(std::size_t classes) {
  constexpr double kOfFew = 0.4, kOfMany = 0.1, kOfAll = 4.8;
  const auto count = static_cast<double>(classes);
  return std::max(1 / count, std::clamp(kOfAll / count, kOfMany, kOfFew));
}

}  // namespace

GroupEstimate::GroupEstimate(const scenario::Scenario& steady,
                             const std::vector<SenderClass>& classes, const Group& group,
                             std::vector<scenario::JudgedSetting> settings, double down_to)
    : scenario_(scenario_for(steady, group)),
      world_(scenario_, {}, kAllMistakes, false),
      classes_(classes),
      episodes_(group.episodes),
      settings_(std::move(settings)),
      down_to_(down_to),
      probe_(scenario_, settings_.front()),
      progress_(classes.size()),
      rows_(sim::rows_of(settings_, sim::has_several_monitors(steady.push)).size(),
            RateEstimator(classes.size())),
      coincidences_(rows_.size()),
      troubles_of_run_(troubles_per_second(steady) * episodes_.whole_run().seconds()) {
  for (const SenderClass& one : classes)
    sources_.emplace_back(probe_, one.sender, group, kRarest * down_to);
  can_troubles_meet_ = std::any_of(sources_.begin(), sources_.end(), [](const FaultSources& one) {
    return !one.troubles.empty() || one.pairs.size() > 1;
  });
  double work_of_round = 0;
  for (std::size_t c = 0; c < classes.size(); ++c) work_of_round += work_of_run(c);
  const double wanted =
      part_of_class(classes.size()) *
      std::max({kFewestRuns, kFewestEpisodes / static_cast<double>(episodes_.count),
                kLeastWork / work_of_run(0)});
  runs_needed_ = std::min(wanted, kMostWork / 2 / work_of_round);
  is_too_large_ = runs_needed_ < kPartIfLarge * wanted;
  expect_runs(group);
}

// Aimed troubles miss heartbeats that jitter or drift. The row of a setting that counts deaths has
// the setting's patience, and its row of suspicions needs less.
void GroupEstimate::expect_runs(const Group& group) {
  for (const auto& [setting, state, row] :
       sim::rows_of(settings_, sim::has_several_monitors(scenario_.push))) {
    if (state == State::majority || state == State::all) continue;
    for (std::size_t c = 0; c < classes_.size(); ++c) {
      const auto pairs = static_cast<double>(sources_[c].pairs.size());
      for (const FaultSources::Pair& pair : sources_[c].pairs) {
        coincidences_[row] +=
            classes_[c].share_of_pairs / pairs *
            monthly_runs(pair.struck_briefly, episodes_.interval, group.patience[setting]);
      }
    }
  }
}

bool GroupEstimate::run(const GoOn& go_on) {
  double done = 0;
  while (work_ < kMostWork && !is_too_large_) {
    const std::vector<std::size_t> runs = next_runs();
    if (runs.empty()) break;
    done = std::max(done, std::min(share_tried(), share_known()));
    for (const std::size_t of_class : runs) {
      if (work_ >= kMostWork) break;
      if (!go_on(done)) return false;
      add_run(of_class);
    }
    learn();
    update_coincidences();
  }
  return true;
}

VouchedRate GroupEstimate::rate(std::size_t row) const {
  if (share_tried() < 1)
    return {{}, "trying every kind of trouble would take the estimate too long"};
  if (rows_[row].heard() <= 0) return {};
  const Rate found = rows_[row].rate();
  if (lies_below_chance(row))
    return {found, "the estimate found fewer false alarms than chance alone would make"};
  if (found.monthly.hi.value_or(0) < kLowest * down_to_)
    return {{{{}, {}, kLowest * down_to_}, {}}, {}};
  if (rows_[row].effective_count() < kFewestToBound)
    return {found, "the estimate found too few of its false alarms within its limit of work"};
  return {found, {}};
}

void GroupEstimate::add_run(std::size_t of_class) {
  const SenderClass& senders = classes_[of_class];
  FaultSources& sources = sources_[of_class];
  WeightedAlarms found = run_episodes(world_, settings_, sources, episodes_, runs_++, urgency_);
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const double share = row < found.pair_rows ? senders.share_of_pairs : senders.share_of_nodes;
    for (double& monthly : found.monthly[row]) monthly *= share;
    rows_[row].add(of_class, found.monthly[row], share * found.heard[row]);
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
  work_ += work_of_run(of_class) + kWorkOfEvent * static_cast<double>(found.alarms);
}

double GroupEstimate::work_of_run(std::size_t of_class) const {
  const double each = scenario_.push.asks || has_tcp(scenario_.world) ? kWorkAlone : 1;
  const double seconds =
      each * episodes_.length().seconds() + kWorkInWindow * episodes_.window().seconds();
  return seconds / episodes_.interval.seconds() *
             static_cast<double>(episodes_.count * sources_[of_class].links.size()) +
         kWorkOfEvent * troubles_of_run_ + kWorkOfRun;
}

// Adapts the proposals. The rows with the least precise rates have the most influence.
void GroupEstimate::learn() {
  constexpr double kFirstEpisodes = 1000, kFirstPart = 0.3, kLater = 1.7;
  urgency_.clear();
  for (const RateEstimator& row : rows_) {
    const qos::Estimate rate = row.rate().monthly;
    const double monthly = rate.mean.value_or(0);
    const double alarms = std::max(kFewestToBound, row.effective_count());
    const bool matters = monthly > 0 && rate.hi >= kLowest * down_to_ / kSafety;
    const double scale = std::max(monthly, kLowest * down_to_);
    urgency_.push_back(matters ? 1 / (scale * scale * alarms) : 0);
  }
  for (std::size_t c = 0; c < classes_.size(); ++c) {
    const double episodes = progress_[c].runs * static_cast<double>(episodes_.count);
    if (episodes < std::max(kFirstEpisodes, kLater * progress_[c].learnt_at) ||
        progress_[c].runs < kFirstPart * runs_needed_)
      continue;
    progress_[c].learnt_at = episodes;
    sources_[c].proposals.learn();
  }
}

// The rows of a node count what the last row of pairs before them holds: suspicion, or death.
void GroupEstimate::update_coincidences() {
  std::size_t of_pairs = 0;
  for (const auto& [setting, state, row] :
       sim::rows_of(settings_, sim::has_several_monitors(scenario_.push))) {
    if (state == State::suspected || state == State::dead) of_pairs = row;
    if (state != State::majority && state != State::all) continue;
    coincidences_[row] = 0;
    for (std::size_t c = 0; c < classes_.size(); ++c) {
      if (progress_[c].runs == 0) continue;
      std::vector<Suspicion> monitors = progress_[c].suspicions[of_pairs];
      if (monitors.empty()) continue;
      for (Suspicion& monitor : monitors)
        monitor = {monitor.monthly / progress_[c].runs, monitor.share_of_time / progress_[c].runs};
      const std::size_t enough = state == State::all ? monitors.size() : monitors.size() / 2 + 1;
      coincidences_[row] += classes_[c].share_of_nodes * monthly_coincidences(monitors, enough);
    }
  }
}

double GroupEstimate::fewest_runs() const {
  return std::min_element(progress_.begin(), progress_.end(),
                          [](const Progress& a, const Progress& b) { return a.runs < b.runs; })
      ->runs;
}

// Runs done divided by runs needed, in the class with the fewest runs.
double GroupEstimate::share_tried() const {
  return fewest_runs() / runs_needed_;
}

// Roughly the share of the work that is done, judged by the least precise row.
double GroupEstimate::share_known() const {
  double least = 1;
  for (std::size_t row = 0; row < rows_.size(); ++row) {
    const Need need = need_of(row);
    const double alarms = rows_[row].effective_count();
    if (need == Need::exploring) least = std::min(least, share_tried() / kExploring);
    if (need != Need::precision) continue;
    least = std::min({least, std::max(alarms / kPromised, work_ / kMostWork),
                      std::max(alarms / kSmooth, work_ / kWorkForSmooth)});
  }
  return least;
}

// A precise estimate needs no such check. Its monitors may also be unable to err together.
bool GroupEstimate::lies_below_chance(std::size_t row) const {
  const double most = std::max(rows_[row].rate().monthly.hi.value_or(0), kLowest * down_to_);
  return coincidences_[row] > kBelowChance * most && rows_[row].effective_count() < kPromised;
}

GroupEstimate::Need GroupEstimate::need_of(std::size_t row) const {
  const double most = rows_[row].rate().monthly.hi.value_or(0);
  const double alarms = rows_[row].effective_count(), lowest = kLowest * down_to_;
  const bool may_seek = work_ < kWorkForSeeking;
  if (may_seek && lies_below_chance(row)) return Need::exploring;
  if (most < lowest) {
    if (alarms >= kFewestToBound || !may_seek) return Need::nothing;
    if (can_troubles_meet_ && share_tried() < kExploring) return Need::exploring;
    return most * kSafety < lowest ? Need::nothing : Need::precision;
  }
  const bool is_precise =
      work_ < kWorkForSmooth ? alarms >= kSmooth
                             : alarms >= kPromised || (alarms >= kFewestToBound && most < down_to_);
  return is_precise ? Need::nothing : Need::precision;
}

// The class of each of the next runs; empty if all rows are precise enough.
std::vector<std::size_t> GroupEstimate::next_runs() const {
  constexpr double kGrowth = 0.2;  // share of runs added between two checks of the precision
  const auto grown = [](double runs) { return std::ceil(runs + 1 + kGrowth * runs); };
  bool explores = share_tried() < 1;
  const RateEstimator* least = nullptr;
  for (std::size_t row = 0; row < rows_.size() && !explores; ++row) {
    const Need need = need_of(row);
    explores = need == Need::exploring;
    if (need == Need::precision &&
        (least == nullptr || rows_[row].effective_count() < least->effective_count()))
      least = &rows_[row];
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
