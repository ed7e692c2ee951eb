#include "sweep/dial.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

using namespace flatline;
using namespace flatline::sweep;

namespace {

const detect::ParameterInfo& dial_parameter(const char* detector) {
  const detect::DetectorInfo& info = *detect::find_detector(detector);
  return info.parameters[*sweep::dial_of(info)];
}

}  // namespace

TEST_CASE("every detector but plug-ins has one dial") {
  for (const detect::DetectorInfo& info : detect::detectors()) {
    INFO(info.name);
    CHECK(std::count_if(info.parameters.begin(), info.parameters.end(),
                        [](const auto& parameter) { return parameter.dial; }) == 1);
  }
}

TEST_CASE("values of a dial ascend, hold both ends and have three digits") {
  const detect::ParameterInfo& timeout = dial_parameter("fixed_timeout");
  const auto values = sweep::values_between(timeout, milliseconds(1234), seconds(100), 50);
  CHECK(values.front() == detect::Value(milliseconds(1234)));
  CHECK(values.back() == detect::Value(seconds(100)));
  CHECK(values.size() == 51);
  CHECK(std::is_sorted(values.begin(), values.end()));
  for (std::size_t i = 1; i + 1 < values.size(); ++i) {
    const double s = std::get<Duration>(values[i]).seconds();
    CHECK(format_number(s, 3) == format_number(s, 9));
  }
}

TEST_CASE("between two neighbouring whole numbers there is nothing") {
  const detect::ParameterInfo& misses = dial_parameter("missed_beats");
  CHECK(sweep::values_between(misses, std::int64_t{3}, std::int64_t{4}, 20).size() == 2);
}

TEST_CASE("a share near 1 is moved by what is missing") {
  const auto values = sweep::values_around(dial_parameter("ed"), 0.99, 10, 4);
  // 0.9, 0.968, 0.99, 0.9968, 0.999: the rest falls by the same factor each time.
  REQUIRE(values.size() == 5);
  CHECK(std::get<double>(values.front()) == Approx(0.9));
  CHECK(std::get<double>(values[2]) == Approx(0.99));
  CHECK(std::get<double>(values.back()) == Approx(0.999));
}

TEST_CASE("a silence is what the detector says on a calm link") {
  const scenario::Scenario world =
      test::push_world(1, seconds(1), test::exponential(milliseconds(20)), 0, hours(1));
  const sweep::OrdinaryLink link(world);
  const detect::DetectorInfo& info = *detect::find_detector("fixed_timeout");
  const auto judged = test::judged("fixed_timeout", {{"timeout", "3s"}});
  const auto silences = link.silences(info, {judged.setting});
  CHECK(silences.front() == seconds(3));  // exactly: it counts from the last arrival
  for (const detect::Value& value : link.useful_values(judged, 0, seconds(30), 20)) {
    CHECK(std::get<Duration>(value) > seconds(1));
    CHECK(std::get<Duration>(value) <= seconds(30));
  }
}
