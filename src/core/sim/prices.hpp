#pragma once
// What the engines' steps cost, in nanoseconds of a core with 2 GHz. Budgets and forecasts multiply
// counts by these prices and read no clock, so a changed price can change the tables.

namespace flatline::sim::price {

/// One message on the event engine, in a cluster that fits into the processor's caches.
inline constexpr double kMessageNs = 100;
/// A heartbeat or ping with its answer, timers and verdicts.
inline constexpr double kExchangeNs = 300;
/// A pair's heartbeat on the event engine, in a cluster of 100 to 20,000 nodes.
inline constexpr double kLargeClusterNs = 700;
/// A fault or a false alarm in the episodes of an estimate.
inline constexpr double kIncidentNs = 200;
/// A false alarm in a run that also times crashes.
inline constexpr double kTimedAlarmNs = 300;
/// An estimate: for each group of settings that share their episodes, for each setting, and for
/// each row that a forecast has not tried.
inline constexpr double kEstimateOfGroupNs = 2e8, kEstimateOfSettingNs = 1e6,
                        kEstimateOfRowNs = 2e6;
/// The incidents of a choice.
inline constexpr double kIncidentsOfChoiceNs = 2e8;

/// For each member of a team: the crash experiments that are made whatever their budget is.
inline constexpr double kFirstCrashesNs = 1e6;

}  // namespace flatline::sim::price
