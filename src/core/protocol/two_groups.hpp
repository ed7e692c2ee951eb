#pragma once
// Members of two kinds, each numbered from 0.

#include <cstdint>
#include <vector>

#include "flatline/base/ids.hpp"

namespace flatline::protocol {

class TwoGroups {
 public:
  struct Seat {
    bool is_first = false;  // of the first kind
    std::uint32_t number = 0;
  };

  /// `nodes` is the size of the cluster.
  TwoGroups(const std::vector<NodeId>& first, const std::vector<NodeId>& second,
            std::uint32_t nodes)
      : seats_(nodes) {
    for (std::uint32_t i = 0; i < first.size(); ++i) seats_[first[i].value] = {true, i};
    for (std::uint32_t i = 0; i < second.size(); ++i) seats_[second[i].value] = {false, i};
  }
  [[nodiscard]] Seat seat(NodeId node) const { return seats_[node.value]; }

 private:
  std::vector<Seat> seats_;
};

}  // namespace flatline::protocol
