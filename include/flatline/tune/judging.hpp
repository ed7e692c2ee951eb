#pragma once
// Judges the rows of cells.csv against the targets.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::study {

/// Parses the values of --within and --at-most. Throws Failure(kUsage) if one is invalid, or if two
/// limit the same measure.
std::vector<scenario::Target> given_targets(const std::vector<std::string>& within,
                                            const std::vector<std::string>& at_most);

/// The scenario's targets plus the given ones. A given target replaces the scenario's targets on
/// the same measure.
std::vector<scenario::Target> with_given(std::vector<scenario::Target> of_scenario,
                                         const std::vector<scenario::Target>& given);

/// The index of the state that the target judges (results::judged_state).
std::optional<std::size_t> judged_state(const scenario::Target& target,
                                        const std::vector<std::string>& states);

/// In a protocol whose members act on their verdicts, only simulated crashes give a detection time.
/// If such a scenario has no crashes, returns a message that says how to add some. Otherwise
/// returns an empty text.
std::string missing_crashes(const scenario::Scenario& scenario);

/// The targets, and the facts of the run that judging needs.
struct Judging {
  std::vector<scenario::Target> targets;
  /// The lowest rate of one pair that the recording can prove.
  std::optional<double> rarest_per_hour;
  /// The duration of each replication; empty for a trace.
  std::optional<Duration> simulated;
  std::string missing;  ///< missing_crashes()
  std::uint32_t replications = 1;
  bool can_estimate = false;                                ///< --down-to supports the scenario.
  std::shared_ptr<const scenario::Scenario> scenario = {};  ///< Null for a trace.
};
/// Takes the targets from a scenario. `simulated` is false if a trace was replayed.
Judging judging_of(const scenario::Scenario& scenario, bool simulated);

/// Adds the column "targets": the row's worst standing against the targets for its state, as
/// name_of(Standing) writes it. The cell is empty if no target judges that state.
report::TableLots judged(const report::TableLots& rows, const Judging& judging);

/// The verdict on all settings of a table.
struct Outcome {
  std::size_t settings = 0;
  std::size_t meeting = 0;  ///< Settings that meet all targets.
  /// Names the best of them, or says why there is none and what to do next.
  std::string sentence;
};
Result<Outcome> outcome_of(const report::TableLots& rows, const Judging& judging);

/// The approximate factor by which the simulation must grow to decide every target. It is 1 if all
/// targets are decided, or if no simulation can decide them.
Result<double> times_to_decide(const report::TableLots& rows, const Judging& judging);

}  // namespace flatline::study
