#include "trace/table/rows.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "trace/table/column_words.hpp"
#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

bool is_control(char c) {
  const auto code = static_cast<unsigned char>(c);
  return (code < ' ' && c != '\t') || code == 0x7f;
}

// People and spreadsheets omit blank cells at the end of a row. That is harmless in a column of
// notes. Any other column that no row reaches rather shows a wrong header.
std::size_t fewest_fields(const TableShape& shape) {
  std::size_t count = shape.columns.size();
  for (; count > 1; --count) {
    const auto filled = std::ranges::count_if(
        shape.sample, [&](const auto& row) { return !row[count - 1].empty(); });
    const bool is_sparse = filled > 0 && filled * 2 < std::ssize(shape.sample);
    if (!is_sparse && !rank_of(shape.columns[count - 1], Meaning::remark)) break;
  }
  return shape.columns.empty() ? shape.width : count;
}

// The cells with "0" for each run of digits, and a line break behind each cell.
std::string cell_pattern(const auto& cells) {
  std::string out;
  for (const std::string_view cell : cells) {
    for (const char c : cell) {
      if (!is_digit(c) || !out.ends_with('0')) out += is_digit(c) ? '0' : c;
    }
    out += '\n';
  }
  return out;
}

// The forms of whole rows without their last cell, if that is free text: its column has such a
// name, or is mostly blank.
std::set<std::string> forms_before_notes(const TableShape& shape, std::size_t fewest) {
  std::set<std::string> out;
  if (shape.columns.size() < 2) return out;
  const std::string& name = shape.columns.back();
  const bool is_reason = rank_of(name, Meaning::reason) && !rank_of(name, Meaning::text);
  if (!is_reason && fewest == shape.width) return out;
  for (std::size_t i = 0; i < shape.sample.size(); ++i) {
    if (!shape.is_cut[i])
      out.insert(cell_pattern(std::span(shape.sample[i]).first(shape.width - 1)));
  }
  return out;
}

// Why a field is no time, with what is likely meant.
std::string field_problem(std::string_view field, DecimalStatus status, Unit unit) {
  std::string message = decimal_problem(field, status);
  if (field.empty()) return message + ": the field is empty";
  const std::optional<Unit> own = unit_of(split_unit(field).unit);
  if (own && *own != unit) {
    message += ": mixed units, the column is in " + std::string(name_of(unit));
  }
  return message;
}

}  // namespace

std::string FieldRows::name_of(std::size_t column) const {
  return column < columns_.size() && !columns_[column].empty()
             ? shown(columns_[column])
             : "column " + std::to_string(column + 1);
}

Problem FieldRows::problem(std::optional<std::size_t> column, std::string message,
                           std::string expected) const {
  return lines().problem(column ? name_of(*column) : "", std::move(message), std::move(expected));
}

Problem FieldRows::header_problem(std::optional<std::size_t> column, std::string message,
                                  std::string expected) const {
  Problem p = problem(column, std::move(message), std::move(expected));
  p.line = first_line_;
  return p;
}

std::string FieldRows::columns_text() const {
  if (columns_.empty()) {
    return "a number from 1 to " + std::to_string(width_) + ", since the file has no header";
  }
  std::string out = "one of ";
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    if (i == 20) return out + " ...";
    out += (i == 0 ? "" : ", ") + shown(columns_[i]);
  }
  return out;
}

Result<std::size_t> FieldRows::find(const std::string& wanted) const {
  const auto named = std::find(columns_.begin(), columns_.end(), wanted);
  if (named != columns_.end()) {
    if (std::find(named + 1, columns_.end(), wanted) != columns_.end()) {
      return header_problem(std::nullopt, "several columns are called \"" + shown(wanted) + "\"",
                            "the number of one, from 1");
    }
    return static_cast<std::size_t>(named - columns_.begin());
  }
  const Result<std::int64_t> number = parse_count(wanted);
  if (number && number.value() >= 1 && static_cast<std::size_t>(number.value()) <= width_) {
    return static_cast<std::size_t>(number.value() - 1);
  }
  Problem p =
      header_problem(std::nullopt, "there is no column \"" + shown(wanted) + "\"", columns_text());
  p.suggestion = nearest_name(wanted, columns_);
  return p;
}

Problem FieldRows::no_heartbeats(const std::string& reason) const {
  return file_problem(lines().path(),
                      "this log tells of no alarms, pauses or heartbeats: " + reason,
                      "a line for each heartbeat; for the quiet log of a product --system NAME, "
                      "for other alarms --down PATTERN");
}

Problem FieldRows::unclear() const {
  if (width_ == 0)
    return header_problem(std::nullopt, "no time was found", "rows, lines or objects with a time");
  return header_problem(std::nullopt, "which column to read is not clear", columns_text());
}

Result<std::size_t> FieldRows::guess_column(std::initializer_list<std::string_view> names) const {
  if (width_ == 1) return std::size_t{0};
  for (const std::string_view name : names) {
    std::vector<std::size_t> called;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (lower_case(split_column(columns_[i]).name) == name) called.push_back(i);
    }
    if (called.size() == 1) return called.front();
    if (called.size() > 1) break;
  }
  return unclear();
}

Result<RowReader> RowReader::open(LineReader lines, std::string_view what) {
  RowReader rows(std::move(lines));
  const std::vector<std::string_view> ahead = rows_ahead(rows.lines_, std::size_t{1} << 17);
  TableShape shape = shape_of(ahead);
  rows.delimiter_ = shape.delimiter;
  rows.comma_seconds_ = shape.comma_seconds;
  rows.width_ = shape.width;
  rows.fewest_fields_ = fewest_fields(shape);
  rows.before_notes_ = forms_before_notes(shape, rows.fewest_fields_);
  rows.columns_ = shape.columns;
  const std::int64_t begin = rows.lines_.line();
  const std::size_t first = shape.header > 0 ? shape.header : shape.first_row;
  rows.first_line_ = static_cast<int>(begin + static_cast<std::int64_t>(first));
  if (first > 0) {
    const std::string_view line = trimmed(ahead[first - 1]);
    if (std::any_of(line.begin(), line.end(), is_control)) {
      Problem p = rows.problem(std::nullopt, "this is not text", "rows of fields, plain or gzip");
      p.line = rows.first_line_;
      return p;
    }
    if (shape.header > 0) rows.header_ = line;
  }
  rows.sample_ = std::move(shape.sample);
  rows.fields_.reserve(rows.width_ + 1);
  // Goes to the first row, or to a header that stands twice above it; without one to the end, for
  // its line.
  std::size_t start = shape.first_row;
  for (std::size_t i = start; shape.header > 0 && i > shape.header + 1; --i) {
    if (trimmed(ahead[i - 2]) == rows.header_) start = i - 1;
  }
  while (true) {
    const Result<std::optional<std::string_view>> line = rows.lines_.next();
    if (!line) return line.problems();
    if (!line.value()) {
      const bool has_only_header = rows.columns_.size() > 1 && rows.sample_.empty();
      return rows.problem(std::nullopt,
                          "the file holds no " + std::string(what) +
                              (has_only_header ? ": the table has no rows" : ""),
                          "a row with a number");
    }
    if (rows.lines_.line() - begin < static_cast<std::int64_t>(start) || start == 0) continue;
    rows.lines_.put_back();
    return rows;
  }
}

// Splits a row, with the lines that follow if a quote is left open.
std::optional<Problem> RowReader::split_whole(std::string_view line) {
  const auto split = [&](std::string_view row) {
    return split_fields(row, delimiter_, comma_seconds_, fields_, &store_);
  };
  if (split(line)) return std::nullopt;
  joined_ = line;
  // The last line may have been cut off within quotes.
  if (is_ragged_ && !lines_.ended()) return std::nullopt;
  const auto first_number = std::ranges::find_if(fields_, is_like_a_number);
  const std::size_t number = first_number == fields_.end()
                                 ? width_
                                 : static_cast<std::size_t>(first_number - fields_.begin());
  for (std::size_t count = 1; count < kMostLinesOfRow; ++count) {
    const Result<std::optional<std::string_view>> more = lines_.next();
    if (!more) return more.problems().front();
    if (!more.value()) break;
    // If an ordinary row follows, the quote was only the first character of a text.
    if (count == 1 && split(*more.value()) && fields_.size() == width_ && number < width_ &&
        is_like_a_number(fields_[number]) && !more.value()->ends_with('"')) {
      lines_.put_back();
      split(joined_);
      return std::nullopt;
    }
    joined_.append(" ").append(*more.value());
    if (joined_.size() > LineReader::kLongestLine) break;
    if (split(joined_)) return std::nullopt;
  }
  return problem(std::nullopt, "a quote that opens in this row is not closed",
                 "quotes around whole fields");
}

// People type delimiters in a note without quoting it. The extra fields are taken for that only if
// the cells before them look like those of whole rows, no number may have been split, and no second
// row stands in the note.
void RowReader::join_last_note() {
  const auto parts = std::span(fields_).subspan(width_ - 1);
  const std::string own = cell_pattern(std::span(fields_).first(width_ - 1)),
                    rest = cell_pattern(parts);
  const auto is_in_note = [&](const std::string& form) { return rest.contains(form); };
  if (!before_notes_.contains(own) || (own.ends_with("0\n") && rest.starts_with('0')) ||
      std::ranges::any_of(before_notes_, is_in_note))
    return;
  std::string& note = store_.emplace_back(parts.front());
  for (const std::string_view part : parts.subspan(1)) (note += delimiter_) += part;
  fields_.resize(width_);
  fields_.back() = note;
}

Result<std::span<const std::string_view>> RowReader::next_row() {
  header_above_ = 0;
  while (true) {
    const Result<std::optional<std::string_view>> line = lines_.next();
    if (!line) return line.problems();
    if (!line.value()) return std::span<const std::string_view>();
    const std::string_view text = trimmed(*line.value());
    if (!text.empty() && text == header_) {
      header_above_ = lines_.line();
    } else if (!is_empty_row(text, delimiter_)) {
      if (std::optional<Problem> problem = split_whole(*line.value())) return *std::move(problem);
      break;
    }
  }
  const bool lacks_notes = fields_.size() >= fewest_fields_ && fields_.size() < width_;
  if (is_ragged_ || (lacks_notes && lines_.ended())) fields_.resize(width_);
  // A delimiter at the end of the rows only is harmless.
  while (fields_.size() > width_ && fields_.back().empty()) fields_.pop_back();
  if (fields_.size() > width_ && !before_notes_.empty()) join_last_note();
  if (fields_.size() != width_) {
    return problem(std::nullopt,
                   "the row has " + std::to_string(fields_.size()) +
                       (fields_.size() == 1 ? " field" : " fields"),
                   std::to_string(width_) + " fields, as in the first line");
  }
  return std::span<const std::string_view>(fields_);
}

bool is_of_wireshark(const FieldRows& rows) {
  const std::vector<std::string>& names = rows.columns();
  const auto has = [&](std::string_view name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  return has("Time") && has("Source") && has("Destination") && has("Protocol");
}

Result<std::optional<Unit>> choose_unit(const FieldRows& rows, std::size_t column,
                                        const std::string& option) {
  const std::optional<Unit> by_name =
      column < rows.columns().size() ? unit_suffix(rows.columns()[column]) : std::nullopt;
  // Wireshark counts from the first packet.
  if (option.empty() && !by_name && is_of_wireshark(rows) && rows.columns()[column] == "Time")
    return std::optional(kSeconds);
  if (option.empty()) return by_name;
  const std::optional<Unit> by_option = unit_of(option);
  if (!by_option) {
    return rows.header_problem(column, "unknown unit \"" + shown(option) + "\"",
                               std::string(kUnitsExpected));
  }
  if (by_name && *by_name != *by_option) {
    return rows.header_problem(column,
                               "the unit is given as " + option +
                                   ", but the column's name ends in " +
                                   std::string(name_of(*by_name)),
                               "the same unit in both");
  }
  return by_option;
}

Problem no_unit(const FieldRows& rows, std::size_t column) {
  return rows.header_problem(
      column, "the unit of the times is not known",
      std::string(kUnitsExpected) +
          ", given as an option or at the end of the column's name (\"rx_ms\")");
}

Result<TimeColumn> time_column(const FieldRows& rows, std::initializer_list<std::string_view> names,
                               const std::string& wanted, const std::string& unit) {
  const Result<std::size_t> index = wanted.empty() ? rows.guess_column(names) : rows.find(wanted);
  if (!index) return index.problems();
  const Result<std::optional<Unit>> chosen = choose_unit(rows, index.value(), unit);
  if (!chosen) return chosen.problems();
  if (chosen.value()) return TimeColumn{index.value(), *chosen.value()};
  return no_unit(rows, index.value());
}

Result<std::int64_t> read_plain_time(const FieldRows& rows, std::string_view field,
                                     std::string_view plain, const TimeColumn& column, bool whole) {
  const Decimal decimal = read_decimal(plain, column.unit);
  if (decimal.status != DecimalStatus::good) {
    return rows.problem(column.index, field_problem(field, decimal.status, column.unit),
                        "a time in decimal");
  }
  if (whole && decimal.rounded) {
    return rows.problem(
        column.index, rounded_problem(field),
        "at most nanoseconds behind the point, in " + std::string(name_of(column.unit)));
  }
  return decimal.ns;
}

Result<std::int64_t> read_time(const FieldRows& rows, std::span<const std::string_view> row,
                               const TimeColumn& column, bool whole) {
  return read_plain_time(rows, row[column.index], row[column.index], column, whole);
}

}  // namespace flatline::trace
