#pragma once
// In a joint failure, several monitors lose the node at the same time for independent reasons. That
// can make a majority raise a false alarm. This proposal picks an instant of a grid, and strikes
// many pairs at once. Each gets one of its own faults, a run of failed attempts, or both.
//
// Given the variant v and the instant i, the pairs are independent, and each is struck with chance
// s_v. With c_v the chance of the variant, and R_pair the ratio of a pair that is struck:
//
//   R_joint = sum over v of c_v * mean over i of product over pairs of (1 - s_v + s_v * R_pair)

#include <array>
#include <cstddef>
#include <span>
#include <vector>

#include "rare/fault_sources.hpp"

namespace flatline::rare {

/// What a joint failure forces in one episode.
struct JointFailurePlan {
  SimInstant at{};
  std::vector<std::size_t> faults;
  JointRuns runs;
};

/// An occurrence of a fault of one pair.
struct PairFault {
  std::size_t pair = 0;
  Occurrence occurrence;
  Placement placement = Placement::window;
  double ratio = 0;  ///< As FaultProposal::ratio_of() gives it.
};

/// Draws the start of an occurrence that takes part in a joint failure at `at`.
SimInstant start_for_joint_failure(SimInstant at, Duration length, const Episodes& episodes,
                                   SequentialDraws& draws);

class JointFailureProposal {
 public:
  /// `weights`: by fault. REQUIRES: the arguments outlive this.
  JointFailureProposal(const FaultSources& sources, const Episodes& episodes,
                       std::span<const double> weights);

  /// `variant`: below kJointVariants.
  [[nodiscard]] JointFailurePlan plan(std::size_t variant, std::size_t episode,
                                      SequentialDraws& draws) const;

  /// Begins to weigh an episode.
  void weigh(std::size_t episode, std::span<const PairFault> faults);
  /// Takes in the next transmission of a pair in the episode.
  void add(std::size_t of_pair, const AttemptStep& step);
  /// The probability of the faults and the transmissions so far under all variants of a
  /// joint failure, each times its chance, divided by their unforced probability.
  [[nodiscard]] double likelihood_ratio() const;

  /// A finer grid lines the pairs up more exactly, but each transmission updates every instant.
  static constexpr std::size_t kInstants = 48;

 private:
  using ByInstant = std::array<double, kInstants>;
  struct Pair {
    double weight = 0;  // of its faults
    bool can_fail = false;
    Duration spread{};  // how long before the joint failure its run may begin
    // How many instants lie before its last attempt, before the one before that, and so on.
    std::array<std::size_t, kExactVariants + 1> passed{};
    // Likelihood ratios: of its faults, and of its attempts by the state of the forced run.
    ByInstant of_faults{}, not_begun{}, in_run{}, ended{};
    std::array<ByInstant, kExactVariants> of_exact_run{};
  };
  [[nodiscard]] SimInstant instant(std::size_t number, std::size_t episode) const;
  [[nodiscard]] static double chance_of_run_alone(const Pair& pair, std::size_t variant);

  const FaultSources* sources_;
  const Episodes* episodes_;
  std::span<const double> weights_;
  std::vector<Pair> pairs_;
  SimInstant window_begin_{};  // of the episode that is weighed
  ByInstant instants_{};       // in nanoseconds from there
};

}  // namespace flatline::rare
