#include "sim/external/tape.hpp"

#include <cstdint>
#include <vector>

#include "flatline/random/stream.hpp"
#include "support/catch.hpp"

namespace flatline::sim {

TEST_CASE("tapes that share a file give back numbers of every size") {
  const auto number = [](std::uint64_t tape, std::uint64_t i) {
    const std::uint64_t bits = random::rehash(random::rehash(tape) + i);
    return i < 2 ? (i == 0 ? INT64_MIN : INT64_MAX) : static_cast<std::int64_t>(bits) >> bits % 64;
  };
  const std::vector<std::uint64_t> lengths{3, 800, 20'000, 20'001};
  Spool spool;
  std::vector<Tape> tapes(lengths.size(), Tape(spool));
  for (std::uint64_t i = 0; i < lengths.back(); ++i) {
    for (std::size_t t = 0; t < tapes.size(); ++t) {
      if (i < lengths[t]) tapes[t].put(number(t, i));
    }
  }
  for (std::size_t t = 0; t < tapes.size(); ++t) {
    Tape::Reader reader(tapes[t]);
    std::uint64_t right = 0;
    while (right < lengths[t] && reader.get() == number(t, right)) ++right;
    CHECK(right == lengths[t]);
  }
}

}  // namespace flatline::sim
