#pragma once
// What "down_to" changes in cells.csv: rates are estimated, and further columns say so.

#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "rare/vouched.hpp"
#include "results/table.hpp"
#include "sweep/cores.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// "estimated", and the shares of the causes.
std::vector<std::string> estimate_columns();
/// Those cells of a row that no estimate was made for. `why` is a clause.
std::vector<results::Cell> cells_of_count(const std::string& down_to, const std::string& why);

const qos::Estimate& monthly_of(const std::vector<qos::Estimate>& measures);
/// Whether a count is as good as an estimate. It must also tell on which side of `limit`, and of
/// each round limit, the rate lies.
bool is_well_counted(const qos::Estimate& monthly, double limit = 0);

/// A state whose false alarms a caller needs.
struct WantedRate {
  std::string state;  ///< Empty: the state that a cluster acts on.
  rare::Precision precision = rare::Precision::tight;
  double limit = 0;          ///< Per node and month; 0 if the precision needs none.
  bool reads_others = true;  ///< Whether the caller also looks at states that it does not want.
};

/// By row of a tally: the one-off faults that trip it in trials.
using Trips = std::vector<std::vector<std::string>>;

/// How a measurement is carried out.
struct Work {
  rare::GoOn go_on = [](double) { return true; };
  Cores* cores = nullptr;
  double* used_ns = nullptr;  ///< As rare::Task::work.
  unsigned jobs = 1;          ///< The threads of a further count, which `stop` ends.
  const std::atomic<bool>* stop = nullptr;
};

/// The rates of one world: each row has either its estimate or its count.
class Estimated {
 public:
  /// `count` is the ordinary run of the world, which has no one-off faults. Without `wanted`, all
  /// rows get intervals as tight as promised. The cells that are `left_out` keep their count. Empty
  /// if the work is stopped. REQUIRES: the world's scenario has "down_to".
  static std::optional<Estimated> of(const World& world, const qos::Tally& count,
                                     const std::vector<WantedRate>& wanted, const Work& work,
                                     double most_ns, const std::vector<bool>& left_out = {});

  /// Puts the estimate of a row in place of the rates that were counted in `tally`.
  void replace_rates(std::vector<qos::Estimate>& measures, std::size_t row, const qos::Tally& tally,
                     const scenario::Scenario& scenario) const;
  [[nodiscard]] bool is_counted(std::size_t row) const {
    return rows_[row].is_well_counted || !doubt(row).empty();
  }
  /// Why the estimate cannot vouch for the row, as a clause. Mostly empty.
  [[nodiscard]] const std::string& doubt(std::size_t row) const { return rows_[row].found.doubt; }
  /// The row's cells of estimate_columns().
  [[nodiscard]] std::vector<results::Cell> cells(std::size_t row) const;
  /// The faults that repeat only a few times, and trip the row. The estimate leaves them out.
  [[nodiscard]] const std::vector<std::string>& tripped_by(std::size_t row) const {
    return rows_[row].tripped_by;
  }

 private:
  struct Row {
    rare::VouchedRate found;
    bool is_well_counted = false;
    std::vector<std::string> tripped_by = {};
  };

  double down_to_ = 0;
  std::vector<Row> rows_;  // as in a tally
};

}  // namespace flatline::sweep
