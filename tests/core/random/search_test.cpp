// Tests vectorised searches and sums of random numbers against single draws, per instruction set.

#include <array>
#include <cmath>
#include <vector>

#include "flatline/base/draws.hpp"
#include "flatline/random/tail.hpp"
#include "random/instruction_set.hpp"
#include "support/catch.hpp"

namespace flatline::random {
namespace {

template <typename Check>
void with_each_instruction_set(Check check) {
  const InstructionSet picked = instruction_set();
  for (const InstructionSet set : available_instruction_sets()) {
    use_instruction_set(set);
    INFO(name_of(set));
    check(StreamFactory(7, 0).stream("search"));
  }
  use_instruction_set(picked);
}

Distribution exponential_with(Duration mean) {
  Distribution law;
  law.family = Family::exponential;
  law.value = mean;
  return law;
}

Distribution mixture_of(const Distribution& rare, const Distribution& usual) {
  Distribution law;
  law.family = Family::mixture;
  law.mixture = {{0.01, rare}, {0.99, usual}};
  return law;
}

// Inverts the generator: returns a stream whose draw at `index` is `draw`.
Stream stream_with(std::uint64_t index, std::uint64_t draw, std::uint64_t key) {
  const auto unshifted = [](std::uint64_t word, int shift) {
    return word ^ word >> shift ^ word >> 2 * shift;
  };
  const auto divided = [](std::uint64_t word, std::uint64_t factor) {
    std::uint64_t inverse = factor;
    for (int step = 0; step < 5; ++step) inverse *= 2 - factor * inverse;
    return word * inverse;
  };
  const std::uint64_t middle = unshifted(divided(unshifted(draw, 31), kSecondFactor), 27);
  const std::uint64_t counter = unshifted(divided(middle, kFirstFactor) ^ key, 30);
  return {counter - (index + 1) * kWeyl, key};
}

// The word, and the word plus and minus each power of two, modulo 2^64.
std::vector<std::uint64_t> around(std::uint64_t word) {
  std::vector<std::uint64_t> words{word};
  for (int bit = 0; bit < 53; ++bit)
    words.insert(words.end(), {word - (1UL << bit), word + (1UL << bit)});
  return words;
}

}  // namespace

TEST_CASE("the bits of draws below a threshold are those of single draws") {
  with_each_instruction_set([](const Stream& stream) {
    const std::uint64_t draw = stream.bits(105);
    for (const std::uint64_t threshold : {std::uint64_t{0}, draw, draw + 1, threshold_for(0.01),
                                          threshold_for(0.6), ~std::uint64_t{0}}) {
      std::array<std::uint64_t, 5> words{}, expected{};
      std::uint64_t set = 0;
      for (std::uint64_t i = 0; i < 64 * words.size(); ++i) {
        if (stream.bits(3 + i) >= threshold) continue;
        expected[i / 64] |= std::uint64_t{1} << (i % 64);
        ++set;
      }
      CHECK(stream.bits_below(3, threshold, words) == set);
      CHECK(words == expected);
    }
  });
}

TEST_CASE("a search finds the first large draw, also where only its last bit decides") {
  with_each_instruction_set([](const Stream& stream) {
    int wrong = 0;
    for (std::uint64_t first = 0; first < 3000; first += 7) {
      const std::uint64_t n = first % 300;
      std::uint64_t largest = 0, at = n;
      for (std::uint64_t i = 0; i < n; ++i) {
        if (stream.bits(first + i) <= largest) continue;
        largest = stream.bits(first + i);
        at = i;
      }
      wrong += stream.count_until(first, n, largest) != at ? 1 : 0;
      wrong += stream.count_until(first, n, largest + 1) != n ? 1 : 0;
    }
    CHECK(wrong == 0);
  });
}

TEST_CASE("a sum of uniform draws is that of single draws") {
  with_each_instruction_set([](const Stream& stream) {
    int wrong = 0;
    for (const std::uint64_t count : {1UL, 200'000'001UL, 0xffffffffUL, 0x100000000UL, 1UL << 45}) {
      std::uint64_t sum = 0;
      for (std::uint64_t n = 0; n < 100; sum += uniform_below(stream.bits(9 + n++), count))
        wrong += stream.uniform_sum(9, n, count) != sum ? 1 : 0;
    }
    CHECK(wrong == 0);
  });
}

// Kernels that compute only a part of each draw can err only at these edges.
TEST_CASE("a draw next to the threshold or to 0 gets the right bit, in each place of a word") {
  with_each_instruction_set([](const Stream& keys) {
    int wrong = 0;
    std::uint64_t round = 0;
    for (const std::uint64_t threshold :
         std::vector<std::uint64_t>{1UL, 1UL << 48, 5UL << 48, threshold_for(0.01), (1UL << 63) - 1,
                                    0xffefUL << 48, 0xfff0UL << 48, 0xfffeUL << 48}) {
      for (const std::uint64_t edge : {std::uint64_t{0}, threshold}) {
        for (const std::uint64_t draw : around(edge)) {
          std::array<std::uint64_t, 17> words{};
          const std::uint64_t at = ++round * 7 % (64 * words.size());
          const Stream stream = stream_with(at, draw, keys.bits(round));
          REQUIRE(stream.bits(at) == draw);
          std::uint64_t set = stream.bits_below(0, threshold, words);
          for (std::uint64_t i = 0; i < 64 * words.size(); ++i) {
            const std::uint64_t bit = stream.bits(i) < threshold ? 1 : 0;
            wrong += (words[i / 64] >> i % 64 & 1) != bit ? 1 : 0;
            set -= bit;
          }
          wrong += set != 0 ? 1 : 0;
        }
      }
    }
    CHECK(wrong == 0);
  });
}

TEST_CASE("a long search finds a draw next to the least, wherever it lies") {
  with_each_instruction_set([](const Stream& keys) {
    constexpr std::uint64_t kDraws = 5000;
    int wrong = 0;
    std::uint64_t round = 0;
    for (const std::uint64_t least : {1UL, ~0UL << 52, ~0UL << 48, ~0UL << 33, ~0UL << 20, ~0UL}) {
      for (const std::uint64_t draw : around(least)) {
        for (int place = 0; place < 4; ++place) {
          ++round;
          const Stream stream = stream_with(round * 37 % kDraws, draw, keys.bits(round));
          std::uint64_t first = 0;
          while (first < kDraws && stream.bits(first) < least) ++first;
          wrong += stream.count_until(0, kDraws, least) != first ? 1 : 0;
        }
      }
    }
    CHECK(wrong == 0);
  });
}

TEST_CASE("a long sum is right with a draw next to where one result ends and the next begins") {
  with_each_instruction_set([](const Stream& keys) {
    int wrong = 0;
    std::uint64_t round = 0;
    for (const std::uint64_t count : {1UL, 2UL, 3UL, 200'000'001UL, 1UL << 31, 0xffffffffUL}) {
      for (const std::uint64_t result :
           std::vector<std::uint64_t>{0UL, 1UL, count / 3, count - 1}) {
        const auto edge = static_cast<std::uint64_t>((static_cast<__int128>(result) << 64) / count);
        for (const std::uint64_t draw : around(edge)) {
          const std::uint64_t n = ++round % 50 == 0 ? 10'000 + round : 100;
          const Stream stream = stream_with(round % n, draw, keys.bits(round));
          std::uint64_t sum = 0;
          for (std::uint64_t i = 0; i < n; ++i) sum += uniform_below(stream.bits(i), count);
          wrong += stream.uniform_sum(0, n, count) != sum ? 1 : 0;
        }
      }
    }
    CHECK(wrong == 0);
  });
}

TEST_CASE("a tail finds exactly the samples above its limit, in mixtures too") {
  const Distribution fast = exponential_with(milliseconds(10)), slow = exponential_with(seconds(1));
  with_each_instruction_set([&](const Stream& stream) {
    for (const Distribution& law :
         {fast, mixture_of(slow, fast), mixture_of(fast, mixture_of(slow, fast))}) {
      const Sampler sampler = compile(law).value();
      const std::int64_t limit = Tail::limit_for(sampler, 0.005);
      const Tail tail(sampler, limit);
      CHECK(std::abs(tail.share() - 0.005) < 1e-8);
      constexpr std::uint64_t kDraws = 100'000;
      std::vector<std::uint64_t> expected, found;
      for (std::uint64_t i = 0; i < kDraws; ++i) {
        if (sampler(stream.bits(i)) > limit) expected.push_back(i);
      }
      for (std::uint64_t i = 0; (i += tail.count_until(stream, i, kDraws - i)) < kDraws; ++i)
        found.push_back(i);
      CHECK(found == expected);
      // 500 are expected, with a deviation of 22.
      CHECK((found.size() > 410 && found.size() < 590));
    }
  });
}

}  // namespace flatline::random
