#pragma once
// Timers that run beside the heartbeats: the checks of a monitor, the ticks of a detector, and the
// pings of other monitors. A timer can stay in step with the heartbeats, and a few of its phases
// may then carry nearly all false alarms. Every rate is the mean over all phases.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/scenario/scenario.hpp"
#include "qos/intervals.hpp"

namespace flatline::sim {

/// The setting as a simulation judges it. The ticks of a detector become checks of its monitor,
/// unless synchronised heartbeats fix their phase.
scenario::JudgedSetting with_ticks_as_checks(const protocol::PushSettings& push,
                                             scenario::JudgedSetting judged);

/// Whether each node keeps a phase that the seed has chosen.
bool has_drawn_phases(const protocol::PushSettings& push);

/// How a run meets the phases on which the false alarms of a row depend.
enum class Phases : std::uint8_t {
  none,    ///< The row depends on no phase.
  moving,  ///< A long run meets all phases, and so do the episodes of a run.
  kept     ///< A run keeps one phase for each node.
};
Phases phases_of(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged,
                 State state);

/// Whether a count of the scenario's length meets too few phases to stand for all. That includes
/// the phase of a fault that repeats at set times.
bool counts_few_phases(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged,
                       State state);

/// Whether one fault can fail the pings of several monitors, if their phases are close enough.
bool may_fail_pings_together(const scenario::Scenario& scenario);
/// By how much the rate at which such monitors agree may exceed `seen`, at the phases that `draws`
/// independent runs of a node have not met. `of_pair` is the rate of one monitor, by cause.
double at_unseen_phases(double seen, const std::array<double, qos::kCauses>& of_pair, double draws);

/// The period of the timer whose phase a run keeps for the row; 0 if it keeps none.
Duration kept_period(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged,
                     State state);

/// Widens the intervals of the detection times among the measures of a row with such a timer.
void allow_for_kept_phases(const scenario::Scenario& scenario, Duration period,
                           std::vector<qos::Estimate>& measures);

}  // namespace flatline::sim
