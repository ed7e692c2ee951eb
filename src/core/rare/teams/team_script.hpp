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
#include "world/steering.hpp"

namespace flatline::rare {

/// A false alarm of a trial, and what it adds to the false alarms of the whole team in a second.
struct WeightedAlarm {
  std::size_t row = 0;
  qos::Cause cause{};
  double weight = 0;
  bool lasts = false;  ///< The team has split for good.
};
/// The false alarms of one cluster, which may have several trials in a row.
struct TrialYields {
  struct Trial {
    std::vector<WeightedAlarm> alarms;
    std::optional<std::size_t> band = {};  ///< Of its fault, if it has one.
    bool is_alone = false;                 ///< No other fault can explain what happened.
    bool changes_leader = false;
    double most_weight = 1;  ///< Of a false alarm in a time that stands for a longer one.
  };
  std::vector<Trial> trials;
  double work = 0;
};

class TeamScript : public world::Steering {
 public:
  /// Without `links`, the network draws all losses. REQUIRES: they outlive this.
  TeamScript(const TeamLinks* links, SequentialDraws draws) : links_(links), draws_(draws) {}

  void add_fault(const std::string& stream, const world::Interval& interval);
  /// It also strikes all links that share their bursts with this one.
  void add_burst(NodeId from, NodeId to, const world::Interval& interval);

  /// About how many nanoseconds its faults add to a run.
  [[nodiscard]] double work() const { return 500 * strikes_; }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& fault) override;
  world::LinkSteering* link(NodeId from, NodeId to) override;
  [[nodiscard]] bool needs_every_link() const override { return false; }
  [[nodiscard]] bool steers_messages() const override;
  std::optional<world::Transmission> transmit(NodeId from, NodeId to, SimInstant at) override;

 protected:
  /// The probability that this message is lost, given what its link has done before.
  double loss_of(NodeId from, NodeId to, SimInstant at);
  /// Tells the link what became of the message of the last loss_of().
  void note_fate(bool is_lost);

  const TeamLinks& links() const { return *links_; }
  SequentialDraws& draws() { return draws_; }

 private:
  class Way final : public world::LinkSteering {
   public:
    Way(TeamScript& script, NodeId from, NodeId to) : script_(script), from_(from), to_(to) {}
    [[nodiscard]] SimInstant next_window(SimInstant t) const override { return t; }
    std::optional<world::Transmission> transmit(SimInstant, SimInstant at, bool) override {
      if (std::exchange(script_.repeats_loss, false)) return world::Transmission{true};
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
    SimInstant end{};
  };
  // A link with brief contacts: the probability of a burst at its last message, given all fates.
  struct Contact {
    SimInstant at = SimInstant::before_all();
    double in_burst = 0;
    const world::GilbertElliott* bursts = nullptr;
  };

  const TeamLinks* links_;
  SequentialDraws draws_;
  std::map<std::string, std::vector<world::Interval>> faults_;
  std::multimap<SimInstant, Burst> bursts_;  // by start
  Duration longest_burst_{};
  double strikes_ = 0;
  std::deque<Way> ways_;
  std::map<std::pair<NodeId, NodeId>, Contact> contacts_;
  Contact* last_contact_ = nullptr;
};

}  // namespace flatline::rare
