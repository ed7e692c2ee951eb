#pragma once
// The one door for users' text, and the characters of UTF-8.
//
// A byte-order mark selects UTF-8 or UTF-16. A file without one is UTF-8. Bytes that are not UTF-8
// are kept while a file is read, so that two names that differ only in them stay apart. Output
// replaces them.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace flatline {

inline constexpr std::string_view kByteOrderMark = "\ufeff";

/// Turns the bytes of one file into UTF-8, piece by piece.
class TextDecoder {
 public:
  /// `path` is for the EncodingObserver, which hears nothing if it is empty.
  explicit TextDecoder(std::string path) : path_(std::move(path)) {}

  /// The text of the next piece, without the byte-order mark. It is shorter than twice the piece
  /// plus 4 bytes. The view holds until the next call, if `bytes` does. REQUIRES: the first piece
  /// has the whole mark.
  std::string_view text_of(std::string_view bytes);

  /// The first line so far at which UTF-8 was appended to a file in UTF-16; 0 if there is none.
  [[nodiscard]] std::int64_t appended_line() const { return appended_line_; }
  /// Whether a byte so far was not UTF-8.
  [[nodiscard]] bool has_other_bytes() const { return has_other_bytes_; }

 private:
  enum class Encoding : std::uint8_t { unknown, utf8, utf16_little, utf16_big };

  void validate(std::string_view bytes);
  std::string_view from_utf16(std::string_view bytes);

  std::string path_;
  Encoding encoding_ = Encoding::unknown;
  std::string rest_;  // the beginning of a character that the next piece ends
  std::string text_;
  std::int64_t line_ = 1, appended_line_ = 0;
  bool has_other_bytes_ = false;
};

/// The same for a whole file, or for its beginning. The EncodingObserver hears nothing of it.
std::string decoded(std::string_view bytes);

/// Gets the first line of a text file that is not UTF-8, each time that the file is read.
using EncodingObserver = void (*)(const std::string& path, std::int64_t line);

/// Sets the one observer of this process.
void observe_encoding(EncodingObserver observer);

/// While it lives, the observer hears nothing from this thread.
class UnobservedEncoding {
 public:
  UnobservedEncoding();
  UnobservedEncoding(const UnobservedEncoding&) = delete;
  UnobservedEncoding& operator=(const UnobservedEncoding&) = delete;
  ~UnobservedEncoding();
};

struct Character {
  static constexpr char32_t kInvalid = 0xffffffff;  ///< The code of one byte that is not UTF-8.
  char32_t code = kInvalid;
  std::size_t size = 1;
};
/// REQUIRES: `text` is not empty.
Character first_character(std::string_view text);

/// Whether this byte continues a character, so that text must not be cut before it.
inline bool is_inside_character(char byte) {
  return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80;
}

/// The position of the first byte that is not UTF-8; npos if there is none.
std::size_t first_invalid_byte(std::string_view text);

/// `text` with U+FFFD for each byte that is not UTF-8, and "?" for each unwanted character.
std::string valid_utf8(std::string_view text, bool (*is_unwanted)(char32_t) = nullptr);

/// For a parser that refuses bytes that are not UTF-8: each becomes a character for private use,
/// and unmasked() gives it back.
std::string masked(std::string_view text);
std::string unmasked(std::string text);

/// Turns no-break spaces into blanks, except where they group digits, and removes zero-width spaces
/// and byte-order marks. Returns the new size of `text`.
std::size_t make_blanks_plain(std::span<char> text);

/// Whether every second of the first bytes is zero, as in UTF-16.
bool looks_like_utf16(std::string_view bytes);

/// Whether libyaml refuses this character, or counts it as a line break although editors do not.
bool is_unfit_for_yaml(char32_t code);

}  // namespace flatline
