// Classifies a table's columns by a sample of rows, and reads their timestamps and durations.

#include "trace/table/columns.hpp"

#include <map>
#include <set>

namespace flatline::trace {
namespace {

// The timestamp that fills the cell. An unknown zone may follow: "IST", "(UTC)", "Uhr".
std::optional<Stamp> stamp_of_cell(std::string_view cell) {
  constexpr std::size_t kLongestZone = 7;
  const auto stamp = take_stamp(cell);
  if (!stamp || cell.empty()) return stamp;
  const bool is_zone = cell.size() <= kLongestZone && cell.front() == ' ' &&
                       (cell == " Uhr" || cell.find_first_not_of(" ()ABCDEFGHIJKLMNOPQRSTUVWXYZ") ==
                                              std::string_view::npos);
  return is_zone ? stamp : std::nullopt;
}

void count_cell(std::string_view cell, Contents& out) {
  NumberRoom room;
  const std::string_view plain = plain_number(cell, out.style, room);
  const bool number = read_decimal(plain, Unit{}).status == DecimalStatus::good;
  out.numbers += number ? 1 : 0;
  out.sheet_dates += number && sheet_date(plain) ? 1U : 0U;
  auto stamp = stamp_of_cell(number ? plain : cell);
  if (stamp) {
    ++(stamp->has_date ? out.stamps : out.clocks);
    out.epochs += number ? 1 : 0;
  } else if (!number && cell.size() >= 6) {
    stamp = stamp_of_cell(std::string(cell) + " 00:00:00");
    out.days += stamp && stamp->has_date ? 1U : 0U;
  }
  if (stamp && out.order == Stamp::Order::none) out.order = stamp->order;
}

}  // namespace

Columns::Columns(const std::vector<std::string>& names, const TableSample& sample,
                 std::size_t width, bool by_commas)
    : names_(names), sample_(sample), contents_(width) {
  for (std::size_t column = 0; column < width; ++column) {
    Contents& out = contents_[column];
    for (const std::vector<std::string>& row : sample) {
      if (!is_missing(row[column])) out.cells.emplace_back(row[column]);
    }
    out.style = style_of(out.cells, false, by_commas);
    for (const std::string_view cell : out.cells) count_cell(cell, out);
    out.distinct = std::set<std::string_view>(out.cells.begin(), out.cells.end()).size();
  }
}

bool Columns::has_instants(std::size_t column) const {
  const Contents& found = contents_[column];
  return found.is_stamp() || (found.mostly(found.sheet_dates) && !unit_suffix(name(column)));
}

TimeField Columns::instants(std::size_t column) const {
  const Contents& found = contents_[column];
  TimeField out{{column, {}}, found.style, true, !found.is_stamp() && has_instants(column), {}};
  if (found.clocks == found.given() || found.mostly(found.clocks)) {
    const auto is_day = [&](std::size_t i) { return contents_[i].mostly(contents_[i].days); };
    // "start date, start time, end date, end time"
    out.day = column > 0 && is_day(column - 1) ? std::optional(column - 1) : only(is_day);
  }
  for (const Contents& other : contents_) {
    if (out.order == Stamp::Order::none) out.order = other.order;
  }
  return out;
}

LengthField Columns::lengths(std::size_t column) const {
  LengthField out{column, contents_[column].style, unit_of_lengths(name(column)), {}};
  const std::string called = lower_case(name(column));
  const auto has = [&](std::string_view part) { return called.find(part) != std::string::npos; };
  if (has("m:s") || has("min:s")) {
    out.clock_unit = seconds(1);
  } else if (has("h:m")) {
    out.clock_unit = minutes(1);
  }
  return out;
}

std::optional<Stamp> stamp_in(std::span<const std::string_view> row, const TimeField& field) {
  NumberRoom room;
  const std::string_view text = row[field.column.index];
  if (field.is_sheet_date) return sheet_date(plain_number(text, field.style, room));
  std::optional<Stamp> stamp =
      field.day ? stamp_of_cell(std::string(row[*field.day]) + ' ' + std::string(text))
                : std::nullopt;
  if (!field.day) stamp = stamp_of_cell(text);
  if (!stamp && !field.day) stamp = stamp_of_cell(plain_number(text, field.style, room));
  if (stamp && stamp->order == Stamp::Order::none) stamp->order = field.order;
  return stamp;
}

Result<RowInstant> read_instant(const FieldRows& rows, std::span<const std::string_view> row,
                                const TimeField& field, StampClock& clock) {
  const std::optional<Stamp> stamp = stamp_in(row, field);
  if (const auto at = stamp ? clock.at(*stamp) : std::nullopt) return RowInstant{*at, *stamp};
  const std::size_t column = field.column.index;
  const std::string cell = "\"" + shown(row[column]) + "\" ";
  if (!stamp)
    return rows.problem(column, cell + "is not a time", "one such as 2026-11-04 17:08:37");
  return rows.problem(column,
                      cell + "could be one day or another: which number is the month is not clear",
                      "dates as 2026-12-31");
}

Result<std::int64_t> read_length(const FieldRows& rows, std::span<const std::string_view> row,
                                 const LengthField& field) {
  const std::string_view cell = row[field.column];
  if (const auto length = length_in(cell, field)) return *length;
  const std::string quoted = "\"" + shown(cell) + "\" ";
  if (!field.unit && length_in(cell, {0, field.style, Duration{1}, {}}))
    return rows.problem(field.column, quoted + "has no unit",
                        "one behind it, or in the column's name: \"duration_ms\"");
  if (length_in(cell, {0, field.style, {}, seconds(1)}))
    return rows.problem(field.column, quoted + "may be minutes or hours",
                        "\"(mm:ss)\" or \"(hh:mm)\" in the column's name");
  return rows.problem(field.column,
                      quoted + (cell.starts_with('-') ? "is negative" : "is no length of time"),
                      "one such as 5m42s, 00:05:42 or a number");
}

bool are_numbered_names(const std::vector<std::string_view>& names) {
  constexpr std::size_t kNamesOfAKind = 20;
  std::set<std::string> kinds;
  for (const std::string_view name : names) {
    std::string kind(name);
    std::erase_if(kind, is_digit);
    kinds.insert(std::move(kind));
  }
  return kinds.size() * kNamesOfAKind <= names.size();
}

bool holds_addresses(const Contents& column) {
  return column.distinct > 1 && std::ranges::all_of(column.cells, [](std::string_view cell) {
           return std::ranges::count(cell, '.') == 3 &&
                  cell.find_first_not_of("0123456789.") == std::string_view::npos;
         });
}

bool tells_senders_apart(const Columns& all, std::size_t column) {
  const Contents& found = all[column];
  if (found.distinct < 2 || found.distinct * 3 > found.given() || found.is_stamp()) return false;
  const auto is_length = [](auto cell) { return length_in(cell, {}).has_value(); };
  if (!is_identifier(all.name(column)) &&
      (found.half(found.numbers) || found.half(all.count(column, is_length))))
    return false;
  std::map<std::string_view, std::size_t> last;
  std::size_t repeats = 0, at_once = 0;
  for (std::size_t row = 0; row < all.sample().size(); ++row) {
    const auto [at, is_new] = last.emplace(all.sample()[row][column], row);
    if (is_new) continue;
    at_once += row - at->second == 1 ? 1U : 0U;
    ++repeats;
    at->second = row;
  }
  // Senders take turns; states come in runs.
  return repeats > 0 && at_once * 4 < repeats;
}

}  // namespace flatline::trace
