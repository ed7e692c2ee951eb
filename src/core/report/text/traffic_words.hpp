// Words for the traffic of heartbeats, and for its transport.
#pragma once

#include <string>

#include "base/units.hpp"

namespace flatline::report {

/// "520 kB"
inline std::string format_bytes(double bytes) {
  constexpr double kKilo = 1000;
  double count = in_digits(bytes, 2);
  for (const char* unit : {" bytes", " kB", " MB", " GB"}) {
    if (count < kKilo) return plain_number(count) + unit;
    count /= kKilo;
  }
  return plain_number(count) + " TB";
}

/// Empty if neither is known.
inline std::string transport_sentence(bool has_tcp, bool has_udp) {
  if (has_tcp && has_udp) return R"(The links use TCP or UDP, as "link" and "links" say.)";
  if (has_tcp) return "The links use TCP, which sends lost messages again.";
  return has_udp ? "The links use UDP. For TCP, simulate with --set transport=tcp." : "";
}

/// A warning for heartbeats that are this far apart. Empty if none is needed.
inline std::string idle_sentence(double interval_s, bool is_udp) {
  constexpr double kShortestOfProxies = 55;  // Heroku's router. nginx and AWS's ALB have 60 s.
  constexpr double kShortestOfNats = 30;     // Linux's nf_conntrack_udp_timeout
  if (is_udp && interval_s >= kShortestOfNats)
    return "A quiet UDP flow is idle for " + round_time(interval_s) +
           " between two heartbeats. Many NATs and firewalls forget it after 30 s.";
  if (!(interval_s >= kShortestOfProxies)) return "";
  return "A quiet connection is idle for " + round_time(interval_s) +
         " between two heartbeats. Many proxies close it after a minute, and NATs after a few.";
}

}  // namespace flatline::report
