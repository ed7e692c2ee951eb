#pragma once
// Makes users' text safe to print, so that it cannot control a terminal or a CI runner.

#include <cstddef>
#include <string>
#include <string_view>

namespace flatline {

/// The number of bytes of the control character that `text` begins with; 0 if there is none. These
/// count: C0, DEL, C1, the separators of lines and paragraphs, and the marks that reverse text.
std::size_t control_length(std::string_view text);

/// `text` with "?" for each control character, also for line breaks and tabs.
std::string printable(std::string_view text);

/// As printable(), but line breaks and tabs stay. A line that GitHub Actions would take for a
/// command, such as "::error::x", gets "?" for its first character.
std::string printable_lines(std::string_view text);

/// The same JSON, with \u escapes for the control characters that JSON itself leaves as they are.
std::string printable_json(std::string_view json);

}  // namespace flatline
