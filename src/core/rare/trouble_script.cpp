#include "rare/trouble_script.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace flatline::rare {
namespace {

// The chance that the first occurrence of a chain has a length like the others.
constexpr double kBeginsAsChain = 0.65;

}  // namespace

TroubleScript::TroubleScript(const FaultSources& sources, const Episodes& episodes,
                             const BeatGrid& beats, const random::StreamFactory& streams)
    : sources_(&sources),
      episodes_(&episodes),
      beats_(&beats),
      chain_(sources, episodes, beats),
      draws_(streams.stream("steering/troubles")),
      intervals_(sources.troubles.size()) {
  for (std::size_t t = 0; t < sources.troubles.size(); ++t) {
    const FaultSources::RecurringFault& trouble = sources.troubles[t];
    histories_.emplace_back(trouble.forced->law, streams.stream("steering/" + trouble.stream));
    const std::span<const double> tails = tails_of(t);
    weights_.push_back(trouble.share * std::accumulate(tails.begin(), tails.end(), 0.0));
    all_weights_ += weights_.back();
  }
  const Proposals& proposals = sources.proposals;
  chance_of_any_ = all_weights_ / (all_weights_ + proposals.troubles[Proposals::kNoTrouble]);
  for (std::size_t shape = 0; shape < kShapes; ++shape)
    shape_chances_[shape] = proposals.shapes.chance_of(shape);
  if (!chain_.is_possible()) {
    shape_chances_[index_of(Shape::single)] +=
        std::exchange(shape_chances_[index_of(Shape::chain)], 0);
  }
}

std::span<const double> TroubleScript::tails_of(std::size_t trouble) const {
  const ForcedTrouble& forced = *sources_->troubles[trouble].forced;
  return sources_->proposals.troubles.of(forced.first_proposal, forced.lengths.size());
}

TroubleScript::Forced TroubleScript::pick(std::size_t trouble) {
  return {trouble,
          draws_.pick(tails_of(trouble), weights_[trouble] / sources_->troubles[trouble].share)};
}

Duration TroubleScript::length_of(const Forced& forced) {
  const Tails& lengths = sources_->troubles[forced.trouble].forced->lengths;
  return lengths.draw(lengths[forced.tail], draws_).time;
}

// Each episode has a time of day of its own.
void TroubleScript::begin_episode() {
  ++episode_;
  span_ = {episodes_->past_begin(episode_), episodes_->end(episode_),
           draws_.within(kLongestTime / 4)};
  is_drawn_.assign(histories_.size(), false);
}

Occurrence TroubleScript::force(std::size_t trouble, Duration length, Placement placement) {
  const Occurrence occurrence{forced_start(placement, length, scene(), draws_), length};
  histories_[trouble].draw_around(span_, occurrence);
  is_drawn_[trouble] = true;
  return occurrence;
}

void TroubleScript::draw_others() {
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    if (!is_drawn_[t] && weights_[t] > 0) histories_[t].draw_unforced(span_);
  }
}

TroubleScript::Steered TroubleScript::add_episode() {
  begin_episode();
  Steered out;
  if (!draws_.hits(chance_of_any_)) {
    draw_others();
  } else {
    const Forced first = pick(draws_.pick(weights_, all_weights_));
    const ForcedTrouble& forced = *sources_->troubles[first.trouble].forced;
    out.proposal = forced.first_proposal + first.tail;
    out.shape = static_cast<Shape>(draws_.pick(shape_chances_));
    const Duration length = out.shape == Shape::chain && draws_.hits(kBeginsAsChain)
                                ? std::max(nanoseconds(1), chain_.length_of(first.trouble, draws_))
                                : length_of(first);
    const Occurrence occurrence =
        force(first.trouble, length, out.shape == Shape::past ? Placement::past : forced.placement);
    if (out.shape == Shape::pair) {
      const Forced second = pick(draws_.pick(weights_, all_weights_));
      const Placement placement = sources_->troubles[second.trouble].forced->placement;
      if (second.trouble != first.trouble) force(second.trouble, length_of(second), placement);
    }
    draw_others();
    if (out.shape == Shape::chain &&
        !chain_.extend(histories_, first.trouble, occurrence, episode_, draws_))
      return out;
  }
  keep_intervals();
  out.likelihood_ratio = likelihood_ratio();
  return out;
}

TroubleScript::Steered TroubleScript::add_joint_failure(const JointFailurePlan& plan) {
  begin_episode();
  for (const std::size_t trouble : plan.troubles) {
    const Forced forced = pick(trouble);
    const Placement placement = sources_->troubles[trouble].forced->placement;
    const Duration length = length_of(forced);
    if (placement == Placement::window_begin) {
      force(trouble, length, placement);
      continue;
    }
    histories_[trouble].draw_around(
        span_, {start_for_joint_failure(plan.at, length, *episodes_, draws_), length});
    is_drawn_[trouble] = true;
  }
  draw_others();
  keep_intervals();
  return {likelihood_ratio(), Proposals::kNoTrouble, {}};
}

std::vector<PairFault> TroubleScript::pair_faults() const {
  std::vector<PairFault> out;
  for (std::size_t p = 0; p < sources_->pairs.size(); ++p) {
    for (const std::size_t t : sources_->pairs[p].troubles) {
      for (const Occurrence& one : histories_[t].occurrences()) {
        if (one.end() + episodes_->lead < episodes_->window_begin(episode_)) continue;
        out.push_back({p, one, sources_->troubles[t].forced->placement, ratio_of(t, one)});
      }
    }
  }
  return out;
}

// The likelihood ratio of a forced occurrence is this, times the density of its start, divided by
// the sum of the weights of all troubles that could have been picked.
double TroubleScript::ratio_of(std::size_t trouble, const Occurrence& occurrence) const {
  const FaultSources::RecurringFault& source = sources_->troubles[trouble];
  return source.share *
         source.forced->lengths.likelihood_ratio(occurrence.length, tails_of(trouble)) /
         histories_[trouble].rate_at(occurrence.start);
}

double TroubleScript::likelihood_ratio() const {
  if (all_weights_ == 0) return 1;
  std::array<double, kShapes> of_shape{};
  double &single = of_shape[index_of(Shape::single)], &past = of_shape[index_of(Shape::past)];
  std::vector<TroubleChain::Member> members;
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    const Placement placement = sources_->troubles[t].forced->placement;
    const std::vector<Occurrence>& occurrences = histories_[t].occurrences();
    double own = 0;
    for (std::size_t i = 0; i < occurrences.size(); ++i) {
      const Occurrence& one = occurrences[i];
      const double ratio = ratio_of(t, one) / all_weights_;
      past += ratio * density_of(one, Placement::past, scene());
      if (one.end() < episodes_->window_begin(episode_)) continue;
      const double density = density_of(one, placement, scene());
      own += ratio * density;
      if (!chain_.takes(t, one)) continue;
      const double as_in_chain = weights_[t] / all_weights_ *
                                 chain_.ratio_of_length(t, one.length) /
                                 histories_[t].rate_at(one.start);
      members.push_back(
          {t, i, (kBeginsAsChain * as_in_chain + (1 - kBeginsAsChain) * ratio) * density});
    }
    // A trouble that is picked twice is forced once.
    of_shape[index_of(Shape::pair)] += own * (2 * single + weights_[t] / all_weights_);
    single += own;
  }
  if (members.size() > 1 && chain_.is_possible())
    of_shape[index_of(Shape::chain)] = chain_.likelihood_ratio(histories_, std::move(members));
  return 1 - chance_of_any_ +
         chance_of_any_ *
             std::inner_product(of_shape.begin(), of_shape.end(), shape_chances_.begin(), 0.0);
}

// Keeps the part of each occurrence that lies within the episode.
void TroubleScript::keep_intervals() {
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    const world::OnWake on_wake = sources_->troubles[t].forced->law.process.on_wake;
    for (const Occurrence& one : histories_[t].occurrences()) {
      const SimInstant from = std::max(one.start, span_.from), to = std::min(one.end(), span_.to);
      if (from < to) intervals_[t].push_back({from, to, on_wake, intervals_[t].size(), {}});
    }
  }
}

}  // namespace flatline::rare
