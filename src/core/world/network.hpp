#pragma once
// Everybody to everybody: what becomes of a message between any two nodes. Most pairs remember
// nothing, so they need no link of their own: nodes to which the same rules, places and cuts apply
// are of one kind, and a law is kept for each two kinds. The others get a Link when they first need
// one.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/random/stream.hpp"
#include "flatline/world/link.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::world {

/// Who sends: its draws, two for each message.
struct Sender {
  random::Stream draws;
  std::uint64_t sent = 0;
};

/// The kind of each node, by NodeId, counted from 0. Between all nodes of two kinds lie the same
/// rules and faults.
std::vector<std::size_t> kinds_of_nodes(const Model& model);

class PairLinks;  // Internal.

class Network {
 public:
  using OpenLink = std::function<Link(NodeId from, NodeId to)>;
  /// REQUIRES: all but `open` outlive this.
  Network(const Model& model, const LinkTable& links, const Truth& truth, OpenLink open);
  ~Network();
  Network(Network&& other) noexcept;
  Network& operator=(Network&& other) noexcept;

  /// Sends the next message of `from`, whose sender this is. REQUIRES: `t` never goes back.
  [[gnu::always_inline]] Passage transmit(SimInstant t, Sender& sender, NodeId from, NodeId to,
                                          std::int64_t bytes) {
    const std::uint64_t index = sender.sent++;
    std::unique_ptr<Path>& path =
        kinds_ == 1 ? paths_[0] : paths_[kind_of_[from.value] * kinds_ + kind_of_[to.value]];
    if (!path) [[unlikely]]
      path = make_path(from, to);
    Passage passage;
    if (path->remembers) [[unlikely]] {
      passage = path->is_only_steered ? transmit_steered(t, *path, sender.draws, index, from, to)
                                      : transmit_by_link(t, *path, index, from, to, bytes);
    } else if (path->cuts.covers(t)) [[unlikely]] {
      passage.fate = Fate::cut;
    } else if (path->may_lose && path->loses(sender.draws.bits(2 * index + 1))) [[unlikely]] {
      passage.fate = Fate::lost;
    } else {
      passage.arrival = path->arrival(t, path->delay(sender.draws.bits(2 * index)));
    }
    return passage;
  }

 private:
  struct Path {
    random::Sampler delay;
    Duration shift{};
    bool remembers = false, is_only_steered = false, may_lose = false, always_loses = false;
    bool connects_late = false;  // See pair_links.hpp.
    std::uint64_t threshold = 0;
    TimelineView cuts;
    std::optional<BurstLaw> bursts;  // if they are all that its links remember
    [[nodiscard]] bool loses(std::uint64_t bits) const { return always_loses || bits < threshold; }
    [[nodiscard]] SimInstant arrival(SimInstant sent, std::int64_t drawn_ns) const {
      return sent + Duration{drawn_ns + shift.ns < 1 ? 1 : drawn_ns + shift.ns};
    }
  };

  std::unique_ptr<Path> make_path(NodeId from, NodeId to) const;
  Passage transmit_by_link(SimInstant t, Path& path, std::uint64_t index, NodeId from, NodeId to,
                           std::int64_t bytes);
  Passage transmit_steered(SimInstant t, Path& path, const random::Stream& draws,
                           std::uint64_t index, NodeId from, NodeId to) const;

  const LinkTable* links_;
  const Truth* truth_;
  OpenLink open_;
  std::vector<std::size_t> kind_of_;  // by NodeId
  std::size_t kinds_ = 1;
  std::vector<std::unique_ptr<Path>> paths_;  // by the kinds of both
  std::unique_ptr<PairLinks> pairs_;
};

}  // namespace flatline::world
