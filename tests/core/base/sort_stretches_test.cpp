#include "base/sort_stretches.hpp"

#include <cstdint>

#include "support/catch.hpp"

namespace flatline {

TEST_CASE("sort_stretches gives the order of a stable sort, for any number of stretches") {
  using Value = std::pair<std::uint64_t, std::size_t>;
  const auto is_before = [](const Value& a, const Value& b) { return a.first < b.first; };
  std::uint64_t state = 1;
  for (std::size_t size = 0; size < 80; ++size) {
    std::vector<Value> values;
    for (std::size_t i = 0; i < size; ++i) {
      state = state * 6364136223846793005U + 1442695040888963407U;
      values.emplace_back(i % (1 + size / 3) + (state >> 62), i);
    }
    std::vector<Value> expected = values;
    std::stable_sort(expected.begin(), expected.end(), is_before);
    sort_stretches(std::span(values), is_before);
    CHECK(values == expected);
  }
}

}  // namespace flatline
