#pragma once
// Chooses what a scenario leaves out: its detectors, its duration, and stand-ins for its waits.
// conclusion/search then chooses its axes.

#include <string>
#include <vector>

#include "flatline/scenario/document.hpp"
#include "flatline/scenario/scenario.hpp"
#include "loading/input_file.hpp"

namespace flatline::loading {

struct Completed {
  scenario::Document document;
  std::vector<std::string> chosen = {};  ///< As in LoadedScenario.
};

/// Applies each --set, and completes a scenario that lacks "duration", the "detectors" that it
/// needs, or a wait. Throws Failure, also for all other mistakes in a scenario that has to be
/// completed.
Completed completed(scenario::Document document, const std::string& folder,
                    const scenario::ReadOptions& options, const Overrides& overrides);

/// The length of a run that takes about a second, for a world with each of these intervals. It has
/// all faults at set times. `own` is what the document says.
Duration chosen_duration(const scenario::Document& document, const scenario::Scenario& own,
                         const std::vector<Duration>& intervals, Duration longest_wait,
                         bool is_swept);

struct LoadedScenario;

/// Lengthens the run to that of a scenario without "duration", and leaves it to flatline from then
/// on. Throws Failure.
void choose_duration(LoadedScenario& loaded);

/// Whether a connection ends at its first late answer. Its wait is then that for the answer.
bool is_single_ping(const scenario::Scenario& scenario);

}  // namespace flatline::loading
