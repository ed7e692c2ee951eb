#include "rare/steered_run.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <numeric>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// The chance that an episode forces a second trouble beside the first.
constexpr double kSecond = 0.1;

// Troubles and links are steered independently. The weight of a false alarm is the unforced
// probability of its history, divided by the probability under the mixture of all proposals (the
// balance heuristic of Veach and Guibas, 1995).
class SteeredRun final : public world::Steering {
 public:
  SteeredRun(const FaultSources& sources, const Episodes& episodes, Proposals& proposals,
             const random::StreamFactory& streams)
      : sources_(&sources), proposals_(&proposals) {
    run_.episodes = &episodes;
    const double forcing_sum = proposals.forcing[0] + proposals.forcing[1] + proposals.forcing[2];
    for (std::size_t w = 0; w < forcing_chances_.size(); ++w)
      forcing_chances_[w] = proposals.forcing[w] / forcing_sum;
    run_.may_force_all_links = forcing_chances_[2] > 0;
    for (const FaultSources::RecurringFault& trouble : sources.troubles) {
      const std::span<const double> tails = tails_of(trouble);
      troubles_.emplace_back(trouble.recurring, *trouble.forced, tails, episodes,
                             streams.stream("steering/" + trouble.stream));
      weights_.push_back(trouble.share * std::accumulate(tails.begin(), tails.end(), 0.0));
      all_weights_ += weights_.back();
    }
    SequentialDraws draws(streams.stream("steering"));
    for (std::size_t e = 0; e < episodes.count; ++e) {
      run_.forcing.push_back(static_cast<LinkForcing>(draws.pick(forcing_chances_)));
      add_troubles(draws);
    }
    for (const FaultSources::Link& link : sources.links) {
      links_.emplace_back(*link.forced, run_,
                          link.bursts ? &troubles_[*link.bursts].intervals() : nullptr,
                          streams.stream("steering/link/" + std::to_string(links_.size())));
    }
    for (std::size_t l = 0; l < links_.size(); ++l) {
      const FaultSources::Link& back = sources.links[l];
      if (back.acknowledges) links_[l].acknowledge(*script_of(back.to, back.from));
    }
  }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring&) override {
    for (std::size_t t = 0; t < troubles_.size(); ++t) {
      if (sources_->troubles[t].stream == stream) return troubles_[t].intervals();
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
    }
  }

  // The weight of a false alarm that begins at `t`. Messages that were sent later do not affect it.
  [[nodiscard]] double weight_at(SimInstant t) const {
    const std::size_t episode = run_.episodes->at(t);
    if (t < run_.episodes->slot_begin(episode)) return 0;
    const auto later = std::partition_point(run_.steps.begin(), run_.steps.end(),
                                            [t](const Step& step) { return step.sent < t; });
    const bool has_steps =
        later != run_.steps.begin() && (later - 1)->sent >= run_.episodes->window_begin(episode);
    const Step so_far = has_steps ? *(later - 1) : Step{};
    const double links = forcing_chances_[0] + forcing_chances_[1] * so_far.one_link +
                         forcing_chances_[2] * so_far.all_links;
    return 1 / (likelihood_ratios_[episode] * links);
  }

  void add_variance(SimInstant t, double variance) {
    const std::size_t episode = run_.episodes->at(t);
    proposals_->troubles.add_variance(chosen_[episode], variance);
    proposals_->forcing.add_variance(static_cast<std::size_t>(run_.forcing[episode]), variance);
  }

 private:
  struct Forced {
    std::size_t trouble = 0, tail = 0;
  };

  LinkScript* script_of(NodeId from, NodeId to) {
    for (std::size_t l = 0; l < links_.size(); ++l) {
      if (sources_->links[l].from == from && sources_->links[l].to == to) return &links_[l];
    }
    return nullptr;
  }

  [[nodiscard]] std::span<const double> tails_of(
      const FaultSources::RecurringFault& trouble) const {
    return proposals_->troubles.of(trouble.forced->first_proposal, trouble.forced->lengths.size());
  }

  Forced pick_forced(SequentialDraws& draws) const {
    const std::size_t t = draws.pick(weights_, all_weights_);
    return {t,
            draws.pick(tails_of(sources_->troubles[t]), weights_[t] / sources_->troubles[t].share)};
  }

  // Adds an episode to every trouble, and stores the likelihood ratio of the result.
  void add_troubles(SequentialDraws& draws) {
    const double any = all_weights_ / (all_weights_ + proposals_->troubles[Proposals::kNoTrouble]);
    std::optional<Forced> first, second;
    if (draws.uniform() < any) first = pick_forced(draws);
    if (first && draws.uniform() < kSecond) second = pick_forced(draws);
    double one = 0, two = 0;
    for (std::size_t t = 0; t < troubles_.size(); ++t) {
      std::optional<std::size_t> tail;
      if (second && second->trouble == t) tail = second->tail;
      if (first && first->trouble == t) tail = first->tail;
      const double likelihood_ratio = troubles_[t].add_episode(tail);
      if (weights_[t] == 0) continue;
      const double own = sources_->troubles[t].share * likelihood_ratio / all_weights_;
      // A trouble that is picked twice is forced once.
      two += own * (2 * one + weights_[t] / all_weights_);
      one += own;
    }
    likelihood_ratios_.push_back(1 - any + any * ((1 - kSecond) * one + kSecond * two));
    chosen_.push_back(first
                          ? sources_->troubles[first->trouble].forced->first_proposal + first->tail
                          : Proposals::kNoTrouble);
  }

  const FaultSources* sources_;
  Proposals* proposals_;
  std::array<double, 3> forcing_chances_{};  // by LinkForcing
  std::vector<double> weights_;              // by trouble
  double all_weights_ = 0;
  std::vector<std::size_t> chosen_;  // by episode: the proposal for its troubles
  LinkScript::Run run_;
  std::vector<TroubleScript> troubles_;
  std::deque<LinkScript> links_;
  std::vector<double> likelihood_ratios_;  // by episode: of its troubles
};

}  // namespace

WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            const FaultSources& sources, const Episodes& episodes,
                            std::uint32_t replication, Proposals& proposals,
                            const std::vector<double>& urgency) {
  SteeredRun run(sources, episodes, proposals, {world.scenario().seed, replication});
  const qos::Tally tally =
      sim::run_steered(world, settings, {replication, sources.sender, sources.sender + 1}, &run);
  run.settle();
  const double months =
      episodes.slot.seconds() * static_cast<double>(episodes.count) / units::kSecondsPerMonth;
  WeightedAlarms out;
  out.monthly.resize(tally.rows.size());
  out.pair_rows = tally.pair_rows;
  for (std::size_t row = 0; row < tally.rows.size(); ++row) {
    const double pairs = row < tally.pair_rows ? static_cast<double>(sources.monitors) : 1;
    // In whole runs of a pair. Rounding drops the moments before a first heartbeat.
    const double unheard = static_cast<double>(tally.rows[row].batches.front().unknown_ns) /
                           static_cast<double>(episodes.whole_run().ns);
    out.heard.push_back(1 - std::round(unheard) / pairs);
    for (const qos::Mistake& alarm : tally.first_mistakes.of(row)) {
      const double monthly = run.weight_at(alarm.start) / (months * pairs);
      out.monthly[row][static_cast<std::size_t>(alarm.cause)] += monthly;
      if (monthly > 0 && row < urgency.size())
        run.add_variance(alarm.start, monthly * monthly * urgency[row]);
      ++out.alarms;
    }
  }
  return out;
}

}  // namespace flatline::rare
