// Scripts the life of one cluster and of its twin, and books their false alarms under its trials.
#include "rare/teams/fault_trials.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <span>

#include "sim/short_run.hpp"

namespace flatline::rare {
namespace {

class Cluster {
 public:
  Cluster(const TeamWorld& team, const TeamLinks& links, const TeamFaults& faults, const Life& life,
          std::uint32_t number)
      : team_(team),
        faults_(faults),
        life_(life),
        draws_(team.draws_of(number)),
        with_(&links, team.draws_of(~number)),
        twin_(&links, team.draws_of(~number)),
        needs_twin_(life.has_noise) {
    const std::array scripts{&with_, &twin_};
    const double sum = std::accumulate(life.lasting.begin(), life.lasting.end(), 0.0);
    SimInstant start =
        faults.play_past(life.lasting, life.past, team.settled_at(draws_), scripts, draws_);
    for (std::size_t i = 0; i < life.trials && (i == 0 || team.has_room_at(start)); ++i) {
      const std::size_t band = life.is_natural ? draws_.pick(life.lasting, sum) : life.band;
      if (band == life.band || faults.bands()[band].outer.above < faults.calm()) {
        start = add_trial(band, start);
        continue;
      }
      std::vector<double> only(life.lasting.size());
      only[band] = 1;
      start = faults.play_past(only, 1, start, scripts, draws_);
    }
  }

  TrialYields run(const OpenEndedWorld& world, std::uint32_t number) {
    if (trials_.empty()) return {};
    TrialYields out;
    sim::ShortRun run(world.prepared, team_.settings, number, &with_);
    SimInstant end{};
    for (const Trial& trial : trials_) {
      begin(trial, run);
      const std::optional<NodeId> leader = run.leader();
      run.run_until(end = &trial == &trials_.back() ? trial.earliest_end : trial.end);
      for (; &trial == &trials_.back() && end < trial.latest_end && !run.is_settled();)
        run.run_until(end += team_.pace);
      out.trials.push_back(
          {{}, trial.band, trial.is_alone, leader && run.leader() && run.leader() != leader});
      for (const Stretch& one : trial.stretches) {
        if (trial.may_hide)
          out.trials.back().most_weight = std::max(out.trials.back().most_weight, one.weight);
      }
    }
    book(run.finish(), end, 1, out);
    if (!needs_twin_) return out;
    sim::ShortRun twin(world.prepared, team_.settings, number, &twin_);
    for (const Trial& trial : trials_) begin(trial, twin);
    twin.run_until(end);
    book(twin.finish(), end, -1, out);
    return out;
  }

 private:
  // A time of a trial, from the start of its lead, that stands for `weight` times as long a time.
  struct Stretch {
    Duration from{}, to{};
    double weight = 1;
  };
  struct Trial {
    std::size_t band = 0;
    SimInstant first{}, start{};  // of any fault, and of the lead
    std::vector<Stretch> stretches = {};
    // The next trial begins at `end`. The last one ends between the others, once all is settled.
    SimInstant end{}, earliest_end{}, latest_end{};
    bool is_alone = true;  // Only brief faults come near it.
    bool may_hide = true;  // Its stretches can have false alarms that no other trial stands for.
    // If the trials of loss stand for a part of the lead: that part, and the times near faults
    // whose false alarms are blamed on loss or delay too.
    std::optional<world::Interval> steady = {};
    std::vector<world::Interval> like_loss = {};

    [[nodiscard]] double weight_at(SimInstant at, bool is_by_chance) const {
      const auto holds = [since = SimInstant{} + (at - start)](const world::Interval& one) {
        return since >= one.start && since < one.end;
      };
      if (is_by_chance && steady && std::ranges::none_of(like_loss, holds))
        return holds(*steady) ? 0 : 1;
      double weight = 1;
      for (const Stretch& one : stretches)
        weight *= at - start >= one.from && at - start < one.to ? one.weight : 1;
      return weight;
    }
  };

  void begin(const Trial& trial, sim::ShortRun& run) const {
    run.run_until(trial.first);
    if (team_.forgets && trials_.size() > 1) run.forget_since_first_call();
  }

  [[nodiscard]] SimInstant over_of(std::span<const Strike> strikes) const {
    SimInstant last{};
    for (const Strike& strike : strikes) last = std::max(last, faults_.over(strike));
    return last;
  }

  // The leads and then the faults that they meet, without the calm between them. Returns the number
  // of the leads. Brief faults are a part of that calm, and are drawn afterwards.
  std::size_t draw(Trial& trial, Strikes& strikes, Duration reach) {
    const Duration whole = faults_.length_in(trial.band, draws_);
    const Duration length = std::min(whole, faults_.longest_lead(trial.band));
    strikes = faults_.occurrence(trial.band, length, draws_);
    const std::size_t leads = strikes.size();
    const auto add_others = [&](bool is_brief) {
      const SimInstant over = over_of(std::span(strikes).first(leads));
      for (Strike other : faults_.around(&strikes.front(), over + reach, is_brief, draws_)) {
        other.when.end = std::min(other.when.end, over + reach * 2);
        strikes.push_back(other);
      }
    };
    if (!life_.is_alone) add_others(false);
    trial.is_alone = strikes.size() == leads;
    const bool is_lone_crash = trial.is_alone && faults_.fault_of(trial.band).is_crash();
    const Duration most = is_lone_crash ? faults_.steady_crash() : faults_.longest();
    const std::vector<CalmCut> cuts = faults_.cut_calm(strikes, most);
    for (const auto& [end, skipped] : cuts) {
      trial.stretches.push_back({end - most / 2 - SimInstant{}, end - SimInstant{},
                                 1 + 2 * skipped.seconds() / most.seconds()});
    }
    if (length < whole && leads == 1) {
      // Its middle is most like the rest, because neither its start nor its end is felt there.
      const auto at = [&](Duration time) {
        return in_trial(SimInstant{} + time, cuts) - SimInstant{};
      };
      trial.stretches.push_back(
          {at(length * 2 / 5), at(length * 9 / 10), 2 * whole.seconds() / length.seconds() - 1});
    }
    const TeamFault& lead = faults_.fault_of(trial.band);
    if (life_.down != nullptr && lead.is_crash() && lead.in_turn.empty())
      trial.steady = {SimInstant{} + faults_.steady_crash(), strikes.front().when.end};
    const auto is_crash = [&](const Strike& one) { return faults_.fault_of(one.band).is_crash(); };
    trial.may_hide = (!life_.is_quiet && !trial.steady) ||
                     !std::ranges::all_of(std::span(strikes).subspan(leads), is_crash);
    if (!life_.is_alone) add_others(true);
    for (const Strike& one : strikes) {
      const TeamFault& fault = faults_.fault_of(one.band);
      if (trial.steady && (!fault.links.empty() || fault.kind == world::FaultKind::route_change))
        trial.like_loss.push_back({one.when.start, faults_.over(one) + faults_.calm()});
    }
    return leads;
  }

  // Returns when the next trial may begin.
  SimInstant add_trial(std::size_t band, SimInstant first) {
    const Duration reach = reach_of(team_, faults_.patience());
    Trial trial{band, first};
    Strikes strikes;
    const std::size_t leads = draw(trial, strikes, reach);
    trial.start = first + lead_in(strikes);
    for (const Strike& strike : strikes) faults_.play(strike, trial.start, with_);
    // SWIM suspects a member at once, but other protocols stay silent for their whole wait.
    const Duration unseen =
        team_.family == Family::probes ? team_.pace * 2 : reach + team_.pace * 5;
    const SimInstant all_over = over_of(strikes),
                     alone = over_of(std::span(strikes).first(leads)) + unseen;
    SimInstant quiet = alone;
    for (const Strike& other : std::span(strikes).subspan(leads)) {
      faults_.play(other, trial.start, twin_);
      needs_twin_ = needs_twin_ || life_.is_harmful[other.band];
      if (other.when.start < alone) quiet = std::max(quiet, other.when.end + unseen);
    }
    // A lone suspicion of memberlist lasts six patiences, and a full exchange can start another.
    constexpr std::int64_t kPatiences = 16;
    const Duration zero = trial.start - SimInstant{};
    trial.end = all_over + zero + (team_.scenario.team ? faults_.calm() : unseen);
    trial.earliest_end = quiet + zero;
    trial.latest_end = trial.earliest_end + reach * kPatiences + (all_over - SimInstant{}) +
                       sim::time_to_recover(team_.scenario);
    trials_.push_back(trial);
    return trial.end + draws_.within(team_.pace);
  }

  void book(const qos::Tally& tally, SimInstant end, double sign, TrialYields& out) {
    out.work += team_.work_of(tally) + with_.work();
    for (const sim::JudgedRow& row : team_.rows) {
      for (const qos::Mistake& one : tally.first_mistakes.of(row.tallied)) {
        const auto later = std::ranges::upper_bound(trials_, one.start, {}, &Trial::start);
        if (later == trials_.begin()) continue;
        const Trial& trial = *(later - 1);
        if (later != trials_.end() && one.start >= trial.end) continue;
        const bool is_by_chance = one.cause == qos::Cause::loss || one.cause == qos::Cause::delay;
        const double weight = trial.weight_at(one.start, is_by_chance);
        if (weight == 0) continue;
        out.trials[static_cast<std::size_t>(later - trials_.begin()) - 1].alarms.push_back(
            {row.tallied, one.cause, sign * weight * team_.weight_of[one.monitored.value],
             one.end == end && tally.rows[row.tallied].lasting > 0});
        // The forced trials have the false alarms of loss alone, so the twin must take them away.
        needs_twin_ = needs_twin_ || is_by_chance;
      }
    }
  }

  const TeamWorld& team_;
  const TeamFaults& faults_;
  const Life& life_;
  SequentialDraws draws_;
  TeamScript with_, twin_;
  std::vector<Trial> trials_;
  bool needs_twin_;
};

}  // namespace

TrialYields live(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks& links,
                 const TeamFaults& faults, const Life& life, std::uint32_t number) {
  return Cluster(team, links, faults, life, number).run(world, number);
}

// The faults of the past come between the stretches, as often as they would in them. The first
// third of the stretches only gives the cluster the past that loss makes.
TrialYields count_calm(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks& links,
                       const TeamFaults& faults, const Life& life, Duration stretch,
                       std::uint32_t number) {
  SequentialDraws draws = team.draws_of(~number);
  TeamScript script(&links, team.draws_of(number));
  const std::array scripts{&script};
  const auto [weight, settled] =
      life.down != nullptr ? life.down->play(number, script) : DownMembers::Drawn{};
  // A team with members down has no past, because the past would crash those members again.
  const std::span<const double> lasting = settled ? std::span<const double>() : life.lasting;
  const double in_stretch =
      stretch.seconds() * std::accumulate(lasting.begin(), lasting.end(), 0.0);
  SimInstant end = faults.play_past(
      lasting, life.past, settled.value_or(SimInstant{} + team.warm_up + faults.patience()),
      scripts, draws);
  std::vector<SimInstant> starts;
  for (std::size_t i = 0; i < life.trials && (starts.empty() || team.has_room_at(end)); ++i) {
    const auto between = static_cast<std::size_t>(i > 0 ? in_stretch + draws.uniform() : 0);
    end = faults.play_past(lasting, between, end, scripts, draws);
    if (i >= life.trials / 3) starts.push_back(end);
    end += stretch;
  }
  sim::ShortRun run((settled ? life.down->world() : world).prepared, team.settings, number,
                    &script);
  run.run_until(end);
  const qos::Tally tally = run.finish();
  TrialYields out{std::vector<TrialYields::Trial>(starts.size()), team.work_of(tally)};
  for (const sim::JudgedRow& row : team.rows) {
    for (const qos::Mistake& one : tally.first_mistakes.of(row.tallied)) {
      const auto later = std::ranges::upper_bound(starts, one.start);
      if (later == starts.begin() || one.start >= *(later - 1) + stretch) continue;
      out.trials[static_cast<std::size_t>(later - starts.begin()) - 1].alarms.push_back(
          {row.tallied, one.cause, weight * team.weight_of[one.monitored.value]});
    }
  }
  return out;
}

}  // namespace flatline::rare
