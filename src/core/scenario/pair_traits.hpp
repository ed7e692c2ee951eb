#pragma once
// A key that pairs of a node and its monitor share if their faults, links and clocks are equal.
// It compares values, so two entries of a scenario that say the same give the same key.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "flatline/world/model.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {

class PairTraits {
 public:
  /// Equal for pairs with equal faults, links, clocks and distances between their zones.
  using Traits = std::vector<std::vector<std::size_t>>;

  /// REQUIRES: `model` outlives this.
  explicit PairTraits(const world::Model& model);

  [[nodiscard]] Traits of(NodeId node, NodeId monitor) const;

 private:
  // Keys and values are numbered by their text.
  using Values = std::map<std::size_t, std::size_t>;
  // A fault or a link rule, on the way from one node to others.
  struct Way {
    std::vector<NodeId> receivers;  // sorted
    Values link;
    std::optional<std::size_t> fault;
  };
  struct OfNode {
    std::vector<std::size_t> faults;
    std::vector<std::size_t> ways;  // indices into ways_
    Values clock;
  };

  std::size_t number_of(const std::string& text);
  Values values_of(const Node& object);
  void add_way(const world::PartitionSides& sides, const Values& link,
               std::optional<std::size_t> fault);
  void add_faults();
  void add_links();
  void add_direction(NodeId from, NodeId to, Traits& out) const;

  const world::Model& model_;
  std::map<std::string, std::size_t> numbers_;
  std::vector<OfNode> nodes_;
  std::vector<Way> ways_;
  Values default_link_;
};

}  // namespace flatline::scenario
