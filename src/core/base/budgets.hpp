#pragma once
// The one table of budgets: how much work each kind of simulation may take.
//
// Work is counted, and never read from a clock, so these numbers decide results. A name that ends
// in Ns is in nanoseconds of a core with 2 GHz, by the prices of sim/prices.hpp. The others name
// their unit, or are shares. Raise the edition if a change gives other tables.

namespace flatline::budget {

inline constexpr double kSecond = 1e9;

// The count: the ordinary run of a world.

/// The run that `init` writes, or that a scenario without a "duration" gets.
inline constexpr double kChosenRunHeartbeats = 4e6;
inline constexpr double kChosenRunOfTeamMessages = 1e6;
inline constexpr double kChosenRunOfUdpPings = 1e5;
/// With "down_to", a longer run is cut to what gives detection times to the third digit.
inline constexpr double kLongestRunHeartbeats = 1e9;
inline constexpr double kCutRunHeartbeats = 2.5e7;
/// A world that is not finished is saved after so many.
inline constexpr double kUnsavedHeartbeats = 1e9;
/// Shards do less than this sooner than they share it.
inline constexpr double kWorthSharingNs = 2 * kSecond;
/// All rounds of --until-decided.
inline constexpr double kUntilDecidedNs = 60 * kSecond;
/// The counts of all groups of a world.
inline constexpr double kGroupCountsNs = 60 * kSecond;
/// The trials of one one-off fault.
inline constexpr double kOneOffTrialHeartbeats = 4e6;

// Detection times beyond the count.

/// The longer runs of all worlds, and the most and the least that one world gets of that.
inline constexpr double kLongRunsNs = 20 * kSecond;
inline constexpr double kLongRunOfWorldNs = 6 * kSecond;
inline constexpr double kLongRunAtLeastNs = 1 * kSecond;
/// The first and the last such run of one setting. Only its main state gets more than a cheap one.
inline constexpr double kFirstLongRunNs = 2e7;
inline constexpr double kCheapLongRunNs = 2e8;
inline constexpr double kLastLongRunNs = 3 * kSecond;
/// The crash experiments of all teams that are only counted, and of each one that is estimated.
inline constexpr double kCrashesOfSweepNs = 2 * kSecond;
inline constexpr double kCrashesOfEstimateNs = 10 * kSecond;
/// Experiments go on beyond the fewest while they are cheap, and longer if a verdict waits.
inline constexpr double kCheapCrashesNs = 6e7;
inline constexpr double kPatientCrashesNs = 1 * kSecond;

// The estimate of rare false alarms.

/// The estimate that comes by itself is left out if it is forecast at more than this, apart from
/// its groups. It ends after twice as much.
inline constexpr double kOwnEstimateNs = 30 * kSecond;
/// A sweep whose estimate is forecast at more than this estimates only the judged states.
inline constexpr double kAllStatesNs = 4 * kSecond;
/// The settings that share their episodes: at least, for a smooth curve, to seek rare ways to a
/// false alarm, and at most.
inline constexpr double kLeastEpisodesNs = 4e7;
inline constexpr double kSmoothEpisodesNs = 1e8;
inline constexpr double kSeekingEpisodesNs = 8e8;
inline constexpr double kMostEpisodesNs = 20 * kSecond;
/// What the hard points of a curve get beyond the usual work.
inline constexpr double kHardPointsNs = 1.5 * kSecond;
/// Plain runs in place of episodes: for a smooth curve, and at most.
inline constexpr double kSmoothPlainRunsNs = 2e8;
inline constexpr double kMostPlainRunsNs = 2 * kSecond;
/// The count of the false alarms that no forced fault makes.
inline constexpr double kUnforcedHeartbeats = 4e7;
/// The count of restarts: for a fine interval, while a tight one is out of reach, and at most.
inline constexpr double kFineRestartsNs = 3e7;
inline constexpr double kHopelessRestartsNs = 5e8;
inline constexpr double kMostRestartsNs = 5 * kSecond;
/// A team: the usual work, which keeps a grid of 15 worlds within about 20 s, the work for a rate
/// near its limit, and the most for a large team.
inline constexpr double kTeamEstimateNs = 1.4e9;
inline constexpr double kLongTeamEstimateNs = 6 * kSecond;
inline constexpr double kMostTeamEstimateNs = 20 * kSecond;

// The search for a setting.

/// All its probes. After that, it lists what it has found so far.
inline constexpr double kSearchNs = 90 * kSecond;
/// The table gets further intervals and dense curves, all usual waits, or a few waits beside those
/// of the choice, as long as its lines for the choice take less than this.
inline constexpr double kTableWithCurvesNs = 3 * kSecond;
inline constexpr double kDenseTableNs = 6 * kSecond;
inline constexpr double kSparseTableNs = 12 * kSecond;
/// After a probe that takes more, the search settles for coarser steps.
inline constexpr double kDearProbeNs = 1.5 * kSecond;
/// The run of a probe for a detector that learns from its heartbeats.
inline constexpr double kProbeHeartbeats = 3e5;

// The trials of a conclusion.

/// The further work on open rates, if the user limits them, and if the rule only aims at one. The
/// small teams that need it take about half of their price.
inline constexpr double kFurtherRatesNs = 240 * kSecond;
inline constexpr double kFurtherRatesOfAimNs = 12 * kSecond;
/// The further crash experiments of one setting in its first and second round, and of all.
inline constexpr double kFirstCrashRoundNs = 1.5 * kSecond;
inline constexpr double kSecondCrashRoundNs = 5 * kSecond;
inline constexpr double kFurtherCrashesNs = 13 * kSecond;
/// The longest count of a rerun, or of a current setting that no axis lists. A report must not
/// repeat the work of many machines.
inline constexpr double kRerunCountNs = 60 * kSecond;
/// A rerun for a detector without memory is cut to what gives its detection time.
inline constexpr double kRerunTimingHeartbeats = 1e5;
/// A few nodes of each kind stand for all in a rerun of more heartbeats or pairs.
inline constexpr double kRerunOfAllNodesHeartbeats = 4e5, kRerunOfAllNodesPairs = 1000;
/// The count of one group of the choice.
inline constexpr double kGroupOfChoiceNs = 3 * kSecond;
/// The estimate of a rerun is given up after this.
inline constexpr double kRerunEstimateNs = 15 * kSecond;
/// A sweep whose estimate is forecast at more than this measures only the curves of its choice.
inline constexpr double kAllCurvesNs = 10 * kSecond;
/// All curves together.
inline constexpr double kCurvesNs = 60 * kSecond;
/// The search for a value that the user's axes do not list.
inline constexpr double kUnlistedValueNs = 20 * kSecond;
/// Margins and the faint line of a worse world share this part of the estimate's work, but have at
/// least so much for each margin. The line gets what the margins' share leaves, or its own least.
inline constexpr double kCaveatsOfEstimate = 0.5, kMarginsOfCaveats = 0.8;
inline constexpr double kMarginNs = 8e8;
inline constexpr double kWorseLineNs = 2 * kSecond;
/// All incidents of the choice.
inline constexpr double kIncidentHeartbeats = 6e6;
inline constexpr double kIncidentPings = 1e6;
/// The restarts that the shared faults of one length cause.
inline constexpr double kRestartHeartbeats = 1e6;
inline constexpr double kRestartPings = 5e4;

// Pictures, and the story of a run.

/// The search for a fault or an alarm with which timeline.csv begins.
inline constexpr double kTimelineHeartbeats = 2e6;
/// The first and the longest search for a setting's first false alarm.
inline constexpr double kFirstAlarmSearchHeartbeats = 1e6;
inline constexpr double kLongestAlarmSearchHeartbeats = 4e7;
/// The same on the page of `tune`.
inline constexpr double kAlarmOfTuneNs = 3e8;
/// The run up to a listed false alarm, for one sender and for coupled nodes.
inline constexpr double kListedAlarmHeartbeats = 4e7;
inline constexpr double kCoupledAlarmHeartbeats = 3e6;
/// The page's crash or partition, if nodes are coupled.
inline constexpr double kEpisodeNs = 5e8;
/// The story of a run. That of a sweep gets a share of the sweep's work, but at least a little.
inline constexpr double kStoryNs = 30 * kSecond;
inline constexpr double kStoryOfSweep = 0.05;
inline constexpr double kStoryAtLeastNs = 2e8;

// Other commands.

/// All counts of a trial, and the run that only gives its detection times.
inline constexpr double kTuneCountsNs = 2.5 * kSecond;
inline constexpr double kTuneTimingHeartbeats = 4e6;
/// The pauses that a product's setting survives, if pairs suffice and if all nodes must run. These
/// two are in seconds.
inline constexpr double kPausesOfPairsSeconds = 0.035;
inline constexpr double kPausesOfTeamSeconds = 0.35;
/// The run that checks a fit against its recording: as a rule, and at most.
inline constexpr double kFitCheckHeartbeats = 1e6;
inline constexpr double kLongestFitCheckHeartbeats = 1e7;
/// The times from the last heartbeat, for all settings of a figure.
inline constexpr double kFigureHeartbeats = 5e7;

// Forecasts, which decide no result.

/// The shortest slice of a world that is tried at all, and one that is tried in one world only.
inline constexpr double kForecastSliceNs = 1.5e8;
inline constexpr double kLargeForecastSliceNs = 1e7;
/// The count that shows which rows need no estimate.
inline constexpr double kForecastCountHeartbeats = 1e5;
/// The beginnings of estimates that a forecast tries.
inline constexpr double kForecastEstimatesNs = 3.5 * kSecond;

}  // namespace flatline::budget
