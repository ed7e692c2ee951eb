#pragma once
// Injects faults and loss bursts into one short simulation of a cluster whose members watch each
// other (a "team"). Only those that the script lists occur.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "rare/teams/team_links.hpp"
#include "world/message_steering.hpp"

namespace flatline::rare {

/// A false alarm of a trial, and what it adds to the false alarms of the whole team in a second.
struct WeightedAlarm {
  std::size_t row = 0;
  qos::Cause cause{};
  double weight = 0;
};
/// The false alarms of one run. Where the warm-up is costly, a run holds several trials in a row.
struct TrialYields {
  std::vector<std::vector<WeightedAlarm>> trials;
  double work = 0;
};

class TeamScript : public world::MessageSteering {
 public:
  /// REQUIRES: `links` outlives this.
  TeamScript(const TeamLinks& links, SequentialDraws draws) : links_(links), draws_(draws) {}

  /// REQUIRES: the intervals of a stream come in the order of their start.
  void add_fault(const std::string& stream, const world::Interval& interval);
  /// It also strikes all links that share their bursts with this one.
  void add_burst(NodeId from, NodeId to, const world::Interval& interval);

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& fault) override;
  world::LinkSteering* link(NodeId from, NodeId to) override;
  [[nodiscard]] bool steers_messages() const override;
  std::optional<world::Transmission> transmit(NodeId from, NodeId to, SimInstant at) override;
  NodeId partner(NodeId /*from*/, NodeId to, SimInstant /*at*/) override { return to; }

 protected:
  /// The probability that this message is lost, given what its link has done before.
  double loss_of(NodeId from, NodeId to, SimInstant at);
  /// Tells the link what became of the message of the last loss_of().
  void note_fate(bool is_lost);

  const TeamLinks& links() const { return links_; }
  SequentialDraws& draws() { return draws_; }

 private:
  class Way final : public world::LinkSteering {
   public:
    Way(TeamScript& script, NodeId from, NodeId to) : script_(script), from_(from), to_(to) {}
    [[nodiscard]] SimInstant next_window(SimInstant t) const override { return t; }
    std::optional<world::Transmission> transmit(SimInstant, SimInstant at, bool) override {
      return script_.transmit(from_, to_, at);
    }
    [[nodiscard]] std::shared_ptr<const std::vector<SimInstant>> burst_changes() const override {
      return nullptr;
    }

   private:
    TeamScript& script_;
    NodeId from_, to_;
  };
  struct Burst {
    NodeId from{}, to{};
    world::Interval when;
  };
  // A link with brief contacts: the probability of a burst at its last message, given all fates.
  struct Contact {
    SimInstant at = SimInstant::before_all();
    double in_burst = 0;
    const world::GilbertElliott* bursts = nullptr;
  };

  const TeamLinks& links_;
  SequentialDraws draws_;
  std::map<std::string, std::vector<world::Interval>> faults_;
  std::vector<Burst> bursts_;
  std::deque<Way> ways_;
  std::map<std::pair<NodeId, NodeId>, Contact> contacts_;
  Contact* last_contact_ = nullptr;
};

}  // namespace flatline::rare
