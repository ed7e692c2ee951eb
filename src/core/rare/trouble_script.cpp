#include "rare/trouble_script.hpp"

#include <algorithm>
#include <array>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// The chances that a forced occurrence begins in the window, ends in it, or overlaps it anywhere.
constexpr std::array kPlaces{0.65, 0.1, 0.25};

// Each tail is this much rarer than the one before. Above the length of the lead the steps are
// larger, because length matters less there.
constexpr double kStep = 2, kStepBeyondLead = 8;
// Whether a trouble is going on at one instant hardly depends on its rarest lengths.
constexpr double kRarestAtBegin = 0.1, kWeightAtBegin = 0.4;
// After this many cycles, even a source with regular gaps no longer depends on its start.
constexpr double kCyclesToSettle = 8;

}  // namespace

ForcedTrouble::ForcedTrouble(const world::Recurring& trouble, Placement where,
                             const Episodes& episodes, double rarest, ProposalWeights& weights)
    : placement(where), cycle_s(trouble.cycle_s), lengths(trouble.length) {
  const double lead_s = episodes.lead.seconds();
  for (Tails::Tail tail = lengths.above({}); tail.share > 0;) {
    const double step = tail.above > episodes.lead ? kStepBeyondLead : kStep;
    Tails::Tail next = lengths.with_share(tail.share / step);
    // A long trouble can make a false alarm again and again.
    const double alarms = std::max(1.0, next.above.seconds() / lead_s);
    const bool is_last = next.share >= tail.share ||
                         tail.share * units::kSecondsPerMonth / cycle_s * alarms < rarest ||
                         (placement == Placement::window_begin && next.share < kRarestAtBegin);
    // A length that occurs in every window anyway need not be forced.
    const bool is_usual = next.share * episodes.window().seconds() > cycle_s;
    if (is_last || !is_usual) lengths.add(std::move(tail));
    if (is_last) break;
    tail = std::move(next);
  }
  first_proposal = weights.add(lengths.size(), placement == Placement::window ? 1 : kWeightAtBegin);
}

TroubleScript::TroubleScript(const world::Recurring& trouble, const ForcedTrouble& forced,
                             std::span<const double> weights, const Episodes& episodes,
                             const random::Stream& draws)
    : trouble_(&trouble),
      forced_(&forced),
      weights_(weights),
      episodes_(&episodes),
      draws_(draws),
      natural_(fresh_source()),
      next_natural_(natural_.next()),
      neighbours_(fresh_source()),
      last_neighbour_(neighbours_.next()) {
  if (!next_natural_) return;
  on_wake_ = next_natural_->on_wake;
  // The run meets the trouble at a random moment, long after it first struck.
  const double cycles = kCyclesToSettle * (1 + draws_.uniform());
  const double settled_s = std::min(cycles * trouble.cycle_s, kLongestTime.seconds());
  ahead_ = Duration{next_natural_->start.ns + static_cast<std::int64_t>(settled_s * 1e9)};
}

// The source starts at a random time of day, because its rate may follow a daily cycle.
world::IntervalSource TroubleScript::fresh_source() {
  const random::StreamFactory streams(draws_.bits(), 0);
  return trouble_->source(streams, SimInstant{} - draws_.within(kLongestTime / 4));
}

TroubleScript::Cycle TroubleScript::next_cycle() {
  std::optional<world::Interval> next = last_neighbour_ ? neighbours_.next() : std::nullopt;
  if (!next) {
    // The source has reached kLongestTime, so a new one takes over.
    neighbours_ = fresh_source();
    last_neighbour_ = neighbours_.next();
    next = neighbours_.next();
  }
  Cycle cycle;
  if (next) cycle = {next->start - last_neighbour_->end, next->end - next->start};
  last_neighbour_ = next;
  return cycle;
}

double TroubleScript::add_episode(std::optional<std::size_t> tail) {
  const double likelihood_ratio = tail ? add_forced(*tail) : add_natural();
  ++episode_;
  return likelihood_ratio;
}

double TroubleScript::add_natural() {
  const SimInstant end = episodes_->end(episode_);
  double likelihood_ratio = 0;
  while (next_natural_ && next_natural_->start - ahead_ < end) {
    likelihood_ratio +=
        add(next_natural_->start - ahead_, next_natural_->end - next_natural_->start);
    if (next_natural_->end - ahead_ > end) break;  // The next episode sees it, too.
    next_natural_ = natural_.next();
  }
  return likelihood_ratio;
}

// Forces one occurrence, and draws its neighbours on both sides from the unforced process (a Palm
// sample).
double TroubleScript::add_forced(std::size_t tail) {
  const Duration length = forced_->lengths.draw(tail, draws_).time;
  const SimInstant start = forced_start(length);
  double likelihood_ratio = add(start, length);
  for (SimInstant later = start; later > episodes_->past_begin(episode_);) {
    const Cycle cycle = next_cycle();
    later = later - cycle.gap - cycle.length;
    likelihood_ratio += add(later, cycle.length);
  }
  for (SimInstant earlier = start + length; earlier < episodes_->end(episode_);) {
    const Cycle cycle = next_cycle();
    likelihood_ratio += add(earlier + cycle.gap, cycle.length);
    earlier += cycle.gap + cycle.length;
  }
  return likelihood_ratio;
}

SimInstant TroubleScript::forced_start(Duration length) {
  const SimInstant begin = episodes_->window_begin(episode_);
  const Duration window = episodes_->window();
  if (forced_->placement == Placement::window_begin) return begin - draws_.within(length);
  const std::size_t place = draws_.pick(kPlaces);
  if (place == 0) return begin + draws_.within(window);
  return begin - length + draws_.within(place == 1 ? window : window + length);
}

// Adds the part of an occurrence that lies within the episode. Returns its forced density divided
// by its unforced density.
double TroubleScript::add(SimInstant start, Duration length) {
  const SimInstant begin = episodes_->window_begin(episode_), end = episodes_->end(episode_);
  const SimInstant over = start + length;
  const SimInstant from = std::max(start, episodes_->past_begin(episode_));
  const SimInstant to = std::min(over, end);
  if (from < to) intervals_.push_back({from, to, on_wake_, intervals_.size(), {}});
  if (over < begin || start >= end || length.ns == 0) return 0;
  const double window_s = episodes_->window().seconds();
  double density = start <= begin && over > begin ? 1 / length.seconds() : 0;
  if (forced_->placement == Placement::window) {
    density = (start >= begin ? kPlaces[0] / window_s : 0) +
              (over < end ? kPlaces[1] / window_s : 0) + kPlaces[2] / (window_s + length.seconds());
  }
  return density * forced_->lengths.likelihood_ratio(length, weights_) * forced_->cycle_s;
}

}  // namespace flatline::rare
