// Chooses the tails from which a forced fault takes its length, and places the fault in an episode.
// density_of() must be the exact density of forced_start(), or the estimated rates are biased.
#include "rare/forced_fault.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// The chances that a forced occurrence begins in the window, ends in it, or overlaps it anywhere.
// Most false alarms follow a start. The other places serve those during or after a long fault.
constexpr std::array kPlaces{0.65, 0.1, 0.25};
// The chance that an occurrence of no length is aimed at a heartbeat instead. It falls to 0 at the
// length of an interval. The rest is not aimed, because jitter can move the heartbeats.
constexpr double kAimed = 0.8;

// Each tail is this much rarer than the one before, so for any timeout some tail exceeds it in half
// of its draws. Above the length of the lead the steps are larger, because length matters less
// there.
constexpr double kStep = 2, kStepBeyondLead = 8;
// Whether a fault is going on at one instant hardly depends on its rarest lengths. So such a fault
// gets few tails, and less weight than the 1 of other faults.
constexpr double kRarestAtBegin = 0.1, kWeightAtBegin = 0.4;

double chance_to_aim(Duration length, const EpisodeContext& context) {
  if (!context.beats.aims(length)) return 0;
  return kAimed * (1 - length.seconds() / context.episodes.interval.seconds());
}

std::int64_t beats_in_window(const Episodes& episodes) {
  return episodes.window().ns / episodes.interval.ns;
}

// The density of an occurrence that covers a random heartbeat of the window.
double aimed_density(const Occurrence& occurrence, const EpisodeContext& context) {
  const SimInstant begin = context.episodes.window_begin(context.episode);
  const std::int64_t beats = beats_in_window(context.episodes);
  double sum = 0;
  for (std::size_t sender = 0; sender < context.beats.senders(); ++sender) {
    const SimInstant beat = context.beats.next(sender, std::max(begin, occurrence.start));
    if (beat < begin + context.episodes.interval * beats)
      sum += context.beats.density_at(beat, occurrence.start, occurrence.length);
  }
  return sum / static_cast<double>(context.beats.senders()) / static_cast<double>(beats);
}

}  // namespace

ForcedFault::ForcedFault(const world::Process& process, Placement where, const Episodes& episodes,
                         double rarest, ProposalWeights& weights)
    : recurrence(process), placement(where), lengths(process.length) {
  const double lead_s = episodes.lead.seconds();
  for (Tails::Tail tail = lengths.above({}); tail.share > 0;) {
    const double step = tail.above > episodes.lead ? kStepBeyondLead : kStep;
    Tails::Tail next = lengths.with_share(tail.share / step);
    // A long fault can make a false alarm again and again, and so can the memory of it.
    const double alarms =
        std::max(1.0, next.above.seconds() /
                          (episodes.is_remembered ? episodes.interval.seconds() : lead_s));
    const bool is_last =
        next.share >= tail.share ||
        tail.share * units::kSecondsPerMonth / recurrence.cycle_s * alarms < rarest ||
        (placement == Placement::window_begin && next.share < kRarestAtBegin);
    // A length that covers a heartbeat of every window anyway need not be forced.
    const double covers = std::min(1.0, next.above.seconds() / episodes.interval.seconds());
    const bool is_usual = next.share * covers * episodes.window().seconds() > recurrence.cycle_s;
    if (is_last || !is_usual) lengths.add(std::move(tail));
    if (is_last) break;
    tail = std::move(next);
  }
  first_proposal =
      weights.add_tails(lengths.size(), placement == Placement::window ? 1 : kWeightAtBegin);
}

SimInstant forced_start(Placement placement, Duration length, const EpisodeContext& context,
                        SequentialDraws& draws) {
  const auto& [episodes, episode, beats] = context;
  const SimInstant begin = episodes.window_begin(episode);
  if (placement == Placement::window_begin) return begin - draws.within(length);
  if (placement == Placement::past)
    return episodes.past_begin(episode) + draws.within(episodes.past) - length;
  if (draws.hits(chance_to_aim(length, context))) {
    const SimInstant first = beats.next(draws.below(beats.senders()), begin);
    const auto number = draws.below(static_cast<std::size_t>(beats_in_window(episodes)));
    return beats.start_at(first + episodes.interval * static_cast<std::int64_t>(number), length,
                          draws);
  }
  const Duration window = episodes.window();
  const std::size_t place = draws.pick(kPlaces);
  if (place == 0) return begin + draws.within(window);
  return begin - length + draws.within(place == 1 ? window : window + length);
}

double density_at_begin(const Occurrence& occurrence, SimInstant window_begin) {
  const bool covers = occurrence.start <= window_begin && occurrence.end() > window_begin;
  return covers ? 1 / occurrence.length.seconds() : 0;
}

double density_of(const Occurrence& occurrence, Placement placement,
                  const EpisodeContext& context) {
  const auto& [episodes, episode, beats] = context;
  const SimInstant begin = episodes.window_begin(episode), end = episodes.end(episode);
  const SimInstant start = occurrence.start, over = occurrence.end();
  if (placement == Placement::window_begin) return density_at_begin(occurrence, begin);
  if (placement == Placement::past)
    return over < begin && over >= episodes.past_begin(episode) ? 1 / episodes.past.seconds() : 0;
  if (over < begin || start >= end) return 0;
  const double window_s = episodes.window().seconds();
  const double anywhere = (start >= begin ? kPlaces[0] / window_s : 0) +
                          (over < end ? kPlaces[1] / window_s : 0) +
                          kPlaces[2] / (window_s + occurrence.length.seconds());
  const double aimed = chance_to_aim(occurrence.length, context);
  return aimed > 0 ? (1 - aimed) * anywhere + aimed * aimed_density(occurrence, context) : anywhere;
}

}  // namespace flatline::rare
