#pragma once
// What the names of columns and keys mean, in the languages that people write them in.

#include <optional>
#include <string>
#include <string_view>

#include "flatline/base/time.hpp"

namespace flatline::trace {

/// What a column can hold. words.txt has the names of each.
enum class Meaning : unsigned char {
  arrival,
  number,
  sender,
  node,
  begin,
  end,
  length,
  state,
  zone,
  reason,
  text,
  result,
  success,
  failure,
  error,
  round_trip,
  remark
};

/// How surely this name shows the meaning; 0 is surest. Nothing if the name does not show it.
std::optional<int> rank_of(std::string_view column, Meaning meaning);
/// From this rank on a name is a weak hint: "id" and "no" may count rows as well.
inline constexpr int kWeakRank = 1000;
/// Whether the name shows the meaning, and is more than a weak hint.
bool surely_holds(std::string_view column, Meaning meaning);

/// Whether the name says that it holds another time than that of an arrival: "sent_at", "uptime".
bool is_other_time(std::string_view column);

/// Whether the name says that it holds the name of a thing: "service_id", "monitorName".
bool is_identifier(std::string_view column);

/// In lower case with "_" between words, without a unit: "Received At [ms]" is "received_at".
std::string column_words(std::string_view column);

/// The unit that stands anywhere in the name of a column of lengths: "Duration (in mins.)".
std::optional<Duration> unit_of_lengths(std::string_view column);

}  // namespace flatline::trace
