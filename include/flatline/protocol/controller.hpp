#pragma once
// What a system does about nodes that it holds dead: a controller takes their work away from them,
// or has their data copied.

#include <algorithm>
#include <optional>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

/// Kubernetes' evictions.
struct Eviction {
  Duration toleration = minutes(5);
  double rate = 0.1;        ///< Nodes a second and zone.
  double slow_rate = 0.01;  ///< The same in a large zone with many dead.
  std::int64_t zone = 0;    ///< Nodes of a zone; 0: all are in one.
  double unhealthy = 0.55;
  std::int64_t large = 50;
};

/// A node's data, of which others have copies, is copied among these.
struct Copying {
  std::int64_t bytes = 0;  ///< Of one node, > 0.
  std::int64_t parts = 100;
  std::int64_t window = 4'000'000;  ///< Bytes of a part that are on their way at once.
  Duration wait{};
  std::int64_t at_once = 0;  ///< Nodes; 0: any number.
  double most_dead = 1;
};

struct ControllerSettings final : TeamSettings {
  std::vector<NodeId> controller;  ///< One.
  Duration interval = seconds(10);
  double jitter = 0;
  Duration grace = seconds(50);
  Duration check_every = seconds(5);
  std::optional<Eviction> evict;
  std::optional<Copying> copy;  ///< One of both.

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return interval; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override { return Watched::some; }

  void gather_members() { members = both(watched, controller); }
};

inline std::optional<Flaw> flaw_of_controller(const ControllerSettings& it) {
  if (it.controller.size() != 1)
    return Flaw{"controller", "there are several controllers", "one node"};
  if (std::find(it.watched.begin(), it.watched.end(), it.controller.front()) != it.watched.end())
    return Flaw{"nodes", "the controller does not watch itself", "other nodes"};
  if (it.evict.has_value() == it.copy.has_value())
    return Flaw{"copy", "a controller does one thing when a node is dead",
                "either \"evict\" or \"copy\"", "controller"};
  return std::nullopt;
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::Eviction> It>
inline constexpr auto kShape<It> = shape<It>(
    {"evict", "Work that moves away: `watch.controller.evict`",
     "The work of a dead node is started on other nodes, as in Kubernetes: one node after the "
     "other. If many nodes of a large zone are dead, this slows down. If many nodes of a small "
     "zone are dead, or all nodes of all zones, it stops.",
     R"("evict": {"toleration": "5m", "rate": 0.1})"},
    field("toleration", &It::toleration,
          "How long the work stays on the node after the node's turn has come.", key::setting),
    field("rate", &It::rate, "The number of nodes per second whose turn comes, in each zone.",
          key::above(0, 1e6), key::setting),
    field("slow_rate", &It::slow_rate, "The same in a large zone in which many nodes are dead.",
          key::from(0, 1e6), key::setting),
    field("zone", &It::zone,
          "The number of nodes in a zone, in the order of the list; 0: all nodes are in one zone.",
          key::from(0, 1e6)),
    field("unhealthy", &It::unhealthy,
          "The share of dead nodes from which on a zone counts as having many of them, if there "
          "are more than two.",
          key::ratio, key::setting),
    field("large", &It::large, "A zone with more nodes than this is large.", key::from(0, 1e6),
          key::setting));

template <std::same_as<protocol::Copying> It>
inline constexpr auto kShape<It> = shape<It>(
    {"copy", "Data that is copied: `watch.controller.copy`",
     "Other nodes have copies of the dead node's data. They copy it among each other, until there "
     "are as many copies as before. The copies take the same links as the heartbeats: if the links "
     "have a `queue`, heartbeats wait behind them.",
     R"("copy": {"bytes": 100000000000, "wait": "10m", "at_once": 1})"},
    field("bytes", &It::bytes, "Data of one node.", key::required, key::from(1, 1e15)),
    field("parts", &It::parts,
          "The number of parts that are copied at the same time, each from one random node to "
          "another.",
          key::from(1, 1e5), key::setting),
    field("window", &It::window,
          "Bytes of a part that are on their way at the same time, as with tcp.",
          key::from(1, 1e12), key::setting),
    field("wait", &It::wait, "How long a node must be dead before the copying begins.",
          key::setting),
    field("at_once", &It::at_once,
          "The number of nodes whose data is copied at the same time; 0: any number.",
          key::from(0, 1e6), key::setting),
    field("most_dead", &It::most_dead,
          "No new copies begin while more than this share of the nodes is dead.", key::ratio,
          key::setting));

template <std::same_as<protocol::ControllerSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"controller", "A controller that acts: `watch.controller`",
     "Nodes send heartbeats to a controller. It moves the work of nodes that it declares dead "
     "(`evict`), or has their data copied (`copy`). The protocol judges by itself: leave out "
     "`detectors`.",
     R"("controller": {"controller": "master", "nodes": "node", "evict": {"toleration": "5m"}})"},
    protocol::group<It, &It::controller>("controller", "The node that watches and acts."),
    protocol::group<It, &It::watched>("nodes", "The nodes that it watches."),
    field("interval", &It::interval, "Time between two heartbeats of a node.", key::above(0),
          key::tuned(Tunes::interval)),
    field("jitter", &It::jitter, "Each of these times is extended at random, by up to this share.",
          key::ratio, key::setting),
    field("grace", &It::grace, "A node that stays silent for longer is declared dead.",
          key::above(0), key::tuned(Tunes::shipped_wait)),
    field("check_every", &It::check_every, "Time between two checks of the controller.",
          key::above(0), key::setting),
    field("evict", &It::evict, "The controller moves the work of dead nodes. It does so unless there is `copy`.",
          key::setting),
    field("copy", &It::copy, "The controller has the data of dead nodes copied.", key::setting),
    Rule<It>{protocol::flaw_of_controller});

}  // namespace flatline
