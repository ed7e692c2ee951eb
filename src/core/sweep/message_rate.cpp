// Approximates the messages per second of each cluster protocol, to forecast a plan's cost.
#include <algorithm>
#include <type_traits>

#include "sweep/work_size.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

constexpr double kWithAnswer = 2;

double number_of(const std::vector<NodeId>& nodes) {
  return static_cast<double>(nodes.size());
}

// Each member sends one message in a round, unless its protocol is listed below.
double messages_per_round(const protocol::TeamSettings& team) {
  return number_of(team.members);
}

// The pings of knet are simulated only where messages can be lost.
double pings_per_second(const scenario::Scenario& scenario) {
  const auto* totem = std::get_if<protocol::TotemSettings>(&scenario.watch);
  if (totem == nullptr || !totem->has_pings() || !world::loses_or_cuts(scenario.world)) return 0;
  const double members = number_of(totem->members);
  return kWithAnswer * members * (members - 1) / totem->ping_every().seconds();
}

double messages_per_round(const protocol::GossipSettings& gossip) {
  return number_of(gossip.members) * static_cast<double>(gossip.fan_out);
}

double messages_per_round(const protocol::SwimSettings& swim) {
  return kWithAnswer * number_of(swim.members);
}

double messages_per_round(const protocol::MemberlistSettings& memberlist) {
  return kWithAnswer * number_of(memberlist.members);
}

// The leader sends to each follower, and each follower answers.
double messages_per_round(const protocol::RaftSettings& raft) {
  return kWithAnswer * (number_of(raft.members) - 1);
}

double messages_per_round(const protocol::VrrpSettings& vrrp) {
  return number_of(vrrp.members) - 1;
}

double messages_per_round(const protocol::LeaseSettings& lease) {
  return kWithAnswer * number_of(lease.holders) * number_of(lease.grantors);
}

double messages_per_round(const protocol::ControllerSettings& controller) {
  return number_of(controller.watched);
}

// The leader asks the other servers twice in a tick.
double messages_per_round(const protocol::SessionSettings& session) {
  const double ticks = session.pace().seconds() / session.tick.seconds();
  return kWithAnswer * (number_of(session.watched) + 2 * ticks * (number_of(session.servers) - 1));
}

double messages_per_round(const protocol::QuorumSettings& quorum) {
  using Product = protocol::QuorumSettings::Product;
  const double monitors = number_of(quorum.monitors), others = number_of(quorum.members) - 1;
  double asked = number_of(quorum.of);
  if (quorum.product == Product::orleans)
    asked = std::min(others, static_cast<double>(quorum.probed));
  // A node pings one member per second, and every other member at least once per round.
  if (quorum.product == Product::redis_cluster) asked = std::max(others, quorum.pace().seconds());
  return kWithAnswer * monitors * asked;
}

}  // namespace

double sent_per_second(const scenario::Scenario& scenario) {
  const auto sent = [](const auto& settings) {
    if constexpr (std::is_base_of_v<protocol::TeamSettings,
                                    std::remove_cvref_t<decltype(settings)>>) {
      return messages_per_round(settings) / settings.pace().seconds();
    } else {
      return 0.0;
    }
  };
  return std::visit(sent, scenario.watch) + pings_per_second(scenario);
}

}  // namespace flatline::sweep
