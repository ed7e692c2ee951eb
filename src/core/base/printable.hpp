#pragma once
// Makes users' text safe to print, so that it cannot control a terminal or a CI runner.

#include <string>
#include <string_view>

namespace flatline {

/// `text` as valid UTF-8, with "?" for each control character: C0 with line breaks and tabs, DEL,
/// C1, the separators of lines and paragraphs, and the marks that reverse text.
std::string printable(std::string_view text);

/// As printable(), but line breaks and tabs stay. A line that GitHub Actions would take for a
/// command, such as "::error::x", gets "?" for its first character.
std::string printable_lines(std::string_view text);

/// The same JSON, with \u escapes for the control characters that JSON itself leaves as they are.
std::string printable_json(std::string_view json);

}  // namespace flatline
