#pragma once
// Recognises what the columns of a table hold, by their names and by a sample of rows. Tables of
// heartbeats, outages and pauses share this.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "trace/table/cells.hpp"
#include "trace/table/column_words.hpp"
#include "trace/table/rows.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// Counts of what one column of the sample holds.
struct Contents {
  std::vector<std::string_view> cells;  ///< Those that are not missing.
  std::size_t stamps = 0;               ///< Dates with a time of day, and epoch times.
  std::size_t epochs = 0;               ///< The epoch times among `stamps`.
  std::size_t clocks = 0;               ///< Times of day without a date.
  std::size_t days = 0;                 ///< Dates without a time of day.
  std::size_t numbers = 0;              ///< Epoch times included.
  std::size_t sheet_dates = 0;          ///< Numbers that may be days of a spreadsheet.
  std::size_t distinct = 0;
  NumberStyle style;
  Stamp::Order order = Stamp::Order::none;  ///< Of day and month, if a cell shows it.

  [[nodiscard]] std::size_t given() const { return cells.size(); }
  [[nodiscard]] bool mostly(std::size_t count) const {
    return given() > 0 && count * 10 >= given() * 9;
  }
  /// Half is enough, so that a column with damaged cells is still found, and the reader reports
  /// them.
  [[nodiscard]] bool half(std::size_t count) const { return count > 0 && count * 2 >= given(); }
  [[nodiscard]] bool is_stamp() const { return half(stamps + clocks); }
  [[nodiscard]] bool is_time() const { return is_stamp() || half(numbers); }
};

struct TimeField {
  TimeColumn column;  ///< The unit is that of bare numbers.
  NumberStyle style;
  /// A date, a time of day, or an epoch time whose digits give its unit.
  bool is_stamp = false;
  bool is_sheet_date = false;  ///< Days since 1900, as spreadsheets keep dates.
  /// The column of the date, if this column has only the time of day.
  std::optional<std::size_t> day;
  Stamp::Order order = Stamp::Order::none;
};

class Columns {
 public:
  /// REQUIRES: the names and the sample outlive this object.
  Columns(const std::vector<std::string>& names, const TableSample& sample, std::size_t width,
          bool by_commas);
  explicit Columns(const TableShape& shape)
      : Columns(shape.columns, shape.sample, shape.width, shape.delimiter == ',') {}
  explicit Columns(const FieldRows& rows)
      : Columns(rows.columns(), rows.sample(), rows.width(), rows.by_commas()) {}

  [[nodiscard]] std::size_t size() const { return contents_.size(); }
  [[nodiscard]] const TableSample& sample() const { return sample_; }
  const Contents& operator[](std::size_t column) const { return contents_[column]; }
  /// Empty without a header.
  [[nodiscard]] std::string_view name(std::size_t column) const {
    return column < names_.size() ? std::string_view(names_[column]) : std::string_view();
  }

  /// The column whose name says `meaning` most surely, of those that `fits` accepts.
  template <typename Fits>
  [[nodiscard]] std::optional<std::size_t> named(Meaning meaning, const Fits& fits) const {
    std::optional<std::size_t> best;
    int best_rank = 0;
    for (std::size_t i = 0; i < std::min(size(), names_.size()); ++i) {
      const auto rank = rank_of(names_[i], meaning);
      if (!rank || (best && *rank >= best_rank) || !fits(i)) continue;
      best = i;
      best_rank = *rank;
    }
    return best;
  }
  /// The only column that `fits` accepts; nothing if there are several.
  template <typename Fits>
  [[nodiscard]] std::optional<std::size_t> only(const Fits& fits) const {
    std::optional<std::size_t> found;
    for (std::size_t i = 0; i < size(); ++i) {
      if (!fits(i)) continue;
      if (found) return std::nullopt;
      found = i;
    }
    return found;
  }
  /// How many rows of the sample have a cell there that `fits` accepts.
  template <typename Fits>
  [[nodiscard]] std::size_t count(std::size_t column, const Fits& fits) const {
    return static_cast<std::size_t>(std::count_if(
        sample_.begin(), sample_.end(), [&](const auto& row) { return fits(row[column]); }));
  }

  /// Whether the column holds stamps, or days of a spreadsheet.
  [[nodiscard]] bool has_instants(std::size_t column) const;
  /// How to read such a column.
  [[nodiscard]] TimeField instants(std::size_t column) const;
  [[nodiscard]] LengthField lengths(std::size_t column) const;

 private:
  const std::vector<std::string>& names_;
  const TableSample& sample_;
  std::vector<Contents> contents_;
};

/// The stamp in the row; nothing if it has none. REQUIRES: field.is_stamp.
std::optional<Stamp> stamp_in(std::span<const std::string_view> row, const TimeField& field);

/// A time on the table's clock, and the timestamp that it came from.
struct RowInstant {
  std::int64_t ns = 0;
  Stamp stamp;
};
/// Fails if the row has no stamp there. REQUIRES: field.is_stamp.
Result<RowInstant> read_instant(const FieldRows& rows, std::span<const std::string_view> row,
                                const TimeField& field, StampClock& clock);
/// Fails if the row has no length there.
Result<std::int64_t> read_length(const FieldRows& rows, std::span<const std::string_view> row,
                                 const LengthField& field);

/// Whether nearly all differ in their digits alone, as worker-17 and worker-18 do.
bool are_numbered_names(const std::vector<std::string_view>& names);
/// Whether the column holds two or more IPv4 addresses, and nothing else.
bool holds_addresses(const Contents& column);
/// Whether the values of the column repeat, and take turns. Numbers count only under a name such as
/// "monitor_id".
bool tells_senders_apart(const Columns& all, std::size_t column);

}  // namespace flatline::trace
