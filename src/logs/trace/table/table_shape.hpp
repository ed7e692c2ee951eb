#pragma once
// Finds where a table begins in a file, and its delimiter.

#include <cstddef>
#include <deque>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "trace/text/line_reader.hpp"

namespace flatline::trace {

/// Owns the fields that had to be unescaped or joined, and so are no views into a line.
using FieldStore = std::deque<std::string>;
/// Many of the first rows, all of one width.
using TableSample = std::vector<std::vector<std::string>>;

/// A field in quotes may hold line breaks, up to so many lines.
inline constexpr std::size_t kMostLinesOfRow = 100;

/// No delimiter: each line is one field. This character does not occur in text.
inline constexpr char kNoDelimiter = '\0';

/// Splits a line into trimmed fields without their quotes. The `delimiter` ' ' means any run of
/// blanks outside a timestamp. With `comma_seconds`, a comma between seconds and their fraction
/// belongs to the field. With a `store`, doubled quotes within quotes become one. Returns false if
/// a quote is left open, so that the row continues in the next line.
bool split_fields(std::string_view line, char delimiter, bool comma_seconds,
                  std::vector<std::string_view>& fields, FieldStore* store = nullptr);

/// Whether a field is a number or a time, or stands for one ("nan").
bool is_like_a_number(std::string_view field);

struct TableShape {
  char delimiter = ',';
  bool comma_seconds = false;
  std::size_t width = 0;             ///< Fields of the header, or of the first row.
  std::vector<std::string> columns;  ///< Empty: there is no header.
  std::size_t header = 0;            ///< Its line, from 1; 0: none.
  std::size_t first_row = 0;         ///< Its line, from 1; 0: there is none.
  TableSample sample;
  std::vector<bool> is_cut;  ///< For each row of the sample, whether it had more fields.
};

/// LineReader::ahead(most), but looks as far as possible if that gives only a few lines: a table
/// may have thousands of columns.
std::vector<std::string_view> rows_ahead(LineReader& lines, std::size_t most);

/// The shape, judged by the first lines of a file.
TableShape shape_of(std::span<const std::string_view> lines);

/// Whether a line belongs to no row: blank, or a fence or a rule around the table.
bool is_decoration(std::string_view line);
/// The same, or a row of empty fields.
bool is_empty_row(std::string_view line, char delimiter);

}  // namespace flatline::trace
