#include "live/options.hpp"

#include "base/text.hpp"
#include "live/packet.hpp"

namespace flatline::live {
namespace {

Problem problem(const std::string& message) {
  Problem out;
  out.message = message;
  return out;
}

Result<std::uint16_t> parse_port(const std::string& text, int least) {
  const auto number = parse_count(text);
  if (!number.ok() || number.value() < least || number.value() > 65535) {
    return problem("port \"" + text + "\" is not a whole number from " + std::to_string(least) +
                   " to 65535");
  }
  return static_cast<std::uint16_t>(number.value());
}

}  // namespace

Result<Place> parse_place(const std::string& text, bool to_listen) {
  const std::string form = to_listen ? "[ADDRESS:]PORT, such as 7000, 192.0.2.1:7000 or [::1]:7000"
                                     : "HOST:PORT, such as db1.example:7000 or [::1]:7000";
  std::string host, port;
  if (text.starts_with("[")) {
    const std::size_t close = text.find(']');
    if (close == std::string::npos || close + 1 >= text.size() || text[close + 1] != ':')
      return problem("expected " + form);
    host = text.substr(1, close - 1);
    port = text.substr(close + 2);
    if (host.empty()) return problem("the brackets are empty; expected " + form);
  } else {
    const std::size_t colon = text.rfind(':');
    const bool has_host = colon != std::string::npos;
    if (has_host && text.find(':') != colon)
      return problem("an IPv6 address stands in brackets; expected " + form);
    if (!has_host && !to_listen) return problem("the port is missing; expected " + form);
    host = has_host ? text.substr(0, colon) : "";
    port = has_host ? text.substr(colon + 1) : text;
    if (host.empty() && !to_listen) return problem("the host is missing; expected " + form);
  }
  const Result<std::uint16_t> number = parse_port(port, to_listen ? 0 : 1);
  if (!number) return number.problems();
  return Place{host, number.value()};
}

Result<Duration> parse_interval(const std::string& text) {
  const auto interval = parse_duration(text);
  if (!interval.ok()) return problem(interval.problems().front().text());
  if (interval.value().ns < kShortestInterval || interval.value().ns > kLongestInterval) {
    return problem(text + ": not from 100us to 1h");
  }
  return interval;
}

}  // namespace flatline::live
