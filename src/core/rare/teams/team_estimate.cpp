// Estimates a team's false alarms by stratified sampling. The strata are plain trials, trials with
// forced loss, and bands of each fault's lengths. Further trials go where an interval gains most.
#include "rare/teams/team_estimate.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <variant>

#include "base/time_units.hpp"
#include "flatline/qos/scaled.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/world/fault_list.hpp"
#include "flatline/world/network.hpp"
#include "rare/group_estimate.hpp"
#include "rare/teams/fault_bands.hpp"
#include "rare/teams/team_strata.hpp"
#include "rare/teams/tilts.hpp"
#include "sim/short_run.hpp"
#include "world/own_cuts.hpp"

namespace flatline::rare {
namespace {

using scenario::Scenario;

// Nanoseconds of work. The usual budget keeps a grid of 15 worlds within about 20 s. A large team
// gets more, because an interval needs some hundred trials, whatever each one costs.
constexpr double kUsualBudget = 1.4e9, kMostBudget = 2e10, kTrialsInBudget = 1500;

Scenario without_faults(Scenario scenario) {
  scenario.world.faults = {};
  return scenario;
}

bool has_too_many_kinds(const Scenario& scenario) {
  const std::vector<std::size_t> kinds = world::kinds_of_nodes(scenario.world);
  return *std::ranges::max_element(kinds) >= TeamLinks::kMostKinds;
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

// A leader stays until it fails. If faults spare some members, one of those may lead for good.
bool leader_may_settle(const TeamWorld& team) {
  const world::Model& model = team.scenario.world;
  const auto spares_some = [&](const auto& fault) {
    return fault.target == nullptr
               ? !world::cuts_each(model.faults, fault.sides) ||
                     fault.sides->a.size() < team.members.size()
               : fault.target->places.empty() && fault.target->nodes.size() < team.members.size();
  };
  return team.family == Family::raft &&
         (!model.links.empty() || std::ranges::any_of(list_of(model.faults), spares_some));
}

// Whether a forced silence leaves the detectors as they were, so that the next trial can follow it.
// Cassandra's detector ignores long gaps.
bool is_forgetful(const TeamWorld& team) {
  return !team.scenario.team && std::ranges::all_of(team.settings, [](const auto& one) {
    return one.info->name == "cassandra" || detect::samples_wanted(*one.info, one.setting) == 0;
  });
}

class TeamEstimate {
 public:
  TeamEstimate(const TeamWorld& team, const OpenEndedWorld& calm, Duration patience,
               const Task& task)
      : team_(team),
        calm_(calm),
        patience_(patience),
        task_(task),
        links_(team),
        struck_(without_bursts(team.scenario)),
        faults_(team, links_, struck_, patience),
        // An occurrence can cost each watched node one false alarm.
        bands_(faults_.bands(kLowest * kLowest * task.down_to / units::kSecondsPerMonth)),
        in_a_row_(is_forgetful(team) ? kInARow : 1),
        count_length_(std::max(patience * 4, team.pace * kCountedPaces)) {
    if (can_tilt(team, links_)) tilts_.emplace(team, links_, calm, patience);
    strata_.is_quiet = links_.is_harmless() && !has_timing_noise(team.scenario) &&
                       team.family != Family::push_gossip && team.family != Family::exchange_gossip;
    strata_.all = {{1 / count_length_.seconds()}, {}};
    for (const LengthBand& band : bands_) {
      strata_.all.push_back(
          {band.per_second, band.fault,
           faults_.faults()[band.fault].silences && band.inner.above < patience / 2});
    }
    for (TeamStratum& stratum : strata_.all)
      stratum.rows.resize(std::max(kStates.size(), team.rows.size()));
  }

  std::optional<std::vector<VouchedRate>> run() {
    if (!begin()) return std::nullopt;
    while (const std::optional<std::size_t> next = next_stratum()) {
      const TeamStratum& stratum = strata_.all[*next];
      const double affordable = stratum.runs > 0 ? budget_ / 8 * stratum.runs / stratum.work : 2;
      if (!add_runs(*next, std::min(4 + stratum.runs / 2.0, affordable))) return std::nullopt;
    }
    std::vector<VouchedRate> out(strata_.all.front().rows.size());
    const double lowest = kLowest * task_.down_to,
                 kept = leader_may_settle(team_) ? 0 : share_kept_by_etcd();
    for (const sim::JudgedRow& row : team_.rows) {
      Rate& rate = out[row.tallied].rate = rate_of(row).rate;
      if (rate.monthly.lo) *rate.monthly.lo *= kept;
      if (*rate.monthly.hi < lowest) rate = {{std::nullopt, std::nullopt, lowest}};
    }
    return out;
  }

 private:
  static constexpr std::size_t kInARow = 12;
  static constexpr double kWorkOfStep = 1e7;  // about that of a run of episodes
  static constexpr std::int64_t kCountedPaces = 200;

  // Sets the budget, and gives each stratum its first trials, for about a quarter of it at most.
  bool begin() {
    constexpr double kCounts = 8, kForced = 150, kOfBand = 16, kPartIfUnseen = 0.5;
    if (!add_runs(TeamStrata::kCounted, 2)) return false;
    const double of_trial = work_ / 2 * (team_.warm_up + patience_ * 2).seconds() /
                            (team_.warm_up + count_length_).seconds();
    budget_ = std::clamp(kTrialsInBudget * of_trial / static_cast<double>(in_a_row_),
                         team_.scenario.team ? kUsualBudget : 3 * kUsualBudget, kMostBudget);
    const double wanted = kForced + kOfBand * static_cast<double>(bands_.size());
    // The bounds allow for what few trials may hide, so a loose bound needs fewer to begin with.
    const bool is_unseen = std::ranges::all_of(team_.rows, [&](const sim::JudgedRow& row) {
      return !goal_of(row).is_wanted || goal_of(row).precision == Precision::side_unseen;
    });
    const double part =
        (is_unseen ? kPartIfUnseen : 1) *
        std::min(1 / static_cast<double>(in_a_row_), budget_ / 4 / of_trial / wanted);
    if (!add_runs(TeamStrata::kCounted, kCounts * part)) return false;
    if (tilts_ && !tilts_->empty() && !add_runs(TeamStrata::kForced, kForced * part)) return false;
    for (std::size_t b = 0; b < bands_.size(); ++b) {
      const bool is_long = bands_[b].outer.above > patience_ * 2;
      if ((!is_long || bands_[b].per_second > 0) &&
          !add_runs(kFirstBand + b, (is_long ? 2 : kOfBand) * part))
        return false;
    }
    return true;
  }

  [[nodiscard]] TrialYields count(std::uint32_t number) const {
    TeamScript script(links_, team_.draws_of(number));
    sim::ShortRun run(calm_.prepared, team_.settings, number,
                      script.steers_messages() ? &script : nullptr);
    const SimInstant start = SimInstant{} + team_.warm_up + patience_;
    run.run_until(start + count_length_);
    const qos::Tally tally = run.finish();
    TrialYields out{{{}}, team_.work_of(tally)};
    for (const sim::JudgedRow& row : team_.rows) {
      for (const qos::Mistake& one : tally.first_mistakes.of(row.tallied)) {
        if (one.start >= start) out.trials.front().push_back({row.tallied, one.cause, 1});
      }
    }
    return out;
  }

  bool add_runs(std::size_t s, double wanted) {
    constexpr std::uint32_t kRunsOfStratum = 1 << 20;
    TeamStratum& stratum = strata_.all[s];
    const bool has_noise = std::ranges::any_of(team_.rows, [&](const sim::JudgedRow& row) {
      return is_main(row) && strata_.all[TeamStrata::kCounted].rows[row.tallied].hits > 0;
    });
    std::vector<TrialYields> found(static_cast<std::size_t>(std::ceil(wanted)));
    const auto job = [&](std::size_t i) {
      const auto number = static_cast<std::uint32_t>((s + 1) * kRunsOfStratum + stratum.runs + i);
      found[i] = s == TeamStrata::kCounted ? count(number)
                 : s == TeamStrata::kForced
                     ? tilts_->run(number, in_a_row_)
                     : faults_.run(bands_[s - kFirstBand], number, in_a_row_, has_noise);
    };
    if (task_.for_each) task_.for_each(found.size(), job);
    for (std::size_t i = 0; !task_.for_each && i < found.size(); ++i) job(i);
    for (const TrialYields& yields : found) {
      stratum.add(yields);
      work_ += yields.work;
    }
    bool goes_on = true;
    do {
      goes_on = task_.go_on(std::min(1.0, work_ / budget_));
    } while (goes_on && (reported_work_ += kWorkOfStep) < work_);
    return goes_on;
  }

  // The row's false alarms per month and per node or pair.
  [[nodiscard]] TeamRate rate_of(const sim::JudgedRow& row) const {
    const auto first = std::ranges::find(team_.rows, row.setting, &sim::JudgedRow::setting);
    const double watched = team_.watched_by(row);
    TeamRate out = rate_of_row(strata_, row.tallied, team_.scenario.team ? 0 : first->tallied,
                               watched / team_.watched_by({0, State::first}));
    out.rate.monthly = qos::times(out.rate.monthly, units::kSecondsPerMonth / watched);
    return out;
  }

  [[nodiscard]] RowGoal goal_of(const sim::JudgedRow& row) const {
    return row.tallied < task_.goals.size() ? task_.goals[row.tallied] : RowGoal{};
  }
  [[nodiscard]] bool is_main(const sim::JudgedRow& row) const {
    return goal_of(row).is_wanted && goal_of(row).is_main;
  }

  // The share of the budget up to which this interval asks for more trials.
  [[nodiscard]] double budget_share_for(const sim::JudgedRow& row,
                                        const qos::Estimate& rate) const {
    constexpr double kSmoothRatio = 1.25, kRough = 3, kForSmooth = 0.2, kForLimit = 0.4,
                     kForTight = 0.9, kUsualLimit = 1;
    const RowGoal goal = goal_of(row);
    const double lo = rate.lo.value_or(0), hi = *rate.hi;
    if (!goal.is_wanted || hi < kLowest * task_.down_to || hi <= kSmoothRatio * lo) return 0;
    if (goal.precision >= Precision::side)
      return lo < goal.limit && hi >= goal.limit ? kForLimit : 0;
    if (goal.precision == Precision::rough)
      return hi > kRough * lo && hi >= task_.down_to ? kForSmooth : 0;
    // Where settings share the trials, those that may keep the usual limit come first.
    const bool straddles = lo < kUsualLimit && hi >= kUsualLimit;
    if (straddles || !is_tight(rate, task_.down_to))
      return !goal.is_main ? kForSmooth / 2 : straddles && rate.mean < kUsualLimit ? 1 : kForTight;
    return goal.is_main ? kForSmooth : 0;
  }

  // The widest interval among those with the largest claim decides.
  [[nodiscard]] std::optional<std::size_t> next_stratum() const {
    std::optional<std::size_t> next;
    std::tuple<double, bool, double> most{work_ / budget_, true, HUGE_VAL};
    for (const sim::JudgedRow& row : team_.rows) {
      const auto [rate, stratum] = rate_of(row);
      const std::tuple own(
          budget_share_for(row, rate.monthly), is_main(row),
          (*rate.monthly.hi - rate.monthly.lo.value_or(0)) / (*rate.monthly.hi + task_.down_to));
      if (own <= most) continue;
      most = own;
      next = stratum;
    }
    return next;
  }

  // A follower of etcd keeps its random timeout until the next election. A short timeout ends its
  // own term sooner, so a long run has fewer false alarms than trials with fresh timeouts. If r is
  // the rate for the shortest timeout among the followers, the ratio is 1 / (E[r] x E[1 / r]).
  [[nodiscard]] double share_kept_by_etcd() const {
    const auto* raft = std::get_if<protocol::RaftSettings>(&team_.scenario.watch);
    if (raft == nullptr || raft->product != protocol::RaftSettings::Product::etcd) return 1;
    const std::int64_t ticks = raft->election_timeout.ns / team_.pace.ns;
    const auto none_below = [&](std::int64_t more) {
      double chance = 1;
      for (std::size_t m = 1; m < team_.members.size(); ++m)
        chance *= 1 - static_cast<double>(more) / static_cast<double>(ticks);
      return chance;
    };
    const double loss = links_.of(team_.members[0], team_.members[1]).loss;
    double mean = 0, mean_inverse = 0, by_loss = 1 / team_.pace.seconds();
    for (std::int64_t tick = 1; tick < 2 * ticks; ++tick, by_loss *= loss) {
      if (tick < ticks) continue;
      double rate = by_loss + 1e-200;
      for (const TeamFault& fault : faults_.faults())
        rate += fault.per_second * fault.lengths.above(team_.pace * (tick - 1)).share;
      const double share = none_below(tick - ticks) - none_below(tick - ticks + 1);
      mean += share * rate;
      mean_inverse += share / rate;
    }
    return 1 / (mean * mean_inverse);
  }

  static constexpr std::size_t kFirstBand = TeamStrata::kForced + 1;

  const TeamWorld& team_;
  const OpenEndedWorld& calm_;
  Duration patience_;
  const Task& task_;
  TeamLinks links_;
  OpenEndedWorld struck_;
  FaultBands faults_;
  std::vector<LengthBand> bands_;
  std::optional<Tilts> tilts_;
  std::size_t in_a_row_;
  Duration count_length_;
  TeamStrata strata_;
  double work_ = 0, reported_work_ = 0, budget_ = kMostBudget;
};

}  // namespace

bool only_counts_loss(const Scenario& scenario) {
  if (!is_coupled(scenario) || has_too_many_kinds(scenario)) return false;
  const std::vector<scenario::JudgedSetting> none;
  const TeamWorld team(scenario, none);
  const TeamLinks links(team);
  if (links.is_harmless()) return team.family == Family::other && has_timing_noise(scenario);
  return !can_tilt(team, links);
}

std::optional<std::vector<VouchedRate>> estimate_team(
    const Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    const Task& task) {
  const Scenario steady = steady_part(scenario);
  TeamWorld team(steady, settings);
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

double expected_team_ns(const Scenario& scenario) {
  constexpr double kOfMember = 2e4, kOfPair = 3e3, kUsualShare = 0.5;  // in a trial
  const auto members = static_cast<double>(scenario.push.to.size());
  const double of_trial = members * (kOfMember + (scenario.team ? 0 : kOfPair * members));
  return kUsualShare * std::clamp(kTrialsInBudget * of_trial,
                                  scenario.team ? kUsualBudget : 3 * kUsualBudget, kMostBudget);
}

}  // namespace flatline::rare
