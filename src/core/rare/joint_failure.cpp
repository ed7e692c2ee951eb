// Forces several monitors to lose a node at the same instant, so that a majority errs. The
// likelihood ratio averages over a grid of such instants; the header has the formula.
#include "rare/joint_failure.hpp"

#include <algorithm>

namespace flatline::rare {
namespace {

// By variant: the chance that a pair is struck, which suits a majority or all. Then the chance that
// a run of failed attempts strikes it without a fault.
constexpr std::array<double, kLooseVariants> kStruck{0.58, 0.58, 0.94, 0.94};
constexpr std::array<double, kLooseVariants> kRunAlone{0.05, 0.95, 0.05, 0.95};
// The exact variants serve both a majority and all, so their chance lies between the two above.
constexpr double kStruckExactly = 0.8;
// A burst of loss may let heartbeats through, so a fault often needs a run beside it. Where it does
// not, this share of the struck pairs is forced more than needed.
constexpr double kRunBeside = 0.35;
// The last pair to fall silent does so at the joint failure, and the others earlier. Any pair may
// be the last, so each takes either part about equally often.
constexpr double kBeginsAtJointFailure = 0.55;

// A fault that begins at the joint failure does so up to this much before it.
Duration nearness(const Episodes& episodes) {
  return std::max(episodes.interval,
                  episodes.window() / std::int64_t{JointFailureProposal::kInstants});
}

}  // namespace

SimInstant start_for_joint_failure(SimInstant at, Duration length, const Episodes& episodes,
                                   SequentialDraws& draws) {
  return at - draws.within(draws.hits(kBeginsAtJointFailure) ? nearness(episodes) : length);
}

JointFailureProposal::JointFailureProposal(const FaultSources& sources, const Episodes& episodes,
                                           std::span<const double> weights)
    : sources_(&sources), episodes_(&episodes), weights_(weights) {
  for (std::size_t i = 0; i < kInstants; ++i)
    instants_[i] = static_cast<double>((instant(i, 0) - episodes.window_begin(0)).ns);
  for (const FaultSources::Pair& source : sources.pairs) {
    Pair& pair = pairs_.emplace_back();
    for (const std::size_t fault : source.faults) pair.weight += weights[fault];
    pair.can_fail = source.lateness != nullptr && source.lateness->share > 0;
    pair.spread = nearness(episodes) * 2;
    for (const std::optional<std::size_t>& place : {source.request_link, source.reply_link}) {
      if (!place) continue;
      const ForcedLink& link = *sources.links[*place].forced;
      pair.can_fail = pair.can_fail || link.loss > 0 || link.loss_in_burst > 0;
      if (link.chain)
        pair.spread = std::max(pair.spread, std::min(episodes.lead, time_of(2 * link.burst_s)));
    }
  }
}

SimInstant JointFailureProposal::instant(std::size_t number, std::size_t episode) const {
  return episodes_->window_begin(episode) + episodes_->window() / std::int64_t{2 * kInstants} *
                                                static_cast<std::int64_t>(2 * number + 1);
}

double JointFailureProposal::chance_of_run_alone(const Pair& pair, std::size_t variant) {
  if (pair.weight == 0) return 1;
  return pair.can_fail ? kRunAlone[variant] : 0;
}

JointFailurePlan JointFailureProposal::plan(std::size_t variant, std::size_t episode,
                                            SequentialDraws& draws) const {
  JointFailurePlan out{instant(draws.below(kInstants), episode), {}, {}};
  out.runs.from.assign(pairs_.size(), SimInstant::never());
  if (variant >= kLooseVariants) {
    out.runs.length = variant - kLooseVariants + 1;
    for (SimInstant& from : out.runs.from) from = draws.hits(kStruckExactly) ? out.at : from;
    return out;
  }
  for (std::size_t p = 0; p < pairs_.size(); ++p) {
    const Pair& pair = pairs_[p];
    if (!draws.hits(kStruck[variant])) continue;
    const bool is_alone = draws.hits(chance_of_run_alone(pair, variant));
    if (is_alone || draws.hits(kRunBeside))
      out.runs.from[p] =
          draws.hits(kBeginsAtJointFailure) ? out.at : out.at - draws.within(pair.spread);
    if (is_alone) continue;
    const std::vector<std::size_t>& faults = sources_->pairs[p].faults;
    std::vector<double> chances;
    chances.reserve(faults.size());
    for (const std::size_t fault : faults) chances.push_back(weights_[fault]);
    out.faults.push_back(faults[draws.pick(chances, pair.weight)]);
  }
  return out;
}

void JointFailureProposal::weigh(std::size_t episode, std::span<const PairFault> faults) {
  window_begin_ = episodes_->window_begin(episode);
  for (Pair& pair : pairs_) {
    pair.of_faults = pair.in_run = pair.ended = {};
    pair.not_begun.fill(1);
    pair.passed = {};
    pair.of_exact_run.fill(pair.not_begun);
  }
  const Duration near = nearness(*episodes_);
  for (const auto& [place, occurrence, placement, ratio] : faults) {
    Pair& pair = pairs_[place];
    for (std::size_t i = 0; i < kInstants; ++i) {
      const Duration before = instant(i, episode) - occurrence.start;
      double density = 0;
      if (placement == Placement::window_begin) {
        density = density_at_begin(occurrence, episodes_->window_begin(episode));
      } else if (before.ns >= 0) {
        density =
            (before < near ? kBeginsAtJointFailure / near.seconds() : 0) +
            (before < occurrence.length ? (1 - kBeginsAtJointFailure) / occurrence.length.seconds()
                                        : 0);
      }
      pair.of_faults[i] += density * ratio / pair.weight;
    }
  }
}

void JointFailureProposal::add(std::size_t of_pair, const AttemptStep& step) {
  Pair& pair = pairs_[of_pair];
  const double per_ns = (1 - kBeginsAtJointFailure) / static_cast<double>(pair.spread.ns);
  const auto sent = static_cast<double>((step.sent - window_begin_).ns);
  const double goes_on = step.goes_on, ratio = step.ratio;
  for (std::size_t i = 0; i < kInstants; ++i) {
    pair.ended[i] += pair.in_run[i] * (1 - goes_on);
    pair.in_run[i] *= goes_on * ratio;
  }
  if (step.begins)
    std::copy_backward(pair.passed.begin(), pair.passed.end() - 1, pair.passed.end());
  // Only the runs of instants close ahead can begin now.
  for (std::size_t i = pair.passed[0]; i < kInstants && step.begins; ++i) {
    const double left = instants_[i] - sent;
    const double later = left > 0 ? kBeginsAtJointFailure + left * per_ns : 0;
    if (later >= 1) break;
    if (left <= 0) pair.passed[0] = i + 1;
    pair.in_run[i] += std::max(0.0, pair.not_begun[i] - later) * ratio;
    pair.not_begun[i] = std::min(pair.not_begun[i], later);
  }
  for (std::size_t exact = 0; exact < kExactVariants; ++exact) {
    for (std::size_t i = pair.passed[exact + 1]; i < pair.passed[0]; ++i)
      pair.of_exact_run[exact][i] *= ratio;
  }
}

double JointFailureProposal::likelihood_ratio() const {
  double sum = 0;
  for (std::size_t variant = 0; variant < kJointVariants; ++variant) {
    ByInstant product;
    product.fill(sources_->proposals.joint_failures.chance_of(variant) / kInstants);
    for (const Pair& pair : pairs_) {
      if (variant >= kLooseVariants) {
        const ByInstant& run = pair.of_exact_run[variant - kLooseVariants];
        for (std::size_t i = 0; i < kInstants; ++i)
          product[i] *= 1 - kStruckExactly + kStruckExactly * run[i];
        continue;
      }
      const double alone = chance_of_run_alone(pair, variant);
      for (std::size_t i = 0; i < kInstants; ++i) {
        const double run = pair.not_begun[i] + pair.in_run[i] + pair.ended[i];
        const double struck =
            alone * run + (1 - alone) * pair.of_faults[i] * (1 - kRunBeside + kRunBeside * run);
        product[i] *= 1 - kStruck[variant] + kStruck[variant] * struck;
      }
    }
    for (const double ratio : product) sum += ratio;
  }
  return sum;
}

}  // namespace flatline::rare
