#pragma once
// The text of a file as UTF-8 with "\n" at the ends of its lines, whatever program saved it.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/utf8.hpp"
#include "trace/text/byte_reader.hpp"

namespace flatline::trace {

class TextReader {
 public:
  TextReader(ByteReader bytes, std::string path)
      : bytes_(std::move(bytes)), decoder_(std::move(path)) {}

  /// Reads the next text. REQUIRES: room for the first lines, which tell how lines end.
  std::size_t read(char* to, std::size_t room);
  /// Whether there is no more, as far as read() has found.
  [[nodiscard]] bool ended() const { return ended_ && given_ == lines_.size(); }
  [[nodiscard]] const ByteReader& bytes() const { return bytes_; }
  TextDecoder& decoder() { return decoder_; }

 private:
  std::size_t decode(char* to, std::size_t room);
  void read_streams(char* buffer, std::size_t count, std::size_t room);

  ByteReader bytes_;
  TextDecoder decoder_;
  bool looked_ = false, ended_ = false;
  bool lone_returns_ = false;  // lines end with "\r" alone, as on an old Mac
  std::string lines_;          // the log lines from a reply of Loki
  std::size_t given_ = 0;      // bytes of `lines_` that read() has returned
};

/// Whether a file that begins like this is such an answer.
bool is_answer_of_loki(std::string_view beginning);

/// The log lines sorted by time, each behind its timestamp. If there are several streams, a name
/// for the stream stands in front, as docker compose writes the names of containers. Nothing if the
/// document is damaged.
std::optional<std::string> lines_of_loki(std::string_view document);

}  // namespace flatline::trace
