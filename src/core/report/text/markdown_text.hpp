#pragma once
// Plain text in Markdown. Only what would act as markup is escaped, so that phi_normal, "< 0.3" and
// "4.1 s [4.0, 4.2]" stay as they are. "@name", "#12" and addresses become code.

#include <string>
#include <string_view>

namespace flatline::report {

/// Text within a line or a cell.
std::string markdown_words(std::string_view text);

/// Text that begins a paragraph or an item of a list.
std::string markdown_paragraph(std::string_view text);

/// Code within a line, between backticks that nothing in it can close.
std::string markdown_inline_code(std::string_view text);

/// A block of code, in a fence that nothing in it can close.
std::string markdown_code(std::string_view text);

}  // namespace flatline::report
