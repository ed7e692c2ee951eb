#include "base/number_map.hpp"

#include <map>
#include <random>

#include "support/catch.hpp"

TEST_CASE("number map: it holds what a std::map holds, while it fills and empties") {
  struct Entry {
    std::uint32_t about = 0;
    int value = 0;
  };
  std::mt19937 draw(1);
  for (const std::uint32_t numbers : {6u, 30u, 31u, 500u, 501u}) {
    flatline::NumberMap<Entry> map;
    std::map<std::uint32_t, int> plain;
    for (int step = 0; step < 9000; ++step) {
      const auto root = static_cast<std::uint32_t>(draw() % numbers);
      const std::uint32_t about = numbers % 2 == 0 ? root * root : root;  // far apart, or close
      Entry* const found = map.find(about);
      REQUIRE((found != nullptr ? found->value : -1) ==
              (plain.contains(about) ? plain[about] : -1));
      if (found == nullptr && step % 6000 < 2000) {
        map.add({about, step});
        plain[about] = step;
      } else if (found != nullptr && draw() % 2 == 0) {
        map.erase(*found);
        plain.erase(about);
      }
      if (step % 500 != 0) continue;
      map.sort();
      REQUIRE(map.size() == plain.size());
      auto expected = plain.begin();
      for (const Entry& each : map) REQUIRE(each.about == expected++->first);
    }
  }
}
