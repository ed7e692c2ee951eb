#pragma once
// The rows of cells.csv held against what was asked.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/asked.hpp"
#include "flatline/report/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::study {

/// Targets as --within and --at-most take them. Throws Failure(kUsage), also for two on one
/// measure.
std::vector<scenario::Target> given_targets(const std::vector<std::string>& within,
                                            const std::vector<std::string>& at_most);

/// The targets of a scenario, but on a measure that is among those given beside it only these.
std::vector<scenario::Target> with_given(std::vector<scenario::Target> of_scenario,
                                         const std::vector<scenario::Target>& given);

/// Which of the states that a setting has a target judges (results::judged_state).
std::optional<std::size_t> judged_state(const scenario::Target& target,
                                        const std::vector<std::string>& states);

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
};
/// By the targets of a scenario; `simulated`: it was, and no trace replayed.
Judging judging_of(const scenario::Scenario& scenario, bool simulated);

/// The same rows with one more column, "targets": how each stands to those that judge its state, as
/// name_of(Standing) says it; empty where none does.
report::TableLots judged(const report::TableLots& rows, const Judging& judging);

/// How the settings of a table stand together.
struct Outcome {
  std::size_t settings = 0;
  std::size_t meeting = 0;  ///< All targets.
  std::string sentence;     ///< Who they are, or why there is none and what to do next.
};
Result<Outcome> outcome_of(const report::TableLots& rows, const Judging& judging);

/// About how many times as long one would have to simulate until every target is met or missed; 1
/// if each is, or if no simulation could tell.
Result<double> times_to_decide(const report::TableLots& rows, const Judging& judging);

}  // namespace flatline::study
