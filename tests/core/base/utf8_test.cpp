// The door for text gives the same UTF-8 however a file is saved and cut into pieces.
#include "base/utf8.hpp"

#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "base/layout.hpp"
#include "support/catch.hpp"

namespace {

using flatline::TextDecoder;

std::string utf16_bytes(const std::u16string& units, bool is_little) {
  std::string out;
  for (const char16_t unit : u"\ufeff" + units) {
    out += static_cast<char>(is_little ? unit & 0xffU : unit >> 8U);
    out += static_cast<char>(is_little ? unit >> 8U : unit & 0xffU);
  }
  return out;
}

std::string decoded_in_pieces(std::string_view bytes, std::size_t size, const std::string& path) {
  TextDecoder decoder(path);
  std::string out(decoder.text_of(bytes.substr(0, 3)));
  for (std::size_t at = 3; at < bytes.size(); at += size)
    out += decoder.text_of(bytes.substr(at, size));
  return out;
}

std::vector<std::int64_t> reported_lines;

void report_line(const std::string& /*path*/, std::int64_t line) {
  reported_lines.push_back(line);
}

}  // namespace

TEST_CASE("a byte-order mark selects the encoding, wherever the pieces end") {
  const std::string text = "zürich,東京\r\n💓 µs";
  const std::u16string units = u"zürich,東京\r\n💓 µs";
  for (const std::string& bytes :
       {text, "\ufeff" + text, utf16_bytes(units, true), utf16_bytes(units, false)}) {
    CHECK(flatline::decoded(bytes) == text);
    for (std::size_t size = 1; size < 8; ++size) CHECK(decoded_in_pieces(bytes, size, "") == text);
  }
}

TEST_CASE("other bytes are kept, and their first line is reported once") {
  const std::string bytes = "東京\n💓\n\x8cuvre\n\x8auvre\n";
  flatline::observe_encoding(report_line);
  for (std::size_t size = 1; size < 30; ++size) {
    reported_lines.clear();
    CHECK(decoded_in_pieces(bytes, size, "a.csv") == bytes);
    CHECK(decoded_in_pieces("東京\n💓\nzürich\n", size, "b.csv") == "東京\n💓\nzürich\n");
    const flatline::UnobservedEncoding muted;
    CHECK(decoded_in_pieces(bytes, size, "c.csv") == bytes);
    CHECK(reported_lines == std::vector<std::int64_t>{3});
  }
  flatline::observe_encoding(nullptr);
}

TEST_CASE("any bytes become valid UTF-8, and valid text stays") {
  // An overlong form, a surrogate, and a code beyond Unicode.
  CHECK(flatline::valid_utf8("\xc0\x80") == "\ufffd\ufffd");
  CHECK(flatline::first_invalid_byte("a\xed\xa0\x80") == 1);
  CHECK(flatline::first_invalid_byte("12345678 é\xf4\x90\x80\x80") == 11);
  std::mt19937_64 source(71);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the seed is fixed.
  for (int trial = 0; trial < 2000; ++trial) {
    std::string bytes(source() % 24, ' ');
    for (char& byte : bytes) byte = static_cast<char>(source());
    const std::string text = flatline::valid_utf8(bytes);
    REQUIRE(flatline::first_invalid_byte(text) == std::string::npos);
    REQUIRE(flatline::valid_utf8(text) == text);
    REQUIRE(flatline::first_invalid_byte(flatline::decoded("\xff\xfe" + bytes)) ==
            std::string::npos);
  }
}

TEST_CASE("wide characters take two columns, and accents none") {
  using flatline::layout::width_of;
  CHECK(width_of("東京-1") == 6);
  CHECK(width_of("서울ｱＡ🚀") == 9);
  CHECK(width_of("zu\u0308rich \xff") == 8);
  CHECK(flatline::layout::shortened("東京都千代田区", 8) == "東京...");
}
