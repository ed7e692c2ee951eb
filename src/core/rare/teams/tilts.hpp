#pragma once
// Forces the false alarms of a team that come from loss, delay and the protocol's own chance.
//
// Time is cut into slots of one pace. A trial picks a member and a tilt. For a random number of
// slots, the tilt makes that member's messages fail more often, or makes gossip avoid the member.
// The trial then goes on unforced for a random number of slots. Where one silent connection is
// enough for a false alarm, a trial picks a pair of members.
//
// Many trials could have led to the same false alarm: with any member, tilt and first slot. Let F
// be the sum, over all of them, of the probability to be picked and to last until the alarm, times
// the likelihood ratio of all messages so far. An alarm then counts 1 / (F x slot) a second, which
// is the balance heuristic of Veach and Guibas (1995). Both numbers of slots are geometric, so one
// pass through the messages gives F:
//
//   at a message:  T[member, tilt] *= its forced probability / its usual probability
//   at a new slot: A = A x P(goes on) + sum of T x P(ends);  T = T x (1 - P(ends)) + P(picked)
//   F = A + sum of T

#include <cstdint>
#include <optional>
#include <vector>

#include "rare/teams/down_members.hpp"

namespace flatline::rare {

struct Tilt {
  /// The messages that it forces: those of exchanges that the member's timers begin, those that the
  /// member sends, and those that it receives.
  bool of_initiator = false, of_sender = false, of_receiver = false;
  double failing = 0;  ///< The probability that such a message is lost or late.
  double slots = 1;    ///< The mean length.
  /// Gossip chooses a partner across the border of the member's circle with this relative weight.
  double crossing = 1;
  bool has_companion = false;  ///< The circle also holds the next member.
  std::size_t late = 0;        ///< An index into late_after(); beyond it, only loss is forced.
};

/// Whether Tilts covers the ways in which such links make false alarms.
bool can_tilt(const TeamWorld& team, const TeamLinks& links, Duration patience);

class Tilts {
 public:
  /// REQUIRES: can_tilt(), `calm` has no faults, and the references outlive this.
  Tilts(const TeamWorld& team, const TeamLinks& links, const OpenEndedWorld& calm,
        Duration patience);

  /// No false alarm can come about without a fault.
  [[nodiscard]] bool empty() const { return tilts_.empty(); }
  /// The yields also have the alarms of row 0 of the tally, with which those of a team begin.
  /// `down` may be null.
  [[nodiscard]] TrialYields run(std::uint32_t number, std::size_t trials,
                                const DownMembers* down) const;

 private:
  class Script;
  class Filter;

  // A member, by its place. With a peer, a tilt forces only the messages between the two.
  struct Target {
    std::size_t member = 0;
    std::optional<std::size_t> peer = {};

    auto operator<=>(const Target&) const = default;
  };

  void add_targets(const std::vector<double>& shares_of_members);
  // The target whose tilts force what `member` exchanges with `other`, if there is one.
  [[nodiscard]] std::optional<std::size_t> target_of(std::size_t member, std::size_t other) const;

  const TeamWorld& team_;
  const TeamLinks& links_;
  const OpenEndedWorld& calm_;
  double patience_slots_, reach_slots_;
  double goes_on_;  // the probability that an unforced slot is followed by another
  std::size_t fan_out_ = 0;
  std::vector<Tilt> tilts_;
  std::vector<Target> targets_;        // in ascending order; empty if they are the members
  std::vector<double> picked_;         // by target; it adds up to 1
  std::vector<std::size_t> place_of_;  // by NodeId
};

}  // namespace flatline::rare
