#include "qos/tally_bytes.hpp"

#include "support/catch.hpp"

namespace flatline::qos {
namespace {

// Something in every member, of both signs where that can be, and beyond 64 bits.
Tally rich() {
  Tally tally(2, 3, 2, 1);
  tally.rows[0].batches[1].mistakes = 300;
  tally.rows[0].batches[1].detection_twice = -(Wide{1} << 100);
  tally.rows[0].batches[1].detection.add_interval(5, 7'000'000'000);
  tally.rows[0].batches[2].gray_missed = -1;
  tally.rows[1].upwards.resize(3);
  tally.rows[1].upwards[2].slope_sum = 9;
  tally.rows[2].causes[kCauses - 1] = 4;
  tally.common[0].heartbeats = 1;
  tally.of_nodes[2].delivered = 2;
  tally.curves = {{{1, 0}, {-5, 6}, true, {1 << 30, 7}}};
  tally.node_messages = {8, 9};
  tally.messages = 10;
  tally.bytes = Wide{11} << 70;
  tally.first_mistakes = FirstMistakes(3, 2);
  tally.first_mistakes.add(1, {0, {30}, {40}, {1}, {0}, Cause::loss});
  tally.first_mistakes.add(1, {0, {10}, {20}, {0}, {1}, Cause::combination});
  return tally;
}

}  // namespace

TEST_CASE("a tally is the same after it was bytes, and can be added to") {
  const std::string bytes = to_bytes(rich());
  auto again = tally_of(bytes);
  REQUIRE(again.has_value());
  CHECK(to_bytes(*again) == bytes);
  CHECK(again->rows[0].batches[1].detection_twice == -(Wide{1} << 100));
  CHECK(again->rows[0].batches[1].detection == rich().rows[0].batches[1].detection);
  CHECK(again->first_mistakes.of(1) == rich().first_mistakes.of(1));
  CHECK(again->curves == rich().curves);

  Tally twice = rich();
  twice.merge(rich());
  again->merge(rich());
  CHECK(to_bytes(*again) == to_bytes(twice));
  CHECK(to_bytes(*again) != bytes);
}

TEST_CASE("bytes do not tell in which order a tally was added up") {
  Tally a = rich(), b = rich();
  a.first_mistakes = FirstMistakes(3, 2);
  for (const Mistake& mistake : {rich().first_mistakes.of(1)[1], rich().first_mistakes.of(1)[0]})
    a.first_mistakes.add(1, mistake);
  // Begun and taken back: bins that are there, and empty.
  b.rows[1].batches[0].detection.add_interval(100'000, 200'000);
  b.rows[1].batches[0].detection.add_interval(100'000, 200'000, -1);
  CHECK(to_bytes(a) == to_bytes(rich()));
  CHECK(to_bytes(b) == to_bytes(rich()));
}

TEST_CASE("bytes that are cut, longer or changed are no tally, or another") {
  const std::string bytes = to_bytes(rich());
  for (std::size_t length = 0; length < bytes.size(); ++length)
    CHECK_FALSE(tally_of(std::string_view(bytes).substr(0, length)).has_value());
  CHECK_FALSE(tally_of(bytes + '\0').has_value());
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    std::string changed = bytes;
    changed[i] = static_cast<char>(changed[i] ^ 0x10);
    const auto other = tally_of(changed);
    if (other) CHECK(to_bytes(*other) != bytes);
  }
}

}  // namespace flatline::qos
