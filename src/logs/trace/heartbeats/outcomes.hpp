#pragma once
// Recognises the rows that a monitor writes for failed heartbeats: "success": false, status=503.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/table/layout.hpp"

namespace flatline::trace {

/// A column that may say whether the heartbeat of a row came.
struct OutcomeField {
  enum class Holds : std::uint8_t {
    results,
    http_codes,
    success_flags,
    failure_flags,
    exit_codes,
    errors,
    round_trips,
    lengths,  ///< They may be round trips, but an empty cell says nothing.
    anything
  };
  std::size_t column = 0;
  Holds holds = Holds::anything;
  std::optional<std::string> of_reply{};  ///< Beside a round trip, if the column shows failures.

  [[nodiscard]] bool failed(std::string_view cell) const;
  [[nodiscard]] bool replied(std::string_view cell) const;
};

/// Counts the results of rows that did not fail. One of them may be an unknown word for a failure.
class OtherResults {
 public:
  void add(const std::vector<OutcomeField>& outcomes, std::span<const std::string_view> row);
  /// Whole sentences, if the results differ; else empty.
  [[nodiscard]] std::string doubt() const;

 private:
  std::map<std::string, std::int64_t, std::less<>> rows_with_;
};

/// All such columns, recognised by their names and contents.
std::vector<OutcomeField> outcomes_of(const FieldRows& rows, const RowLayout& layout);

/// Whether a failed heartbeat has a row: a column is there for results, or a row of the sample
/// failed.
bool shows_failures(const FieldRows& rows, const std::vector<OutcomeField>& outcomes,
                    const RowLayout& layout);

/// The column that shows that the row failed; nothing if it did not. `round_trip` may be null.
std::optional<std::size_t> failed_column(const std::vector<OutcomeField>& outcomes,
                                         const RoundTripField* round_trip,
                                         std::span<const std::string_view> row);

}  // namespace flatline::trace
