#pragma once
// Rows of fields with names, whatever they stand in, one at a time and in memory that does not grow
// with the file; and tables, the most usual of them.

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "trace/heartbeats/arrivals.hpp"
#include "trace/table/table_shape.hpp"
#include "trace/text/line_reader.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {

class FieldRows;
/// Whether it is a list of packets that Wireshark has exported.
bool is_of_wireshark(const FieldRows& rows);

/// The rows were picked by their wording.
struct RowGuess {
  std::string form;   ///< "heartbeat from *"; empty if they were not.
  std::string why;    ///< Why they may be no heartbeats: "no line speaks of heartbeats".
  std::string doubt;  ///< Whole sentences, if the file does not bear the choice out.
};

class FieldRows {
 public:
  FieldRows() = default;
  FieldRows(FieldRows&&) noexcept = default;
  FieldRows& operator=(FieldRows&&) noexcept = default;
  virtual ~FieldRows() = default;

  /// The fields of the next row, trimmed and without quotes; empty after the last. The views hold
  /// until the next call.
  virtual Result<std::span<const std::string_view>> next_row() = 0;

  /// Names of the columns; empty if there are none.
  [[nodiscard]] const std::vector<std::string>& columns() const { return columns_; }
  [[nodiscard]] std::size_t width() const { return width_; }
  /// Many of the rows that next_row() gives first.
  [[nodiscard]] const TableSample& sample() const { return sample_; }
  /// The column's name in the header, or "column 2".
  [[nodiscard]] std::string name_of(std::size_t column) const;
  [[nodiscard]] const RowGuess& guess() const { return guess_; }
  void set_guess(RowGuess made) { guess_ = std::move(made); }
  /// The refusal of a log whose lines are no heartbeats, for that reason.
  [[nodiscard]] Problem no_heartbeats(const std::string& reason) const;
  /// How many lines were passed over that are none of these rows.
  [[nodiscard]] virtual std::int64_t left_out() const { return left_out_; }
  /// Sentences on those that look like rows, but break the syntax; empty if there are none.
  [[nodiscard]] virtual std::string syntax_doubt() const { return ""; }
  /// Of those, the ones that tell of a heartbeat in other words than the first lines.
  [[nodiscard]] const OtherWords& other_words() const { return other_words_; }
  /// Of those, the ones that tell of a failure.
  [[nodiscard]] const OtherWords& failures() const { return failures_; }
  /// From now on, next_row() also gives the rows whose text tells of a failed heartbeat, unless
  /// their sender would have to come from that text.
  virtual void keep_failures(std::optional<std::size_t> /*sender*/) {}
  /// The column of that text, if the last row is such a one.
  [[nodiscard]] std::optional<std::size_t> failure_text() const { return failure_text_; }
  /// The line of the repeated header that next_row() has just passed over; 0 if it has not.
  [[nodiscard]] std::int64_t header_above() const { return header_above_; }
  /// Whether commas set the fields apart.
  [[nodiscard]] virtual bool by_commas() const { return false; }

  /// The container that a log names in front of the last row; empty if none is.
  [[nodiscard]] virtual std::string_view container() const { return {}; }

  /// The file that they stand in.
  [[nodiscard]] virtual const LineReader& lines() const = 0;
  [[nodiscard]] std::int64_t line() const { return lines().line(); }
  /// The line of the header, or of the first row.
  [[nodiscard]] int first_line() const { return first_line_; }
  [[nodiscard]] Problem problem(std::optional<std::size_t> column, std::string message,
                                std::string expected = {}) const;
  /// The same of the columns themselves: at the line of the header, or of the first row.
  [[nodiscard]] Problem header_problem(std::optional<std::size_t> column, std::string message,
                                       std::string expected = {}) const;

  /// The column of this name or number (from 1).
  [[nodiscard]] Result<std::size_t> find(const std::string& wanted) const;
  /// The only column, or the only one with the first of `names` that any has. Compared in lower
  /// case, without the unit that a name may end in.
  [[nodiscard]] Result<std::size_t> guess_column(
      std::initializer_list<std::string_view> names) const;
  /// That it is not clear which column to read.
  [[nodiscard]] Problem unclear() const;

 protected:
  [[nodiscard]] std::string columns_text() const;

  std::size_t width_ = 0;
  std::vector<std::string> columns_;
  TableSample sample_;
  RowGuess guess_;
  OtherWords other_words_, failures_;
  std::optional<std::size_t> failure_text_;
  int first_line_ = 0;
  std::int64_t left_out_ = 0, header_above_ = 0;
};

/// A table as programs write it and spreadsheets save it. Finds out what sets the fields apart, and
/// the header; titles, comments and units may stand around it.
class RowReader : public FieldRows {
 public:
  /// `what` ("arrivals") names what the file lacks if it has no row.
  static Result<RowReader> open(LineReader lines, std::string_view what);

  /// Passes over empty rows and lines that repeat the header. Fails on a row shorter or longer than
  /// the first line, unless it only lacks notes at its end, or has delimiters in its last note.
  Result<std::span<const std::string_view>> next_row() override;
  /// From now on a row may lack its last fields, or have more.
  void allow_ragged_rows() { is_ragged_ = true; }
  [[nodiscard]] bool by_commas() const override { return delimiter_ == ','; }
  [[nodiscard]] const LineReader& lines() const override { return lines_; }

 private:
  explicit RowReader(LineReader lines) : lines_(std::move(lines)) {}
  std::optional<Problem> split_whole(std::string_view line);
  void join_last_note();

  LineReader lines_;
  char delimiter_ = ',';
  bool comma_seconds_ = false, is_ragged_ = false;
  std::size_t fewest_fields_ = 0;
  std::set<std::string> before_notes_;  // forms of what precedes a last column of notes
  std::string header_;                  // the whole line, trimmed
  std::string joined_;                  // lines of a row with a line end within quotes
  FieldStore store_;
  std::vector<std::string_view> fields_;
};

/// The unit of a column: what its name ends in, or `option`; an error if they differ or `option` is
/// unknown; nothing if neither is there.
Result<std::optional<Unit>> choose_unit(const FieldRows& rows, std::size_t column,
                                        const std::string& option);

struct TimeColumn {
  std::size_t index = 0;
  Unit unit;
};

/// The column of times: `wanted`, or if that is empty the one that guess_column(names) finds; and
/// its unit, which must be known from its name or from `unit`.
Result<TimeColumn> time_column(const FieldRows& rows, std::initializer_list<std::string_view> names,
                               const std::string& wanted, const std::string& unit);
Problem no_unit(const FieldRows& rows, std::size_t column);

/// The field of that column as whole nanoseconds; what is finer is rounded, or refused if `whole`.
Result<std::int64_t> read_time(const FieldRows& rows, std::span<const std::string_view> row,
                               const TimeColumn& column, bool whole);
/// The same of a field whose digits were put into plain order (see plain_number).
Result<std::int64_t> read_plain_time(const FieldRows& rows, std::string_view field,
                                     std::string_view plain, const TimeColumn& column, bool whole);

/// A field that tells how long something lasted: "12.3ms", or a bare number in the column's unit.
Result<std::int64_t> read_duration(const FieldRows& rows, std::size_t column,
                                   std::string_view field, std::optional<Unit> unit);

}  // namespace flatline::trace
