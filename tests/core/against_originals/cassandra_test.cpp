// Cassandra's own answers, event by event.

#include <cmath>
#include <map>

#include "vectors.hpp"

using namespace flatline;
using namespace flatline::detect;
using golden::Json;

namespace {

std::unique_ptr<Family> cassandra_of(const Json& run) {
  const Json& config = run.at("config");
  const auto ms = [&](const char* key) { return milliseconds(config.at(key)); };
  kit::Named named{{"phi_convict_threshold", config.at("phi_convict_threshold").get<double>()},
                   {"fd_initial_value", ms("fd_initial_value_ms")},
                   {"max_local_pause", ms("max_local_pause_in_ms")},
                   {"sample_size", config.at("sample_size").get<std::int64_t>()}};
  // Variant B is the default of 5.0.0 to 5.0.6: no longest interval is set there.
  if (run.at("variant") == "B") {
    named.push_back({"release", std::string("5.0.0-5.0.6")});
  } else {
    named.push_back({"fd_max_interval", ms("fd_max_interval_ms")});
  }
  return kit::family_of("cassandra", {named});
}

struct CassandraCounts {
  int levels = 0;
  int convictions = 0;
  int crossings = 0;
};

void replay(const Json& scenario, Family& family, double threshold, CassandraCounts& counts) {
  LocalInstant last{};
  bool convicted = false;  // By some look since the last report: it stays so.
  family.looked(last);     // The original was created at 0.
  for (const Json& event : scenario.at("events")) {
    const std::string kind = event.at(0);
    const LocalInstant at = golden::at_ms(event.at(1));
    CAPTURE(kind, at.ns);
    if (kind == "H") {
      golden::beat_at(family, at);
      last = at;
      convicted = false;
    } else if (kind == "Q") {
      const double scaled = event.at(3);
      CAPTURE(family.suspicion(0, at), scaled);
      REQUIRE(golden::same_level(family.suspicion(0, at), scaled));
      REQUIRE((family.deadline(0) <= at) == (scaled > threshold));
      ++counts.levels;
    } else {
      family.looked(at);
      convicted = convicted || event.at(2).get<int>() == 1;
      REQUIRE((family.deadline(0) <= at) == convicted);
      ++counts.convictions;
    }
  }
  const auto expected =
      scenario.at("first_ms_phi_above_threshold_after_last_hb").get<std::int64_t>();
  LocalInstant crossing = family.deadline(0);
  if (crossing > last + milliseconds(expected)) {
    // Only the guard of a pause of its own may have put it off.
    CHECK(scenario.at("name").get<std::string>().find("localpause") != std::string::npos);
    crossing = last + milliseconds(expected);
  }
  CHECK(golden::first_ms_after(crossing, last) == expected);
  ++counts.crossings;
}

}  // namespace

TEST_CASE("cassandra gives the levels, convictions and crossings of the original, both variants") {
  const Json vectors = golden::load("cassandra.json.gz");
  CassandraCounts counts;
  for (const Json& run : vectors.at("runs")) {
    const double threshold = run.at("config").at("phi_convict_threshold");
    for (const Json& scenario : run.at("scenarios")) {
      CAPTURE(run.at("variant").get<std::string>(), threshold,
              scenario.at("name").get<std::string>());
      replay(scenario, *cassandra_of(run), threshold, counts);
    }
  }
  CHECK(counts.levels == 5254);
  CHECK(counts.convictions == 1548);
  CHECK(counts.crossings == 144);
}

TEST_CASE("cassandra of 5.0.0 to 5.0.6 lets every gap into its window") {
  // Published for the traffic of these scenarios: 59.36 s and 18.81 s where the filter, which is on
  // in the other releases, gives 19.13 s and 13.02 s.
  const std::map<std::string, std::pair<int, int>> crossings{
      {"gap_60000ms_then_regular", {19'13, 59'36}}, {"jitter_exp_n300", {13'02, 18'81}}};
  const Json vectors = golden::load("cassandra.json.gz");
  int found = 0;
  for (const Json& scenario : vectors.at("runs").at(0).at("scenarios")) {
    const auto expected = crossings.find(scenario.at("name"));
    if (expected == crossings.end()) continue;
    CAPTURE(expected->first);
    const auto crossing_cs = [&](const char* release) {
      const auto family = kit::family_of("cassandra", {{{"release", std::string(release)}}});
      LocalInstant last{};
      for (const Json& event : scenario.at("events")) {
        if (event.at(0) != "H") continue;
        last = golden::at_ms(event.at(1));
        golden::beat_at(*family, last);
      }
      return std::lround((family->deadline(0) - last).seconds() * 100);
    };
    CHECK(crossing_cs("3.11-4.1") == expected->second.first);
    CHECK(crossing_cs("5.0.0-5.0.6") == expected->second.second);
    CHECK(crossing_cs("5.0.7") == expected->second.first);
    ++found;
  }
  CHECK(found == 2);
}
