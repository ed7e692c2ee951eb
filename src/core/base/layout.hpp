#pragma once
// Text for a terminal of a given width. All sentences that flatline prints are broken here.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::layout {

/// The width to use if that of the terminal is unknown.
inline constexpr std::size_t kUsualWidth = 80;

/// The columns that `text` takes on a terminal.
std::size_t width_of(std::string_view text);

/// As much of the beginning of `text` as fits into `width` columns.
std::string_view front_within(std::string_view text, std::size_t width);

/// The width of the longest word of `text`.
std::size_t longest_word(std::string_view text);

/// One paragraph as lines of at most `width` columns; at least one line. Lines break at blanks. A
/// number stays beside its unit, an option beside its value, and a short quotation in one piece. A
/// word or a command that is wider than `width` gets a line of its own and is not broken.
/// Control characters become "?".
std::vector<std::string> lines_of(std::string_view paragraph, std::size_t width);

/// The paragraph with `lead` before its first line and as many blanks before the others. Every
/// line ends with a line break. An empty paragraph without a lead gives nothing.
std::string paragraph(std::string_view text, std::size_t width, std::string_view lead = {});

/// Text of several lines, each of which is a paragraph that keeps its indentation. A line that fits
/// stays as it is, and so does an indented command. The result ends with a line break.
std::string lines(std::string_view text, std::size_t width);

/// A name and what it means, as in the help: the meaning begins at column `indent`, on the next
/// line if the name reaches that far. On a narrow terminal it begins further left.
std::string entry(std::string_view name, std::string_view meaning, std::size_t indent,
                  std::size_t width);

/// A command after `indent` blanks, continued with backslashes so that a shell reads it as one.
std::string command(std::string_view text, std::size_t width, std::size_t indent);

/// `text`, or its beginning and "..." in `width` columns.
std::string shortened(std::string_view text, std::size_t width);

}  // namespace flatline::layout
