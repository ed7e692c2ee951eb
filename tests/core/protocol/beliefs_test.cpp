#include "protocol/beliefs.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <random>
#include <vector>

#include "protocol/shuffled_order.hpp"
#include "support/catch.hpp"

using namespace flatline::protocol;

TEST_CASE("beliefs: a newer claim is larger, and of one revision the worse") {
  CHECK(Claim(1, Belief::suspect) > Claim(1, Belief::alive));
  CHECK(Claim(1, Belief::dead) > Claim(1, Belief::suspect));
  CHECK(Claim(2, Belief::alive) > Claim(1, Belief::dead));
  CHECK(Claim(7, Belief::suspect).revision() == 7);
  CHECK(Claim(7, Belief::suspect).belief() == Belief::suspect);
}

TEST_CASE("beliefs: what is shared and what differs is what a table of all would hold") {
  std::mt19937 bits(7);
  const auto dice = [&] { return static_cast<std::uint32_t>(bits()); };
  for (const std::uint32_t members : {3u, 20u, 700u}) {
    INFO(members);
    Beliefs beliefs(members);
    std::vector<std::vector<Claim>> table(members, std::vector<Claim>(members));
    constexpr std::uint32_t kSubjects = 3;
    for (int step = 0; step < 40'000; ++step) {
      const std::uint32_t member = dice() % members, about = dice() % kSubjects;
      const std::uint32_t revisions = about == 0 ? 200 : 5;  // more than fit a byte, or few
      // Mostly what somebody else holds already, as news that spreads.
      const Claim claim = dice() % 50 == 0
                              ? Claim(dice() % revisions + static_cast<std::uint32_t>(step) / 5000,
                                      static_cast<Belief>(dice() % 3))
                              : std::max(table[member][about], table[dice() % members][about]);
      beliefs.set(member, about, claim);
      table[member][about] = claim;
      REQUIRE(beliefs.of(member, about) == claim);
      if (step % 500 != 0) continue;
      for (std::uint32_t m = 0; m < members; ++m) {
        for (std::uint32_t a = 0; a < kSubjects; ++a) REQUIRE(beliefs.of(m, a) == table[m][a]);
      }
    }
    // Of whom all hold the same nobody disputes.
    for (std::uint32_t about = 0; about < kSubjects; ++about) {
      for (std::uint32_t m = 0; m < members; ++m) beliefs.set(m, about, Claim(299, Belief::dead));
    }
    CHECK(beliefs.disputed().empty());
  }
}

TEST_CASE("beliefs: rows stay right while ever more members are disputed and agreed on") {
  std::mt19937 bits(8);
  for (const std::uint32_t members : {12u, 100u}) {
    INFO(members);
    Beliefs beliefs(members);
    std::vector<std::vector<Claim>> table(members, std::vector<Claim>(members));
    for (std::uint32_t round = 1; round <= 4 * members; ++round) {
      // News reaches two, most or all of the members.
      const auto about = static_cast<std::uint32_t>(bits() % members);
      const Claim claim(round / 40, static_cast<Belief>(bits() % 3));
      const std::uint32_t reached =
          std::array{2u, members - 2, members * 3 / 4, members}[bits() % 4];
      for (std::uint32_t member = 0; member < reached; ++member)
        beliefs.set(member, about, table[member][about] = claim);
      int wrong = 0;
      for (std::uint32_t m = 0; m < members; ++m) {
        for (std::uint32_t a = 0; a < members; ++a)
          wrong += beliefs.row(m).of(a) != table[m][a] || beliefs.of(m, a) != table[m][a] ? 1 : 0;
      }
      REQUIRE(wrong == 0);
    }
  }
}

TEST_CASE("shuffled order: who comes after whom is left to chance") {
  for (const std::uint32_t size : {8u, 16u, 55u, 64u, 1000u}) {
    INFO(size);
    const ShuffledOrder order(size);
    std::mt19937_64 keys(size);
    const std::uint32_t passes = size * 400;
    std::vector<double> steps(size);  // from one to the next, round and round
    for (std::uint32_t pass = 0; pass < passes; ++pass) {
      const std::uint64_t key = keys();
      ShuffledOrder::Walk walk = order.begin(key);
      for (std::uint64_t i = keys() % (size - 1); i > 0; --i) (void)order.next(walk);
      const std::uint32_t one = order.next(walk);
      ++steps[(order.next(walk) + size - one) % size];
    }
    const double expected = passes / (size - 1.0);
    double squares = 0;
    for (std::uint32_t step = 1; step < size; ++step)
      squares += (steps[step] - expected) * (steps[step] - expected) / expected;
    // Chi squared: its mean and 4 deviations.
    CHECK(squares < size - 2 + 4 * std::sqrt(2.0 * (size - 2)));
  }
}

TEST_CASE("shuffled order: everybody once in a pass, and everywhere alike") {
  for (const std::uint32_t size : {1u, 2u, 3u, 8u, 55u, 1000u}) {
    INFO(size);
    const ShuffledOrder order(size);
    std::vector<int> first(size);
    const int passes = static_cast<int>(size) * 400;
    for (int pass = 0; pass < passes; ++pass) {
      const std::uint64_t key =
          std::uint64_t{0x9e3779b97f4a7c15u} * static_cast<std::uint64_t>(pass);
      ShuffledOrder::Walk walk = order.begin(key);
      const std::uint32_t begins = order.next(walk);
      ++first[begins];
      if (pass > 20) continue;
      std::vector<bool> seen(size);
      seen[begins] = true;
      for (std::uint32_t i = 1; i < size; ++i) {
        const std::uint32_t next = order.next(walk);
        REQUIRE(next < size);
        REQUIRE_FALSE(seen[next]);
        seen[next] = true;
      }
    }
    // 400 each with a deviation of 20: within 6 of them.
    CHECK(*std::min_element(first.begin(), first.end()) >= (size == 1 ? 400 : 280));
    CHECK(*std::max_element(first.begin(), first.end()) <= 520);
  }
}
