#include "rare/steered_run.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

#include "base/time_units.hpp"
#include "rare/trouble_script.hpp"

namespace flatline::rare {
namespace {

// The weight of a false alarm is the unforced probability of its history, divided by the
// probability under the mixture of all proposals (the balance heuristic of Veach and Guibas, 1995).
// Outside joint failures, troubles and links are steered independently.
class SteeredRun final : public world::Steering {
 public:
  SteeredRun(FaultSources& sources, const Episodes& episodes, BeatGrid beats,
             const random::StreamFactory& streams)
      : sources_(&sources),
        beats_(std::move(beats)),
        troubles_(sources, episodes, beats_, streams),
        joint_proposal_(sources, episodes, troubles_.weights()),
        chance_of_no_joint_failure_(
            sources.proposals.joint_failures.chance_of(Proposals::kNoJointFailure)) {
    run_.episodes = &episodes;
    for (std::size_t w = 0; w < kLinkForcings; ++w)
      forcing_chances_[w] = sources.proposals.forcing.chance_of(w);
    run_.may_force_all_links = forcing_chances_[index_of(LinkForcing::all_links)] > 0;
    SequentialDraws draws(streams.stream("steering"));
    for (std::size_t e = 0; e < episodes.count; ++e) add_episode(draws);
    add_links(streams);
  }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring&) override {
    for (std::size_t t = 0; t < sources_->troubles.size(); ++t) {
      if (sources_->troubles[t].stream == stream) return troubles_.intervals(t);
    }
    return {};
  }

  world::LinkSteering* link(NodeId from, NodeId to) override { return script_of(from, to); }

  // Replaces the likelihood ratios of each episode by their running products. Call it once, after
  // the run.
  void settle() {
    std::vector<Step>& steps = run_.steps;
    if (links_.size() > 1) {
      std::stable_sort(steps.begin(), steps.end(),
                       [](const Step& a, const Step& b) { return a.sent < b.sent; });
    }
    for (std::size_t i = 1; i < steps.size(); ++i) {
      if (run_.episodes->at(steps[i].sent) != run_.episodes->at(steps[i - 1].sent)) continue;
      steps[i].one_link *= steps[i - 1].one_link;
      steps[i].all_links *= steps[i - 1].all_links;
      steps[i].failed_checks *= steps[i - 1].failed_checks;
    }
  }

  // The weight of what has happened up to `t`, if joint failures do not count. Messages that were
  // sent later do not affect it.
  [[nodiscard]] double weight_at(SimInstant t) const {
    const Episode& episode = episodes_[run_.episodes->at(t)];
    return episode.joint_variant == Proposals::kNoJointFailure
               ? inverse(t, outside_joint_failures(t))
               : 0;
  }

  // The same if they count. REQUIRES: `t` never goes back.
  double weight_with_joint_failures_at(SimInstant t) {
    const std::size_t episode = run_.episodes->at(t);
    if (chance_of_no_joint_failure_ == 1 || !counts(t)) return weight_at(t);
    bool is_new = std::exchange(weighed_episode_, episode) != episode;
    if (is_new) {
      joint_proposal_.weigh(episode, episodes_[episode].pair_faults);
      weighed_steps_ = steps_before(run_.episodes->window_begin(episode));
    }
    for (; weighed_steps_ < run_.steps.size() && run_.steps[weighed_steps_].sent < t;
         ++weighed_steps_) {
      joint_proposal_.add(run_.steps[weighed_steps_].sent, run_.steps[weighed_steps_].attempt);
      is_new = true;
    }
    if (is_new) ratio_of_joint_failures_ = joint_proposal_.likelihood_ratio();
    return inverse(t, outside_joint_failures(t) + ratio_of_joint_failures_);
  }

  void add_variance(SimInstant t, double variance) {
    const std::size_t number = run_.episodes->at(t);
    const Episode& episode = episodes_[number];
    Proposals& proposals = sources_->proposals;
    proposals.joint_failures.add_variance(episode.joint_variant, variance);
    if (episode.joint_variant != Proposals::kNoJointFailure) return;
    proposals.troubles.add_variance(episode.troubles.proposal, variance);
    if (episode.troubles.shape)
      proposals.shapes.add_variance(index_of(*episode.troubles.shape), variance);
    proposals.forcing.add_variance(index_of(run_.forcing[number]), variance);
  }

 private:
  struct Episode {
    std::size_t joint_variant = Proposals::kNoJointFailure;
    TroubleScript::Steered troubles;
    std::vector<PairFault> pair_faults;
  };

  void add_episode(SequentialDraws& draws) {
    const ProposalWeights& joint_failures = sources_->proposals.joint_failures;
    std::array<double, kJointVariants + 1> chances{};
    for (std::size_t variant = 0; variant < chances.size(); ++variant)
      chances[variant] = joint_failures.chance_of(variant);
    Episode& episode = episodes_.emplace_back();
    episode.joint_variant = draws.pick(chances);
    if (episode.joint_variant == Proposals::kNoJointFailure) {
      episode.troubles = troubles_.add_episode();
      run_.forcing.push_back(static_cast<LinkForcing>(draws.pick(forcing_chances_)));
      run_.joint_runs.emplace_back();
    } else {
      JointFailurePlan plan =
          joint_proposal_.plan(episode.joint_variant, episodes_.size() - 1, draws);
      episode.troubles = troubles_.add_joint_failure(plan);
      run_.forcing.push_back(LinkForcing::none);
      run_.joint_runs.push_back(std::move(plan.runs));
    }
    if (chance_of_no_joint_failure_ < 1) episode.pair_faults = troubles_.pair_faults();
  }

  void add_links(const random::StreamFactory& streams) {
    for (const FaultSources::Link& link : sources_->links) {
      links_.emplace_back(*link.forced, run_,
                          link.bursts ? &troubles_.intervals(*link.bursts) : nullptr,
                          streams.stream("steering/link/" + std::to_string(links_.size())));
    }
    for (std::size_t l = 0; l < links_.size(); ++l) {
      const FaultSources::Link& back = sources_->links[l];
      if (back.acknowledges) links_[l].acknowledge(*script_of(back.to, back.from));
    }
    for (std::size_t p = 0; p < sources_->pairs.size(); ++p) {
      const FaultSources::Pair& pair = sources_->pairs[p];
      if (!pair.opens) continue;
      attempts_.emplace_back(p, pair.lateness, sources_->is_connected,
                             streams.stream("steering/attempts/" + std::to_string(p)));
      links_[*pair.opens].take_part(attempts_.back(),
                                    pair.closes ? &links_[*pair.closes] : nullptr);
    }
  }

  LinkScript* script_of(NodeId from, NodeId to) {
    for (std::size_t l = 0; l < links_.size(); ++l) {
      if (sources_->links[l].from == from && sources_->links[l].to == to) return &links_[l];
    }
    return nullptr;
  }

  [[nodiscard]] std::size_t steps_before(SimInstant t) const {
    const auto later = std::partition_point(run_.steps.begin(), run_.steps.end(),
                                            [t](const Step& step) { return step.sent < t; });
    return static_cast<std::size_t>(later - run_.steps.begin());
  }

  [[nodiscard]] bool counts(SimInstant t) const {
    const std::size_t episode = run_.episodes->at(t);
    return t >= run_.episodes->slot_begin(episode) &&
           episodes_[episode].troubles.likelihood_ratio.has_value();
  }

  // A ratio that overflows belongs to a history that is too rare to matter.
  [[nodiscard]] double inverse(SimInstant t, double ratio) const {
    return counts(t) && std::isfinite(ratio) ? 1 / ratio : 0;
  }

  // The likelihood ratio of all proposals but the joint failures, each times its chance.
  [[nodiscard]] double outside_joint_failures(SimInstant t) const {
    if (!counts(t)) return 0;
    const std::size_t episode = run_.episodes->at(t), steps = steps_before(t);
    const bool has_steps =
        steps > 0 && run_.steps[steps - 1].sent >= run_.episodes->window_begin(episode);
    const Step so_far = has_steps ? run_.steps[steps - 1] : Step{};
    const std::array<double, kLinkForcings> ratios{1, so_far.one_link, so_far.all_links,
                                                   so_far.failed_checks};
    double links = 0;
    for (std::size_t w = 0; w < kLinkForcings; ++w)
      links += forcing_chances_[w] > 0 ? forcing_chances_[w] * ratios[w] : 0;
    return chance_of_no_joint_failure_ * *episodes_[episode].troubles.likelihood_ratio * links;
  }

  FaultSources* sources_;
  BeatGrid beats_;
  TroubleScript troubles_;
  JointFailureProposal joint_proposal_;
  double chance_of_no_joint_failure_;
  std::array<double, kLinkForcings> forcing_chances_{};
  std::vector<Episode> episodes_;
  LinkScript::Run run_;
  std::deque<LinkScript> links_;
  std::deque<AttemptScript> attempts_;
  // How far the joint failure has been weighed.
  std::size_t weighed_episode_ = SIZE_MAX, weighed_steps_ = 0;
  double ratio_of_joint_failures_ = 0;
};

// Adds a false alarm to its pair: its weight, and the part of it that lies in slots.
void add_suspicion(const SteeredRun& run, const Episodes& episodes, const qos::Mistake& alarm,
                   Suspicion& of_pair) {
  const double slots_s = episodes.slot.seconds() * static_cast<double>(episodes.count);
  of_pair.monthly += run.weight_at(alarm.start) * units::kSecondsPerMonth / slots_s;
  const std::size_t episode = episodes.at(alarm.start);
  const SimInstant from = std::max(alarm.start, episodes.slot_begin(episode));
  const SimInstant to = std::min(alarm.end, episodes.end(episode) - nanoseconds(1));
  if (from < to) of_pair.share_of_time += run.weight_at(to) * (to - from).seconds() / slots_s;
}

std::vector<Suspicion> suspicions_of(const SteeredRun& run, const Episodes& episodes,
                                     const FaultSources& sources,
                                     const std::vector<qos::Mistake>& alarms) {
  std::vector<Suspicion> out(sources.pairs.size());
  for (const qos::Mistake& alarm : alarms) {
    const auto pair = std::find_if(sources.pairs.begin(), sources.pairs.end(),
                                   [&](const auto& one) { return one.monitor == alarm.monitor; });
    add_suspicion(run, episodes, alarm,
                  out[static_cast<std::size_t>(pair - sources.pairs.begin())]);
  }
  return out;
}

}  // namespace

WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            FaultSources& sources, const Episodes& episodes,
                            std::uint32_t replication, const std::vector<double>& urgency) {
  SteeredRun run(sources, episodes, sources.beats_in(replication),
                 {world.scenario().seed, replication});
  const qos::Tally tally =
      sim::run_steered(world, settings, {replication, sources.sender, sources.sender + 1}, &run);
  run.settle();
  const double months =
      episodes.slot.seconds() * static_cast<double>(episodes.count) / units::kSecondsPerMonth;
  WeightedAlarms out;
  out.monthly.resize(tally.rows.size());
  out.heard.resize(tally.rows.size());
  out.suspicions.resize(tally.pair_rows);
  out.pair_rows = tally.pair_rows;
  const auto pairs_of = [&](std::size_t row) {
    return row < tally.pair_rows ? static_cast<double>(sources.pairs.size()) : 1;
  };
  const auto add = [&](std::size_t row, const qos::Mistake& alarm, double weight) {
    const double monthly = weight / (months * pairs_of(row));
    out.monthly[row][static_cast<std::size_t>(alarm.cause)] += monthly;
    if (monthly > 0 && row < urgency.size())
      run.add_variance(alarm.start, monthly * monthly * urgency[row]);
  };
  std::vector<std::pair<qos::Mistake, std::size_t>> of_joint_failures;  // with their rows
  const bool several = sim::has_several_monitors(world.scenario().push);
  for (const auto& [setting, state, row] : sim::rows_of(settings, several)) {
    // In whole runs of a pair. Rounding drops the moments before a first heartbeat.
    const double unheard = static_cast<double>(tally.rows[row].batches.front().unknown_ns) /
                           static_cast<double>(episodes.whole_run().ns);
    out.heard[row] = 1 - std::round(unheard) / pairs_of(row);
    const std::vector<qos::Mistake> alarms = tally.first_mistakes.of(row);
    out.alarms += alarms.size();
    if (row < tally.pair_rows && sources.pairs.size() > 1)
      out.suspicions[row] = suspicions_of(run, episodes, sources, alarms);
    for (const qos::Mistake& alarm : alarms) {
      if (state == State::majority || state == State::all)
        of_joint_failures.emplace_back(alarm, row);
      else
        add(row, alarm, run.weight_at(alarm.start));
    }
  }
  std::sort(of_joint_failures.begin(), of_joint_failures.end());
  for (const auto& [alarm, row] : of_joint_failures)
    add(row, alarm, run.weight_with_joint_failures_at(alarm.start));
  return out;
}

}  // namespace flatline::rare
