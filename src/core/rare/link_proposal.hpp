#pragma once
// The proposal for the losses and delays of one link in the windows of a steered run.
//
// A hidden Markov chain steers the link. In each state the link is unforced, loses every message,
// or draws every delay from one tail of its distribution. The state may change before each message,
// with the probabilities T of transitions_from(). Many paths of states give the same messages, so a
// forward filter sums over them. After message n, with a_0 = 1 in the unforced state:
//
//   a_n(s) = e_n(s) * sum over r of a_(n-1)(r) * T_n(r, s)        R = sum over s of a_n(s)
//
// e_n(s) is the probability of the message's fate in state s, divided by its unforced probability:
//
//   state       lost        delay in the state's tail    other delay
//   unforced    1           1                            1
//   losing      1 / loss    0                            0
//   late        1           1 / share of the tail        0
//
// Over tcp a lost acknowledgement fails an attempt as a lost message does. So one chain steers
// both: in a run of losses, each attempt loses the one or the other.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/world/link.hpp"
#include "rare/attempt_proposal.hpp"
#include "rare/episodes.hpp"
#include "rare/proposal_weights.hpp"
#include "rare/scattered_losses.hpp"
#include "rare/sequential_draws.hpp"
#include "rare/tails.hpp"
#include "world/steering.hpp"

namespace flatline::rare {

/// The likelihood ratios of one transmission: its probability under each kind of forcing, divided
/// by its unforced probability.
struct LinkStep {
  SimInstant sent{};
  double one_link = 1, all_links = 1, failed_checks = 1, scattered = 1;
};

/// The parameters for forcing one kind of link.
struct ForcedLink {
  /// `links`: the number of links of the watched node. `rarest`: a rate of false alarms per month
  /// that is negligible.
  ForcedLink(const world::LinkLaw& link, std::size_t links, const Episodes& episodes,
             double rarest);

  double loss = 0, loss_in_burst = 0;
  /// Loss bursts with exponential sojourn times that no other link shares. Within a window the
  /// state of this chain is not drawn. Each loss has its conditional probability given the earlier
  /// losses, so one forced run of losses covers all bursts that could cause it.
  struct Chain {
    double share_bad = 0;
    double decay_per_s = 0;  ///< 1 / mean good time + 1 / mean bad time.
  };
  std::optional<Chain> chain;
  Tails delays;
  /// So many tails are not far rarer than a loss. A run of losses that ends with such a delay makes
  /// most false alarms at the foot of a step, just above a whole number of intervals.
  std::size_t near_tails = 0;
  Duration interval{};
  double links = 1;
  double burst_s = 0;  ///< The mean length of a burst; 0 if there is none.
  double start_for_one_link = 0, start_for_all_links = 0;  ///< The chance that a forced run begins.
  bool shares_bursts = false;
  /// Two series of messages share the connection, so that a single loss often leaves a hole.
  bool has_frequent_holes = false;
  bool needs_short_runs = false;
};

class LinkProposal final : public world::LinkSteering {
 public:
  /// What all links of a run share.
  struct Run {
    const Episodes* episodes = nullptr;
    std::vector<LinkForcing> forcing;   ///< By episode.
    std::vector<JointRuns> joint_runs;  ///< By episode.
    bool may_force_all_links = false;
    std::vector<LinkStep> steps;  ///< The transmissions of all links.
  };

  /// `bursts` may be null. REQUIRES: `link` and `run` outlive this.
  LinkProposal(const ForcedLink& link, Run& run, const std::vector<world::Interval>* bursts,
               const random::Stream& draws);

  [[nodiscard]] SimInstant next_window(SimInstant t) const override;
  std::optional<world::Transmission> transmit(SimInstant sent, SimInstant at,
                                              bool in_burst) override;
  [[nodiscard]] std::shared_ptr<const std::vector<SimInstant>> burst_changes() const override {
    return changes_;
  }

  /// From now on this link carries only the acknowledgements of `messages`, whose chain steers it.
  void carry_acks_of(LinkProposal& messages) {
    messages_ = &messages;
    messages.acknowledgements_ = this;
  }

  /// This link carries the heartbeats or requests of a pair, and `replies` (may be null) the
  /// replies. REQUIRES: both outlive this.
  void attach_attempts(AttemptProposal& attempts, LinkProposal* replies);
  /// This link is one direction of a connection of pings. REQUIRES: `losses` outlives this.
  void attach_scattered(ScatteredLosses& losses) { scattered_ = &losses; }

  /// Each tail is a state of the filter. So many reach a probability of 8^-14, or 2e-13.
  static constexpr std::size_t kMostTails = 14;

 private:
  // The hidden states: unforced, a long run of losses, a short run of losses, and one state for
  // each tail of the delays. A short run makes a burst likely, and many silences begin within a
  // burst. Over tcp, a third kind of run leaves the acknowledgements alone: a hole stays open only
  // while the retries themselves are lost.
  static constexpr std::size_t kUnforced = 0, kLosing = 1, kLosingFew = 2, kLosingRetries = 3,
                               kLate = 4;
  // The likelihood ratio of the window's transmissions so far, split by the state. Entries from
  // `used` on stand for 0.
  struct Belief {
    std::array<double, kLate + kMostTails> of{1};
    std::size_t used = 1;
    double sum = 1;

    // Returns by which factor the sum has changed.
    double sum_up();
  };
  // What decides how the state changes before a transmission.
  struct Moment {
    double loss = 0;
    double ack_loss = 0, failure = 0;  // of its acknowledgement, and of one of the two
    // Lower bounds on the chance that a forced run begins: after a fault that strikes all links,
    // and after one that strikes only this link.
    double start_of_all = 0, start_of_own = 0;
    bool is_at_hole = false;
  };
  // The transition probabilities. `late` is split evenly among the first `reach` tails.
  struct Transitions {
    double unforced = 1, losing = 0, few = 0, retries = 0, late = 0, same = 0;
    double near = 0;  // split evenly among ForcedLink::near_tails
    std::size_t reach = 0;
  };

  void begin(std::size_t episode);
  [[nodiscard]] bool is_in_burst(SimInstant t) const;
  [[nodiscard]] double chance_of_burst_at(SimInstant t) const;
  double advance_loss_to(SimInstant sent, bool in_burst);
  [[nodiscard]] double expected_loss(SimInstant t, std::size_t episode) const;
  std::optional<world::Transmission> announce(SimInstant sent, double loss);
  [[nodiscard]] bool is_burst_likely() const;
  double loss_of_acknowledgement(SimInstant t);
  bool draw_loss(const Moment& moment);
  bool draw_ack_loss(SimInstant at);
  bool enters_window(SimInstant sent);
  void draw_and_weigh(SimInstant sent, bool in_burst, world::Transmission& out);
  Moment moment_at(SimInstant sent, bool in_burst);
  void update_burst_chance(double loss, bool is_lost);
  [[nodiscard]] Transitions transitions_from(std::size_t state, LinkForcing forcing,
                                             const Moment& moment) const;
  void change_state(const Transitions& next);
  double filter(Belief& belief, LinkForcing forcing, const Moment& moment,
                const world::Transmission& seen) const;

  const ForcedLink* link_;
  Run* run_;
  LinkProposal *messages_ = nullptr, *acknowledgements_ = nullptr;
  AttemptProposal* attempts_ = nullptr;
  ScatteredLosses* scattered_ = nullptr;
  LinkProposal* replies_ = nullptr;
  bool carries_replies_ = false;
  SequentialDraws draws_;
  std::shared_ptr<const std::vector<SimInstant>> changes_;
  std::size_t episode_ = SIZE_MAX;
  SimInstant end_ = SimInstant::before_all();  // of that episode
  std::size_t last_step_ = 0;                  // its last one in Run::steps
  SimInstant last_{};
  mutable std::size_t changes_passed_ = 0;  // when is_in_burst() was last asked
  bool was_in_burst_ = false;
  unsigned failures_ = 0;  // a bit for each lost message of the window; the last one is lowest
  double faults_seen_ = 0, holes_seen_ = 0;  // in this window
  double chance_of_burst_ = 0;               // with a chain: given the transmissions so far
  std::size_t state_ = kUnforced;
  Belief one_link_, all_links_;
};

}  // namespace flatline::rare
