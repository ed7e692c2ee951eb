#include "base/pair_map.hpp"

#include <array>
#include <map>
#include <random>

#include "support/catch.hpp"

TEST_CASE("pair map: two that share rows hold what a std::map holds, while they fill and empty") {
  struct Entry {
    std::uint32_t about = 0;
    int value = 0;
  };
  std::mt19937 draw(1);
  for (const std::uint32_t members : {6u, 40u, 300u}) {
    flatline::Pool<Entry> rows(members);
    std::array<flatline::PairMap<Entry>, 2> maps;
    std::array<std::map<std::uint32_t, int>, 2> plains;
    for (int step = 0; step < 20'000; ++step) {
      const std::size_t which = draw() % 2;
      auto& map = maps[which];
      auto& plain = plains[which];
      const auto about = static_cast<std::uint32_t>(draw() % members);
      Entry* const found = map.find(about);
      REQUIRE((found != nullptr ? found->value : -1) ==
              (plain.contains(about) ? plain[about] : -1));
      if (found == nullptr && step % 6000 < 2000) {
        map.add({about, step}, rows);
        plain[about] = step;
      } else if (found != nullptr) {
        map.erase(*found);
        plain.erase(about);
      }
      if (step == 13'000) {
        map.clear();
        plain.clear();
      }
      if (step % 100 != 0) continue;
      REQUIRE(map.size() == plain.size());
      auto expected = plain.begin();
      map.for_each([&](const Entry& each) { REQUIRE(each.about == expected++->first); });
      REQUIRE(expected == plain.end());
    }
  }
}
