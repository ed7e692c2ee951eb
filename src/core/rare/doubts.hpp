#pragma once
// Finds reasons ("doubts") why the estimate of rare false alarms may miss some. Each is a clause,
// or empty if there is none. Unlike an obstacle, a doubt does not refuse the estimate: the affected
// settings get the rates that the ordinary simulation counted.

#include <cstddef>
#include <string>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Counts the periodic faults of one watched node, and synchronised heartbeats, up to at least 2.
/// Two of these keep a fixed phase to each other, whereas steering draws each phase anew. The
/// faults of a timetable that the estimate keeps (timetable.hpp) count as one.
std::size_t count_periodic_faults(const scenario::Scenario& steady);

/// A doubt about all rows of a scenario with so many classes of senders.
std::string doubt_about_world(const scenario::Scenario& steady, std::size_t classes);

/// A doubt about a setting with this patience. `tolerated`: the false alarms a month that the
/// estimate may miss.
std::string doubt_about_setting(const scenario::Scenario& steady, Duration patience,
                                double tolerated);

/// A doubt about a row whose false alarms often need several faults at once.
std::string doubt_about_joint_failures(const scenario::Scenario& steady);

}  // namespace flatline::rare
