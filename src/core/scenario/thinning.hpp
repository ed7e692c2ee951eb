#pragma once
// How "sample_nodes" makes the watched groups smaller. That is decided before the nodes are read,
// so a fleet costs no more to read than its sample.

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "scenario/node.hpp"

namespace flatline::scenario {

struct ThinnedGroup {
  std::string name;
  std::int64_t written = 0;      ///< Its size in the file.
  std::set<std::int64_t> named;  ///< Members that the file names. Each stands only for itself.
  std::int64_t kept = 0;         ///< How many of the other members are simulated: the first ones.

  [[nodiscard]] std::int64_t unnamed() const { return written - std::ssize(named); }
  [[nodiscard]] bool is_sampled() const { return kept < unnamed(); }
  /// The smallest size of the group that holds all simulated members.
  [[nodiscard]] std::int64_t size() const;
};

struct Thinning {
  /// All watched groups. Empty if the file asks for no sample, if its protocol allows none, or if
  /// "watch" names single nodes.
  std::vector<ThinnedGroup> groups;
  bool is_even = false;  ///< All simulated nodes count as one stratum.
  bool applies = true;   ///< If false, the groups keep the file's sizes, for use in error messages.

  [[nodiscard]] bool leaves_out_nodes() const;
  /// The size with which a group of the file is read.
  [[nodiscard]] std::uint32_t size_of(const std::string& group, std::uint32_t written) const;
  /// The smallest sample, from about this one's size on, in which every group has its share.
  [[nodiscard]] Thinning in_proportion() const;
};

Thinning thinning_of(const Node& root);

}  // namespace flatline::scenario
