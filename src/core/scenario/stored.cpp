#include "flatline/scenario/stored.hpp"

#include <algorithm>

#include "scenario/write.hpp"

namespace flatline::scenario {

std::string with_faults_in_place(const std::string& resolved, const Document& document,
                                 const Sweep& sweep) {
  const auto names_a_place = [](const Axis& axis) { return axis.name.starts_with("/faults/"); };
  const Node* const written = document.root().find("faults");
  if (written == nullptr || std::none_of(sweep.axes.begin(), sweep.axes.end(), names_a_place))
    return resolved;
  Node root = parse_node(resolved, "").value();
  *root.find("faults") = *written;
  return pretty(root);
}

}  // namespace flatline::scenario
