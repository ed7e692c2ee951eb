#include "flatline/qos/first_mistakes.hpp"

#include <algorithm>
#include <random>

#include "support/catch.hpp"

namespace flatline::qos {

TEST_CASE("the first mistakes are those that sorting all of them gives") {
  std::mt19937_64 draw(1);
  for (const std::size_t limit : {1U, 2U, 17U, 100U}) {
    FirstMistakes merged(1, limit);
    std::vector<Mistake> all;
    for (std::uint32_t pair = 0; pair < 12; ++pair) {
      std::vector<Mistake> found(draw() % (3 * limit));
      for (Mistake& mistake : found) {
        const SimInstant start{static_cast<std::int64_t>(draw() % 1000)};
        mistake = {0, start, start + nanoseconds(1), {pair}, {0}, Cause::loss};
      }
      if (pair % 2 == 0) std::sort(found.begin(), found.end());
      FirstMistakes of_pair(1, limit);
      for (const Mistake& mistake : found) {
        if (mistake.start <= of_pair.keeps_until(0)) of_pair.add(0, mistake);
      }
      merged.merge(of_pair);
      all.insert(all.end(), found.begin(), found.end());
      std::sort(all.begin(), all.end());
      all.resize(std::min(all.size(), limit));
      REQUIRE(merged.of(0) == all);
    }
  }
}

}  // namespace flatline::qos
