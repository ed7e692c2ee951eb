#include "random/order.hpp"

#include <boost/sort/pdqsort/pdqsort.hpp>

namespace flatline::random {

void sort_values(std::span<std::int64_t> values) {
  boost::sort::pdqsort_branchless(values.data(), values.data() + values.size());
}

std::vector<std::uint32_t> order_of(std::span<const std::int64_t> values) {
  // Each key has its index below its value, so that one comparison without a branch decides.
  std::vector<__int128> keys(values.size());
  for (std::size_t i = 0; i < keys.size(); ++i)
    keys[i] = static_cast<__int128>(values[i]) << 64 | static_cast<__int128>(i);
  boost::sort::pdqsort_branchless(keys.data(), keys.data() + keys.size());
  std::vector<std::uint32_t> order(keys.size());
  for (std::size_t i = 0; i < keys.size(); ++i) order[i] = static_cast<std::uint32_t>(keys[i]);
  return order;
}

}  // namespace flatline::random
