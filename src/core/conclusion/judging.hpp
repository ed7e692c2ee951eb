#pragma once
// The rows of cells.csv held against what was asked.

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"
#include "report/grid/grid.hpp"
#include "report/input/asked.hpp"
#include "report/text/text.hpp"

namespace flatline::study {

/// Targets as --within and --at-most take them. Throws Failure(kUsage), also for two on one
/// measure.
std::vector<scenario::Target> given_targets(const std::vector<std::string>& within,
                                            const std::vector<std::string>& at_most);

/// The targets of a scenario, but on a measure that is among those given beside it only these.
std::vector<scenario::Target> with_given(std::vector<scenario::Target> of_scenario,
                                         const std::vector<scenario::Target>& given);

/// "Nobody crashes here ...", with what to do; empty unless that is so where members act on what
/// they find: only crashes that happen tell there how soon one is noticed.
std::string missing_crashes(const scenario::Scenario& scenario);

/// What rows are held against.
struct Judging {
  std::vector<scenario::Target> targets;
  std::optional<double> rarest_per_hour;  ///< Of one pair: the rarest that the record can tell.
  /// Simulated in each replication, and so to be lengthened; nothing for a trace.
  std::optional<Duration> simulated;
  std::string missing;  ///< missing_crashes()
  std::uint32_t replications = 1;
  bool can_estimate = false;                                ///< --down-to serves the scenario.
  std::shared_ptr<const scenario::Scenario> scenario = {};  ///< Null for a trace.
  std::optional<double> headroom = {};                      ///< As Scenario::headroom.
  std::optional<report::Preference> prefer = {};            ///< As --prefer.
  /// Where several entries of `watch` make one system, a limit per cluster holds for their sum.
  /// This has it by the target's state and by cell, for a week.
  std::shared_ptr<const std::map<std::pair<std::string, std::int64_t>, report::Estimate>>
      of_system = {};
  std::string doubt = {};      ///< As Evidence::doubt.
  double nodes_of_system = 0;  ///< The watched nodes of all those entries.
  /// The cells in which some crash can have no failover.
  std::set<std::int64_t> lost_majority = {};
};

/// The same with what the plan of these rows tells, and with their sums if they are those of such a
/// system. Throws Failure.
Judging for_rows(Judging judging, const report::GridInput& input);
/// By the targets of a scenario; `simulated`: it was, and no trace replayed.
Judging judging_of(const scenario::Scenario& scenario, bool simulated);

/// The file in which the folder of a replay keeps Judging::doubt, if there is one.
inline constexpr const char* kDoubtFile = "doubt.txt";
/// For the rows that a replay has left in this folder.
Judging judging_of_replay(const scenario::Scenario& scenario, const std::string& folder);

/// The same rows with one more column, "targets": how each stands to those that judge its state, as
/// name_of(Standing) says it; empty where none does. If one-off faults may trip a row,
/// "targets_recurring" stands before it.
report::TableLots judged(const report::TableLots& rows, const Judging& judging);

/// About how many times as long one would have to simulate until every target is met or missed; 1
/// if each is, or if no simulation could tell.
Result<double> times_to_decide(const report::TableLots& rows, const Judging& judging);

}  // namespace flatline::study
