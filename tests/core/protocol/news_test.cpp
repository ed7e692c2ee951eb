// Tests the gossip protocol's queues of updates ("news") and of suspected members against plain
// lists that are searched and sorted at every step.

#include "protocol/news.hpp"

#include <algorithm>
#include <random>
#include <utility>
#include <vector>

#include "protocol/suspicions.hpp"
#include "support/catch.hpp"

namespace flatline::protocol {

TEST_CASE("news: what was passed on least often comes first, among few and among many") {
  std::mt19937 draw(1);
  for (const std::uint32_t members : {5u, 40u, 300u}) {
    News::Store store(members);
    News news;
    std::vector<std::pair<Item, std::uint32_t>> plain;
    for (std::uint32_t step = 0; step < 6000; ++step) {
      // Busy times and calm ones take turns, so that the list fills and empties.
      if (step % 2000 < 1000 && draw() % 8 != 0) {
        const Item item{static_cast<std::uint32_t>(draw() % members), {}, step};
        news.add(item, store);
        std::erase_if(plain, [&](const auto& each) { return each.first.about == item.about; });
        plain.insert(plain.begin(), {item, 0});
        continue;
      }
      const std::size_t room = draw() % (step < 2000 ? 3 : 30);
      const auto limit = static_cast<std::uint32_t>(4 + draw() % 3);
      Letter letter(Head{});
      news.write(letter, room, limit);
      std::vector<std::uint32_t> written, expected;
      read_items(letter.bytes(), [&](const Item& item) { written.push_back(item.from); });
      for (std::size_t i = 0; i < std::min(room, plain.size()); ++i) {
        expected.push_back(plain[i].first.from);
        ++plain[i].second;
      }
      std::stable_sort(plain.begin(), plain.end(),
                       [](const auto& a, const auto& b) { return a.second < b.second; });
      std::erase_if(plain, [&](const auto& each) { return each.second >= limit; });
      REQUIRE(written == expected);
      REQUIRE(news.empty() == plain.empty());
    }
  }
}

TEST_CASE("suspicions: the first due is known, and the overdue come as they were suspected") {
  std::mt19937 draw(2);
  for (const std::uint32_t members : {3u, 200u}) {
    Suspicions::Rows rows(members);
    Suspicions suspicions(rows);
    std::vector<std::pair<std::uint32_t, LocalInstant>> plain;
    for (int step = 0; step < 10'000; ++step) {
      const auto about = static_cast<std::uint32_t>(draw() % members);
      // Many are due together at first, and hardly any later.
      const LocalInstant at{static_cast<std::int64_t>(draw() % (step < 5000 ? 50 : 100'000))};
      const auto known = std::find_if(plain.begin(), plain.end(),
                                      [&](const auto& each) { return each.first == about; });
      REQUIRE((suspicions.find(about) != nullptr) == (known != plain.end()));
      if (known == plain.end()) {
        suspicions.add({.about = about}, at);
        plain.emplace_back(about, at);
      } else if (draw() % 2 == 0) {
        suspicions.set_due(*suspicions.find(about), at);
        known->second = at;
      } else {
        suspicions.drop(about);
        plain.erase(known);
      }
      LocalInstant first = LocalInstant::never();
      std::vector<std::uint32_t> overdue;
      for (const auto& [member, due] : plain) {
        first = std::min(first, due);
        if (due <= at) overdue.push_back(member);
      }
      REQUIRE(suspicions.first_due().ns == first.ns);
      REQUIRE(suspicions.overdue(at) == overdue);
    }
  }
}

TEST_CASE("suspicions: all who share one are known, however many, until it is dropped") {
  Suspicions::Rows rows(1);
  Suspicions suspicions(rows);
  for (const std::uint32_t first : {0u, 10u}) {
    Suspicion& suspicion = suspicions.add({}, {});
    for (std::uint32_t last = first; last < first + 20; ++last) {
      suspicions.share(suspicion, last);
      for (std::uint32_t member = 0; member < 30; ++member)
        REQUIRE(suspicions.is_shared_by(suspicion, member) == (member >= first && member <= last));
    }
    suspicions.drop(0);
  }
}

}  // namespace flatline::protocol
