#pragma once
// Names the nodes of some groups in a sentence.

#include <string>
#include <vector>

#include "base/words.hpp"

namespace flatline::report {

/// "the nodes of group db". The group that `"nodes": 3` makes needs no name.
inline std::string nodes_of_groups(const std::vector<std::string>& names) {
  if (names.empty()) return "some nodes";
  if (names.size() == 1 && names.front() == "node") return "the nodes";
  return (names.size() == 1 ? "the nodes of group " : "the nodes of the groups ") +
         joined(names, " and ");
}

}  // namespace flatline::report
