#pragma once
// Where heartbeats go and how often, as users write it.

#include <cstdint>
#include <string>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::live {

struct Place {
  std::string host;  ///< Empty: every address of this host.
  std::uint16_t port = 0;
};

/// HOST:PORT or [IPV6]:PORT. To listen, the host may be left out (7000, :7000), and port 0 is any
/// free one.
Result<Place> parse_place(const std::string& text, bool to_listen);

/// Between heartbeats, from 100us to 1h. Of a unit as other programs write it ("100millis") the
/// problem names the right one.
Result<Duration> parse_interval(const std::string& text);

}  // namespace flatline::live
