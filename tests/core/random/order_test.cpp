#include "random/order.hpp"

#include <algorithm>
#include <numeric>

#include "core/random/reference.hpp"
#include "flatline/random/stream.hpp"

namespace flatline::random {
namespace {

TEST_CASE("the order of values is that of a stable sort, also with negative and equal ones") {
  const Stream draws = StreamFactory(1, 0).stream("order");
  for (const std::size_t count : {0UL, 1UL, 30UL, 5000UL}) {
    std::vector<std::int64_t> values(count);
    for (std::size_t i = 0; i < count; ++i)
      values[i] = (static_cast<std::int64_t>(draws.bits(i) % 41) - 20) * (INT64_MAX / 20);
    std::vector<std::uint32_t> expected(count);
    std::iota(expected.begin(), expected.end(), 0U);
    std::ranges::stable_sort(expected, {}, [&](std::uint32_t i) { return values[i]; });
    CHECK(order_of(values) == expected);
    sort_values(values);
    CHECK(std::ranges::is_sorted(values));
  }
}

TEST_CASE("copies of recorded times share their values until one of them changes") {
  const RecordedTimes first(std::vector<std::int64_t>{5, 2});
  RecordedTimes second = first;
  CHECK(second.all().data() == first.all().data());
  second.push_back(9);
  CHECK(first.all() == std::vector<std::int64_t>{5, 2});
  CHECK(first.most() == 5);
  CHECK(second.all() == std::vector<std::int64_t>{5, 2, 9});
  CHECK(second.least() == 2);
  CHECK(second.most() == 9);
}

}  // namespace
}  // namespace flatline::random
