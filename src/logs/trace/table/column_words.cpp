// Ranks how well a column's name fits a meaning such as "sender". A lower rank is a better fit.

#include "trace/table/column_words.hpp"

#include <algorithm>
#include <vector>

#include "trace/text/vocabulary.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// In the order of Meaning.
const WordList kColumnNames[] = {
    "column arrival",    "column number", "column sender",  "column node",    "column begin",
    "column end",        "column length", "column state",   "column zone",    "column reason",
    "column text",       "column result", "column success", "column failure", "column error",
    "column round trip", "column remark"};
const WordList kArrivalWords("column arrival word"), kOtherTimes("column other time word");
const WordList kWeakNumbers("column weak number"), kWeakLengths("column weak length");
const WordList kUnitFillers("unit filler"), kIdentifiers("column identifier word");

// "timeReceived (UTC)" has the words time, Received and UTC.
std::vector<std::string_view> words_of_name(std::string_view name) {
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto is_small = [](char c) { return c >= 'a' && c <= 'z'; };
  std::vector<std::string_view> out;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= name.size(); ++i) {
    const char c = i < name.size() ? name[i] : ' ';
    const bool letter = is_letter_byte(c) || is_digit(c) || c == '#';
    if (letter && !(is_capital(c) && i > 0 && is_small(name[i - 1]))) continue;
    if (i > begin) out.push_back(name.substr(begin, i - begin));
    begin = letter ? i : i + 1;
  }
  return out;
}

// The lowest index that any word of the name has in the list.
std::optional<int> word_in(const WordList& list, std::string_view name) {
  std::optional<int> best;
  for (const std::string_view word : words_of_name(name)) {
    const auto place = list.place_of(word);
    if (place && (!best || *place < *best)) best = place;
  }
  return best;
}

// A unit alone, as "minutes", is a weak hint.
std::optional<int> rank_of_length(std::string_view column) {
  std::string name;
  for (const std::string_view word : words_of_name(column.substr(0, column.find_first_of("(["))))
    name += unit_word(word) || kUnitFillers.has(word) ? "" : word;
  if (const auto place = kColumnNames[static_cast<int>(Meaning::length)].place_of(name))
    return place;
  const bool is_unit = name.empty() && column.size() > 3 && unit_of_lengths(column);
  return is_unit || kWeakLengths.has(name) ? std::optional(kWeakRank) : std::nullopt;
}

}  // namespace

std::string column_words(std::string_view column) {
  std::string out;
  for (const std::string_view word : words_of_name(split_column(column).name))
    out += (out.empty() ? "" : "_") + lower_case(word);
  return out;
}

std::optional<Duration> unit_of_lengths(std::string_view column) {
  if (column.find(':') != std::string_view::npos) return std::nullopt;  // "hh:mm:ss"
  std::optional<Duration> out;
  for (const std::string_view word : words_of_name(column)) {
    // In "min_duration_ms" the last one is the unit.
    if (const auto unit = unit_word(word)) out = unit;
  }
  return out;
}

bool is_other_time(std::string_view column) {
  return word_in(kOtherTimes, split_column(column).name).has_value();
}

bool is_identifier(std::string_view column) {
  const std::vector<std::string_view> words = words_of_name(column);
  return words.size() > 1 && kIdentifiers.has(words.back());
}

bool surely_holds(std::string_view column, Meaning meaning) {
  return rank_of(column, meaning).value_or(kWeakRank) < kWeakRank;
}

std::optional<int> rank_of(std::string_view column, Meaning meaning) {
  // In a nested key, the last part gives the meaning.
  const std::size_t point = column.find_last_of('.');
  const bool nested =
      point != std::string_view::npos && point + 2 < column.size() && column[point + 1] != ' ';
  const std::string_view own = nested ? column.substr(point + 1) : column;
  if (meaning == Meaning::length) return rank_of_length(own);
  const std::string whole = column_words(column), last = column_words(own);
  // A match of the whole name ranks before a match of its last part, and both before a match of a
  // single word.
  constexpr int kNested = 100, kWord = 200;
  const auto plus = [](std::optional<int> place, int more) {
    return place ? std::optional(*place + more) : std::nullopt;
  };
  const auto in = [&](const WordList& names) {
    const auto place = names.place_of(whole);
    return place || !nested ? place : plus(names.place_of(last), kNested);
  };
  const WordList& names = kColumnNames[static_cast<int>(meaning)];
  if (const auto place = in(names)) return place;
  if (meaning == Meaning::arrival && !is_other_time(column))
    return plus(word_in(kArrivalWords, last), kWord);
  // A spreadsheet's column of row numbers has no name.
  if (meaning == Meaning::number)
    return whole.empty() ? kWeakRank + kWord : plus(in(kWeakNumbers), kWeakRank);
  // "host.name", "agent.id"
  if (meaning == Meaning::sender && nested && (last == "name" || last == "id" || last == "ip"))
    return plus(names.place_of(column_words(column.substr(0, point))), kNested);
  if (meaning == Meaning::sender && is_identifier(own))
    return plus(names.place_of(last.substr(0, last.rfind('_'))), kWord);
  return std::nullopt;
}

}  // namespace flatline::trace
