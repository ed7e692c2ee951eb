#pragma once
// Reads which one-off faults trip a row. Up to edition 5 a counted table did not tell their false
// alarms apart, so these are subtracted here as far as causes and times allow.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conclusion/table/table.hpp"

namespace flatline::conclusion {

/// The entry of Grid::trips for the return of crashed nodes.
inline constexpr const char* kRestarts = "restarts";

/// What one-off faults did to a row.
struct Tripped {
  std::vector<std::string> by;  ///< The faults that made false alarms.
  bool is_unknown = false;      ///< Some of the remaining alarms may come from such faults.
  bool is_mixed = false;        ///< Many may.
};

class OneOffAlarms {
 public:
  /// Reads mistakes.csv if the scenario has one-off faults. `scenario` may be null. REQUIRES:
  /// the table outlives the result.
  static Result<OneOffAlarms> read(const MeasuredTable& input, const scenario::Scenario* scenario);

  /// Gives the row its figures without one-off faults. In an older table, it subtracts these from
  /// the row's counts and rates. If no alarm remains, the row gets the bound of
  /// bound_without_one_offs(). If alarms remain, or that bound is unknown, each confidence
  /// interval moves down with its mean and keeps its width, so it is rather too wide. A row from
  /// --down-to has no such alarms and stays as it is. `causes` is Rows::causes.
  Tripped take_out(results::Row& row, const std::vector<std::string>& causes) const;

 private:
  struct Listed {
    double start = 0;
    std::string cause;
  };
  explicit OneOffAlarms(const results::Source& source) : source_(&source) {}

  [[nodiscard]] double bound_without(const results::Row& row) const;

  const results::Source* source_;
  std::function<double(const results::Row&)> bound_;
  std::map<std::pair<std::int64_t, std::string>, std::vector<Listed>> listed_;  // by cell and state
};

}  // namespace flatline::conclusion
