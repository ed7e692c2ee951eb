// Tests that single points of a cumulative sum, computed alone, equal those of the whole sum.

#include "qos/cumulative.hpp"

#include <algorithm>
#include <random>

#include "support/catch.hpp"

namespace flatline::qos {
namespace {

bool is_same_point(const EdgePoint& a, const EdgePoint& b) {
  return a.edge == b.edge && a.below == b.below;
}

struct Booked {
  std::vector<DetectionHistogram::Filled> bins;
  std::int64_t longest = 0;

  [[nodiscard]] DetectionPoints points() const { return ended_at(points_of(bins), longest); }
};

// Random times. Round ones fall exactly on edges of bins. Some parts are empty, and some end at the
// second last edge.
Booked some_times(std::mt19937_64& bits) {
  DetectionHistogram histogram;
  Booked out;
  const std::int64_t unit = bits() % 2 == 0 ? 1 : 256;
  const bool are_instants = bits() % 4 == 0;
  for (auto left = bits() % 6; left > 0; --left) {
    const auto low = static_cast<std::int64_t>(bits() % 9000) / unit * unit;
    const auto length = are_instants ? 1 : static_cast<std::int64_t>(bits() % 9000) / unit * unit;
    histogram.add_interval(low, low + length, std::int64_t{1} << bits() % 56);
    out.longest = std::max(out.longest, are_instants ? low : low + length);
  }
  histogram.append_filled(out.bins);
  return out;
}

Shifted some_shared(std::mt19937_64& bits) {
  const auto shift = static_cast<std::int64_t>(bits() % 3000);
  return Shifted(some_times(bits).points()).later(shift % 2 == 0 ? shift : shift / 256 * 256);
}

}  // namespace

TEST_CASE("the points around a time are those of the whole sum") {
  std::mt19937_64 bits(47);
  for (int round = 0; round < 400; ++round) {
    const Booked own = some_times(bits);
    const Shifted shared = some_shared(bits);
    const DetectionPoints all = sum_of(own.points(), shared);
    const BatchSum sum(own.bins, own.longest, shared);
    REQUIRE(std::ranges::equal(sum.points(), all, is_same_point));
    REQUIRE((sum.weight() == (all.empty() ? 0 : all.back().below)));
    for (const EdgePoint& near : all) {
      for (const std::int64_t time : {near.edge - 1, near.edge, near.edge + 1}) {
        const auto above = std::ranges::upper_bound(all, time, {}, &EdgePoint::edge);
        const auto [before, after] = sum.around(time);
        if (before ? above == all.begin() || !is_same_point(*before, above[-1])
                   : above != all.begin())
          FAIL("before " << time << " in round " << round);
        if (after ? above == all.end() || !is_same_point(*after, *above) : above != all.end())
          FAIL("after " << time << " in round " << round);
      }
    }
  }
}

TEST_CASE("a walk and a search meet the points of the whole sum") {
  std::mt19937_64 bits(47);
  for (int round = 0; round < 400; ++round) {
    const DetectionPoints own = some_times(bits).points();
    const Shifted shared = some_shared(bits);
    const DetectionPoints all = sum_of(own, shared);
    const RowSum sum(own, shared);
    std::vector<RowSum::At> places{{}};
    for (const EdgePoint& point : all) {
      const RowSum::At at = places.back();
      if (!is_same_point(sum[at], point) || sum.previous(sum.next(at)) != at)
        FAIL("at " << point.edge << " in round " << round);
      places.push_back(sum.next(at));
    }
    REQUIRE(places.back() == sum.end());
    for (std::size_t i = 0; i < all.size(); ++i) {
      const std::size_t from = bits() % places.size();
      const Wide weight = all[i].below + bits() % 2;
      std::size_t found = from;
      while (found < all.size() && all[found].below < weight) ++found;
      if (sum.reaching(weight, places[from]) != places[found])
        FAIL("point " << i << " from " << from << " in round " << round);
    }
  }
}

}  // namespace flatline::qos
