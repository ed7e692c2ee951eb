#pragma once
// The intervals of all recurring faults in a steered run. In some episodes they come unforced. In
// the others one occurrence is forced, often a very long one, or several that meet.
//
// With a the chance to force any, and c_s the chance of each Shape:
//
//   R = 1 - a + a * sum over s of c_s * R_s
//
// Let w_f be the chance to pick fault f, and S_f its ratio (forced_fault.hpp) times w_f. For
// `single` and `past`, R_s is the sum of the S_f. A `pair` picks twice, which gives the sum of S_f
// * S_g over all ordered f != g, plus that of w_f * S_f. fault_chain.hpp has R_s for a `chain`.
//
// One occurrence of a timetable decides when all its faults strike. So in a `pair` they count as
// one fault, whose w and S are the sums of theirs.

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "rare/fault_chain.hpp"
#include "rare/fault_sources.hpp"
#include "rare/joint_failure.hpp"

namespace flatline::rare {

class FaultProposal {
 public:
  /// REQUIRES: the arguments outlive this, and the weights of the proposals do not change.
  FaultProposal(const FaultSources& sources, const Episodes& episodes, const BeatGrid& beats,
                const random::StreamFactory& streams);

  /// What the faults of an episode were steered by.
  struct Steered {
    /// The probability of the faults under all proposals of add_episode(), divided by their
    /// unforced probability. Empty if the episode does not count.
    std::optional<double> likelihood_ratio;
    std::size_t proposal = Proposals::kNoFault;
    std::optional<Shape> shape;
  };
  /// Adds the next episode, steered by one of the proposals.
  Steered add_episode();
  /// Adds the next episode, with the faults that `plan` forces.
  Steered add_joint_failure(const JointFailurePlan& plan);
  /// What a joint failure needs to weigh the episode that was added last.
  [[nodiscard]] std::vector<PairFault> pair_faults() const;

  [[nodiscard]] const std::vector<world::Interval>& intervals(std::size_t fault) const {
    return intervals_[fault];
  }
  /// By fault: the sum of the weights of its proposals.
  [[nodiscard]] const std::vector<double>& weights() const { return weights_; }

 private:
  struct Forced {
    std::size_t fault = 0, tail = 0;
  };
  [[nodiscard]] std::span<const double> tails_of(std::size_t fault) const;
  [[nodiscard]] EpisodeContext context() const { return {*episodes_, episode_, *beats_}; }
  Forced pick(std::size_t fault);
  Duration length_of(const Forced& forced);
  void begin_episode();
  void add_renewal(std::size_t fault);
  Occurrence force(std::size_t fault, Duration length, Placement placement);
  void follow_timetable();
  void draw_others();
  [[nodiscard]] double ratio_of(std::size_t fault, const Occurrence& occurrence) const;
  [[nodiscard]] double likelihood_ratio() const;
  void keep_intervals();

  const FaultSources* sources_;
  const Episodes* episodes_;
  const BeatGrid* beats_;
  FaultChain chain_;
  SequentialDraws draws_;
  std::vector<double> weights_;  // by fault
  double all_weights_ = 0, chance_of_any_ = 0;
  Duration period_{};  // of the timetable
  std::array<double, kShapes> shape_chances_{};
  std::size_t episode_ = SIZE_MAX;
  Span span_;
  std::vector<OccurrenceHistory> histories_;  // by fault, of the episode
  std::vector<bool> is_drawn_;
  std::optional<SimInstant> timetable_zero_;  // An occurrence that was forced has fixed it.
  std::vector<std::vector<world::Interval>> intervals_;
};

}  // namespace flatline::rare
