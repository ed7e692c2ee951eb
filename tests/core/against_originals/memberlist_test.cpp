// The formulas of hashicorp/memberlist against what its own functions answered.

#include "flatline/protocol/memberlist.hpp"

#include "vectors.hpp"

using namespace flatline;
using namespace flatline::protocol;

TEST_CASE("memberlist: timeouts of suspicions, and how often news is passed on") {
  const golden::Json vectors = golden::load("memberlist.json.gz");
  for (const auto& row : vectors.at("suspicionTimeout(mult,n,interval_ms)->ns")) {
    INFO(row.dump());
    const Duration interval = milliseconds(row.at(2));
    CHECK(suspicion_timeout(row.at(0), row.at(1), interval).ns == row.at(3).get<std::int64_t>());
  }
  for (const auto& row : vectors.at("remainingSuspicionTime(n,k,elapsed_ms,min_ms,max_ms)->ns")) {
    INFO(row.dump());
    const Duration elapsed = milliseconds(row.at(2)), min = milliseconds(row.at(3)),
                   max = milliseconds(row.at(4));
    CHECK(remaining_suspicion(row.at(0), row.at(1), elapsed, min, max).ns ==
          row.at(5).get<std::int64_t>());
  }
  for (const auto& row : vectors.at("retransmitLimit(mult,n)")) {
    INFO(row.dump());
    CHECK(retransmit_limit(row.at(0), row.at(1)) == row.at(2).get<std::uint32_t>());
  }
  for (const auto& row : vectors.at("pushPullScale(interval_ms,n)->ms")) {
    INFO(row.dump());
    CHECK(row.at(0).get<std::int64_t>() * push_pull_scale(row.at(1)) ==
          row.at(2).get<std::int64_t>());
  }
}
