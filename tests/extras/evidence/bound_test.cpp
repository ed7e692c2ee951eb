#include "evidence/bound.hpp"

#include <cmath>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::study;

namespace {

nlohmann::json answer(const BoundRequest& request) {
  return nlohmann::json::parse(bound(request).json);
}

constexpr double kNoneSeen = 3.688879;  // -ln 0.025

}  // namespace

TEST_CASE("none seen in 60 hours of a node bounds a month by 44") {
  BoundRequest request;
  request.watched = {20, parse_duration("3h").value()};
  request.claim = parse_extent("1000 nodes, 30d").value();
  const auto found = answer(request);
  CHECK(found["node_time_s"] == 216000);
  const auto& monthly = found["false_alarms_per_node_month"];
  CHECK(monthly["value"].is_null());
  CHECK(monthly["hi"].get<double>() == Approx(kNoneSeen * 12).epsilon(1e-6));
  CHECK(found["claim"]["expected"]["hi"].get<double>() == Approx(kNoneSeen * 12000).epsilon(1e-6));
  CHECK(found["claim"]["chance_of_none"]["hi"] == 1);
  // So long on 20 nodes, and one a month is the bound.
  CHECK(found["at_most"]["watch_without_any_s"].get<double>() ==
        Approx(kNoneSeen * 30 * 86400 / 20).epsilon(1e-6));
}

TEST_CASE("what may be claimed is what the upper bound allows") {
  BoundRequest request;
  request.watched = {20, parse_duration("6d").value()};
  request.at_most = scenario::parse_at_most("1/month").value();
  CHECK(bound(request).targets_met);
  request.watched.time = parse_duration("5d").value();
  CHECK_FALSE(bound(request).targets_met);
  // A cluster's count is shared out among the nodes that were watched.
  request.at_most = scenario::parse_at_most("6/week per cluster").value();
  CHECK(bound(request).targets_met);
  request.at_most = scenario::parse_at_most("5/week per cluster").value();
  CHECK_FALSE(bound(request).targets_met);
}

TEST_CASE("a target is held, broken, or the count cannot tell") {
  const auto found = [](std::int64_t seen, const char* time, const char* most) {
    BoundRequest request{seen, {450, parse_duration(time).value()}, {}, {}};
    request.at_most = scenario::parse_at_most(most).value();
    return std::pair(answer(request)["at_most"]["verdict"].get<std::string>(),
                     bound(request).page.summary.at(2));
  };
  // 8.6 are allowed in 30 days; Garwood's bounds for 4 are 1.1 and 10.2.
  const auto [half, half_said] = found(4, "30d", "2/week per cluster");
  CHECK(half == "cannot_tell");
  CHECK(half_said.find("4 were seen where 8.6 are allowed") != std::string::npos);
  CHECK(found(4, "60d", "2/week per cluster").first == "held");
  // 17 have a lower bound of 9.9.
  CHECK(found(17, "30d", "2/week per cluster").first == "broken");
  // One of one is no more than allowed.
  CHECK(found(1, "1d", "7/week per cluster").second.find("was seen where 1 is allowed") !=
        std::string::npos);
  CHECK(found(1, "1d", "7/week per cluster").second.find("chance") == std::string::npos);
}

TEST_CASE("a time is said as it was given") {
  BoundRequest request{0, {1, parse_duration("365d").value()}, {}, {}};
  CHECK(bound(request).page.summary.front().find("in 365 days on 1 node") != std::string::npos);
}

TEST_CASE("an upper bound is never rounded down") {
  BoundRequest request;
  request.watched = {20, parse_duration("3h").value()};  // 44.27 a month
  CHECK(bound(request).page.summary.front().find("at most 45 a month") != std::string::npos);
}

TEST_CASE("nodes and a time are read as one writes them") {
  CHECK(parse_extent("1000 nodes, 30d").value().nodes == 1000);
  CHECK(parse_extent(" 1 node,1h30m ").value().time.seconds() == 5400);
  CHECK(parse_extent("60,7d").value().node_seconds() == 60 * 7 * 86400.0);
  for (const char* wrong :
       {"", "30d", "0 nodes, 30d", "x nodes, 30d", "3 nodes, 30", "3 nodes, 0s"})
    CHECK_FALSE(parse_extent(wrong).ok());
}
