#pragma once
// Picks a few evenly spaced items where there are too many to show or to try.

#include <algorithm>
#include <cstddef>
#include <vector>

namespace flatline {

/// At most `most` evenly spaced indices below `count`, including the first and the last.
inline std::vector<std::size_t> evenly(std::size_t count, std::size_t most) {
  std::vector<std::size_t> out(std::min(count, most));
  for (std::size_t i = 1; i < out.size(); ++i) out[i] = i * (count - 1) / (out.size() - 1);
  return out;
}

}  // namespace flatline
