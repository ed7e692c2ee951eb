#pragma once
// A majority of monitors errs if each of them loses the node at the same time, for a reason of its
// own. A meeting forces that: it picks an instant, and strikes many pairs at once. Each of these
// gets one of its own troubles, a run of failed attempts, or both.
//
// The instant is one of a grid over the window. The likelihood ratio is a sum over that grid.

#include <array>
#include <cstddef>
#include <span>
#include <vector>

#include "rare/fault_sources.hpp"

namespace flatline::rare {

/// What a meeting forces in one episode.
struct MeetingPlan {
  SimInstant at{};
  std::vector<std::size_t> troubles;
  std::vector<SimInstant> runs;  ///< By pair: when its run of failed attempts begins, or never.
};

/// An occurrence of a trouble of one pair.
struct MeetingTrouble {
  std::size_t pair = 0;
  Occurrence occurrence;
  Placement placement = Placement::window;
  double ratio = 0;  ///< As TroubleScript::ratio_of() gives it.
};

/// Draws the start of an occurrence that takes part in a meeting at `at`.
SimInstant start_for_meeting(SimInstant at, Duration length, const Episodes& episodes,
                             SequentialDraws& draws);

class Meeting {
 public:
  /// `weights`: by trouble. REQUIRES: the arguments outlive this.
  Meeting(const FaultSources& sources, const Episodes& episodes, std::span<const double> weights);

  /// `way`: below kMeetings.
  [[nodiscard]] MeetingPlan plan(std::size_t way, std::size_t episode,
                                 SequentialDraws& draws) const;

  /// Begins to weigh an episode.
  void weigh(std::size_t episode, std::span<const MeetingTrouble> troubles);
  /// Takes in the next transmission of the episode.
  void add(SimInstant sent, const AttemptStep& step);
  /// The probability of the troubles and the transmissions so far under all ways to force a
  /// meeting, each times its chance, divided by their unforced probability.
  [[nodiscard]] double likelihood_ratio() const;

  static constexpr std::size_t kInstants = 48;

 private:
  using ByInstant = std::array<double, kInstants>;
  struct Pair {
    double weight = 0;  // of its troubles
    bool can_fail = false;
    Duration spread{};  // how long before the meeting its run may begin
    // Likelihood ratios: of its troubles, and of its attempts by the state of the forced run.
    ByInstant of_troubles{}, not_begun{}, in_run{}, ended{};
  };
  [[nodiscard]] SimInstant instant(std::size_t number, std::size_t episode) const;
  [[nodiscard]] static double chance_of_run_alone(const Pair& pair, std::size_t way);

  const FaultSources* sources_;
  const Episodes* episodes_;
  std::span<const double> weights_;
  std::vector<Pair> pairs_;
  std::array<SimInstant, kInstants> instants_{};  // of the episode that is weighed
};

}  // namespace flatline::rare
