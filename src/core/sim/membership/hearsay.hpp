#pragma once
// Heartbeats that reach those who watch from hand to hand, and not as messages of their own. A pair
// account wants to know when each was sent; here it is told so the moment one arrives.

#include <cstdint>
#include <memory>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/world/link.hpp"
#include "sim/accounting/pair_account.hpp"

namespace flatline::sim {

class Hearsay {
 public:
  using Accounts = std::vector<std::unique_ptr<PairAccount>>;

  explicit Hearsay(std::uint32_t nodes) : beats_(nodes) {}

  /// The node's next heartbeat is there.
  void beat(NodeId node, Incarnation incarnation, SimInstant now);
  /// The number of its newest heartbeat. REQUIRES: there is one.
  [[nodiscard]] SeqNo newest(NodeId node) const {
    const Beats& beats = beats_[node.value];
    return {beats.forgotten + static_cast<std::int64_t>(beats.at.size()) - 1};
  }
  /// The monitor is about to take in this of `subject`. Fills in when it was sent.
  void arrive(PairAccount& account, NodeId subject, detect::Observation& observation,
              SimInstant now) const;

  /// One of the two is about to go down, or the run ends.
  void close(PairAccount& account) const;

  /// A monitor is stalled, and perhaps a message has news of all that it watches.
  static void hold_up(const Accounts& watched, SimInstant now, bool host);
  /// A message between two monitors got lost: each may miss news of all that it watches.
  static void miss(const Accounts& by_one, const Accounts& by_other, SimInstant now,
                   world::Fate why);

 private:
  /// When the heartbeats of a node's newest process were there: the last ones, and how many are
  /// forgotten.
  struct Beats {
    Incarnation incarnation{};
    std::int64_t forgotten = 0;
    std::vector<SimInstant> at;
  };
  std::vector<Beats> beats_;  // by NodeId
};

}  // namespace flatline::sim
