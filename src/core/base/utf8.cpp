// Decodes users' text, and steps through UTF-8, both with Boost.Locale's headers.
#include "base/utf8.hpp"

#include <algorithm>
#include <atomic>
#include <boost/locale/encoding_utf.hpp>
#include <cstring>
#include <iterator>

namespace flatline {
namespace {

std::atomic<EncodingObserver> encoding_observer{nullptr};
thread_local int unobserved_depth = 0;

// The number of ASCII bytes at the front. Nearly all bytes of a log are such, so it takes 8 at
// once.
std::size_t ascii_length(std::string_view text) {
  std::size_t at = 0;
  for (std::uint64_t word = 0; at + sizeof word <= text.size(); at += sizeof word) {
    std::memcpy(&word, text.data() + at, sizeof word);
    if ((word & 0x8080808080808080U) != 0) break;
  }
  while (at < text.size() && static_cast<unsigned char>(text[at]) < 0x80) ++at;
  return at;
}

// Whether the text begins with exactly three digits, which are no part of an IP address.
bool begins_with_group(std::string_view text) {
  return text.size() >= 3 && std::min(text.find_first_not_of("0123456789."), text.size()) == 3 &&
         text.substr(0, 3).find('.') == std::string_view::npos;
}

// Whether the bytes begin with whole lines of UTF-8. In UTF-16, a line's end has a zero byte. A few
// Chinese or Japanese characters can look like such a line, so a short one proves nothing.
bool begins_with_utf8_lines(std::string_view bytes) {
  constexpr std::size_t kFewest = 10;
  const std::size_t end = bytes.find('\n', kFewest);
  return end != std::string_view::npos && !bytes.substr(0, end + 2).contains('\0') &&
         first_invalid_byte(bytes.substr(0, end)) == std::string_view::npos;
}

}  // namespace

std::string_view TextDecoder::text_of(std::string_view bytes) {
  if (encoding_ == Encoding::unknown) {
    encoding_ = bytes.starts_with("\xff\xfe")   ? Encoding::utf16_little
                : bytes.starts_with("\xfe\xff") ? Encoding::utf16_big
                                                : Encoding::utf8;
    if (encoding_ != Encoding::utf8) {
      bytes.remove_prefix(2);
    } else if (bytes.starts_with(kByteOrderMark)) {
      bytes.remove_prefix(kByteOrderMark.size());
    }
  }
  if (encoding_ != Encoding::utf8) return from_utf16(bytes);
  if (!has_other_bytes_) validate(bytes);
  return bytes;
}

void TextDecoder::validate(std::string_view bytes) {
  constexpr std::size_t kLongestCharacter = 4;
  const std::string_view text = rest_.empty() ? bytes : std::string_view(rest_ += bytes);
  const std::string_view valid = text.substr(0, first_invalid_byte(text));
  line_ += std::count(valid.begin(), valid.end(), '\n');
  // Zero bytes show a file that is no text at all.
  const bool is_text = valid.size() == text.size() || text.find('\0') == std::string_view::npos;
  rest_ = std::string(text.substr(valid.size()));
  has_other_bytes_ = rest_.size() >= kLongestCharacter || rest_.find('\n') != std::string::npos;
  const EncodingObserver observer = encoding_observer;
  if (has_other_bytes_ && is_text && observer != nullptr && unobserved_depth == 0 && !path_.empty())
    observer(path_, line_);
}

std::string_view TextDecoder::from_utf16(std::string_view bytes) {
  rest_ += bytes;
  const std::size_t high = encoding_ == Encoding::utf16_little ? 1 : 0;
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(rest_[at]); };
  std::u16string units(rest_.size() / 2, u'\0');
  for (std::size_t i = 0; i < units.size(); ++i) {
    units[i] = static_cast<char16_t>(byte(2 * i + high) << 8U | byte(2 * i + 1 - high));
    if (units[i] != u'\n' || appended_line_ > 0) continue;
    ++line_;
    if (begins_with_utf8_lines(std::string_view(rest_).substr(2 * i + 2))) appended_line_ = line_;
  }
  if (!units.empty() && boost::locale::utf::utf_traits<char16_t>::trail_length(units.back()) > 0)
    units.pop_back();
  rest_.erase(0, 2 * units.size());
  // Boost drops the first half of a broken pair together with the character after it.
  using Traits = boost::locale::utf::utf_traits<char16_t>;
  for (std::size_t i = 0; i < units.size(); ++i) {
    if (Traits::is_first_surrogate(units[i]) && !Traits::is_second_surrogate(units[i + 1]))
      units[i] = u'\ufffd';
  }
  return text_ = boost::locale::conv::utf_to_utf<char>(units);
}

std::string decoded(std::string_view bytes) {
  return std::string(TextDecoder("").text_of(bytes));
}

void observe_encoding(EncodingObserver observer) {
  encoding_observer = observer;
}

UnobservedEncoding::UnobservedEncoding() {
  ++unobserved_depth;
}

UnobservedEncoding::~UnobservedEncoding() {
  --unobserved_depth;
}

Character first_character(std::string_view text) {
  namespace utf = boost::locale::utf;
  const char* at = text.data();
  const utf::code_point code = utf::utf_traits<char>::decode(at, text.data() + text.size());
  if (code == utf::illegal || code == utf::incomplete) return {};
  return {code, static_cast<std::size_t>(at - text.data())};
}

std::size_t first_invalid_byte(std::string_view text) {
  for (std::size_t at = 0; (at += ascii_length(text.substr(at))) < text.size();) {
    const Character one = first_character(text.substr(at));
    if (one.code == Character::kInvalid) return at;
    at += one.size;
  }
  return std::string_view::npos;
}

std::string valid_utf8(std::string_view text, bool (*is_unwanted)(char32_t)) {
  std::string out;
  std::size_t copied = 0;
  for (std::size_t at = 0; at < text.size();) {
    const Character one = first_character(text.substr(at));
    const bool is_invalid = one.code == Character::kInvalid;
    if (is_invalid || (is_unwanted != nullptr && is_unwanted(one.code))) {
      out.append(text, copied, at - copied).append(is_invalid ? "\ufffd" : "?");
      copied = at + one.size;
    }
    at += one.size;
  }
  out.append(text, copied);
  return out;
}

// The bytes 0x80 to 0xff become U+F780 to U+F7FF.
std::string masked(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; (at = first_invalid_byte(text)) != std::string_view::npos;) {
    out += text.substr(0, at);
    boost::locale::utf::utf_traits<char>::encode(0xf700U + static_cast<unsigned char>(text[at]),
                                                 std::back_inserter(out));
    text.remove_prefix(at + 1);
  }
  out += text;
  return out;
}

std::string unmasked(std::string text) {
  if (text.find('\xef') == std::string::npos) return text;
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    const Character one = first_character(rest);
    if (one.code >= 0xf780 && one.code <= 0xf7ff) {
      out += static_cast<char>(one.code - 0xf700);
    } else {
      out += rest.substr(0, one.size);
    }
    rest.remove_prefix(one.size);
  }
  return out;
}

std::size_t make_blanks_plain(std::span<char> text) {
  const std::string_view all(text.data(), text.size());
  std::size_t size = 0, copied = 0;
  const auto keep_up_to = [&](std::size_t end) {
    if (size != copied) std::memmove(text.data() + size, text.data() + copied, end - copied);
    size += end - copied;
  };
  for (std::size_t at = 0; (at += ascii_length(all.substr(at))) < all.size();) {
    const Character one = first_character(all.substr(at));
    const bool follows_digit = at > copied && all[at - 1] >= '0' && all[at - 1] <= '9';
    const bool is_blank = (one.code == 0xa0 || one.code == 0x202f) &&
                          !(follows_digit && begins_with_group(all.substr(at + one.size, 4)));
    if (is_blank || one.code == 0x200b || one.code == 0xfeff) {
      keep_up_to(at);
      if (is_blank) text[size++] = ' ';
      copied = at + one.size;
    }
    at += one.size;
  }
  keep_up_to(all.size());
  return size;
}

bool looks_like_utf16(std::string_view bytes) {
  constexpr std::size_t kFewest = 8;
  const auto are_alike = [](char a, char b) { return (a == '\0') == (b == '\0'); };
  bytes = bytes.substr(0, 2 * kFewest);
  return bytes.size() >= kFewest &&
         std::adjacent_find(bytes.begin(), bytes.end(), are_alike) == bytes.end();
}

bool is_unfit_for_yaml(char32_t code) {
  return (code < ' ' && code != '\t' && code != '\n') || (code >= 0x7f && code <= 0x9f) ||
         code == 0x2028 || code == 0x2029 || code == 0xfffe || code == 0xffff;
}

}  // namespace flatline
