#pragma once
// Faults in a row. Short faults make a long silence if each begins about when the one before
// ends. A chain forces that: after a first occurrence it begins further ones, of any fault.
//
// A further occurrence replaces what would have happened, from its start on. So its likelihood
// ratio is its forced density divided by its hazard. A fault that flaps can also come back after
// one of its own short gaps.
//
// The ratio of a history sums over all chains through its occurrences. With G_j the ratio of the
// chains that go on after occurrence j, and k the chance to go on:
//
//   F_i = t(length_i) * sum over earlier j of G_j * density(i | j) / hazard_i
//   G_i = ratio of i as the first + k * F_i        R = (1 - k) * sum of F_i

#include <cstddef>
#include <span>
#include <vector>

#include "rare/fault_sources.hpp"
#include "rare/occurrence_history.hpp"

namespace flatline::rare {

class FaultChain {
 public:
  /// REQUIRES: the arguments outlive this.
  FaultChain(const FaultSources& sources, const Episodes& episodes, const BeatGrid& beats);

  /// Whether any fault can continue a chain.
  [[nodiscard]] bool is_possible() const { return all_shares_ > 0 || has_flapping_; }
  /// Whether an occurrence that reaches into the window can be part of a chain.
  [[nodiscard]] bool takes(std::size_t fault, const Occurrence& occurrence) const;
  /// Draws the length of an occurrence in a chain, which is seldom one of the rarest.
  [[nodiscard]] Duration length_of(std::size_t fault, SequentialDraws& draws) const;
  /// The likelihood ratio of that draw.
  [[nodiscard]] double ratio_of_length(std::size_t fault, Duration length) const;

  /// Continues a chain that begins with `first`, an occurrence of `fault`. Returns false if the
  /// chain came to something impossible, so that the episode does not count.
  [[nodiscard]] bool extend(std::span<OccurrenceHistory> histories, std::size_t fault,
                            Occurrence first, std::size_t episode, SequentialDraws& draws) const;

  /// An occurrence that can be part of a chain.
  struct Member {
    std::size_t fault = 0, number = 0;  ///< The number is its place in its fault's history.
    double as_first = 0;                ///< Its likelihood ratio as the first of a chain.
  };
  /// The likelihood ratio of the histories, summed over all chains of these members.
  [[nodiscard]] double likelihood_ratio(std::span<const OccurrenceHistory> histories,
                                        std::vector<Member> members) const;

 private:
  struct Part {
    double share_of_short_gaps = 0;  // 0 if it does not flap
    bool is_frequent = false;
    std::vector<double> tail_chances;
  };
  [[nodiscard]] double chance_to_flap(std::size_t fault) const;
  [[nodiscard]] double chance_of(std::size_t next, std::size_t last) const;
  [[nodiscard]] std::vector<SimInstant> aims_after(const Occurrence& last) const;
  [[nodiscard]] SimInstant start_after(const Occurrence& last, bool is_same, Duration length,
                                       SequentialDraws& draws) const;
  [[nodiscard]] double density_after(const Occurrence& last, bool is_same,
                                     const Occurrence& next) const;

  const FaultSources* sources_;
  const Episodes* episodes_;
  const BeatGrid* beats_;
  Duration short_gap_;
  std::vector<Part> parts_;     // by fault
  std::vector<double> shares_;  // by fault: its weight as the next one; 0 if it cannot follow
  double all_shares_ = 0;
  bool has_flapping_ = false;
};

}  // namespace flatline::rare
