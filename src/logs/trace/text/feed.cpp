// Decides from the first bytes of a growing log whether and how `flatline watch` can follow it.

#include "trace/text/feed.hpp"

#include <algorithm>

#include "trace/forms.hpp"
#include "trace/heartbeats/packets.hpp"
#include "trace/text/text_reader.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

// gzip and UTF-16 have zeros in their first bytes.
bool is_plain_text(std::string_view beginning) {
  constexpr std::size_t kFront = 16;
  return beginning.substr(0, kFront).find('\0') == std::string_view::npos &&
         !beginning.starts_with("\x1f\x8b") && beginning.find('\n') != std::string_view::npos;
}

}  // namespace

bool is_capture(std::string_view beginning) {
  return capture_format(beginning).has_value();
}

std::string_view to_append(std::string_view beginning) {
  // A pcapng file may have several headers, but a pcap file has only one.
  constexpr std::size_t kHeaderOfPcap = 24;
  if (capture_format(beginning) != Format::pcap) return beginning;
  return beginning.substr(std::min(beginning.size(), kHeaderOfPcap));
}

std::size_t bytes_to_learn(Format format) {
  // The first 128 KiB of rows, or the first 20,000 packets, decide how a file is read.
  constexpr std::size_t kOfRows = std::size_t{1} << 18, kOfPackets = std::size_t{1} << 22;
  const bool has_packets =
      format == Format::tcpdump || format == Format::pcap || format == Format::pcapng;
  return has_packets ? kOfPackets : kOfRows;
}

bool can_be_followed(std::string_view beginning, const TraceFacts& facts) {
  // The output of ping cannot be followed, because its end may decide how to read its beginning.
  return is_capture(beginning) ||
         (is_plain_text(beginning) && (!facts.round_trip || is_any_text(facts.format)) &&
          !is_answer_of_loki(beginning) && facts.format != Format::leases && !facts.newest_first);
}

bool has_no_times(std::string_view beginning) {
  if (!is_plain_text(beginning) || is_capture(beginning)) return false;
  constexpr std::size_t kLookedAt = 200, kShare = 10, kReach = 160;
  std::size_t lines = 0, timed = 0;
  for (; !beginning.empty() && lines < kLookedAt; ++lines) {
    const std::string_view line = beginning.substr(0, beginning.find('\n'));
    beginning.remove_prefix(std::min(beginning.size(), line.size() + 1));
    // A row that begins with a number may be a time whose unit or column has to be named.
    const std::string_view first = line.substr(0, line.find_first_of(",;\t \r"));
    const bool is_number = !first.empty() && std::count(first.begin(), first.end(), '.') <= 1 &&
                           first.find_first_not_of("0123456789.") == std::string_view::npos;
    timed += is_number || find_stamp(line, 0, kReach) ? 1U : 0U;
  }
  return timed * kShare < lines;
}

}  // namespace flatline::trace
