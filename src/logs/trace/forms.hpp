#pragma once
// The file formats that flatline reads, and how each is recognised.

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "trace/heartbeats/arrivals.hpp"
#include "trace/text/line_reader.hpp"

namespace flatline::trace {

/// A file format. kForms in forms.cpp lists them all.
struct Form {
  Format format = Format::table;
  Kind kind = Kind::heartbeats;
  std::string_view name;  ///< "the output of ping"
  /// Whether a line, without blanks at its ends, can only come from such a file.
  bool (*claims)(std::string_view line) = nullptr;
  /// Whether the first lines together can only come from such a file. Used if no line is claimed.
  bool (*fits)(std::span<const std::string_view> lines) = nullptr;
  bool from_top = false;     ///< Its reader begins at the top, not at the first line claimed.
  bool has_targets = false;  ///< The file may hold several targets, and --target chooses one.
};

const Form& form_of(Format format);

/// Whether the format is generic, so that only the words in the file show what it is about.
bool is_any_text(Format format);

/// A file whose format is known from its first lines. No line is consumed yet.
struct Opened {
  LineReader lines;
  Format format = Format::table;
  bool is_empty = false;  ///< The file holds nothing but blanks.
};

/// Opens the file and tells its format. Each byte is read once, so a pipe will do. `unwraps`: see
/// LineReader::unwrap().
Result<Opened> open_trace(const std::string& path, bool unwraps = true);
Result<Opened> open_trace(LineReader lines, bool unwraps = true);

/// Skips the lines above the first one that the format claims, unless its reader begins at the top.
/// Returns how many of them are not blank.
Result<std::int64_t> skip_to_form(Opened& opened);

/// A problem at the next line of a file that has just been opened.
Problem problem_at_next(const LineReader& lines, std::string message, std::string expected);

/// A format that flatline recognises but does not read.
struct ForeignForm {
  std::string_view name;     ///< "an SQL dump"
  std::string_view instead;  ///< The command or option that gives a readable format.
  bool is_sure = false;      ///< Refused even if its rows look like a readable table.
};
std::optional<ForeignForm> foreign_form(std::span<const std::string_view> lines);

}  // namespace flatline::trace
