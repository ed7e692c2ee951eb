#pragma once
// Reads which one-off faults trip a row. Up to edition 5 a counted table did not tell their false
// alarms apart, so these are subtracted here as far as causes and times allow.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "report/grid/grid.hpp"

namespace flatline::report {

/// The entry of Grid::trips for the return of crashed nodes.
inline constexpr const char* kRestarts = "restarts";

/// What one-off faults did to a row.
struct Tripped {
  std::vector<std::string> by;  ///< The faults that made false alarms.
  bool is_unknown = false;      ///< Some of the remaining alarms may come from such faults.
  bool is_mixed = false;        ///< Many may.
};

/// "stall at 1h with partition at 2h" as "the stall at 1 h with the partition at 2 h".
std::string format_triggering_fault(const std::string& entry);

class OneOffAlarms {
 public:
  /// Reads mistakes.csv if the scenario has one-off faults. REQUIRES: the arguments outlive the
  /// result.
  static Result<OneOffAlarms> read(const GridInput& input, const Asked& asked);

  /// Gives the row its figures without one-off faults. In an older table, it subtracts these from
  /// the row's counts and rates. If no alarm remains, the row gets the bound of
  /// Asked::bound_without_one_offs. If alarms remain, or that bound is unknown, each confidence
  /// interval moves down with its mean and keeps its width, so it is rather too wide. A row from
  /// --down-to has no such alarms and stays as it is. `causes` is Rows::causes.
  Tripped take_out(Row& row, const std::vector<std::string>& causes) const;

 private:
  struct Listed {
    double start = 0;
    std::string cause;
  };
  OneOffAlarms(const Source& source, const Asked& asked) : source_(&source), asked_(&asked) {}

  [[nodiscard]] double bound_without(const Row& row) const;

  const Source* source_;
  const Asked* asked_;
  std::map<std::pair<std::int64_t, std::string>, std::vector<Listed>> listed_;  // by cell and state
};

}  // namespace flatline::report
