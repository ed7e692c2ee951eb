#pragma once
// The text of a file as UTF-8 with "\n" at the ends of its lines, whatever program saved it.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/text/byte_reader.hpp"

namespace flatline::trace {

/// Returns valid UTF-8 unchanged. Any other text is converted from Latin-1, which older
/// spreadsheets write.
std::string as_utf8(std::string_view text);

enum class KeptPart : unsigned char { beginning, end };
/// The line in quotes, for a sentence: valid UTF-8 without control characters. Of a long line, only
/// one part is kept.
std::string quoted_line(std::string_view line, KeptPart kept);

class TextReader {
 public:
  explicit TextReader(ByteReader bytes) : bytes_(std::move(bytes)) {}

  /// Reads text, at least a byte unless the file has ended. REQUIRES: room for kLeastRoom.
  std::size_t read(char* to, std::size_t room);
  /// Whether there is no more, as far as read() has found.
  [[nodiscard]] bool ended() const { return ended_; }
  [[nodiscard]] const ByteReader& bytes() const { return bytes_; }

  static constexpr std::size_t kLeastRoom = 64;

 private:
  enum class Encoding : unsigned char { bytes, utf16_little, utf16_big };

  static Encoding encoding_of(const char* first, std::size_t count);
  void look_at_first(const char* first, std::size_t count);
  void read_streams(const char* first, std::size_t count);
  std::size_t give_lines(char* to, std::size_t room);
  std::size_t convert(char* to, std::size_t room);

  ByteReader bytes_;
  bool looked_ = false, ended_ = false;
  bool lone_returns_ = false;  // lines end with "\r" alone, as on an old Mac
  Encoding encoding_ = Encoding::bytes;
  std::vector<char> raw_;  // in UTF-16, not converted yet
  std::string lines_;      // the log lines from a reply of Loki
  std::size_t given_ = 0;  // bytes of `lines_` that read() has returned
};

/// Whether a file that begins like this is such an answer.
bool is_answer_of_loki(std::string_view beginning);

/// The log lines sorted by time, each behind its timestamp. If there are several streams, a name
/// for the stream stands in front, as docker compose writes the names of containers. Nothing if the
/// document is damaged.
std::optional<std::string> lines_of_loki(std::string_view document);

}  // namespace flatline::trace
