// The formulas of memberlist, in whole milliseconds as there. Logarithms are rounded to 1e-9 before
// they are cut off, so that the last digit of a machine's log() decides nothing.

#include <algorithm>
#include <bit>
#include <cmath>

#include "flatline/protocol/memberlist.hpp"

namespace flatline::protocol {
namespace {

std::int64_t floor_of(double x) {
  return static_cast<std::int64_t>(std::floor(x + 1e-9));
}

}  // namespace

MemberlistSettings::MemberlistSettings(Profile which) : profile(which) {
  if (profile == Profile::wan) {
    probe_interval = seconds(5);
    probe_timeout = seconds(3);
    suspicion_mult = 6;
    gossip_interval = milliseconds(500);
    gossip_nodes = 4;
    gossip_to_the_dead_time = seconds(60);
    push_pull_interval = seconds(60);
  } else if (profile == Profile::local) {
    probe_timeout = milliseconds(200);
    suspicion_mult = 3;
    indirect_checks = 1;
    gossip_interval = milliseconds(100);
    gossip_to_the_dead_time = seconds(15);
    retransmit_mult = 2;
    push_pull_interval = seconds(15);
  }
}

Duration suspicion_timeout(std::int64_t mult, std::uint32_t members, Duration interval) {
  const std::int64_t scale =
      members <= 10 ? 1000 : floor_of(1000 * std::log10(static_cast<double>(members)));
  const auto exact = static_cast<__int128>(mult * scale) * interval.ns / 1000;
  return {static_cast<std::int64_t>(std::min<__int128>(exact, kLongestTime.ns / 1000))};
}

Duration remaining_suspicion(std::int64_t confirmations, std::int64_t expected, Duration elapsed,
                             Duration min, Duration max) {
  const double share = std::log(static_cast<double>(confirmations) + 1) /
                       std::log(static_cast<double>(expected) + 1);
  const double left = max.seconds() - share * (max.seconds() - min.seconds());
  return std::max(min, milliseconds(floor_of(1000 * left))) - elapsed;
}

std::uint32_t retransmit_limit(std::int64_t mult, std::uint32_t members) {
  std::uint32_t digits = 0;  // ceil(log10(members + 1))
  for (std::uint64_t reached = 1; reached < std::uint64_t{members} + 1; reached *= 10) ++digits;
  return static_cast<std::uint32_t>(mult) * digits;
}

std::int64_t push_pull_scale(std::uint32_t members) {
  constexpr std::uint32_t kUnscaled = 32;
  if (members <= kUnscaled) return 1;
  return std::bit_width(members - 1) - std::bit_width(kUnscaled - 1) + 1;
}

}  // namespace flatline::protocol
