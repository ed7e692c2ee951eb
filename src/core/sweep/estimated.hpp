#pragma once
// What "down_to" changes in cells.csv: rates are estimated, and further columns say so.

#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "flatline/results/table.hpp"
#include "flatline/sweep/plan.hpp"
#include "rare/vouched.hpp"
#include "sweep/cores.hpp"

namespace flatline::sweep {

/// The columns that follow "evidence".
std::vector<std::string> estimate_columns();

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
};

/// The estimate of one world.
class Estimated {
 public:
  /// Without `wanted`, all rows get intervals as tight as promised. Empty if the work is stopped.
  /// REQUIRES: the world's scenario has "down_to".
  static std::optional<Estimated> of(const World& world, const std::vector<WantedRate>& wanted,
                                     const Work& work, double most_ns, const Trips& known = {});

  /// False alarms a month. Empty if the estimate cannot vouch for the row.
  [[nodiscard]] qos::Estimate vouched(std::size_t row) const {
    return rates_[row].doubt.empty() ? rates_[row].rate.monthly : qos::Estimate{};
  }
  /// Puts the estimate of a row in place of the rates that were counted. The counted
  /// rates stay if the estimate cannot vouch for the row, or if the two disagree.
  void replace_rates(std::vector<qos::Estimate>& measures, std::size_t row,
                     const qos::Tally& tally) const;
  /// Why the row has the counted rates, as a clause; empty if it has the estimate. `measures` are
  /// what replace_rates() has left.
  [[nodiscard]] std::string why_counted(std::size_t row,
                                        const std::vector<qos::Estimate>& measures) const;
  /// The row's cells of estimate_columns().
  [[nodiscard]] std::vector<results::Cell> cells(std::size_t row,
                                                 const std::vector<qos::Estimate>& measures) const;

  /// The entries of its cell "tripped_by".
  [[nodiscard]] std::vector<std::string> one_offs(std::size_t row,
                                                  const std::vector<qos::Estimate>& measures) const;

 private:
  struct Exposure;
  [[nodiscard]] bool disagrees(std::size_t row, const std::vector<qos::Estimate>& measures,
                               const Exposure& exposure) const;

  const World* world_ = nullptr;
  double down_to_ = 0;
  bool omits_crashes_ = true;         // The estimate leaves out some crashes of the scenario.
  std::vector<bool> has_few_phases_;  // by row, like the next two
  std::vector<rare::VouchedRate> rates_;
  Trips tripped_by_;
};

}  // namespace flatline::sweep
