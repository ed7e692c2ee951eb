#pragma once
// The width of the terminal, and sentences on stdout and stderr that fit it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::cli {

enum class Stream : std::uint8_t { out, err };

bool is_terminal(Stream stream);

/// Whether stderr is a terminal that has colours and can clear a line. One with TERM=dumb cannot.
bool takes_escape_codes();

/// The columns that text may take: COLUMNS, else the size of the terminal, else 80.
std::size_t terminal_width(Stream stream = Stream::out);

/// Remembers the arguments, so that a line break in a file name cannot start a line of a message.
void note_names(const std::vector<std::string>& arguments);

/// Prints finished output on stdout, in one of the formats of --format. No control character of a
/// user's text gets through, except in CSV that goes to a file or a pipe.
void print_as(std::string_view format, std::string_view output);

/// Prints text for people on stdout. Each of its lines is a paragraph.
void print_text(std::string_view text);

/// The same on stderr.
void print_remark(std::string_view text);

/// Says once for each file that it is not UTF-8 from this line on.
void warn_of_encoding(const std::string& path, std::int64_t line);

/// An error as stderr shows it. Programs search errors line by line. So a message stays on one line
/// where no width is known, and one that begins with "file:line:" is broken only on a terminal.
std::string error_text(std::string_view message);

/// Prints a remark that programs read, too. It is laid out as an error is.
void print_status(std::string_view text);

}  // namespace flatline::cli
