#include "trace/time/instants.hpp"

#include "support/catch.hpp"

using flatline::trace::in_utc;

TEST_CASE("instants are written by the calendar") {
  constexpr std::int64_t kSecond = 1'000'000'000;
  CHECK(in_utc(0) == "1970-01-01T00:00:00.000Z");
  CHECK(in_utc(-1) == "1969-12-31T23:59:59.999Z");
  CHECK(in_utc(951'868'799 * kSecond + 999'999'999) == "2000-02-29T23:59:59.999Z");
  CHECK(in_utc(1'796'169'280 * kSecond + 4'000'000) == "2026-12-01T23:54:40.004Z");
}
