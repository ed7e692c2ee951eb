#pragma once
// What happens to the messages of one link in the windows of a steered run.
//
// A hidden state decides: the link behaves as ever, loses everything, or delays everything into one
// of the tails of its law. The state changes at random from message to message. A forward filter
// over that state gives the chance of the messages so far, whichever states made them.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/world/link.hpp"
#include "flatline/world/steering.hpp"
#include "rare/episodes.hpp"
#include "rare/sequential_draws.hpp"
#include "rare/tails.hpp"

namespace flatline::rare {

/// How the links of an episode are steered: not at all, mostly one of them, or all of them.
enum class LinkForcing : std::uint8_t { none, one_link, all_links };

/// One transmission: how many times as likely it was in quiet and in stormy weather as by itself.
struct Step {
  SimInstant sent{};
  double one_link = 1, all_links = 1;
};

/// A link, and the delays that are forced.
struct ForcedLink {
  /// `links`: how many the watched node has. `rarest`: false alarms a month that do not matter.
  ForcedLink(const world::LinkLaw& law, std::size_t links, Duration interval,
             const Episodes& episodes, double rarest);

  double loss = 0, loss_in_burst = 0;
  /// Bursts with exponential sojourns that nothing else shares. Within a window their state is not
  /// drawn: each loss has its chance given the losses before, so a forced run of losses stands for
  /// all bursts that could cause it.
  struct Chain {
    double share_bad = 0;
    double forgets_per_s = 0;
  };
  std::optional<Chain> chain;
  Tails delays;
  Duration interval{};
  double links = 1;
  double start_for_one_link = 0, start_for_all_links = 0;  ///< The chance that a forced run begins.
  bool shares_bursts = false;
};

class LinkScript final : public world::LinkSteering {
 public:
  /// What all links of a run share.
  struct Run {
    const Episodes* episodes = nullptr;
    std::vector<LinkForcing> forcing;  ///< By episode.
    bool may_force_all_links = false;
    std::vector<Step> steps;  ///< Of all links.
  };

  /// `bursts` may be null. REQUIRES: `link` and `run` outlive this.
  LinkScript(const ForcedLink& link, Run& run, const std::vector<world::Interval>* bursts,
             const random::Stream& draws);

  [[nodiscard]] SimInstant next_window(SimInstant t) const override;
  std::optional<world::Transmission> transmit(SimInstant sent, SimInstant at,
                                              bool in_burst) override;
  [[nodiscard]] std::shared_ptr<const std::vector<SimInstant>> burst_changes() const override {
    return changes_;
  }

  static constexpr std::size_t kMostTails = 14;

 private:
  // The hidden states: as ever, losing, losing a few, and one for each tail of the delays. A few
  // losses begin a burst, and many silences begin in the middle of one.
  static constexpr std::size_t kUnforced = 0, kLosing = 1, kLosingFew = 2, kLate = 3;
  // The chance of each state, given the transmissions so far. It is 0 from state `used` on.
  struct Belief {
    std::array<double, kLate + kMostTails> of{1};
    std::size_t used = 1;
  };
  // What decides how the state changes before a transmission.
  struct Moment {
    double loss = 0;
    // The least chance that a forced run begins: after a trouble of all links, or of this one.
    double start_of_all = 0, start_of_own = 0;
  };
  // The chances of the next state. `late` is shared out among the first `reach` tails.
  struct Next {
    double unforced = 1, losing = 0, few = 0, late = 0, same = 0;
    std::size_t reach = 0;
  };

  void begin(std::size_t episode);
  double loss_at(SimInstant sent, bool in_burst);
  Moment moment_at(SimInstant sent, bool in_burst);
  void learn(double loss, bool is_lost);
  [[nodiscard]] Next next_from(std::size_t state, LinkForcing forcing, const Moment& moment) const;
  void change_state(const Next& next);
  double filter(Belief& belief, LinkForcing forcing, const Moment& moment,
                const world::Transmission& seen) const;

  const ForcedLink* link_;
  Run* run_;
  SequentialDraws draws_;
  std::shared_ptr<const std::vector<SimInstant>> changes_;
  std::size_t episode_ = SIZE_MAX;
  SimInstant last_{};
  bool was_in_burst_ = false, was_lost_ = false;
  double troubles_seen_ = 0;    // in this window
  double chance_of_burst_ = 0;  // with a chain: given the transmissions so far
  std::size_t state_ = kUnforced;
  Belief one_link_, all_links_;
};

}  // namespace flatline::rare
