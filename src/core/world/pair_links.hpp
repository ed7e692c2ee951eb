#pragma once
// The state of the pairs in a network whose links remember something.
//
// A Link takes about a microsecond to open, and in a large team nearly every message is the first
// of its pair. But if bursts of loss are all that a link remembers, it acts between two bursts like
// a link without memory. Such a pair therefore keeps only its two streams of draws, and the instant
// at which its next burst begins. It gets a Link when that burst comes. The results are the same.
//
// Likewise, a connection in a large team is opened only for its second message, or if the first is
// lost. It then lacks one sample of its round trip.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/number_map.hpp"
#include "flatline/world/link.hpp"
#include "flatline/world/model.hpp"

namespace flatline::world {

/// The streams of a link have names below this one.
inline std::string link_name(const Cluster& cluster, NodeId from, NodeId to) {
  return "link/" + cluster.name(from) + "/" + cluster.name(to);
}

class PairLinks {
 public:
  struct Pair {
    std::uint32_t about = 0;  ///< The receiver.
    /// Before this instant the pair is in no burst, and needs no link.
    SimInstant calm_until = SimInstant::before_all();
    SimInstant first_arrival = SimInstant::before_all();  ///< Of a message that had no connection.
    random::Stream loss_draws = {}, delay_draws = {};
    std::unique_ptr<Link> link = {};
  };

  /// REQUIRES: `cluster` outlives this.
  PairLinks(const Cluster& cluster, const random::StreamFactory& streams, SimInstant begin)
      : cluster_(cluster), streams_(streams), begin_(begin), by_sender_(cluster.size()) {}

  /// `has_draws`: the pair may send without a link. `bursts` is null unless they are all that the
  /// link remembers. The result is valid until the next call.
  Pair& of(NodeId from, NodeId to, bool has_draws, const BurstLaw* bursts) {
    Pair* const known = by_sender_[from.value].find(to.value);
    return known != nullptr ? *known : add(from, to, has_draws, bursts);
  }

 private:
  Pair& add(NodeId from, NodeId to, bool has_draws, const BurstLaw* bursts);
  const std::string& name_of(NodeId node);

  const Cluster& cluster_;
  random::StreamFactory streams_;
  SimInstant begin_;
  std::vector<NumberMap<Pair>> by_sender_;
  std::vector<std::string> node_names_;  // by NodeId; each is empty until it is needed
  std::string name_;                     // keeps its memory from one pair to the next
};

}  // namespace flatline::world
