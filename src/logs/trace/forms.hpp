#pragma once
// The forms of files that this room reads, and how each is recognised.

#include <span>
#include <string>
#include <string_view>

#include "flatline/trace/arrivals.hpp"
#include "flatline/trace/line_reader.hpp"

namespace flatline::trace {

/// A form of file. kForms in forms.cpp is the one list of them.
struct Form {
  Format format = Format::table;
  Kind kind = Kind::heartbeats;
  std::string_view name;  ///< "the output of ping"
  /// Whether a line, without blanks at its ends, can only come from such a file.
  bool (*claims)(std::string_view line) = nullptr;
  /// Whether all of them together can only come from such a file. Asked where no line is claimed.
  bool (*fits)(std::span<const std::string_view> lines) = nullptr;
  bool from_top = false;     ///< Its reader begins at the top, not at the first line claimed.
  bool has_targets = false;  ///< One of them may be named (--target).
};

const Form& form_of(Format format);

/// Whether any log may look like this: only its words tell what it is about.
bool is_any_text(Format format);

/// A file whose format is known from its first lines. Nothing is taken from it yet.
struct Opened {
  LineReader lines;
  Format format = Format::table;
  bool is_empty = false;  ///< The file holds nothing but blanks.
};

/// Opens the file and tells its format. Each byte is read once, so a pipe will do. `unwraps`: see
/// LineReader::unwrap().
Result<Opened> open_trace(const std::string& path, bool unwraps = true);
Result<Opened> open_trace(LineReader lines, bool unwraps = true);

/// Passes over the lines above the first one of the format, unless its reader begins at the top.
/// Gives how many of them are not blank.
Result<std::int64_t> skip_to_form(Opened& opened);

/// A problem at the next line of a file that has just been opened.
Problem problem_at_next(const LineReader& lines, std::string message, std::string expected);

}  // namespace flatline::trace
