#pragma once
// Describes the sample of a large cluster that "sample_nodes" selects for simulation. The
// scenario's cluster and push.from hold only the sample, so the engines can ignore the rest.

#include <cstddef>
#include <functional>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {

struct NodeSample {
  /// Simulated nodes of which each stands for equally many of the fleet.
  struct Stratum {
    std::vector<NodeId> nodes;
    std::size_t stands_for = 0;  ///< All of them together.

    [[nodiscard]] double weight() const {
      return static_cast<double>(stands_for) / static_cast<double>(nodes.size());
    }
  };

  std::size_t simulated = 0, watched = 0;  ///< "200 of 50,000".
  std::vector<Stratum> strata;             ///< Each node of push.from is in one.
  std::vector<std::size_t> stratum_of;     ///< By NodeId; strata.size() if it is in none.

  std::vector<world::NodeGroup> groups;  ///< With the sizes that the file gives.
  /// By NodeId: whether its group is sampled, and the file does not name the node itself.
  std::vector<bool> is_anonymous;
  std::vector<Node> set_crashes;  ///< The crashes at set times, as the file has them.
  /// Reads the scenario again, with one stratum or without a sample. Empty if it has one stratum.
  std::function<Scenario()> read_in_proportion;

  /// Adds nodes to the stratum of their weight, or with `is_even` to the only one. The work on a
  /// tally grows with the square of its strata.
  void add(Stratum more, bool is_even);
  /// Fills `stratum_of`, once all nodes are added.
  void index_nodes(std::size_t cluster_size);
};

/// watched_at_once() of the whole fleet.
std::size_t watched_in_all(const Scenario& scenario);

/// How many watched nodes of the fleet this one of push.from stands for.
double weight_of(const Scenario& scenario, NodeId watched);

/// How many nodes of the fleet these watched ones stand for.
double count_in_fleet(const Scenario& scenario, const std::vector<NodeId>& nodes);

/// Stops watching the other nodes. Those of a team, or of gossip, go on running.
void watch_only(Scenario& scenario, const std::vector<NodeId>& nodes);

/// Whether some simulated nodes stand for more nodes than others. Plain sums over the nodes then
/// weigh the groups wrongly.
bool has_strata(const Scenario& scenario);

/// Takes a new sample if the scenario has strata. In it every group has its share of the fleet,
/// within 1 %, so it may be much larger. Call this before the world is changed.
void sample_in_proportion(Scenario& scenario);

}  // namespace flatline::scenario
