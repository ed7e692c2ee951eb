// Finds the columns of a table that mark a heartbeat as failed: "success": false, status=503.

#include "trace/heartbeats/outcomes.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kTrueCells("cell true"), kFalseCells("cell false"), kNoLengths("cell no length");
const WordList kBadResultParts("cell bad result within"), kDenials("cell denial");
const WordList kUpResults("cell reply");

std::optional<OutcomeField::Holds> outcome_in(const Columns& all, std::size_t column,
                                              bool has_round_trips) {
  using Holds = OutcomeField::Holds;
  const auto is = [&](Meaning meaning) { return rank_of(all.name(column), meaning).has_value(); };
  const auto count = [&](const auto& fits) { return all.count(column, fits); };
  const std::size_t rows = all.sample().size();
  if (is(Meaning::error)) return Holds::errors;
  const std::size_t good = count([](std::string_view cell) { return is_http_code(cell, "2"); });
  const std::size_t zeros = count([](std::string_view cell) { return cell == "0"; });
  const std::size_t ones = count([](std::string_view cell) { return cell == "1"; });
  // Beside round trips, 0 is a failure unless it is the rule, as it is among exit codes.
  if (has_round_trips && is(Meaning::result) && (zeros + ones) * 2 > rows && good == 0)
    return zeros * 5 >= rows * 4 ? Holds::exit_codes : Holds::success_flags;
  if (has_round_trips && is(Meaning::failure) && zeros + ones == rows && zeros > ones)
    return Holds::exit_codes;
  if (is(Meaning::result)) return good * 4 > rows ? Holds::http_codes : Holds::results;
  // "up" may also be an uptime, and "timeout" a setting.
  const bool are_flags = rows == count([](std::string_view cell) {
                           return cell.empty() || kTrueCells.has(cell) || kFalseCells.has(cell);
                         });
  if (is(Meaning::success) && are_flags) return Holds::success_flags;
  if (is(Meaning::failure)) return are_flags ? std::optional(Holds::failure_flags) : std::nullopt;
  if (is(Meaning::round_trip) && all[column].given() * 2 > rows) return Holds::round_trips;
  const FailureMarks marks = has_round_trips ? FailureMarks::none : failure_marks_of(all, column);
  if (marks != FailureMarks::none)
    return marks == FailureMarks::words ? Holds::lengths : Holds::round_trips;
  // A column without a name is judged by its contents.
  const bool is_nameless =
      all.name(column).empty() || column_words(all.name(column)).starts_with("http");
  if (is_nameless && count([](std::string_view cell) { return cell == "200"; }) * 2 > rows)
    return Holds::http_codes;
  if (is_nameless && count(says_success) * 2 > rows) return Holds::results;
  if (is_nameless && are_flags && all[column].numbers == 0 &&
      count([](std::string_view cell) { return kTrueCells.has(cell); }) * 2 > rows)
    return Holds::success_flags;
  // Under a name, a failure word in every row is a label. Phrase judges columns of text.
  if (is(Meaning::text) || (count(says_failure) == rows && !is_nameless)) return std::nullopt;
  return Holds::anything;
}

}  // namespace

bool OutcomeField::failed(std::string_view cell) const {
  switch (holds) {
    case Holds::results:
      return is_bad_result(cell) ||
             (!cell.empty() && !is_digit(cell.front()) && kBadResultParts.is_within(cell) &&
              !kDenials.has(cell.substr(0, cell.find_first_of(" _-"))));
    case Holds::exit_codes:
      return cell != "0";
    case Holds::http_codes:
      // curl writes 000 where no answer came.
      return is_http_code(cell, "045") || cell == "0" || cell == "-1" ||
             OutcomeField{column, Holds::results}.failed(cell);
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
      return is_blank_cell(cell) || OutcomeField{column, Holds::lengths}.failed(cell);
    case Holds::lengths:
      return cell == "-1" || cell == "-1.0" || is_bad_result(cell) || kNoLengths.has(cell);
    case Holds::anything:
      return says_failure(cell);
  }
  return false;
}

bool OutcomeField::replied(std::string_view cell) const {
  if (holds == Holds::success_flags) return kTrueCells.has(cell);
  if (holds == Holds::failure_flags) return kFalseCells.has(cell);
  return cell == of_reply || (holds == Holds::results && kUpResults.has(cell)) ||
         (says_success(cell) && (holds == Holds::http_codes || !is_digit(cell.front())));
}

void OtherResults::add(const std::vector<OutcomeField>& outcomes,
                       std::span<const std::string_view> row) {
  constexpr std::size_t kMostResults = 20;
  for (const OutcomeField& one : outcomes) {
    if (one.holds != OutcomeField::Holds::results) continue;
    const std::string_view cell = row[one.column];
    if (const auto known = rows_with_.find(cell); known != rows_with_.end()) {
      ++known->second;
    } else if (!cell.empty() && !is_digit(cell.front()) && rows_with_.size() < kMostResults) {
      rows_with_.emplace(cell, 1);
    }
    return;
  }
}

std::string OtherResults::doubt() const {
  const auto rarest = std::min_element(rows_with_.begin(), rows_with_.end(), [](auto& a, auto& b) {
    return std::pair(says_success(a.first), a.second) < std::pair(says_success(b.first), b.second);
  });
  if (rows_with_.size() < 2 || says_success(rarest->first)) return "";
  return "Rows with the result \"" + shown(rarest->first) + "\" count as replies (" +
         std::to_string(rarest->second) + "). If these probes failed, empty their round trips.";
}

std::vector<OutcomeField> outcomes_of(const FieldRows& rows, const RowLayout& layout) {
  const Columns all(rows);
  std::vector<OutcomeField> out;
  // With a column for each target, another column does not say which of them failed.
  if (layout.round_trips.size() > 1) return out;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i == layout.at.column.index || i == layout.sender ||
        (layout.seq && i == layout.seq->column) || (layout.sent && i == layout.sent->column.index))
      continue;
    const auto holds = outcome_in(all, i, !layout.round_trips.empty());
    if (holds && (layout.round_trips.empty() || holds != OutcomeField::Holds::round_trips))
      out.push_back({i, *holds});
  }
  for (OutcomeField& one : out) {
    const auto failed = [&](std::string_view cell) { return one.failed(cell); };
    if (layout.round_trips.empty() || all.count(one.column, failed) == 0) continue;
    const RoundTripField& trip = layout.round_trips.front();
    const auto reply = std::ranges::find_if(rows.sample(), [&](const auto& row) {
      return trip.in(row[trip.length.column]) > 0 && !failed(row[one.column]);
    });
    if (reply != rows.sample().end() && one.column != trip.length.column)
      one.of_reply = (*reply)[one.column];
  }
  return out;
}

bool shows_failures(const FieldRows& rows, const std::vector<OutcomeField>& outcomes,
                    const RowLayout& layout) {
  for (const RoundTripField& field : layout.round_trips) {
    const auto is_lost = [&](const auto& row) { return field.is_lost(row[field.length.column]); };
    if (std::ranges::any_of(rows.sample(), is_lost)) return true;
  }
  return std::ranges::any_of(outcomes, [&](const OutcomeField& one) {
    return (!layout.round_trips.empty() && one.holds != OutcomeField::Holds::anything) ||
           std::ranges::any_of(rows.sample(),
                               [&](auto& row) { return one.failed(row[one.column]); });
  });
}

std::optional<std::size_t> failed_column(const std::vector<OutcomeField>& outcomes,
                                         const RoundTripField* round_trip,
                                         std::span<const std::string_view> row) {
  for (const OutcomeField& one : outcomes) {
    if (one.failed(row[one.column])) return one.column;
  }
  if (round_trip == nullptr || !round_trip->is_lost(row[round_trip->length.column]))
    return std::nullopt;
  // A coarse clock measures 0 for a quick reply.
  const auto replied = [&](const OutcomeField& one) { return one.replied(row[one.column]); };
  if (round_trip->in(row[round_trip->length.column]) == 0 && std::ranges::any_of(outcomes, replied))
    return std::nullopt;
  return round_trip->length.column;
}

}  // namespace flatline::trace
