#pragma once
// Which columns of a table hold round trips, and how their cells are read.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "trace/table/columns.hpp"

namespace flatline::trace {

/// A longer round trip marks a failure, as 4294967295 does.
inline constexpr Duration kLongestTrip = hours(480);

/// The longest round trip of a column. Monitors write their timeout, or 9999, for a lost probe.
struct LongestTrip {
  std::int64_t ns = 0, rows = 0;
  std::int64_t second_ns = 0;  ///< The longest among the other rows.

  /// Returns whether the round trip is longer than all before.
  bool add(std::int64_t trip_ns);
  [[nodiscard]] bool may_mark_timeout() const { return rows > 1 && ns >= milliseconds(900).ns; }
};

struct RoundTripField {
  LengthField length;
  bool zero_is_lost = false;  ///< The other round trips are too long to round to 0.
  /// The sample has only whole numbers of a small unit, so a later "2.045" has thousands.
  bool is_whole = false;

  /// The round trip in ns. Nothing if the cell is no length, as that of a failed probe is not.
  [[nodiscard]] std::optional<std::int64_t> in(std::string_view cell) const;
  [[nodiscard]] bool is_lost(std::string_view cell) const;
  /// Fails if the row has no round trip there.
  [[nodiscard]] Result<std::int64_t> read(const FieldRows& rows,
                                          std::span<const std::string_view> row) const;
};

struct RoundTripColumns {
  std::vector<RoundTripField> fields;  ///< If there are several, each is a target.
  bool takes_unit = false;             ///< ArrivalOptions::unit is theirs.
  std::string explanation;             ///< Sentences on the choice, and on what was assumed.
};

/// The columns that `wanted` names (ArrivalOptions::round_trips), or else those whose names say so.
/// `unit` counts for columns that state none; it may be empty.
Result<RoundTripColumns> round_trip_columns(const FieldRows& rows, const Columns& all,
                                            const std::string& wanted, const std::string& unit);
/// The columns beside those `taken` that may hold round trips, the likeliest first. Their bare
/// numbers count as ms.
RoundTripColumns unused_round_trips(const FieldRows& rows, const Columns& all,
                                    const std::vector<std::size_t>& taken);
/// The option that reads a table of one column as round trips. `unit` may be empty.
std::string option_for_list(const FieldRows& rows, const std::string& unit);
/// What to add to a refusal if the table may be a list of round trips; else empty.
std::string list_hint(const FieldRows& rows);

/// How a column of round trips that is not used marks a failed probe.
enum class FailureMarks : std::uint8_t { none, words, words_and_blanks };
FailureMarks failure_marks_of(const Columns& all, std::size_t column);

/// Whether the numbers of a column go up and down, as times do not.
bool goes_up_and_down(const Columns& all, std::size_t column);
/// Whether a column is named for the outcome of a probe, as "status" and "success" are.
bool names_outcomes(const Columns& all);
/// Whether each row is a probe with a round trip, so that a state in it is no alarm.
bool holds_probes(const Columns& all);
/// Whether the table has no times beside the round trips that `wanted` names.
bool lacks_times(const Columns& all, const std::string& wanted);
/// The column of round trips, if the table has one and no times.
std::optional<std::size_t> listed_round_trips(const Columns& all);

}  // namespace flatline::trace
