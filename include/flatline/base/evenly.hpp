#pragma once
// A few of many, for where not all can be shown or tried.

#include <algorithm>
#include <cstddef>
#include <vector>

namespace flatline {

/// At most `most` of the numbers below `count`, evenly, with the first and the last.
inline std::vector<std::size_t> evenly(std::size_t count, std::size_t most) {
  std::vector<std::size_t> out(std::min(count, most));
  for (std::size_t i = 1; i < out.size(); ++i) out[i] = i * (count - 1) / (out.size() - 1);
  return out;
}

}  // namespace flatline
