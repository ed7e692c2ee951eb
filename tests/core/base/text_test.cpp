#include "base/text.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <random>

#include "base/digits.hpp"
#include "support/catch.hpp"

using namespace flatline;

TEST_CASE("durations are read exactly") {
  REQUIRE(parse_duration("100ms").value() == milliseconds(100));
  REQUIRE(parse_duration("1.5s").value() == milliseconds(1500));
  REQUIRE(parse_duration("1m30s").value() == seconds(90));
  REQUIRE(parse_duration("1d2h3m4s5ms6us7ns").value().ns == 93'784'005'006'007);
  REQUIRE(parse_duration("0s").value().ns == 0);
  REQUIRE(parse_duration("0.000000001s").value().ns == 1);
  REQUIRE(parse_duration(".5h").value() == minutes(30));
  REQUIRE(parse_duration("13000d").value() == days(13000));
}

TEST_CASE("what is not a duration is refused with a reason") {
  const auto why = [](std::string_view text) {
    const auto result = parse_duration(text);
    REQUIRE_FALSE(result.ok());
    return result.problems().front().message;
  };
  CHECK(why("5").find("no unit") != std::string::npos);
  CHECK(why("").find("empty") != std::string::npos);
  CHECK(why("-1s").find("negative") != std::string::npos);
  CHECK(why("1x").find("unknown unit") != std::string::npos);
  CHECK(why("s").find("not a duration") != std::string::npos);
  CHECK(why("1 x").find("unknown unit") != std::string::npos);
  CHECK(why("0.5ns").find("whole number of nanoseconds") != std::string::npos);
  CHECK(why("99999d").find("longer than 36 years") != std::string::npos);
  CHECK(why("999999999999999999d").find("longer") != std::string::npos);
  CHECK(why("9999999999999999999999s").find("too many digits") != std::string::npos);
  CHECK(why("1s1m").find("larger units first") != std::string::npos);
  CHECK(why("1s1s").find("larger units first") != std::string::npos);
  CHECK(why("NaNs").find("not a duration") != std::string::npos);
}

TEST_CASE("a duration that is written reads back the same") {
  std::uint64_t state = 1;
  for (int i = 0; i < 20'000; ++i) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    const Duration d{static_cast<std::int64_t>(state >> (4 + i % 60))};
    INFO(format_duration(d));
    REQUIRE(parse_duration(format_duration(d)).value() == d);
  }
  CHECK(format_duration(seconds(90)) == "1m30s");
  CHECK(format_duration(milliseconds(1500)) == "1.5s");
  CHECK(format_duration(microseconds(250)) == "250us");
  CHECK(format_duration(days(30)) == "30d");
  CHECK(format_duration(-seconds(2)) == "-2s");
}

TEST_CASE("numbers and counts take the whole text or nothing") {
  CHECK(parse_number("0.05").value() == 0.05);
  CHECK(parse_number("1e-3").value() == 1e-3);
  CHECK_FALSE(parse_number("nan").ok());
  CHECK_FALSE(parse_number("inf").ok());
  CHECK_FALSE(parse_number("1x").ok());
  CHECK_FALSE(parse_number("").ok());
  CHECK(parse_count("1000").value() == 1000);
  CHECK_FALSE(parse_count("2.9").ok());
  CHECK_FALSE(parse_count("-5").ok());
  CHECK_FALSE(parse_count("99999999999999999999999").ok());
}

TEST_CASE("the nearest name is found, a far one is not") {
  const std::vector<std::string> known{"timeout", "threshold", "window"};
  CHECK(nearest_name("timeot", known) == "timeout");
  CHECK(nearest_name("treshhold", known) == "threshold");
  CHECK(nearest_name("banana", known).empty());
}

TEST_CASE("numbers are written shortest and without a locale") {
  CHECK(format_number(0.1) == "0.1");
  CHECK(format_number(1.0 / 3.0, 4) == "0.3333");
  CHECK(format_number(1e-9) == "1e-09");
  CHECK(format_number(0) == "0");
  CHECK(format_number(123456789.0) == "123456789");
  CHECK(format_number(2399.6, 3) == "2400");
  CHECK(format_number(-2449, 2) == "-2400");
  CHECK(format_number(123456789012.0, 3) == "1.23e+11");
  CHECK(rough_duration(Duration{10'002'510}) == "10ms");
  CHECK(rough_duration(Duration{118'029'618'000}) == "1m58s");
  CHECK(rough_duration(Duration{-999'600}) == "-1ms");
}

TEST_CASE("numbers have the digits that the standard library gives them") {
  const auto plain = [](double value, int digits) {
    std::array<char, 64> text{};
    return std::string(text.data(), std::to_chars(text.data(), text.data() + text.size(), value,
                                                  std::chars_format::general, digits)
                                        .ptr);
  };
  std::mt19937_64 bits(47);
  for (int i = 0; i < 100'000; ++i) {
    const int digits = i % 2 == 0 ? 10 : 1 + static_cast<int>(bits() % 17);
    // Few digits bring halves, nines bring a carry, and the neighbours of both are the hardest.
    std::string text = std::to_string(bits() >> bits() % 63 | 1);
    if (i % 5 == 0) text = std::string(bits() % 14, '9') + "5";
    if (i % 7 == 0) text = "1";
    double value =
        parse_number(text + "e" + std::to_string(static_cast<int>(bits() % 70) - 45)).value();
    if (i % 3 == 0) value = std::nextafter(value, bits() % 2 == 0 ? 0 : 1e99);
    if (i % 11 == 0) value = -value;
    std::string expected = plain(value, digits);
    if (digits < 10 && expected.find("e+") != std::string::npos)
      expected = plain(parse_number(expected).value(), 10);
    if (format_number(value, digits) != expected) FAIL(plain(value, 17) << " in " << digits);
  }
}

TEST_CASE("whole numbers of any length are written as digit by digit") {
  const auto check = [](__int128 number) {
    std::string expected;
    for (__int128 rest = number; rest > 0 || expected.empty(); rest /= 10)
      expected.insert(expected.begin(), static_cast<char>('0' + rest % 10));
    std::array<char, kRoomForWhole> text{};
    if (std::string(text.data(), write_whole(text.data(), number)) != expected) FAIL(expected);
  };
  for (int small = 0; small < 20'000; ++small) check(small);
  __int128 power = 1;
  for (int i = 0; i < 38; ++i) {
    power *= 10;
    check(power - 1);
    check(power);
  }
  std::mt19937_64 bits(47);
  for (int i = 0; i < 20'000; ++i) {
    const __int128 high = bits() >> 1, low = bits();
    check((high << 64 | low) >> bits() % 127);
  }
}
