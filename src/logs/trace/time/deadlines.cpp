// Reads the table of --deadlines: for each arrival, the deadlines that a user's detector computed.

#include "trace/time/deadlines.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "flatline/base/time.hpp"
#include "trace/table/rows.hpp"

namespace flatline::trace {
namespace {

bool says_no_deadline(std::string_view field) {
  constexpr std::array<std::string_view, 8> kWords{"",     "inf",   "infinity", "nan",
                                                   "none", "never", "null",     "na"};
  return std::find(kWords.begin(), kWords.end(), lower_case(field)) != kWords.end();
}

class DeadlineReader {
 public:
  explicit DeadlineReader(RowReader rows) : rows_(std::move(rows)) {}

  Result<Deadlines> read(const std::string& unit) {
    if (auto problem = find_columns(unit)) return *problem;
    for (;;) {
      const auto row = rows_.next_row();
      if (!row.ok()) return row.problems();
      if (row.value().empty()) return std::move(out_);
      if (auto added = add(row.value()); !added.ok()) return added.problems();
    }
  }

 private:
  std::optional<Problem> find_columns(const std::string& option) {
    Unit unit = unit_of(option).value_or(kSeconds);
    for (std::size_t i = 0; i < rows_.width(); ++i) {
      const std::string whole = rows_.name_of(i);
      const ColumnName column = split_column(whole);
      const std::string name = lower_case(column.name);
      if (name == "sender" || name == "seq" || name == "sent") continue;
      if (columns_.empty()) {
        unit = column.unit.value_or(unit);
      } else {
        out_.names.emplace_back(column.name);
      }
      // In a name such as "timeout 500 ms", the unit belongs to the setting, not to the column.
      const bool is_of_setting = !name.empty() && is_digit(name.back());
      columns_.push_back({i, is_of_setting ? unit : column.unit.value_or(unit)});
    }
    if (out_.names.empty() || out_.names.size() > Deadlines::kMostColumns)
      return rows_.header_problem(
          std::nullopt, "there are " + std::to_string(out_.names.size()) + " columns of deadlines",
          "a column of arrivals, and 1 to " + std::to_string(Deadlines::kMostColumns) +
              " columns of deadlines: arrival_s,deadline_s");
    out_.waits_ns.resize(out_.names.size());
    std::vector<std::string_view> fields;
    for (const std::vector<std::string>& row : rows_.sample()) {
      for (const TimeColumn& column : columns_) {
        if (column.index < row.size()) fields.emplace_back(row[column.index]);
      }
    }
    style_ = style_of(fields, false, rows_.by_commas());
    return std::nullopt;
  }

  Result<std::int64_t> time_in(std::span<const std::string_view> row, const TimeColumn& column) {
    NumberRoom room{};
    const std::string_view field = row[column.index];
    return read_plain_time(rows_, field, plain_number(field, style_, room), column, false);
  }

  Result<std::monostate> add(std::span<const std::string_view> row) {
    const auto arrival = time_in(row, columns_.front());
    if (!arrival.ok()) return arrival.problems();
    out_.lines.push_back(rows_.line());
    out_.arrivals_ns.push_back(arrival.value());
    for (std::size_t i = 1; i < columns_.size(); ++i) {
      std::int64_t& wait = out_.waits_ns[i - 1].emplace_back(Deadlines::kNone);
      if (says_no_deadline(row[columns_[i].index])) continue;
      const auto deadline = time_in(row, columns_[i]);
      if (!deadline.ok()) return deadline.problems();
      if (__builtin_sub_overflow(deadline.value(), arrival.value(), &wait) ||
          wait > kLongestTime.ns || wait < -kLongestTime.ns)
        return rows_.problem(columns_[i].index, "this deadline is decades away from its arrival",
                             "a time by the clock of the arrivals, and not a length of time");
    }
    return std::monostate{};
  }

  RowReader rows_;
  std::vector<TimeColumn> columns_;  // the arrivals first
  NumberStyle style_;
  Deadlines out_;
};

}  // namespace

Result<Deadlines> read_deadlines(const std::string& path, const std::string& unit) {
  auto lines = LineReader::open(path);
  if (!lines.ok()) return lines.problems();
  auto rows = RowReader::open(std::move(lines).value(), "deadlines");
  if (!rows.ok()) return rows.problems();
  return DeadlineReader(std::move(rows).value()).read(unit);
}

}  // namespace flatline::trace
