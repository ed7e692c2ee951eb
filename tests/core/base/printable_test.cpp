#include "base/printable.hpp"

#include <cstdint>
#include <string>

#include "base/formula_guard.hpp"
#include "support/catch.hpp"

TEST_CASE("printable replaces control characters and nothing else") {
  using flatline::printable;
  CHECK(printable("a\x1b[0m\n\t\x7f") == "a?[0m???");
  CHECK(printable("a\xc2\x9b-\x9b-\xe2\x80\xae-\xe2\x81\xa6") == "a?-\ufffd-?-?");
  // The bytes 0x80 to 0x9f also stand inside letters.
  const std::string letters = "\xc3\x9c \xe6\x9d\xb1 \xf0\x9f\x92\x93 \xe2\x80\x93";
  CHECK(printable(letters) == letters);
}

TEST_CASE("printable_lines disarms commands of CI and leaves addresses alone") {
  using flatline::printable_lines;
  CHECK(printable_lines("a\n  ::error::x\n::add-mask k=v::y\n") ==
        "a\n  ?:error::x\n?:add-mask k=v::y\n");
  CHECK(printable_lines("a ##[error]x") == "a ?#[error]x");
  const std::string plain = "::1\t5\n::ffff:10.0.0.1  ::2\n## Title\nstd::error::x\n";
  CHECK(printable_lines(plain) == plain);
}

TEST_CASE("printable_json keeps the value") {
  CHECK(flatline::printable_json("[\"\xc2\x9b\xc3\x9c\xe2\x80\xae\"]\n") ==
        "[\"\\u009b\xc3\x9c\\u202e\"]\n");
}

TEST_CASE("formulas need a guard, and amounts do not") {
  for (const char* text : {"=1", "@a", "+1+1", "-a", "-1-1", "-2+3+cmd|x", "\t=1", "'=1"})
    CHECK(flatline::needs_guard(text));
  for (const char* text :
       {"", "-", "-5", "+5", "-1e-09", "-inf", "-1m30s", "-3.5%", "a=1", "'a", "'"})
    CHECK_FALSE(flatline::needs_guard(text));
}

TEST_CASE("any bytes come out printable, and back from behind their guard") {
  const std::string alphabet = "'=+-e1:#[a \n\x1b\xc2\x9b\xe2\x80\xae\xf0";
  std::uint64_t state = 1;
  for (int round = 0; round < 20000; ++round) {
    std::string text;
    for (int i = 0; i < round % 9; ++i) {
      state = state * 6364136223846793005U + 1442695040888963407U;
      text += alphabet[(state >> 33U) % alphabet.size()];
    }
    const std::string shown = flatline::printable(text);
    REQUIRE(flatline::printable(shown) == shown);
    REQUIRE(shown.find("\xc2\x9b") == std::string::npos);
    REQUIRE(shown.find("\xe2\x80\xae") == std::string::npos);
    const std::string cell = flatline::needs_guard(text) ? "'" + text : text;
    REQUIRE(std::string(flatline::without_guard(cell)) == text);
  }
}
