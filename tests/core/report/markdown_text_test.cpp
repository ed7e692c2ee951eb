#include "report/text/markdown_text.hpp"

#include <string>

#include "support/catch.hpp"

TEST_CASE("Markdown keeps the bytes of text that is no markup") {
  for (const std::string text :
       {"phi_normal", "4.1 s [4.0, 4.2]", "< 0.3, <5 and >= 2", "2 * 3 & ~5", "C:\\logs",
        "--within 5 $", "`p99 <= 30s` in `*_lo`", "[MODEL.md](MODEL.md#what-is-counted)", "1.5 s"})
    CHECK(flatline::report::markdown_paragraph(text) == text);
}

TEST_CASE("What GitHub would link becomes code") {
  using flatline::report::markdown_words;
  CHECK(markdown_words("for @org/team, see #12 and GH-3.") ==
        "for `@org/team`, see `#12` and `GH-3`.");
  CHECK(markdown_words(":tada: www.example.org, https://example.org/a.") ==
        "`:tada:` `www.example.org`, `https://example.org/a`.");
  CHECK(markdown_words("@a@b`c`") == "`@a`&#8203;`@b`&#8203;`c`");
  CHECK(markdown_words("zone ##") == "zone \\##");
  for (const std::string text : {"at 12:30:45 @ home", "C# is: fine", "`@a`"})
    CHECK(markdown_words(text) == text);
}

TEST_CASE("Markdown escapes markup") {
  using flatline::report::markdown_paragraph;
  CHECK(markdown_paragraph("a <b>&lt; ![x](y) _a_ ~~b~~") ==
        R"(a &lt;b>&amp;lt; ![x]\(y) \_a\_ ~\~b\~\~)");
  CHECK(markdown_paragraph("`<b>`") == R"(\`&lt;b>\`)");
  CHECK(markdown_paragraph("a [a.md](a.md/../x)") == R"(a [a.md]\(a.md/../x))");
  for (const std::string text : {"# a", "> a", "- a", "---", "[a]: b"})
    CHECK(markdown_paragraph("    " + text) == "\\" + text);
  CHECK(markdown_paragraph("1. a\nb") == "1\\. a?b");
  CHECK(flatline::report::markdown_code("```\n") == "````\n```\n````\n");
}
