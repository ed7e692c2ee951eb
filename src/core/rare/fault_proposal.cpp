// Draws the faults of each episode of importance sampling: none forced, or one, a pair or a chain.
// The likelihood ratio sums over all ways to force the same history; the header has the formula.
#include "rare/fault_proposal.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "rare/timetable.hpp"

namespace flatline::rare {
namespace {

// The chance that the first occurrence of a chain has a length like the others. Most tails of a
// fault are far longer than a chain of short occurrences needs.
constexpr double kBeginsAsChain = 0.65;

}  // namespace

FaultProposal::FaultProposal(const FaultSources& sources, const Episodes& episodes,
                             const BeatGrid& beats, const random::StreamFactory& streams)
    : sources_(&sources),
      episodes_(&episodes),
      beats_(&beats),
      chain_(sources, episodes, beats),
      draws_(streams.stream("steering/troubles")),
      intervals_(sources.faults.size()) {
  for (std::size_t t = 0; t < sources.faults.size(); ++t) {
    const FaultSources::RecurringFault& fault = sources.faults[t];
    histories_.emplace_back(fault.forced->recurrence, streams.stream("steering/" + fault.stream));
    const std::span<const double> tails = tails_of(t);
    weights_.push_back(fault.share * std::accumulate(tails.begin(), tails.end(), 0.0));
    all_weights_ += weights_.back();
  }
  std::vector<Duration> periods;
  periods.reserve(sources.timetable.size());
  for (const std::size_t t : sources.timetable)
    periods.push_back(sources.faults[t].forced->recurrence.process.repeat.every);
  if (!periods.empty()) period_ = common_period(periods).value();
  const Proposals& proposals = sources.proposals;
  chance_of_any_ = all_weights_ / (all_weights_ + proposals.faults[Proposals::kNoFault]);
  for (std::size_t shape = 0; shape < kShapes; ++shape)
    shape_chances_[shape] = proposals.shapes.chance_of(shape);
  if (!chain_.is_possible()) {
    shape_chances_[index_of(Shape::single)] +=
        std::exchange(shape_chances_[index_of(Shape::chain)], 0);
  }
}

std::span<const double> FaultProposal::tails_of(std::size_t fault) const {
  const ForcedFault& forced = *sources_->faults[fault].forced;
  return sources_->proposals.faults.of(forced.first_proposal, forced.lengths.size());
}

FaultProposal::Forced FaultProposal::pick(std::size_t fault) {
  return {fault, draws_.pick(tails_of(fault), weights_[fault] / sources_->faults[fault].share)};
}

Duration FaultProposal::length_of(const Forced& forced) {
  const Tails& lengths = sources_->faults[forced.fault].forced->lengths;
  return lengths.draw(lengths[forced.tail], draws_).time;
}

// Each episode has a time of day of its own.
void FaultProposal::begin_episode() {
  ++episode_;
  span_ = {episodes_->past_begin(episode_), episodes_->end(episode_),
           draws_.within(kLongestTime / 4)};
  is_drawn_.assign(histories_.size(), false);
  timetable_zero_.reset();
  for (std::size_t t = 0; episodes_->warm_up.ns > 0 && t < histories_.size(); ++t) {
    if (weights_[t] > 0) add_renewal(t);
  }
}

// A late occurrence is moved earlier, so that its gap ends within the renewal even if TCP waits as
// long again. Its place in a long window does not matter. The rare longer ones are cut short.
void FaultProposal::add_renewal(std::size_t fault) {
  const Span span{episodes_->renewal_begin(episode_), span_.from - episodes_->interval * 2};
  const world::OnWake on_wake = sources_->faults[fault].forced->recurrence.process.on_wake;
  histories_[fault].draw_unforced({span.from, span_.from});
  std::vector<world::Interval>& kept = intervals_[fault];
  SimInstant free = span.from + nanoseconds(1);
  for (const Occurrence& one : histories_[fault].occurrences()) {
    const Duration length = std::min(one.length, span.to - span.from);
    const SimInstant from = std::max(free, std::min(one.start, span.to - length * 2));
    const SimInstant to = std::min(from + length, span.to);
    if (one.start < span.from || from >= to) continue;
    kept.push_back({from, to, on_wake, kept.size(), {}});
    free = to + nanoseconds(1);
  }
}

Occurrence FaultProposal::force(std::size_t fault, Duration length, Placement placement) {
  const Occurrence occurrence{forced_start(placement, length, context(), draws_), length};
  histories_[fault].draw_around(span_, occurrence);
  is_drawn_[fault] = true;
  if (sources_->is_in_timetable(fault)) {
    const world::Process& process = sources_->faults[fault].forced->recurrence.process;
    const Duration every = process.repeat.every;
    const auto number = draws_.below(static_cast<std::size_t>(period_.ns / every.ns));
    timetable_zero_ = occurrence.start - Duration{process.at.value().ns % every.ns} -
                      every * static_cast<std::int64_t>(number);
  }
  return occurrence;
}

// Each fault of the timetable goes on from its last start before the episode.
void FaultProposal::follow_timetable() {
  const SimInstant zero = timetable_zero_ ? *timetable_zero_ : span_.from - draws_.within(period_);
  for (const std::size_t t : sources_->timetable) {
    if (is_drawn_[t] || weights_[t] == 0) continue;
    const ForcedFault& forced = *sources_->faults[t].forced;
    const world::Process& process = forced.recurrence.process;
    const std::int64_t every = process.repeat.every.ns;
    const std::int64_t since = (span_.from - zero).ns % every - process.at.value().ns % every;
    histories_[t].draw_around(span_, {span_.from - Duration{(since + 2 * every) % every},
                                      forced.lengths.draw(draws_).time});
    is_drawn_[t] = true;
  }
}

void FaultProposal::draw_others() {
  if (!sources_->timetable.empty()) follow_timetable();
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    if (!is_drawn_[t] && weights_[t] > 0) histories_[t].draw_unforced(span_);
  }
}

FaultProposal::Steered FaultProposal::add_episode() {
  begin_episode();
  Steered out;
  if (!draws_.hits(chance_of_any_)) {
    draw_others();
  } else {
    const Forced first = pick(draws_.pick(weights_, all_weights_));
    const ForcedFault& forced = *sources_->faults[first.fault].forced;
    out.proposal = forced.first_proposal + first.tail;
    out.shape = static_cast<Shape>(draws_.pick(shape_chances_));
    const Duration length = out.shape == Shape::chain && draws_.hits(kBeginsAsChain)
                                ? std::max(nanoseconds(1), chain_.length_of(first.fault, draws_))
                                : length_of(first);
    const Occurrence occurrence =
        force(first.fault, length, out.shape == Shape::past ? Placement::past : forced.placement);
    if (out.shape == Shape::pair) {
      const Forced second = pick(draws_.pick(weights_, all_weights_));
      const Placement placement = sources_->faults[second.fault].forced->placement;
      const bool is_fixed = timetable_zero_ && sources_->is_in_timetable(second.fault);
      if (second.fault != first.fault && !is_fixed)
        force(second.fault, length_of(second), placement);
    }
    draw_others();
    if (out.shape == Shape::chain &&
        !chain_.extend(histories_, first.fault, occurrence, episode_, draws_))
      return out;
  }
  keep_intervals();
  out.likelihood_ratio = likelihood_ratio();
  return out;
}

FaultProposal::Steered FaultProposal::add_joint_failure(const JointFailurePlan& plan) {
  begin_episode();
  for (const std::size_t fault : plan.faults) {
    const Forced forced = pick(fault);
    const Placement placement = sources_->faults[fault].forced->placement;
    const Duration length = length_of(forced);
    if (placement == Placement::window_begin) {
      force(fault, length, placement);
      continue;
    }
    histories_[fault].draw_around(
        span_, {start_for_joint_failure(plan.at, length, *episodes_, draws_), length});
    is_drawn_[fault] = true;
  }
  draw_others();
  keep_intervals();
  return {likelihood_ratio(), Proposals::kNoFault, {}};
}

std::vector<PairFault> FaultProposal::pair_faults() const {
  std::vector<PairFault> out;
  for (std::size_t p = 0; p < sources_->pairs.size(); ++p) {
    for (const std::size_t t : sources_->pairs[p].faults) {
      for (const Occurrence& one : histories_[t].occurrences()) {
        if (one.end() + episodes_->lead < episodes_->window_begin(episode_)) continue;
        out.push_back({p, one, sources_->faults[t].forced->placement, ratio_of(t, one)});
      }
    }
  }
  return out;
}

// Returns a factor of a forced occurrence's likelihood ratio. The caller multiplies by the density
// of its start, and divides by the sum of the weights of all faults that could have been picked.
double FaultProposal::ratio_of(std::size_t fault, const Occurrence& occurrence) const {
  const FaultSources::RecurringFault& source = sources_->faults[fault];
  return source.share *
         source.forced->lengths.likelihood_ratio(occurrence.length, tails_of(fault)) /
         histories_[fault].rate_at(occurrence.start);
}

double FaultProposal::likelihood_ratio() const {
  if (all_weights_ == 0) return 1;
  std::array<double, kShapes> of_shape{};
  double &single = of_shape[index_of(Shape::single)], &past = of_shape[index_of(Shape::past)];
  // A fault that is picked twice is forced once.
  const auto add_fault = [&](double own, double weight) {
    of_shape[index_of(Shape::pair)] += own * (2 * single + weight / all_weights_);
    single += own;
  };
  double of_timetable = 0, weight_of_timetable = 0;
  std::vector<FaultChain::Member> members;
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    const Placement placement = sources_->faults[t].forced->placement;
    const std::vector<Occurrence>& occurrences = histories_[t].occurrences();
    double own = 0;
    for (std::size_t i = 0; i < occurrences.size(); ++i) {
      const Occurrence& one = occurrences[i];
      const double ratio = ratio_of(t, one) / all_weights_;
      past += ratio * density_of(one, Placement::past, context());
      if (one.end() < episodes_->window_begin(episode_)) continue;
      const double density = density_of(one, placement, context());
      own += ratio * density;
      if (!chain_.takes(t, one)) continue;
      const double as_in_chain = weights_[t] / all_weights_ *
                                 chain_.ratio_of_length(t, one.length) /
                                 histories_[t].rate_at(one.start);
      members.push_back(
          {t, i, (kBeginsAsChain * as_in_chain + (1 - kBeginsAsChain) * ratio) * density});
    }
    if (sources_->is_in_timetable(t)) {
      of_timetable += own;
      weight_of_timetable += weights_[t];
    } else {
      add_fault(own, weights_[t]);
    }
  }
  add_fault(of_timetable, weight_of_timetable);
  if (members.size() > 1 && chain_.is_possible())
    of_shape[index_of(Shape::chain)] = chain_.likelihood_ratio(histories_, std::move(members));
  return 1 - chance_of_any_ +
         chance_of_any_ *
             std::inner_product(of_shape.begin(), of_shape.end(), shape_chances_.begin(), 0.0);
}

// Keeps the part of each occurrence that lies within the episode.
void FaultProposal::keep_intervals() {
  for (std::size_t t = 0; t < histories_.size(); ++t) {
    const world::OnWake on_wake = sources_->faults[t].forced->recurrence.process.on_wake;
    for (const Occurrence& one : histories_[t].occurrences()) {
      const SimInstant from = std::max(one.start, span_.from), to = std::min(one.end(), span_.to);
      if (from < to) intervals_[t].push_back({from, to, on_wake, intervals_[t].size(), {}});
    }
  }
}

}  // namespace flatline::rare
