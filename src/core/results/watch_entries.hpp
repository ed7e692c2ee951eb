// The entries of a list `watch`: whom each of them watches, and which cells it has.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace flatline::results {

struct WatchEntry {
  std::int64_t first_cell = 0;
  std::string group;            ///< Names the nodes that it watches: "group battery".
  std::set<std::string> nodes;  ///< By name, because a sample numbers them anew for each entry.
  bool has_one_detector = false;

  [[nodiscard]] bool overlaps(const WatchEntry& other) const {
    return std::ranges::any_of(nodes, [&](const auto& node) { return other.nodes.contains(node); });
  }
};

struct WatchEntries {
  std::vector<WatchEntry> all;  ///< Empty unless `watch` is a list.
  bool is_system = false;       ///< No node is watched by two of them, so each is a condition.

  [[nodiscard]] const WatchEntry& of(std::int64_t cell) const {
    return std::ranges::upper_bound(all, cell, {}, &WatchEntry::first_cell)[-1];
  }
};

}  // namespace flatline::results
