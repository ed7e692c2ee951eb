#include "trace/heartbeats/outcomes.hpp"

#include <optional>

#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kTrueCells("cell true"), kFalseCells("cell false");

std::optional<OutcomeField::Holds> outcome_in(const Columns& all, std::size_t column) {
  using Holds = OutcomeField::Holds;
  const auto is = [&](Meaning meaning) { return rank_of(all.name(column), meaning).has_value(); };
  const auto count = [&](const auto& fits) { return all.count(column, fits); };
  const std::size_t rows = all.sample().size();
  if (is(Meaning::error)) return Holds::errors;
  const std::size_t good = count([](std::string_view cell) { return is_http_code(cell, "2"); });
  if (is(Meaning::result)) return good * 4 > rows ? Holds::http_codes : Holds::results;
  // "up" may also be an uptime, and "timeout" a setting.
  const bool are_flags = rows == count([](std::string_view cell) {
                           return cell.empty() || kTrueCells.has(cell) || kFalseCells.has(cell);
                         });
  if (is(Meaning::success) && are_flags) return Holds::success_flags;
  if (is(Meaning::failure)) return are_flags ? std::optional(Holds::failure_flags) : std::nullopt;
  if (is(Meaning::round_trip) && all[column].given() * 2 > rows) return Holds::round_trips;
  // A column without a name is judged by its contents.
  const bool is_nameless =
      all.name(column).empty() || column_words(all.name(column)).starts_with("http");
  if (is_nameless && count([](std::string_view cell) { return cell == "200"; }) * 2 > rows)
    return Holds::http_codes;
  if (is_nameless && are_flags && all[column].numbers == 0 &&
      count([](std::string_view cell) { return kTrueCells.has(cell); }) * 2 > rows)
    return Holds::success_flags;
  // A failure word in every row says nothing about one heartbeat. Phrase judges columns of text.
  if (is(Meaning::text) || count(says_failure) == rows) return std::nullopt;
  return Holds::anything;
}

}  // namespace

bool OutcomeField::failed(std::string_view cell) const {
  switch (holds) {
    case Holds::results:
      return is_bad_result(cell);
    case Holds::http_codes:
      // curl writes 000 where no answer came.
      return is_http_code(cell, "045") || cell == "0" || is_bad_result(cell);
    case Holds::success_flags:
      return kFalseCells.has(cell);
    case Holds::failure_flags:
      // "1" is no failure: the column may be a counter of failures, which stays at 1 after the
      // first.
      return cell != "1" && kTrueCells.has(cell);
    case Holds::errors:
      // A number in a column "error" may be the error of a clock, so only text counts.
      return cell.find_first_not_of("0123456789.,+-e") != std::string_view::npos &&
             !is_digit(cell.front()) && !says_success(cell) && !is_blank_cell(cell) &&
             !kFalseCells.has(cell);
    case Holds::round_trips:
      return is_blank_cell(cell) || cell == "-1" || cell == "-1.0" || is_bad_result(cell);
    case Holds::anything:
      return says_failure(cell);
  }
  return false;
}

std::vector<OutcomeField> outcomes_of(const FieldRows& rows, const RowLayout& layout) {
  const Columns all(rows);
  std::vector<OutcomeField> out;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i == layout.at.column.index || i == layout.sender ||
        (layout.seq && i == layout.seq->column) || (layout.sent && i == layout.sent->column.index))
      continue;
    if (const auto holds = outcome_in(all, i)) out.push_back({i, *holds});
  }
  return out;
}

}  // namespace flatline::trace
