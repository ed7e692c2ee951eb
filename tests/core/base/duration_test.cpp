#include <array>
#include <cstdint>

#include "base/text.hpp"
#include "support/catch.hpp"

namespace {

using flatline::days;
using flatline::Duration;
using flatline::hours;
using flatline::microseconds;
using flatline::milliseconds;
using flatline::minutes;
using flatline::parse_duration;
using flatline::parse_share;
using flatline::parse_typed_count;
using flatline::parse_typed_number;
using flatline::seconds;

struct Spelling {
  const char* text = "";
  Duration time;
};

struct Refusal {
  const char* text;
  const char* why;
  const char* expected;  // a part of the problem's text
};

// Reproducible random numbers that are small enough for every unit.
class Draws {
 public:
  std::int64_t below(std::int64_t end) {
    state_ = state_ * 6364136223846793005u + 1442695040888963407u;
    return static_cast<std::int64_t>((state_ >> 33) % static_cast<std::uint64_t>(end));
  }
  template <std::size_t N>
  std::string one_of(const std::array<const char*, N>& all) {
    return all[static_cast<std::size_t>(below(static_cast<std::int64_t>(N)))];
  }

 private:
  std::uint64_t state_ = 7;
};

struct Names {
  std::int64_t ns;
  std::array<const char*, 6> all;
};
constexpr std::array<Names, 6> kNames{{
    {86'400'000'000'000, {"d", "day", "days", "D", "Days", "DAYS"}},
    {3'600'000'000'000, {"h", "hr", "hrs", "hour", "hours", "H"}},
    {60'000'000'000, {"m", "min", "mins", "minute", "minutes", "Min"}},
    {1'000'000'000, {"s", "sec", "secs", "second", "seconds", "S"}},
    {1'000'000, {"ms", "msec", "msecs", "millis", "milliseconds", "MS"}},
    {1'000, {"us", "usec", "\xc2\xb5s", "\xce\xbcs", "micros", "microseconds"}},
}};

}  // namespace

TEST_CASE("durations are read as people type them") {
  for (const Spelling& one : std::initializer_list<Spelling>{
           {"30 s", seconds(30)},
           {"30sec", seconds(30)},
           {"30 secs", seconds(30)},
           {" 30 seconds ", seconds(30)},
           {"30S", seconds(30)},
           {"30 Sec", seconds(30)},
           {"30 sec.", seconds(30)},
           {"30\xc2\xa0s", seconds(30)},
           {"30\xe2\x80\xaf"
            "s",
            seconds(30)},
           {"30\xe2\x80\x89s", seconds(30)},
           {"1min", minutes(1)},
           {"1 hr", hours(1)},
           {"2 hours", hours(2)},
           {"1h 30m", minutes(90)},
           {"1H30M", minutes(90)},
           {"1 hour, 30 minutes", minutes(90)},
           {"1 minute 30 seconds", seconds(90)},
           {"1 minute and 30 seconds", seconds(90)},
           {"250 msec", milliseconds(250)},
           {"5\xc2\xb5s", microseconds(5)},
           {"5 \xce\xbcs", microseconds(5)},
           {"2 days", days(2)},
           {"1w", days(7)},
           {"1 week", days(7)},
           {"2 months", days(60)},
           {"1 year", days(365)},
           {"1,5 s", milliseconds(1500)},
           {"0,250 s", milliseconds(250)},
           {"1500,250 ms", microseconds(1'500'250)},
           {"1,500.5 ms", microseconds(1'500'500)},
           {"1.500,5 ms", microseconds(1'500'500)},
           {"1.500 s", milliseconds(1500)},
           {"1_000ms", seconds(1)},
           {"10 000 ms", seconds(10)},
           {"1'000 ms", seconds(1)},
           {"1,234,567 ms", milliseconds(1'234'567)},
           {"PT30S", seconds(30)},
           {"PT1M30S", seconds(90)},
           {"pt0.5s", milliseconds(500)},
           {"P1DT2H", hours(26)},
           {"P1M", days(30)},
           {"00:00:30", seconds(30)},
           {"26:00:01.5", hours(26) + milliseconds(1500)},
       }) {
    INFO(one.text);
    const auto read = parse_duration(one.text);
    INFO((read.ok() ? format_duration(read.value()) : read.problems().front().text()));
    CHECK((read.ok() && read.value() == one.time));
  }
}

TEST_CASE("a duration that may mean two things is refused with both") {
  for (const Refusal& one : std::initializer_list<Refusal>{
           {"30", "has no unit", "\"30s\" or \"30ms\""},
           {"1h30", "has no unit behind 30", "such as"},
           {"1,500 s", "two readings", "\"1500 s\" or \"1.500 s\""},
           {"5M", "minutes or months", "\"5min\" or \"5mo\""},
           {"M", "is not a duration", "such as \"250ms\" or \"1m30s\""},
           {"1:30", "minutes or hours", "\"1m30s\" or \"1h30m\""},
           {"00:61:00", "is not a duration", "\"250ms\" or \"1m30s\""},
           {"1,2,3 s", "is not a duration", "\"250ms\" or \"1m30s\""},
           {"10 00 ms", "has no unit behind 10", "\"250ms\" or \"1m30s\""},
           {"PT30", "is not a duration", "\"250ms\" or \"1m30s\""},
           {"30 parsecs", "unknown unit \"parsecs\"", "\"250ms\" or \"1m30s\""},
           {"\xe2\x88\x92"
            "5s",
            "is negative", "such as"},
       }) {
    INFO(one.text);
    const auto read = parse_duration(one.text);
    REQUIRE_FALSE(read.ok());
    const flatline::Problem& problem = read.problems().front();
    INFO(problem.text());
    CHECK(problem.message.find("\"" + std::string(one.text) + "\"") == 0);
    CHECK(problem.message.find(one.why) != std::string::npos);
    CHECK(problem.expected.find(one.expected) != std::string::npos);
  }
  CHECK(parse_duration("30 secnods").problems().front().suggestion == "seconds");
}

TEST_CASE("every spelling of a duration is the same duration") {
  Draws draws;
  const std::array<const char*, 4> blanks{"", " ", "\xc2\xa0", "  "};
  for (int i = 0; i < 5'000; ++i) {
    Duration time;
    std::string text = draws.one_of(blanks);
    for (const Names& unit : kNames) {
      const std::int64_t count = draws.below(60);
      if (count < 30) continue;
      time.ns += count * unit.ns;
      text += std::to_string(count) + draws.one_of(blanks) + draws.one_of(unit.all) +
              draws.one_of(blanks);
    }
    if (time.ns == 0) continue;
    INFO(text);
    const auto read = parse_duration(text);
    REQUIRE(read.ok());
    REQUIRE(read.value() == time);
    REQUIRE(parse_duration(flatline::format_duration(time)).value() == time);
  }
}

TEST_CASE("percentages and counts are read as people type them") {
  CHECK(parse_share("1%").value() == 0.01);
  CHECK(parse_share("0.1 %").value() == 0.001);
  CHECK(parse_share("2,5\xc2\xa0%").value() == 0.025);
  CHECK(parse_share("200 ppm").value() == 0.0002);
  CHECK(parse_share("0.01").value() == 0.01);
  CHECK(parse_share("x%").problems().front().text().find("0.05, or 5%") != std::string::npos);
  CHECK_FALSE(parse_share("1%%").ok());
  CHECK(parse_typed_count("1,000").value() == 1000);
  CHECK(parse_typed_count(" 10 000").value() == 10'000);
  CHECK_FALSE(parse_typed_count("1,5").ok());
  CHECK_FALSE(parse_typed_count("-5").ok());
  CHECK(parse_typed_number("50,800").value() == 50'800);
  CHECK(parse_typed_number("0,7").value() == 0.7);
  CHECK(parse_typed_number("1e-3").value() == 0.001);
}
