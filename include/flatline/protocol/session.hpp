#pragma once
// Sessions as ZooKeeper keeps them: clients ping any server, one server counts the time.

#include <vector>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct SessionSettings final : TeamSettings {
  std::vector<NodeId> servers;  ///< The first leads.
  Duration timeout{};           ///< > 0
  Duration tick = seconds(2);   ///< > 0

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  /// Between two pings of a client.
  [[nodiscard]] Duration pace() const override { return timeout / 3; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override { return Watched::some; }
  /// The clients are those who are watched.
  void gather_members() { members = both(watched, servers); }
};

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::SessionSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"watch.session", "ZooKeeper's sessions: `watch.session`",
     "Clients ping a server three times within the timeout. The leader ends the sessions of silent "
     "clients, all sessions of one tick together. Followers report their clients to the leader "
     "twice a tick. The protocol judges by itself: leave out `detectors`.",
     R"("session": {"clients": "app", "servers": "zk", "timeout": "10s", "tick": "2s"})"},
    protocol::group<It, &It::watched>("clients",
                                      "The nodes that have a session, spread over the servers."),
    protocol::group<It, &It::servers>(
        "servers", "The servers. The first one leads, and never loses this role."),
    Rule<It>{[](const protocol::SessionSettings& sessions) {
      return protocol::shared_node(sessions.watched, sessions.servers, "servers");
    }},
    field("timeout", &protocol::SessionSettings::timeout,
          "Silence after which a client loses its session, at the next tick.", key::required,
          key::above(0), key::tuned(Tunes::wait)),
    field("tick", &protocol::SessionSettings::tick, "Time between two checks of the leader.",
          key::above(0), key::setting));

}  // namespace flatline
