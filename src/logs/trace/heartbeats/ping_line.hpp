#pragma once
// A line of ping as Linux, macOS, the BSDs, BusyBox and others write it, in any language.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "flatline/base/time.hpp"

namespace flatline::trace {

/// The numbers of ping have 16 bits.
inline constexpr std::int64_t kPingNumbers = 65536;

struct PingLine {
  enum class Kind : std::uint8_t {
    foreign,     ///< From another program.
    own,         ///< From ping, but not about a single reply.
    start,       ///< "PING db.example (192.0.2.7) 56(84) bytes of data."
    answer,      ///< A valid reply.
    damaged,     ///< A reply that is truncated or corrupt.
    unanswered,  ///< "no answer yet for icmp_seq=8", or an error with that number.
    end_title,   ///< "--- db.example ping statistics ---"; the next line has the numbers.
    bad,         ///< A reply that can't be read: `wrong` says why.
  };
  struct Wrong {
    std::string column, message, expected;
  };

  Kind kind = Kind::foreign;
  std::int64_t number = 0;   ///< icmp_seq, below 65536.
  std::int64_t time_ns = 0;  ///< Round trip.
  std::string_view address;  ///< Of a start or an answer.
  bool is_copy = false;      ///< "(DUP!)"
  bool is_set_back = false;  ///< For a damaged reply: its time is negative.
  std::string target;        ///< Of a start or an end.
  bool from_zero = false;    ///< For a start: this ping counts from 0.
  Wrong wrong;
};

/// Reads a line without its stamp and without blanks at its ends.
PingLine read_ping_line(std::string_view line);

/// "600 packets transmitted, 591 received, 1.5% packet loss, time 599000ms"
struct PingTotals {
  std::int64_t sent = 0, received = 0;
  std::optional<Duration> took;
};
/// The numbers in the line below an end_title; nothing if the line has no totals.
std::optional<PingTotals> read_ping_totals(std::string_view line);

}  // namespace flatline::trace
