#pragma once
// What "down_to" changes in cells.csv: rates are estimated, and further columns say so.

#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "rare/vouched.hpp"
#include "results/rows.hpp"
#include "sweep/control.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// Says in a row why it has only its count, although the plan has a "down_to". `why` is a clause.
void mark_as_counted(const std::string& down_to, const std::string& why, results::Row& row);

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

/// The rates of one world: each row has either its estimate or its count.
class Estimated {
 public:
  /// `count` is the ordinary run of the world, which has no one-off faults. Without `wanted`, all
  /// rows get intervals as tight as promised. The cells that are `left_out` keep their count. Empty
  /// if the work is stopped, or once the budget is spent. REQUIRES: the world's scenario has
  /// "down_to".
  static std::optional<Estimated> of(const World& world, const qos::Tally& count,
                                     const std::vector<WantedRate>& wanted, double most_ns,
                                     const std::vector<bool>& left_out, Budget& budget,
                                     const Control& control);

  /// Puts the estimate of a row in place of the rates that were counted in `tally`.
  void replace_rates(std::vector<qos::Estimate>& measures, std::size_t row, const qos::Tally& tally,
                     const scenario::Scenario& scenario) const;
  [[nodiscard]] bool is_counted(std::size_t row) const {
    return rows_[row].is_well_counted || !doubt(row).empty();
  }
  /// Why the estimate cannot vouch for the row, as a clause. Mostly empty.
  [[nodiscard]] const std::string& doubt(std::size_t row) const { return rows_[row].found.doubt; }
  /// What the estimate of all nodes says about these alone. All parts are empty if that is nothing.
  [[nodiscard]] qos::Estimate of_nodes(std::size_t row, const std::vector<NodeId>& nodes) const;
  [[nodiscard]] const rare::RowGoal& goal(std::size_t row) const { return goals_[row]; }
  /// Says in `out` how the rate of a row was measured, and adds the shares of its causes.
  void describe(std::size_t row, results::Row& out) const;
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
  // As in a tally.
  std::vector<Row> rows_;
  std::vector<rare::RowGoal> goals_;
};

}  // namespace flatline::sweep
