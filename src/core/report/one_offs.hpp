#pragma once
// Sets apart the false alarms of faults that happen once. Without --down-to the tables count them.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "flatline/report/grid.hpp"

namespace flatline::report {

/// What one-off faults did to a row.
struct Tripped {
  std::vector<std::string> by;  ///< The faults that made false alarms.
  bool is_changed = false;      ///< The row's rates or their bounds are lower.
  bool is_mixed = false;        ///< A notable part of what is left may come from such faults.
};

class OneOffAlarms {
 public:
  /// Reads mistakes.csv if the scenario has one-off faults. REQUIRES: the arguments outlive the
  /// result.
  static Result<OneOffAlarms> read(const GridInput& input, const Asked& asked);

  /// Takes these false alarms out of the row's counts and rates. If none is left, the row gets
  /// the bound of Asked::bound_without_one_offs. Otherwise, or if that is unknown, each interval
  /// moves down as its mean does and keeps its width, so that it errs on the wide side. An
  /// estimated row stays as it is, because it has none of them. `causes`: Rows::causes.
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
