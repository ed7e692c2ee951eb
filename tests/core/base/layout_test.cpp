#include "base/layout.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "support/catch.hpp"

namespace layout = flatline::layout;

namespace {

bool has_line_with(const std::vector<std::string>& lines, const std::string& piece) {
  return std::any_of(lines.begin(), lines.end(), [&](const std::string& line) {
    return line.find(piece) != std::string::npos;
  });
}

std::string without_blanks(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

}  // namespace

TEST_CASE("a paragraph fills its lines, and counts characters instead of bytes") {
  CHECK(layout::paragraph("one two three four", 9) == "one two\nthree\nfour\n");
  CHECK(layout::paragraph("äöü äöü äöü", 7) == "äöü äöü\näöü\n");
  CHECK(layout::paragraph("one two three four five six", 20, "ok  ") ==
        "ok  one two three\n    four five six\n");
  CHECK(layout::paragraph("", 80, "  ").empty());
}

TEST_CASE("a line never ends between a number and its unit, or an option and its value") {
  for (std::size_t width = 16; width < 70; ++width) {
    const auto lines = layout::lines_of(
        "It notices 99 % of crashes within 2.5 s, as --within 30s and \"1 a day\" ask.", width);
    for (const char* piece : {"99 %", "2.5 s,", "--within 30s", "\"1 a day\""})
      CHECK(has_line_with(lines, piece));
    for (const std::string& line : lines) CHECK(line.size() <= width);
  }
}

TEST_CASE("a command inside a sentence stays on one line at any width") {
  for (const std::string command :
       {"flatline report results/mine", "flatline explain system etcd",
        "flatline tune etcd --within 5s --at-most \"1/month per cluster\" --set nodes=5",
        "flatline report 'my own results'", "kubectl get events -A -o json > events.json",
        "journalctl -u etcd | flatline tune -"}) {
    for (std::size_t width = 20; width < 100; ++width)
      CHECK(has_line_with(layout::lines_of("For your own figures: " + command, width), command));
  }
  const auto prose = layout::lines_of("flatline simulates a cluster and weighs two costs.", 24);
  for (const std::string& line : prose) CHECK(line.size() <= 24);
}

TEST_CASE("text of several lines keeps its indentation and its commands") {
  CHECK(layout::lines(
            "Say what to do with it:\n\n  flatline tune a b c d e f\n  It is one of these.", 20) ==
        "Say what to do with\nit:\n\n  flatline tune a b c d e f\n  It is one of\n  these.\n");
}

TEST_CASE("a long command goes on after a backslash, outside its quotes") {
  CHECK(layout::command("flatline tune x --at-most '1 a day' --within 5s", 32, 2) ==
        "  flatline tune x \\\n      --at-most '1 a day' \\\n      --within 5s\n");
}

TEST_CASE("an entry has its meaning beside it, or below it") {
  CHECK(layout::entry("  -q", "no messages", 8, 80) == "  -q    no messages\n");
  CHECK(layout::entry("  --format", "how", 8, 80) == "  --format\n        how\n");
}

TEST_CASE("a shortened text ends with dots, and never inside a character") {
  CHECK(layout::shortened("short", 5) == "short");
  CHECK(layout::shortened("äöüäöü", 5) == "äö...");
  CHECK(layout::shortened("long", 2) == "..");
}

TEST_CASE("layout loses no character of any text") {
  const std::vector<std::string> pieces{" ", " ",  " ", "flatline", "--x", "\"", "`",
                                        "'", ":",  "(", ")",        "5",   "s",  "word",
                                        "ä", "東", ".", "\n",       "..."};
  std::uint64_t state = 1;
  const auto draw = [&](std::size_t below) {
    state = state * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::size_t>(state >> 33) % below;
  };
  for (int round = 0; round < 5000; ++round) {
    std::string text;
    for (std::size_t n = draw(40); n > 0; --n) text += pieces[draw(pieces.size())];
    const std::size_t width = draw(30);
    REQUIRE(without_blanks(layout::lines(text, width)) == without_blanks(text));
    REQUIRE(layout::width_of(layout::shortened(text, width)) <= width);
  }
}
