#include "protocol/lease_grants.hpp"

#include <map>
#include <random>
#include <utility>

#include "support/catch.hpp"

namespace flatline::protocol {
namespace {

using Kind = LeaseRequest::Kind;
using Outcome = Grants::Outcome;

constexpr Duration kTtl = seconds(10);

}  // namespace

TEST_CASE("a grantor never has one lease promised to two") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    std::mt19937_64 bits(seed);
    const auto below = [&](std::uint64_t n) { return bits() % n; };
    constexpr std::uint32_t kHolders = 4;
    Grants grants(kHolders);
    std::map<std::pair<std::uint32_t, std::uint32_t>, LocalInstant> promised;  // by holder, process
    std::uint32_t process[kHolders] = {}, number[kHolders] = {};
    std::vector<std::byte> disk;
    int changes = 0;
    LocalInstant now{};
    for (int i = 0; i < 2000; ++i) {
      now += milliseconds(static_cast<std::int64_t>(100 + below(5000)));
      const auto holder = static_cast<std::uint32_t>(below(kHolders));
      if (below(20) == 0) {
        ++process[holder];
        number[holder] = 0;
      }
      if (below(50) == 0) {
        // The grantor restarts, and its promises last at most this long.
        grants = Grants(kHolders);
        grants.load(disk, now + kTtl);
      }
      const auto kind = static_cast<Kind>(below(3));
      const auto term = static_cast<std::uint32_t>(grants.term() + below(3));
      // Some come late, after others.
      const std::uint32_t sent = ++number[holder] - (below(5) == 0 ? 1 : 0);
      const Outcome outcome =
          grants.take(holder, {kind, process[holder], sent, term}, now, now + kTtl);
      grants.save(disk);
      const std::pair by{holder, process[holder]};
      if (kind == Kind::release) promised.erase(by);
      if (outcome != Outcome::granted) continue;
      for (const auto& [other, end] : promised) {
        INFO(seed << " " << i);
        CHECK((other == by || end <= now));
      }
      changes += promised.count(by) == 0 ? 1 : 0;
      promised[by] = now + kTtl;
    }
    CHECK(changes > 10);
  }
}

TEST_CASE("a lease goes to another when it has run out, under a higher number") {
  Grants grants(2);
  const LocalInstant start{};
  CHECK(grants.take(0, {Kind::ask, 0, 1, 1}, start, start + kTtl) == Outcome::granted);
  CHECK(grants.take(1, {Kind::ask, 0, 1, 2}, start + kTtl - nanoseconds(1), start + kTtl * 2) ==
        Outcome::refused);
  CHECK(grants.take(1, {Kind::ask, 0, 2, 1}, start + kTtl, start + kTtl * 2) == Outcome::refused);
  CHECK(grants.take(1, {Kind::ask, 0, 3, 2}, start + kTtl, start + kTtl * 2) == Outcome::granted);
  // The first renewed in time, but its request was slow.
  CHECK(grants.take(0, {Kind::renew, 0, 2, 1}, start + kTtl, start + kTtl * 2) == Outcome::refused);
}

}  // namespace flatline::protocol
