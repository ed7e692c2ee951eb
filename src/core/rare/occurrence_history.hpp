#pragma once
// The occurrences of one fault during one episode, in the equilibrium of an endless run.
//
// An episode has no time to settle, so the history begins in equilibrium. Its first moment lies in
// an occurrence with the chance rate * mean length, and otherwise in a gap. That occurrence or gap
// has a size-biased length, and the moment lies anywhere in it. From a given occurrence, ordinary
// gaps and lengths follow in both directions of time.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "rare/recurrence.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

/// Stands in for a rate of 0 per second where a likelihood ratio divides by the rate.
inline constexpr double kLeastRate = 1e-30;

struct Occurrence {
  SimInstant start{};
  Duration length{};

  [[nodiscard]] SimInstant end() const { return start + length; }
};

/// The time that an episode's faults are drawn for.
struct Span {
  SimInstant from{}, to{};
  Duration day_offset{};  ///< Added to an instant, it gives the time of day. All faults share it.
};

class OccurrenceHistory {
 public:
  /// REQUIRES: `recurrence` outlives this.
  OccurrenceHistory(const Recurrence& recurrence, const random::Stream& draws)
      : recurrence_(&recurrence), draws_(draws) {}

  /// Draws what a random span of an endless run holds.
  void draw_unforced(const Span& span);
  /// Draws the neighbours of a given occurrence (a Palm sample). REQUIRES: it begins before the
  /// span ends.
  void draw_around(const Span& span, const Occurrence& given);
  /// Begins a further occurrence, and draws the later ones anew. Returns false if the fault
  /// cannot begin then. REQUIRES: the recurrence has a hazard, and the start lies in the span.
  [[nodiscard]] bool insert(const Occurrence& more);
  /// Lets `more` be the next occurrence after the one that begins at `last`, and draws the later
  /// ones anew.
  void follow(SimInstant last, const Occurrence& more);

  /// In the order of time. Each touches the span, or is the given one.
  [[nodiscard]] const std::vector<Occurrence>& occurrences() const { return occurrences_; }
  /// How many occurrences begin per second at this instant, if nothing is known of the others.
  [[nodiscard]] double rate_at(SimInstant t) const {
    return std::max(kLeastRate, recurrence_->rate_at(t + span_.day_offset));
  }
  /// The rate at which this occurrence could begin, given all that came before it. REQUIRES: the
  /// recurrence has a hazard, and the start lies in the span.
  [[nodiscard]] double hazard_of(std::size_t occurrence) const;

 private:
  void draw_busy_times(SimInstant known_at, double chance_of_busy);
  [[nodiscard]] double share_of_highest(SimInstant t) const;
  std::optional<SimInstant> next_by_rate(SimInstant from, int direction);
  void add_from(std::optional<SimInstant> start);
  std::optional<SimInstant> draw_next_start();
  void add_later() { add_from(draw_next_start()); }
  void add_earlier();

  const Recurrence* recurrence_;
  SequentialDraws draws_;
  Span span_;
  std::vector<Occurrence> occurrences_;
  SimInstant idle_since_{};  // with a schedule: the end of the occurrence before the first
  bool begins_busy_ = false;
  std::vector<SimInstant> switches_;  // between calm and busy times
};

}  // namespace flatline::rare
