#pragma once
// What a table holds that its reader does not count: damaged rows, and losses within a row.

#include "trace/table/layout.hpp"

namespace flatline::trace {

/// A few damaged rows are left out. Many show that the table is misunderstood.
class DamagedRows {
 public:
  /// Whether the row that was just read may be left out.
  bool admit(const FieldRows& rows, const Problem& problem);
  /// Why the table is refused at a row with these problems: for its first damaged row, if it has
  /// too many.
  [[nodiscard]] Problems refusal(const Problems& last) const {
    return are_too_many_ && count_ > 0 ? Problems{first_} : last;
  }
  [[nodiscard]] std::int64_t count() const { return count_; }
  /// Whole sentences; empty if no row was left out.
  [[nodiscard]] std::string doubt() const;

 private:
  std::int64_t count_ = 0, last_line_ = 0;
  Problem first_;
  bool are_too_many_ = false;
};

/// A row may sum up several probes, with a column for their loss, or two for the sent and the
/// received ones. It still counts as one heartbeat. So does a row with "-1" in a column that only
/// may hold round trips.
class UnusedLosses {
 public:
  UnusedLosses(const FieldRows& rows, const RowLayout& layout);

  /// Takes a row that counts as arrived.
  void add(std::span<const std::string_view> row);
  /// Whole sentences; empty if no such row shows a loss.
  [[nodiscard]] std::string doubt() const;

 private:
  std::optional<std::size_t> loss_, sent_, back_;
  std::string names_;
  std::int64_t lossy_ = 0;
  // A column that may hold round trips.
  struct Candidate {
    RoundTripField field;
    std::int64_t lacking = 0;  // the rows without a round trip
    LongestTrip longest{};
    std::string first_lacking{}, longest_text{};
  };
  std::vector<Candidate> candidates_;
  // Any other column of numbers, in which -1 may mark a failure if nothing else is below 0.
  struct Marked {
    std::size_t column = 0;
    std::string name;
    std::int64_t marks = 0, lower = 0;
  };
  std::vector<Marked> marked_;
};

}  // namespace flatline::trace
