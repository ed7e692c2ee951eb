#pragma once
// Troubles in a row. Short troubles make a long silence if each begins about when the one before
// ends. A chain forces that: after a first occurrence it begins further ones, of any trouble.
//
// A further occurrence replaces what would have happened, from its start on. So its likelihood
// ratio is its forced density divided by its hazard. A trouble that flaps can also come back after
// one of its own short gaps.

#include <cstddef>
#include <span>
#include <vector>

#include "rare/fault_sources.hpp"
#include "rare/trouble_history.hpp"

namespace flatline::rare {

class TroubleChain {
 public:
  /// REQUIRES: the arguments outlive this.
  TroubleChain(const FaultSources& sources, const Episodes& episodes, const BeatGrid& beats);

  /// Whether any trouble can continue a chain.
  [[nodiscard]] bool is_possible() const { return all_shares_ > 0 || has_flapping_; }
  /// Whether an occurrence that reaches into the window can be part of a chain.
  [[nodiscard]] bool takes(std::size_t trouble, const Occurrence& occurrence) const;
  /// Draws the length of an occurrence in a chain, which is seldom one of the rarest.
  [[nodiscard]] Duration length_of(std::size_t trouble, SequentialDraws& draws) const;
  /// The likelihood ratio of that draw.
  [[nodiscard]] double ratio_of_length(std::size_t trouble, Duration length) const;

  /// Continues a chain that begins with `first`, an occurrence of `trouble`. Returns false if the
  /// chain came to something impossible, so that the episode does not count.
  [[nodiscard]] bool extend(std::span<TroubleHistory> histories, std::size_t trouble,
                            Occurrence first, std::size_t episode, SequentialDraws& draws) const;

  /// An occurrence that can be part of a chain.
  struct Member {
    std::size_t trouble = 0, number = 0;  ///< The number is its place in its trouble's history.
    double as_first = 0;                  ///< Its likelihood ratio as the first of a chain.
  };
  /// The likelihood ratio of the histories, summed over all chains of these members.
  [[nodiscard]] double likelihood_ratio(std::span<const TroubleHistory> histories,
                                        std::vector<Member> members) const;

 private:
  struct Part {
    double share_of_short_gaps = 0;  // 0 if it does not flap
    bool is_frequent = false;
    std::vector<double> tail_chances;
  };
  [[nodiscard]] double chance_to_flap(std::size_t trouble) const;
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
  std::vector<Part> parts_;     // by trouble
  std::vector<double> shares_;  // by trouble: its weight as the next one; 0 if it cannot follow
  double all_shares_ = 0;
  bool has_flapping_ = false;
};

}  // namespace flatline::rare
