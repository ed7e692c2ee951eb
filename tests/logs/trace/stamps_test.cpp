// Tests that timestamps of many tools and locales parse to one instant, or report what they omit.

#include "trace/time/stamps.hpp"

#include <array>
#include <string>

#include "support/catch.hpp"
#include "trace/time/instants.hpp"

using flatline::trace::find_stamp;
using flatline::trace::in_utc;
using flatline::trace::StampClock;
using flatline::trace::take_stamp;

namespace {

// Describes the parsed timestamp. The unparsed rest follows behind "|".
std::string read_stamp(std::string_view text) {
  const auto stamp = take_stamp(text);
  if (!stamp) return "none";
  constexpr std::int64_t kLeapYear = 730 * 86400'000'000'000;  // 1972
  std::string out = in_utc(stamp->ns + (stamp->has_date && !stamp->has_year ? kLeapYear : 0));
  if (!stamp->has_date)
    out = out.substr(11, 12);
  else if (!stamp->has_year)
    out = out.substr(5, 18);
  out += " step " + std::to_string(stamp->step_ns);
  if (stamp->has_zone) out += " zone";
  if (stamp->day_first_ns) out += " or " + in_utc(*stamp->day_first_ns).substr(0, 10);
  return text.empty() ? out : out + " |" + std::string(text);
}

const std::string kWhole = "2026-12-01T23:54:40.000Z step 1000000000";
const std::string kFine = "2026-12-01T23:54:40.004Z step 1000000";

}  // namespace

TEST_CASE("take_stamp: one instant in the spellings of many tools") {
  for (const char* text :
       {"2026-12-01T23:54:40", "2026-12-01 23:54:40", "2026/12/01 23:54:40", "20261201T235440",
        "20261201 23:54:40", "2026-12-01_23:54:40", "Tue Dec  1 23:54:40 2026",
        "01/Dec/2026:23:54:40", "1 Dec 2026 23:54:40", "Dec 1 2026 23:54:40",
        "Dec 1, 2026 @ 23:54:40", "Di 2026-12-01 23:54:40", "01.12.2026 23:54:40",
        "1.12.2026 23.54.40", "1. Dez. 2026 23:54:40", "1 d\303\251c. 2026 23:54:40",
        "[2026-12-01 23:54:40]", "Tue Dec 1, 2026 11:54:40 PM", "26/12/01 23:54:40"}) {
    CAPTURE(text);
    CHECK(read_stamp(text) == kWhole);
  }
  for (const char* text :
       {"2026-12-01 23:54:40,004", "2026-12-01T23:54:40.004", "2026-12-01 23:54:40:004",
        "01-Dec-2026 23:54:40.004", "01.12.2026 23:54:40,004"}) {
    CAPTURE(text);
    CHECK(read_stamp(text) == kFine);
  }
  for (const char* text :
       {"2026-12-01T23:54:40.004Z", "2026-12-02T00:54:40.004+01:00", "2026-12-02 00:54:40,004+01",
        "2026-12-01 18:54:40.004 -0500", "2026-12-02 00:54:40.004 CET", "1796169280.004",
        "1796169280004", "[1796169280.004]", "2026-12-02 00:54:40.004 UTC+01:00",
        "Wed Dec  2 00:54:40.004 CET 2026"}) {
    CAPTURE(text);
    CHECK(read_stamp(text) == kFine + " zone");
  }
  CHECK(read_stamp("1796169280004352") == "2026-12-01T23:54:40.004Z step 1000 zone");
  CHECK(read_stamp("1796169280004352999") == "2026-12-01T23:54:40.004Z step 1 zone");
}

TEST_CASE("take_stamp: what a stamp leaves open") {
  CHECK(read_stamp("23:54:40.004") == "23:54:40.004 step 1000000");
  CHECK(read_stamp("11:54:40 PM") == "23:54:40.000 step 1000000000");
  CHECK(read_stamp("23:54") == "23:54:00.000 step 60000000000");
  CHECK(read_stamp("54:40.0") == "00:54:40.000 step 100000000");
  CHECK(read_stamp("Dec  1 23:54:40 lb-1 haproxy[2210]: x") ==
        "12-01T23:54:40.000 step 1000000000 | lb-1 haproxy[2210]: x");
  CHECK(read_stamp("12/1/2026 23:54:40") == kWhole + " or 2026-01-12");
  CHECK(read_stamp("25/12/2026 23:54:40") == "2026-12-25T23:54:40.000Z step 1000000000");
  CHECK(read_stamp("2026-12-01 23:54:40 - INFO") == kWhole + " | - INFO");
  CHECK(read_stamp("2026-12-01 23:54:40 WARN x") == kWhole + " | WARN x");
}

TEST_CASE("take_stamp: other numbers and words are none") {
  for (const char* text :
       {"", "8123", "192.0.2.17 12:00:00", "02:00:00:00:00:09", "2026-13-01 00:00:00",
        "2026-02-30 00:00:00", "2026-12-01", "99999999999999", "worker-17", "1.5", "24:00:00",
        "31.11.2026 12:00:00", "0000000000", "[2026-12-01 23:54:40", "fe80::1", "12:3"}) {
    CAPTURE(text);
    CHECK(read_stamp(text) == "none");
  }
}

TEST_CASE("find_stamp: within the first part of a line, one after the other") {
  const std::string line =
      "monitor-1  | 2026-12-01T23:54:40.004562000Z [23:54:40,004] beat 1796169280 from 10.0.0.1:80";
  const auto first = find_stamp(line);
  REQUIRE(first);
  CHECK(line.substr(first->begin, first->end - first->begin) == "2026-12-01T23:54:40.004562000Z");
  const auto second = find_stamp(line, first->end);
  REQUIRE(second);
  CHECK(line.substr(second->begin, second->end - second->begin) == "[23:54:40,004]");
  CHECK_FALSE(find_stamp(line, second->end));
  CHECK_FALSE(find_stamp(line, 0, 10));
}

namespace {

// Seconds from the first to each.
std::string steps(std::initializer_list<const char*> texts, bool* knows_1970 = nullptr) {
  StampClock clock;
  std::optional<std::int64_t> first;
  std::string out;
  for (std::string_view text : texts) {
    const auto at = clock.at(take_stamp(text).value());
    if (!at) return out + "?";
    if (!first) first = at;
    out += std::to_string((*at - *first) / 1'000'000'000) + " ";
  }
  if (knows_1970 != nullptr) *knows_1970 = clock.since_1970().has_value();
  return out;
}

}  // namespace

TEST_CASE("StampClock: clocks go on after midnight, and years after New Year's Eve") {
  CHECK(steps({"23:59:59", "00:00:01", "00:00:00", "23:59:59", "00:00:03"}) == "0 2 1 0 4 ");
  CHECK(steps({"59:59.5", "00:01.5", "59:58.5", "00:02.5"}) == "0 2 -1 3 ");
  CHECK(steps({"Dec 31 23:59:59", "Jan  1 00:00:01", "Dec 31 23:59:58", "Jan  1 00:00:02"}) ==
        "0 2 -1 3 ");
  CHECK(steps({"Feb 28 23:59:59", "Mar  1 00:00:00"}) == "0 1 ");
  CHECK(steps({"Feb 28 23:59:59", "Feb 29 00:00:00", "Mar  1 00:00:00"}) == "0 1 86401 ");
}

TEST_CASE("StampClock: day and month as all stamps together tell") {
  bool knows = false;
  CHECK(steps({"12/1/2026 23:59:59", "12/2/2026 00:00:01", "12/3/2026 00:00:01"}, &knows) ==
        "0 2 86402 ");
  CHECK(knows);
  CHECK(steps({"1/12/2026 23:59:59", "2/12/2026 00:00:01"}) == "0 2 ");
  CHECK(steps({"12/12/2026 23:59:59", "13/12/2026 00:00:01", "1/1/2027 0:00:01"}) ==
        "0 2 1641602 ");
  CHECK(steps({"1/2/2026 10:00:00", "1/2/2026 10:00:07"}, &knows) == "0 7 ");
  CHECK_FALSE(knows);
  CHECK(steps({"1/2/2026 10:00:00", "4/3/2026 10:00:00"}) == "0 ?");
}
