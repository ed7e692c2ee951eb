#pragma once
// Protocols whose nodes act on what they find: members that gossip, and later those that elect or
// lease. What a member does changes the world for the others, so each setting is a run of its own.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/shape.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/registry.hpp"
#include "flatline/protocol/program.hpp"
#include "flatline/protocol/push.hpp"

namespace flatline::protocol {

/// The nearest caches hold the state of so many members; that of more is fetched ahead.
inline constexpr std::size_t kMembersInCache = 256;

/// The members of one run, and what their programs share to need less room. No member reads what
/// another knows.
class Team {
 public:
  virtual ~Team() = default;
  /// The program of a process that starts on this member.
  [[nodiscard]] virtual std::unique_ptr<NodeProgram> start(NodeId member) = 0;
};

/// What a scenario says of such a protocol.
class TeamSettings {
 public:
  virtual ~TeamSettings() = default;
  /// The members of a run in a cluster of so many nodes.
  [[nodiscard]] virtual std::unique_ptr<Team> gather(std::uint32_t nodes) const = 0;
  /// The same where no message is ever lost or held up, which may make some messages needless.
  [[nodiscard]] virtual std::unique_ptr<Team> gather_on_sound_links(std::uint32_t nodes) const {
    return gather(nodes);
  }
  /// Between two probes of one member.
  [[nodiscard]] virtual Duration pace() const = 0;
  /// What stands for its verdicts where others name a detector.
  [[nodiscard]] virtual const detect::DetectorInfo& verdicts() const = 0;
  /// The heartbeats of members that do not act on what they find after all: detectors judge them.
  [[nodiscard]] virtual std::optional<PushSettings> pushes() const { return std::nullopt; }

  std::vector<NodeId> members;
  /// Whose crashes count, and whom it is a mistake to hold dead, while they live.
  enum class Watched : std::uint8_t {
    each_other,  ///< All members.
    some,        ///< The members in `watched`, by all others.
    leader,      ///< Who leads, by what the members announce.
    holder       ///< The same where to lead is to hold a lease.
  };
  [[nodiscard]] virtual Watched whom() const { return Watched::each_other; }
  [[nodiscard]] bool has_leader() const { return whom() >= Watched::leader; }
  std::vector<NodeId> watched;
};

template <typename Settings>
std::optional<Flaw> alone_in_team(const Settings& team) {
  if (team.members.size() != 1) return std::nullopt;
  return Flaw{"members", "nobody is watched: there is one member", "at least two nodes"};
}

/// Two kinds of members: one after the other.
inline std::vector<NodeId> both(std::vector<NodeId> one, const std::vector<NodeId>& other) {
  one.insert(one.end(), other.begin(), other.end());
  return one;
}

/// A row for one of the groups that make up the members: the settings say how, in gather_members().
template <typename Settings, auto Group, typename... Traits>
constexpr auto group(std::string_view name, std::string_view help, Traits... traits) {
  using Nodes = std::vector<NodeId>;
  Nodes (*get)(const Settings&) = [](const Settings& it) { return it.*Group; };
  void (*set)(Settings&, Nodes) = [](Settings& it, Nodes nodes) {
    it.*Group = std::move(nodes);
    it.gather_members();
  };
  return field(name, get, set, help, key::required, traits...);
}

inline std::optional<Flaw> shared_node(const std::vector<NodeId>& one,
                                       const std::vector<NodeId>& other, std::string_view key) {
  for (const NodeId node : one) {
    if (std::find(other.begin(), other.end(), node) != other.end())
      return Flaw{key, "has a node that is of both kinds", "other nodes"};
  }
  return std::nullopt;
}

}  // namespace flatline::protocol
