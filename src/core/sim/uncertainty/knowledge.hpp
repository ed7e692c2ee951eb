#pragma once
// What a scenario says of how far its measures can be trusted.

#include "flatline/scenario/scenario.hpp"
#include "qos/measures.hpp"

namespace flatline::sim {

/// The most pairs that one event of the scenario can make err at once, and the record behind it. A
/// node that stalls, is overloaded or comes back takes all pairs that watch it with it; a place
/// those of all its nodes; a cut, a changed route, a shared queue or a shared burst those that it
/// crosses. What strikes each pair by itself counts for one.
qos::Knowledge knowledge_of(const scenario::Scenario& scenario);

/// The same, with what the detectors behind the rows of these settings look back at.
qos::Knowledge knowledge_of(const scenario::Scenario& scenario,
                            const std::vector<scenario::JudgedSetting>& settings);

/// What comes too rarely for a run of this length to say how often false alarms come, in words
/// ("partitions come every 45d on average"); empty if the run is long enough.
std::string too_short(const scenario::Scenario& scenario);

/// After this time, all faults that repeat at set times do so together. If that takes years, it is
/// the longest of their periods. 0 if there are none.
Duration period_of_timetable(const scenario::Scenario& scenario);

/// The scenario's duration, or a longer one if its runs end before a trouble has come as often as
/// it does in the long run. More replications would not make up for that.
Duration fair_duration(const scenario::Scenario& scenario);

/// Whether a stall or a slow start strikes a monitor.
bool pauses_a_monitor(const scenario::Scenario& scenario);

}  // namespace flatline::sim
