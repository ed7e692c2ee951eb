#pragma once
// Tabulates message loss and delay between each two kinds of nodes in a cluster whose members watch
// each other (a "team"), for the estimator of rare false alarms.

#include <optional>
#include <vector>

#include "rare/tails.hpp"
#include "rare/teams/team_world.hpp"

namespace flatline::rare {

class TeamLinks {
 public:
  /// Each two kinds need an entry, so there is a limit.
  static constexpr std::size_t kMostKinds = 200;

  struct Link {
    double loss = 0;  ///< Outside of bursts.
    std::optional<world::BurstLaw> bursts;
    /// The bursts count as chance, not as faults. Where members choose their partners at random,
    /// a burst on one link takes single messages of unrelated exchanges.
    bool has_brief_contacts = false;
    Tails delays;  ///< With a tail for each of late_after().
  };

  explicit TeamLinks(const TeamWorld& team);

  [[nodiscard]] const Link& of(NodeId from, NodeId to) const {
    return links_[place_of_[kind_of_[from.value] * kinds_ + kind_of_[to.value]]];
  }
  /// Ascending delays that are frequent enough, beside loss, to matter as a way to miss a message.
  [[nodiscard]] const std::vector<Duration>& late_after() const { return late_after_; }
  /// No message is lost or late outside of faults.
  [[nodiscard]] bool is_harmless() const { return late_after_.empty() && !loses_; }
  /// One late message makes others late for up to this time, or 0. Forcing messages one by one
  /// misses that way to a silence.
  [[nodiscard]] Duration lasting_delay() const { return lasting_delay_; }
  [[nodiscard]] bool has_brief_contacts() const { return has_brief_contacts_; }

 private:
  void add(const TeamWorld& team, const world::LinkLaw& given);

  std::vector<std::size_t> kind_of_, place_of_;
  std::size_t kinds_ = 0;
  std::vector<Link> links_;
  std::vector<Duration> late_after_;
  Duration lasting_delay_{};
  bool loses_ = false, has_brief_contacts_ = false;
};

bool has_too_many_kinds(const scenario::Scenario& scenario);

/// The same links with the loss of their good times. A TeamScript adds the bursts.
scenario::Scenario without_bursts(scenario::Scenario scenario);

}  // namespace flatline::rare
