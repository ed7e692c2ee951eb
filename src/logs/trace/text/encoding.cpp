// Converts UTF-16, Latin-1, lone carriage returns and replies of Loki into lines of UTF-8.

#include "trace/text/encoding.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>

#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostOfTwo = 3;  // the most bytes of UTF-8 for two bytes of UTF-16

}  // namespace

std::string as_utf8(std::string_view text) {
  std::size_t owed = 0;  // continuation bytes that the current character still needs
  bool is_valid = true;
  for (const char c : text) {
    const auto code = static_cast<unsigned char>(c);
    const bool goes_on = (code & 0xc0) == 0x80;
    is_valid = is_valid && goes_on == (owed > 0) && code < 0xf5 && (code & 0xfe) != 0xc0;
    owed = goes_on        ? owed - (owed > 0 ? 1 : 0)
           : code >= 0xf0 ? 3
           : code >= 0xe0 ? 2
           : code >= 0xc0 ? 1
                          : 0;
  }
  if (is_valid && owed == 0) return std::string(text);
  std::string out;
  for (const char c : text) {
    const auto code = static_cast<unsigned char>(c);
    if (code >= 0x80) out += static_cast<char>(0xc0 | code >> 6);
    out += code >= 0x80 ? static_cast<char>(0x80 | (code & 0x3f)) : c;
  }
  return out;
}

std::string quoted_line(std::string_view line, KeptPart kept) {
  constexpr std::size_t kLongest = 160;
  std::string text = as_utf8(trimmed(line));
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == 0x7f; }, ' ');
  if (text.size() <= kLongest) return '"' + text + '"';
  std::size_t cut = kept == KeptPart::end ? text.size() - kLongest : kLongest;
  while ((text[cut] & 0xc0) == 0x80) --cut;
  return kept == KeptPart::end ? "\"..." + text.substr(cut) + '"'
                               : '"' + text.substr(0, cut) + "...\"";
}

// Without a byte order mark, UTF-16 of Latin text is recognised by a 0 in every second byte.
TextReader::Encoding TextReader::encoding_of(const char* first, std::size_t count) {
  if (count >= 2 && std::memcmp(first, "\xff\xfe", 2) == 0) return Encoding::utf16_little;
  if (count >= 2 && std::memcmp(first, "\xfe\xff", 2) == 0) return Encoding::utf16_big;
  constexpr std::size_t kLooked = 8;
  if (count < kLooked) return Encoding::bytes;
  bool little = true, big = true;
  for (std::size_t i = 0; i < kLooked; i += 2) {
    little = little && first[i] != '\0' && first[i + 1] == '\0';
    big = big && first[i] == '\0' && first[i + 1] != '\0';
  }
  return little ? Encoding::utf16_little : big ? Encoding::utf16_big : Encoding::bytes;
}

void TextReader::look_at_first(const char* first, std::size_t count) {
  looked_ = true;
  encoding_ = encoding_of(first, count);
  if (encoding_ != Encoding::bytes) return;
  lone_returns_ =
      std::memchr(first, '\n', count) == nullptr && std::memchr(first, '\r', count) != nullptr;
}

std::size_t TextReader::read(char* to, std::size_t room) {
  if (encoding_ != Encoding::bytes) return convert(to, room);
  if (!lines_.empty()) return give_lines(to, room);
  const std::size_t count = bytes_.read(to, room);
  const bool is_first = !looked_;
  if (is_first) look_at_first(to, count);
  if (is_first && is_answer_of_loki({to, count})) {
    read_streams(to, count);
    return give_lines(to, room);
  }
  if (encoding_ != Encoding::bytes) {
    raw_.assign(to, to + count);
    return convert(to, room);
  }
  ended_ = count < room;
  if (lone_returns_) std::replace(to, to + count, '\r', '\n');
  return count;
}

// Reads a whole reply of Loki, and replaces it with the log lines in it. A reply without lines
// stays as it is.
void TextReader::read_streams(const char* first, std::size_t count) {
  constexpr std::size_t kChunk = std::size_t{1} << 20;
  std::string document(first, count);
  for (std::size_t had = 0; had != document.size();) {
    had = document.size();
    document.resize(had + kChunk);
    document.resize(had + bytes_.read(document.data() + had, kChunk));
  }
  auto lines = lines_of_loki(document);
  lines_ = lines && !lines->empty() ? *std::move(lines) : std::move(document);
}

std::size_t TextReader::give_lines(char* to, std::size_t room) {
  const std::size_t count = lines_.copy(to, room, given_);
  given_ += count;
  ended_ = given_ == lines_.size();
  return count;
}

std::size_t TextReader::convert(char* to, std::size_t room) {
  const std::size_t most = room / kMostOfTwo * 2;
  bool at_end = false;
  if (raw_.size() < most) {
    const std::size_t had = raw_.size(), wanted = most - had;
    raw_.resize(most);
    const std::size_t got = bytes_.read(raw_.data() + had, wanted);
    raw_.resize(had + got);
    at_end = got < wanted;
  }
  const auto unit = [&](std::size_t at) {
    const auto a = static_cast<unsigned char>(raw_[at]);
    const auto b = static_cast<unsigned char>(raw_[at + 1]);
    return encoding_ == Encoding::utf16_little ? a | std::uint32_t{b} << 8
                                               : std::uint32_t{a} << 8 | b;
  };
  std::size_t taken = 0, given = 0;
  const auto put = [&](std::uint32_t byte) { to[given++] = static_cast<char>(byte); };
  const std::size_t end = std::min(raw_.size(), most);
  while (taken + 2 <= end) {
    std::uint32_t code = unit(taken);
    const bool is_high = code >= 0xd800 && code < 0xdc00;
    if (is_high && taken + 4 > end && !at_end) break;
    taken += 2;
    if (is_high && taken + 2 <= end) {
      const std::uint32_t low = unit(taken);
      if (low >= 0xdc00 && low < 0xe000) {
        code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
        taken += 2;
      }
    }
    if (code < 0x80) {
      put(code);
      continue;
    }
    if (code < 0x800) {
      put(0xc0 | code >> 6);
    } else {
      if (code >= 0x10000) put(0xf0 | code >> 18);
      put(code >= 0x10000 ? 0x80 | (code >> 12 & 0x3f) : 0xe0 | code >> 12);
      put(0x80 | (code >> 6 & 0x3f));
    }
    put(0x80 | (code & 0x3f));
  }
  raw_.erase(raw_.begin(), raw_.begin() + static_cast<std::ptrdiff_t>(taken));
  ended_ = at_end && raw_.size() < 2;
  return given;
}

}  // namespace flatline::trace
