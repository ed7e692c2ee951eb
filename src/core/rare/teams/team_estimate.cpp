// Estimates a team's false alarms by stratified sampling. The strata are plain trials, trials with
// forced loss, and bands of each fault's lengths. Further trials go where an interval gains most.
#include "rare/teams/team_estimate.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <tuple>
#include <variant>

#include "base/budgets.hpp"
#include "base/plain_math.hpp"
#include "base/time_units.hpp"
#include "qos/scaled.hpp"
#include "rare/group_estimate.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/fault_trials.hpp"
#include "rare/teams/team_crashes.hpp"
#include "rare/teams/team_past.hpp"
#include "rare/teams/team_strata.hpp"
#include "rare/teams/tilts.hpp"
#include "scenario/small_cluster.hpp"

namespace flatline::rare {
namespace {

using scenario::Scenario;

// A large team gets more than the usual budget, because an interval needs some hundred trials,
// whatever each one costs.
constexpr double kTrialsInBudget = 1500;
// The trials of crashes are many and long. Only a wide interval gets this larger budget.
constexpr double kForCrashes = 3;

Scenario without_faults(Scenario scenario) {
  scenario.world.faults = {};
  return scenario;
}

// Jitter and wrong clocks can cause a false alarm even on perfect links.
bool has_timing_noise(const Scenario& scenario) {
  const auto has_jitter = [](const auto& watch) {
    if constexpr (requires { watch.jitter.has_value(); }) return watch.jitter.has_value();
    if constexpr (requires { watch.jitter > 0; }) return watch.jitter > 0;
    return false;
  };
  return std::visit(has_jitter, scenario.watch) || !scenario.world.clocks.empty();
}

// Whether a forced silence leaves the detectors as they were, so that the next trial can follow it.
// Cassandra's detector ignores long gaps.
bool is_forgetful(const TeamWorld& team) {
  const auto ignores_it = [](const auto& one) {
    return one.info->name == "cassandra" || detect::samples_wanted(*one.info, one.setting) == 0;
  };
  return team.forgets || (!team.scenario.team && std::ranges::all_of(team.settings, ignores_it));
}

class TeamEstimate {
 public:
  TeamEstimate(const TeamWorld& team, const OpenEndedWorld& calm, Duration patience,
               const Task& task)
      : team_(team),
        patience_(patience),
        task_(task),
        links_(team),
        struck_(without_harmless_crashes(team, patience, kLowest * task.down_to)),
        // An occurrence can cost each watched node one false alarm.
        faults_(team, struck_, &links_, patience,
                kLowest * kLowest * task.down_to / units::kSecondsPerMonth),
        past_(team, faults_),
        in_a_row_(is_forgetful(team) ? kInARow : 1),
        count_length_(std::max(patience * 4, team.pace * kCountedPaces)) {
    if (can_tilt(team, links_, patience)) tilts_.emplace(team, links_, calm, patience);
    if (tilts_ && !tilts_->empty() && !team.scenario.world.faults.random_crashes.empty())
      down_ = std::make_unique<DownMembers>(team, without_faults(without_bursts(team.scenario)),
                                            patience);
    if (down_ && down_->empty()) down_.reset();
    if (down_) strata_.calm_weight = std::max(1.0, down_->weight_if_whole());
    // One late report ends all sessions of a follower.
    const auto* const sessions = std::get_if<protocol::SessionSettings>(&team.scenario.watch);
    if (sessions != nullptr && sessions->servers.size() > 1)
      strata_.calm_weight *= std::ceil(static_cast<double>(team.watched.size()) /
                                       static_cast<double>(sessions->servers.size()));
    strata_.is_quiet = links_.is_harmless() && !has_timing_noise(team.scenario) &&
                       team.family != Family::push_gossip && team.family != Family::exchange_gossip;
    strata_.all = {{1 / count_length_.seconds()}, {}};
    const std::vector<LengthBand>& bands = faults_.bands();
    for (std::size_t b = 0; b < bands.size(); ++b) {
      // The harm of a crash need not grow with its length, so each of its bands stands alone.
      strata_.all.push_back(
          {bands[b].per_second, faults_.fault_of(b).is_crash() ? ~b : bands[b].fault,
           bands[b].is_brief,
           faults_.fault_of(b).streams.size() > team.watched.size() ? team.judged_share : 1});
    }
    strata_.alarms.resize(std::max(kStates.size(), team.rows.size()));
    for (TeamStratum& stratum : strata_.all) stratum.rows.resize(strata_.alarms.size());
    spent_.resize(strata_.all.size());
    is_harmful_.resize(bands.size());
    std::vector<NodeId> monitors = team.members;
    if (team.scenario.team)
      std::erase_if(monitors, [&](NodeId node) {
        return std::ranges::contains(team.scenario.team->watched, node);
      });
    watched_up_ = share_up(struck_.scenario.world, team.watched);
    monitors_up_ = share_up(struck_.scenario.world, monitors);
  }

  std::optional<std::vector<VouchedRate>> run() {
    std::vector<VouchedRate> out(strata_.alarms.size());
    if (drains_too_slowly()) {
      for (VouchedRate& one : out) one.doubt = "an overload drains too slowly for a trial";
      return out;
    }
    if (!begin()) return std::nullopt;
    while (const std::optional<std::size_t> next = next_stratum()) {
      if (work_ >= task_.most_work) break;
      const auto [runs, work, number] = spent_[*next];
      if (!add_runs(*next,
                    std::min(4 + runs / 2.0, work > 0 ? usual_budget_ / 8 * runs / work : 2)))
        return std::nullopt;
    }
    const double lowest = kLowest * task_.down_to;
    for (const sim::JudgedRow& row : team_.rows) {
      TeamRate found = rate_of(row);
      allow_for_past(found.rate.monthly, found.calm_share, found.is_forced);
      const double most = *found.rate.monthly.hi;
      out[row.tallied] =
          most < lowest || (found.is_only_bound && !is_above_limit(row, found.rate.monthly.lo))
              ? VouchedRate{{{{}, {}, std::max(most, lowest)}}, {}}
              : VouchedRate{found.rate, {}, found.lasting_share};
    }
    return out;
  }

 private:
  static constexpr std::size_t kInARow = 12, kFirstBand = TeamStrata::kFirstBand;
  static constexpr std::int64_t kCountedPaces = 200;

  [[nodiscard]] bool drains_too_slowly() const {
    for (std::size_t b = 0; b < faults_.bands().size(); ++b) {
      const Duration length = std::min(faults_.bands()[b].inner.above, faults_.longest());
      const double drains_s = length.seconds() * faults_.fault_of(b).process.drains_in;
      if (faults_.bands()[b].per_second > 0 && drains_s > kLongestTrial * team_.pace.seconds())
        return true;
    }
    return false;
  }

  // Sets the budget, and gives each stratum its first trials, for about a quarter of it at most.
  bool begin() {
    constexpr double kCounts = 8, kForced = 150, kOfBand = 16, kPartIfUnseen = 0.5;
    if (!add_runs(TeamStrata::kCounted, 2)) return false;
    const double of_trial = work_ / 2 * (team_.warm_up + patience_ * 2).seconds() /
                            (team_.warm_up + count_length_).seconds();
    budget_ =
        std::clamp(kTrialsInBudget * of_trial / static_cast<double>(in_a_row_),
                   team_.scenario.team ? budget::kTeamEstimateNs : 3 * budget::kTeamEstimateNs,
                   budget::kMostTeamEstimateNs);
    budget_ = std::min(budget_, std::max(task_.most_work, budget::kTeamEstimateNs));
    const std::vector<LengthBand>& bands = faults_.bands();
    const double wanted = kForced + kOfBand * static_cast<double>(bands.size());
    // The bounds allow for what few trials may hide, so a loose bound needs fewer to begin with.
    const bool is_unseen = std::ranges::all_of(team_.rows, [&](const sim::JudgedRow& row) {
      return !goal_of(row).is_wanted || goal_of(row).precision == Precision::side_unseen;
    });
    const double part =
        (is_unseen ? kPartIfUnseen : 1) *
        std::min(1 / static_cast<double>(in_a_row_), budget_ / 4 / of_trial / wanted);
    usual_budget_ = budget_;
    if (!struck_.scenario.world.faults.random_crashes.empty() && team_.judged_share == 1)
      budget_ = std::min(kForCrashes * budget_, budget::kMostTeamEstimateNs);
    const double budget_s = usual_budget_ / of_trial * (team_.warm_up + patience_ * 2).seconds();
    // Most trials miss the leader, but they have to find each fault that can end its term.
    const double first = team_.has_past()
                             ? std::max(kOfBand, 3 * static_cast<double>(team_.members.size()))
                             : kOfBand;
    for (std::size_t b = 0; b < bands.size(); ++b) {
      const bool is_long = bands[b].outer.above > patience_ * 2;
      // No band gets more than its part of a quarter of the budget, however long its trials are.
      const double affordable = budget_s / 4 / static_cast<double>(bands.size()) /
                                (faults_.span_of(b, faults_.longest()) + patience_).seconds();
      const double runs = (is_long && !team_.has_past() ? 2 : first) * part;
      if ((!is_long || bands[b].per_second > 0) &&
          !add_runs(kFirstBand + b, std::min(runs, affordable)))
        return false;
    }
    // These clusters had no past. That matters to all but brief faults.
    for (std::size_t s = 0; team_.has_past() && s < strata_.all.size(); ++s) {
      if (strata_.all[s].is_brief) continue;
      strata_.all[s].forget();
      spent_[s].runs = spent_[s].work = 0;
    }
    if (team_.has_past()) past_.begin(budget_s);
    if (!add_runs(TeamStrata::kCounted, (team_.has_past() ? kCounts / 2 : kCounts) * part))
      return false;
    return !tilts_ || tilts_->empty() || add_runs(TeamStrata::kForced, kForced * part);
  }

  [[nodiscard]] Life life_for(std::size_t band) const {
    Life life = past_.life_for(band);
    // Detectors forget their peers when they restart, so no trial can follow a crash.
    if (!team_.scenario.team && !faults_.fault_of(band).is_crash() &&
        faults_.bands()[band].outer.above <= patience_ * 2)
      life.trials = in_a_row_;
    life.is_harmful = is_harmful_;
    life.has_noise = std::ranges::any_of(team_.rows, [&](const sim::JudgedRow& row) {
      return is_main(row) && strata_.all[TeamStrata::kCounted].rows[row.tallied].hits > 0;
    });
    return life;
  }

  // Loss can end terms too. So a team with a past has ever more stretches of calm in each cluster.
  [[nodiscard]] Life calm_life() const {
    if (strata_.is_quiet) return {};
    Life life = past_.past();
    const double affordable = 3 * past_.longest_past_s() / count_length_.seconds();
    life.trials = static_cast<std::size_t>(
        std::max(1.0, std::min(affordable, 2 + 2 * spent_[TeamStrata::kCounted].runs)));
    return life;
  }

  bool add_runs(std::size_t s, double wanted) {
    constexpr std::uint32_t kRunsOfStratum = 1 << 20;
    Life life = s < kFirstBand ? calm_life() : life_for(s - kFirstBand);
    life.is_quiet = strata_.is_quiet;
    life.down = down_.get();
    std::vector<TrialYields> found(static_cast<std::size_t>(std::ceil(wanted)));
    const auto job = [&](std::size_t i) {
      const auto number = static_cast<std::uint32_t>((s + 1) * kRunsOfStratum + spent_[s].next + i);
      found[i] = s == TeamStrata::kCounted
                     ? count_calm(team_, struck_, links_, faults_, life, count_length_, number)
                 : s == TeamStrata::kForced ? tilts_->run(number, in_a_row_, life.down)
                                            : live(team_, struck_, links_, faults_, life, number);
    };
    if (task_.for_each) task_.for_each(found.size(), job);
    for (std::size_t i = 0; !task_.for_each && i < found.size(); ++i) job(i);
    for (const TrialYields& yields : found) {
      strata_.add(yields, s);
      past_.learn(yields);
      for (const TrialYields::Trial& trial : yields.trials) {
        if (trial.band && !trial.alarms.empty()) is_harmful_[*trial.band] = true;
      }
      ++spent_[s].next;
      ++spent_[s].runs;
      spent_[s].work += yields.work;
      work_ += yields.work;
      if (task_.work != nullptr) *task_.work += yields.work;
    }
    return task_.go_on(std::min(1.0, work_ / budget_));
  }

  // The row's false alarms per month and per node or pair.
  [[nodiscard]] TeamRate rate_of(const sim::JudgedRow& row) const {
    const auto first = std::ranges::find(team_.rows, row.setting, &sim::JudgedRow::setting);
    const double watched = team_.watched_by(row);
    // The members of some teams act without telling of a suspicion first.
    const bool suspects = team_.scenario.team && strata_.all[TeamStrata::kForced].rows[0].peaks > 0;
    TeamRate out = rate_of_row(strata_, row.tallied, suspects ? 0 : first->tallied,
                               watched / team_.watched_by({0, State::first}));
    out.rate.monthly =
        qos::times(out.rate.monthly, units::kSecondsPerMonth / (watched * up_share(row)));
    return out;
  }

  // Rates are per time in which the node, and for a pair also its monitor, is up.
  [[nodiscard]] double up_share(const sim::JudgedRow& row) const {
    if (team_.has_leader()) return 1;
    return row.state > State::dead ? watched_up_ : watched_up_ * monitors_up_;
  }

  [[nodiscard]] RowGoal goal_of(const sim::JudgedRow& row) const {
    return row.tallied < task_.goals.size() ? task_.goals[row.tallied] : RowGoal{};
  }
  [[nodiscard]] bool is_above_limit(const sim::JudgedRow& row, std::optional<double> rate) const {
    return goal_of(row).limit > 0 && rate > goal_of(row).limit;
  }
  [[nodiscard]] bool is_main(const sim::JudgedRow& row) const {
    return goal_of(row).is_wanted && goal_of(row).is_main;
  }

  // The share of the budget up to which this interval asks for more trials.
  [[nodiscard]] double budget_share_for(const sim::JudgedRow& row,
                                        const qos::Estimate& rate) const {
    constexpr double kSmoothRatio = 1.25, kRough = 3, kForLimit = 0.4, kForTight = 0.9,
                     kUsualLimit = 1;
    const double for_smooth = 0.2 * std::min(usual_budget_, budget::kLongTeamEstimateNs) / budget_;
    const RowGoal goal = goal_of(row);
    const double lo = rate.lo.value_or(0), hi = *rate.hi;
    if (!goal.is_wanted || hi < kLowest * task_.down_to || hi <= kSmoothRatio * lo) return 0;
    if (goal.precision >= Precision::side) {
      if (lo >= goal.limit || hi < goal.limit) return 0;
      return std::max(kForLimit, goal.precision == Precision::side_at_length
                                     ? budget::kLongTeamEstimateNs / budget_
                                     : 0);
    }
    if (goal.precision == Precision::rough)
      return hi > kRough * lo && hi >= task_.down_to ? for_smooth : 0;
    // Where settings share the trials, those that may keep the usual limit come first.
    const bool straddles = lo < kUsualLimit && hi >= kUsualLimit;
    if (straddles || !is_tight(rate, task_.down_to))
      return !goal.is_main ? for_smooth / 2 : straddles && rate.mean < kUsualLimit ? 1 : kForTight;
    return goal.is_main ? for_smooth : 0;
  }

  // The widest interval among those with the largest claim decides.
  [[nodiscard]] std::optional<std::size_t> next_stratum() const {
    std::optional<std::size_t> next;
    std::tuple<double, bool, double> most{work_ / budget_, true, HUGE_VAL};
    for (const sim::JudgedRow& row : team_.rows) {
      const TeamRate found = rate_of(row);
      const qos::Estimate& rate = found.rate.monthly;
      const std::tuple own(budget_share_for(row, rate), is_main(row),
                           (*rate.hi - rate.lo.value_or(0)) / (*rate.hi + task_.down_to));
      if (own <= most) continue;
      most = own;
      // A count takes long, and can only add to a rate that seems too high already.
      const bool counts_in_vain =
          !tilts_ && found.least_known == TeamStrata::kCounted && is_above_limit(row, rate.mean);
      next = counts_in_vain ? found.least_precise : found.least_known;
    }
    return next;
  }

  // Trials of loss have a young cluster, but loss gives a cluster a past too. If links differ, a
  // leader with good links may stay. And a follower of etcd keeps its drawn timeout until the next
  // election. The upper bound stays that of a young cluster, which a restart brings back.
  void allow_for_past(qos::Estimate& rate, double calm_share, bool is_forced) const {
    constexpr double kNextToNothing = 1e-3;
    const bool is_uneven = team_.has_past() && !team_.scenario.world.links.empty();
    const auto* raft = std::get_if<protocol::RaftSettings>(&team_.scenario.watch);
    const double kept = raft != nullptr && raft->product == protocol::RaftSettings::Product::etcd
                            ? share_kept_by_timeouts(*raft, is_forced ? 0 : past_.longest_past_s())
                            : 1;
    if (rate.lo)
      *rate.lo *= plain_exp(calm_share * plain_log(is_uneven && is_forced ? kNextToNothing : kept));
    // Without pre-vote every false alarm ends the term, as the formula takes it.
    if (rate.mean && kept < 1 && !is_uneven && !raft->pre_vote)
      *rate.mean *= 1 - calm_share * (1 - kept);
  }

  // A short timeout ends its own term sooner, so an old cluster mostly has long ones. This is its
  // rate over that of a cluster of the given age. If a term lasts T, with the rate r of its
  // shortest timeouts, these are 1 / E[T] and about P(T < age) / E[min(T, age)].
  [[nodiscard]] double share_kept_by_timeouts(const protocol::RaftSettings& raft,
                                              double age_s) const {
    const std::int64_t ticks = raft.election_timeout.ns / team_.pace.ns;
    const auto followers = static_cast<double>(team_.members.size() - 1);
    const auto none_below = [&](std::int64_t more) {
      const double one = 1 - static_cast<double>(more) / static_cast<double>(ticks);
      return one > 0 ? plain_exp(followers * plain_log(one)) : 0;
    };
    const double loss = links_.of(team_.members[0], team_.members[1]).loss;
    double term_s = 0, ended = 0, lived_s = 0, by_loss = 1 / team_.pace.seconds();
    for (std::int64_t tick = 1; tick < 2 * ticks; ++tick, by_loss *= loss) {
      if (tick < ticks) continue;
      const double share = none_below(tick - ticks) - none_below(tick - ticks + 1);
      if (!(share > 0)) continue;
      const double tied =
          followers * none_below(tick - ticks) / static_cast<double>(2 * ticks - tick) / share;
      double rate = tied * by_loss * (1 - loss) * loss + 1e-200;
      for (const LengthBand& band : faults_.bands())
        rate += band.outer.above >= team_.pace * (tick - 1) ? band.per_second : 0;
      const double in_age = rate * std::max(age_s, 1.0);
      const double ends = in_age < 1e-6 ? in_age : 1 - plain_exp(-std::min(in_age, 40.0));
      term_s += share / rate;
      ended += share * ends;
      lived_s += share * ends / rate;
    }
    return std::min(1.0, lived_s / ended / term_s);
  }

  // What the runs that were made for a stratum took. Other strata may have trials in them too.
  struct Spent {
    double runs = 0, work = 0;
    std::size_t next = 0;  // the number of its next run
  };

  const TeamWorld& team_;
  Duration patience_;
  const Task& task_;
  TeamLinks links_;
  OpenEndedWorld struck_;
  TeamFaults faults_;
  TeamPast past_;
  std::optional<Tilts> tilts_;
  std::unique_ptr<DownMembers> down_;  // null unless trials of loss have members down
  std::size_t in_a_row_;
  Duration count_length_;
  TeamStrata strata_;
  std::vector<Spent> spent_;                 // by stratum
  std::vector<bool> is_harmful_;             // by band
  double watched_up_ = 1, monitors_up_ = 1;  // shares of the time
  double work_ = 0, budget_ = budget::kMostTeamEstimateNs,
         usual_budget_ = budget::kMostTeamEstimateNs;
};

}  // namespace

bool only_counts_loss(const Scenario& scenario) {
  if (!is_coupled(scenario) || has_too_many_kinds(scenario)) return false;
  const std::vector<scenario::JudgedSetting> none;
  const TeamWorld team(scenario, none);
  const TeamLinks links(team);
  if (links.is_harmless())
    return !meets_at_random(team.family) && team.family != Family::raft &&
           has_timing_noise(scenario);
  if (!can_tilt(team, links, kLongestTime)) return true;
  if (links.lasting_delay().ns == 0 || !team.has_leader()) return false;
  return !can_tilt(team, links,
                   patience_of_team(steady_part(scenario), {scenario.detectors.front()}));
}

std::optional<std::vector<VouchedRate>> estimate_team(
    const Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    const Task& task) {
  Scenario steady = with_few_watched(recurring_part(scenario));
  const auto watched = static_cast<double>(steady.push.from.size());
  std::vector<double> weights = watch_sample(steady, settings.size());
  TeamWorld team(steady, settings);
  team.weight_of = std::move(weights);
  team.judged_share = static_cast<double>(steady.push.from.size()) / watched;
  const auto in_doubt = [&](const char* why) {
    return std::vector<VouchedRate>(std::max(kStates.size(), team.rows.size()), {{}, why});
  };
  if (has_too_many_kinds(steady)) return in_doubt("the members have too many kinds of links");
  const OpenEndedWorld calm(without_faults(without_bursts(steady)));
  const std::optional<Duration> patience = measure_patience(team, calm);
  if (!patience) return in_doubt("a trial could not show how long a crash goes unnoticed");
  return TeamEstimate(team, calm, *patience, task).run();
}

Duration patience_of_team(const Scenario& steady,
                          const std::vector<scenario::JudgedSetting>& settings) {
  TeamWorld team(steady, settings);
  return measure_patience(team, OpenEndedWorld(without_faults(steady))).value_or(steady.duration);
}

std::size_t members_in_trials(const Scenario& scenario) {
  return with_few_watched(recurring_part(scenario)).push.to.size();
}

double expected_team_ns(const Scenario& scenario, std::size_t settings) {
  constexpr double kOfMember = 2e4, kUsualShare = 0.5;  // in a trial
  const auto members = static_cast<double>(members_in_trials(scenario));
  if (scenario.team) {
    // A count seldom gets precise, so it takes the whole budget.
    const Family family = family_of(scenario);
    const bool counts = !meets_at_random(family) && may_ask(family) && family != Family::lease &&
                        only_counts_loss(scenario);
    const double share = !counts                                        ? kUsualShare
                         : scenario.world.faults.random_crashes.empty() ? 1
                                                                        : kForCrashes;
    return share * std::clamp(kTrialsInBudget * members * kOfMember, budget::kTeamEstimateNs,
                              budget::kMostTeamEstimateNs / std::max(1.0, share));
  }
  // Gossip mostly uses its whole budget. These are the costs of one round for a pair.
  constexpr double kRounds = 25'000, kOfNews = 60, kOfJudging = 300, kOfSetting = 80;
  const double of_member =
      kOfNews * members + judged_members(scenario, settings) *
                              (kOfJudging + kOfSetting * static_cast<double>(settings));
  return std::clamp(kRounds * members * of_member, kUsualShare * 3 * budget::kTeamEstimateNs,
                    budget::kMostTeamEstimateNs);
}

}  // namespace flatline::rare
