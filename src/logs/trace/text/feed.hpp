#pragma once
// Supplies the bytes of a log that is still being written, and tests whether it can be followed.

#include <cstddef>
#include <string_view>

#include "trace/heartbeats/arrivals.hpp"

namespace flatline::trace {

class Feed {
 public:
  Feed() = default;
  Feed(const Feed&) = delete;
  Feed& operator=(const Feed&) = delete;
  virtual ~Feed() = default;

  /// Waits for at least one byte, and gives what is there; 0 once the log has ended.
  virtual std::size_t read(char* to, std::size_t room) = 0;
};

/// Whether the bytes are the beginning of a capture of packets, which has no lines.
bool is_capture(std::string_view beginning);

/// The part of a capture's next file to append to the capture so far: without a pcap header.
std::string_view to_append(std::string_view beginning);

/// How many bytes at the beginning of a file decide how it is read.
std::size_t bytes_to_learn(Format format);

/// Whether a file can be read as it grows. A compressed one cannot, nor a whole document, nor a
/// table whose newest row stands first. `facts` are those of its beginning.
bool can_be_followed(std::string_view beginning, const TraceFacts& facts);

/// Whether this is text in which hardly any line has a time.
bool has_no_times(std::string_view beginning);

}  // namespace flatline::trace
