#include "study/verdict_words.hpp"

#include "support/catch.hpp"

namespace flatline::study {

TEST_CASE("whole numbers of a unit are said as they are, others with two digits") {
  CHECK(long_time(365 * 86400.0) == "365 days");
  CHECK(long_time(400 * 86400.0) == "400 days");
  CHECK(long_time(33 * 60 + 20) == "33 minutes");
  CHECK(long_time(36 * 3600) == "36 hours");
  CHECK(long_time(365.3 * 86400) == "370 days");
  CHECK(long_time(10 * 365 * 86400.0) == "10 years");
}

TEST_CASE("a bound is said as a number of times, and never too low") {
  CHECK(often(qos::Estimate{{}, {}, 1.0}) == "less than once a month");
  CHECK(often(qos::Estimate{{}, {}, 1.04}) == "less than 1.1 times a month");
  CHECK(often(qos::Estimate{{}, {}, 0.02}) == "less than once in 4.1 years");
  CHECK(often(qos::Estimate{0.0, {}, 2.0}, Period::week) == "less than 2 times a week");
}

TEST_CASE("where only a bound is told, nothing says how often on average") {
  const qos::Estimate vague{0.14, 0.001, 19'000.0};
  CHECK_FALSE(says_how_often(vague));
  CHECK(is_wide(vague));
  CHECK_FALSE(is_wide(qos::Estimate{0.4, 0.2, 0.8}));
}

}  // namespace flatline::study
