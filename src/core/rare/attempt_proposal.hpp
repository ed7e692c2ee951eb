#pragma once
// Runs of failed attempts between a node and one of its monitors. An attempt is a heartbeat, or the
// request and the reply of a check. A heartbeat fails if it is lost. A check also fails if its two
// delays add up to more than the wait, and no steering of a single link would find runs of those.
//
// In a forced run, each attempt is drawn on the condition that it fails. A filter with two states
// keeps c, the probability of being in a run. Before each attempt, c becomes
//   c * chance to continue + (1 - c) * chance to begin.
// A transmission then multiplies the likelihood ratio by 1 - c + c * r, and Bayes' rule updates c.
// Here r = P(the attempt fails | this transmission) / P(the attempt fails).

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "flatline/world/link.hpp"
#include "rare/check_losses.hpp"
#include "rare/sequential_draws.hpp"
#include "rare/tails.hpp"
#include "world/steering.hpp"

namespace flatline::rare {

/// The chance that a forced run goes on, if an unforced attempt fails with probability `failure`.
/// Runs that have to strike several pairs `together` are shorter.
double chance_to_continue(double failure, double together = 1);

/// Correlated delays are steered through their uniform draws, not their values. So a uniform
/// distribution stands in for theirs.
random::Sampler steered_delay(const world::LinkLaw& link);

/// The pairs of delays that make a check late. The delays of the request are cut into bands, and
/// each band has a tail of replies. Together they hold all late checks, and a few more.
struct Lateness {
  /// `negligible`: a share of late checks that need not be forced.
  Lateness(const world::LinkLaw& request, const world::LinkLaw& reply, Duration wait,
           double negligible);

  [[nodiscard]] std::size_t band_of(Duration request) const;

  Tails requests, replies;
  std::vector<Tails::Tail> edges;     ///< Band i lies in edges[i], but not in edges[i + 1].
  std::vector<Tails::Tail> too_late;  ///< By band.
  std::vector<double> chances;        ///< By band: of a request in it with too late a reply.
  double share = 0;                   ///< The sum of `chances`; 0 if nothing is forced.
};

/// What a transmission says about a run of failed attempts.
struct AttemptStep {
  SimInstant sent{};
  bool begins = false;  ///< Whether it begins an attempt. Only then can a run begin or end.
  double goes_on = 1;   ///< The chance that a run reaches this attempt from the one before.
  double ratio = 1;     ///< Its probability within a run, divided by its unforced probability.
};

/// The runs of failed attempts that a joint failure forces.
struct JointRuns {
  std::vector<SimInstant> from;  ///< By pair: when its run begins, or never. Empty: none does.
  std::size_t length = 0;        ///< The attempts of each run. 0: each ends at random.
};

class AttemptProposal {
 public:
  /// `lateness` is null for heartbeats. REQUIRES: it outlives this.
  AttemptProposal(std::size_t pair, std::size_t pairs, const Lateness* lateness, bool is_connected,
                  const random::Stream& draws)
      : pair_(pair),
        pairs_(pairs),
        lateness_(lateness),
        is_connected_(is_connected),
        draws_(draws) {}

  [[nodiscard]] std::size_t pair() const { return pair_; }
  /// Each attempt is a check on a connection of its own. REQUIRES: `losses` outlives this.
  void use_check_losses(const CheckLosses& losses) { check_ = &losses; }

  /// How runs begin in an episode: at each attempt with some chance, or once from an instant on.
  struct Forcing {
    double chance = 0;
    SimInstant from = SimInstant::never();
    std::size_t length = 0;  ///< As in JointRuns.
  };
  /// Does nothing if the episode has already begun.
  void begin(std::size_t episode, const Forcing& forcing);

  /// Announces a heartbeat or a request. The arguments are the chances to lose it, and to lose a
  /// reply. Returns its outcome if a run forces it.
  std::optional<world::Transmission> on_request(SimInstant sent, double loss, double loss_of_reply);
  /// Announces a reply, in the same way.
  std::optional<world::Transmission> on_reply(double loss);
  /// Weighs the outcome of the transmission that was just announced. Returns its likelihood ratio
  /// if runs begin at each attempt with this chance.
  double weigh(SimInstant sent, const world::Transmission& outcome, double chance);
  /// What a joint failure needs to weigh the transmissions. Empty with a single pair.
  [[nodiscard]] const std::vector<AttemptStep>& steps() const { return steps_; }

 private:
  enum class Turn : std::uint8_t { other, request, reply };
  [[nodiscard]] double late() const { return lateness_ != nullptr ? lateness_->share : 0; }
  [[nodiscard]] double failure_of_reply(double loss) const;
  world::Transmission failing_request();
  void begin_attempt(SimInstant sent);
  std::optional<world::Transmission> packet_of_check(double loss);
  double weigh_packet(bool is_lost);

  [[nodiscard]] double joint_chance_to_continue() const;

  std::size_t pair_, pairs_;
  std::vector<AttemptStep> steps_;
  const Lateness* lateness_;
  bool is_connected_;
  SequentialDraws draws_;
  std::size_t episode_ = SIZE_MAX;
  Forcing forcing_;
  bool is_in_run_ = false;
  double chance_of_run_ = 0;  // given the transmissions so far
  Turn turn_ = Turn::other;
  bool awaits_reply_ = false, awaits_acknowledgement_ = false;
  std::size_t band_ = 0;  // of the request that awaits its reply
  double loss_ = 0, loss_of_reply_ = 0, failure_ = 0;
  const CheckLosses* check_ = nullptr;
  std::size_t packet_ = CheckLosses::kPassed;  // the next one of the running check
  SimInstant check_begun_{};
};

}  // namespace flatline::rare
