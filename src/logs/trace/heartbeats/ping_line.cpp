// Parses one line of the ping of Linux, macOS, the BSDs or BusyBox, in any language.

#include "trace/heartbeats/ping_line.hpp"

#include <algorithm>
#include <initializer_list>
#include <vector>

#include "base/words.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/local_decimal.hpp"

namespace flatline::trace {
namespace {

bool begins_with_any(std::string_view text, std::initializer_list<std::string_view> beginnings) {
  return std::ranges::any_of(
      beginnings, [&](std::string_view beginning) { return text.starts_with(beginning); });
}

std::optional<std::int64_t> take_whole(std::string_view& text) {
  std::int64_t value = 0;
  std::size_t length = 0;
  for (; length < text.size() && length < 15 && is_digit(text[length]); ++length)
    value = value * 10 + (text[length] - '0');
  if (length == 0) return std::nullopt;
  text.remove_prefix(length);
  return value;
}

PingLine wrong(std::string column, std::string message, std::string expected) {
  PingLine out;
  out.kind = PingLine::Kind::bad;
  out.wrong = {std::move(column), std::move(message), std::move(expected)};
  return out;
}

// The address in "64 bytes from db (192.0.2.7): " or "PING db (192.0.2.7) 56(84) bytes".
std::string_view address_in(std::string_view text) {
  const std::size_t close = text.find(')');
  if (close != std::string_view::npos) {
    const std::size_t open = text.rfind('(', close);
    return text.substr(open + 1, close - open - 1);
  }
  text = text.substr(0, text.find_last_not_of(":, ") + 1);
  return text.substr(text.rfind(' ') + 1);
}

// "key=value unit" within the text behind the number.
struct Pair {
  std::string_view key, value, unit;
};

// The round trip, in any language: the last pair with a number that is no hop limit or the like.
std::optional<Pair> time_pair(std::string_view text) {
  for (std::size_t at = text.rfind('='); at != std::string_view::npos && at > 0;
       at = text.rfind('=', at - 1)) {
    std::string_view rest = text.substr(at + 1);
    const std::size_t blank = text.rfind(' ', at);
    const std::string_view key = text.substr(blank + 1, at - blank - 1);
    const std::string_view value = take_local_decimal(rest);
    if (value.empty() || begins_with_any(key, {"ttl", "TTL", "hlim", "ident", "tos", "dst"}))
      continue;
    rest = trimmed(rest);
    return Pair{key, value, rest.substr(0, rest.find_first_of(" (\t\a"))};
  }
  return std::nullopt;
}

PingLine read_answer(std::string_view text, const std::optional<Pair>& time, PingLine line) {
  // A clock that is set back makes a time negative. BusyBox then prints 2^32 us more.
  line.is_set_back =
      time ? time->value.starts_with("429") && time->value.find('.') == 7 : text.contains("=-");
  // Two programs may have written into one line.
  if (line.is_set_back || text.contains("(truncated)") || text.contains("seq=") ||
      text.contains("(BAD CHECKSUM!)")) {
    line.kind = PingLine::Kind::damaged;
    return line;
  }
  if (!time) {
    const std::size_t field = text.find("time");
    if (field != std::string_view::npos && text.substr(field + 4).starts_with('='))
      return wrong("time", "\"" + shown(text.substr(field + 5)) + "\" is not a round trip time",
                   "time=12.3 ms");
    return wrong("time", "the reply has no round trip time",
                 "time=12.3 ms (ping needs at least 16 bytes of data for it)");
  }
  const Decimal value = read_local_decimal(time->value, kMilliseconds);
  const bool unit = is_milliseconds(time->unit);
  if (value.status != DecimalStatus::good || value.ns > kLongestTime.ns || !unit) {
    return wrong(
        "time",
        "\"" + shown(text.substr(static_cast<std::size_t>(time->value.data() - text.data()))) +
            "\" is not a round trip time",
        "time=12.3 ms");
  }
  line.time_ns = value.ns;
  line.kind = PingLine::Kind::answer;
  return line;
}

// "PING db.example (192.0.2.7): 56 data bytes"
PingLine read_start(std::string_view text, PingLine line) {
  line.kind = PingLine::Kind::start;
  if (text.starts_with("PING6") || text.starts_with("PING(")) {
    const std::size_t arrow = text.find("--> ");
    if (arrow != std::string_view::npos) line.target = text.substr(arrow + 4);
    line.from_zero = true;
    return line;
  }
  text = trimmed(text.substr(5));
  line.address = address_in(text);
  line.target = text.substr(0, text.find_first_of(" ("));
  // Linux's ping counts from 1. Others count from 0, and their title has a colon before the size.
  const std::size_t colon = text.find(": ");
  const bool named = text.find('(') == std::string_view::npos || text.find("): ") == colon - 1;
  line.from_zero = colon != std::string_view::npos && named;
  if (line.target.ends_with(':')) line.target.pop_back();
  return line;
}

bool is_start_of_ping(std::string_view text) {
  // "PING 192.0.2.7 OK" comes from a shell loop. ping's own title has an address or a size.
  return begins_with_any(text, {"PING ", "PING(", "PING6("}) &&
         (text.contains("(") || text.contains(" data bytes")) &&
         text.find_first_of("0123456789") != std::string_view::npos;
}

}  // namespace

PingLine read_ping_line(std::string_view text) {
  PingLine line;
  // iputils wrote icmp_req for some years.
  const std::size_t request = text.find("icmp_req=");
  const bool has_request = request != std::string_view::npos;
  const std::size_t equals = std::min(text.find("seq="), has_request ? request + 5 : request);
  const bool english = text.contains(" bytes from ");
  const bool icmp = has_request || text.contains("icmp_seq");
  if (text.size() > 1 && text[0] == '[' && (is_digit(text[1]) || icmp) && (english || icmp)) {
    return wrong("stamp", "\"" + shown(text) + "\" does not begin with a time stamp",
                 "seconds in brackets, as ping -D prints them");
  }
  if (is_start_of_ping(text)) return read_start(text, line);
  // macOS: "Request timeout for icmp_seq 7".
  const std::size_t with_blank = text.find("icmp_seq ");
  const std::size_t at = std::min(equals, with_blank);
  if (at == std::string_view::npos) {
    // Errors of the BSDs have no number: "92 bytes from 10.0.0.1: Destination Host Unreachable".
    if (english && text.contains(" time="))
      return wrong("icmp_seq", "the reply has no number", "icmp_seq=0 to 65535");
    const bool title = text.starts_with("--- ") && text.ends_with(" ---");
    if (title) line.target = text.substr(4, text.find(' ', 4) - 4);
    const bool own =
        english || text.empty() ||
        begins_with_any(text, {"rtt ", "round-trip ", "pipe ", "ipg/ewma ",
                               "ping: ", "Warning: ", "WARNING: ", "wrong data byte ", "#"});
    line.kind =
        title ? PingLine::Kind::end_title : (own ? PingLine::Kind::own : PingLine::Kind::foreign);
    return line;
  }
  std::string_view rest = text.substr(at + (at == equals ? 4 : 9));
  const std::optional<std::int64_t> number = take_whole(rest);
  const std::optional<Pair> time = time_pair(rest);
  const bool answer = english || ((time || icmp) && rest.contains(" ttl=")) ||
                      rest.contains(" hlim=") || (icmp && time && !time->unit.empty());
  if (!answer && !icmp) return line;  // other programs also write "seq="
  if (!number || (answer && *number >= kPingNumbers))
    return wrong("icmp_seq", "the reply has no number", "icmp_seq=0 to 65535");
  line.number = *number % kPingNumbers;
  line.address = address_in(text.substr(0, text.rfind(' ', at)));
  line.is_copy = text.contains("(DUP!)");
  if (answer) return read_answer(rest, time, std::move(line));
  line.kind = PingLine::Kind::unanswered;
  return line;
}

std::optional<PingTotals> read_ping_totals(std::string_view line) {
  // Any text before the numbers comes from another program.
  if (const std::size_t sent = line.find(" packets transmitted");
      sent != std::string_view::npos && sent > 0)
    line.remove_prefix(line.find_last_not_of("0123456789", sent - 1) + 1);
  const std::size_t percent = line.find('%');  // none if nothing was sent
  std::vector<std::int64_t> numbers;
  bool past_percent = false;
  PingTotals out;
  for (std::size_t i = 0; i < line.size();) {
    if (!is_digit(line[i])) {
      ++i;
      continue;
    }
    std::string_view rest = line.substr(i);
    const std::string_view number = take_local_decimal(rest);
    const std::size_t end = i + number.size();
    const bool share = percent != std::string_view::npos && (end == percent || i == percent + 1);
    std::string_view whole = number;
    const auto value = take_whole(whole);
    // The last number of the line, with its unit, is the total time.
    const bool last = trimmed(rest).find(' ') == std::string_view::npos;
    if (past_percent && value && whole.empty() && last && *value <= kLongestTime.ns / 1'000'000)
      out.took = milliseconds(*value);
    past_percent = past_percent || share;
    if (!past_percent && value) numbers.push_back(*value);
    i = end;
  }
  if (numbers.size() < 2) return std::nullopt;
  out.sent = numbers[0];
  out.received = numbers[1];
  return out;
}

}  // namespace flatline::trace
