#pragma once
// Holds a fitted scenario against a replay of its recording: do both make the same false alarms,
// and detect crashes as soon?

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "recordings/fit.hpp"
#include "recordings/fit_scenario.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::study {

/// The false alarms of one setting.
struct ComparedPoint {
  double value = 0;  ///< A timeout in seconds, or a threshold.
  std::int64_t recorded = 0;
  Estimate hourly{};    ///< Of the recording; the interval allows for clusters.
  double expected = 0;  ///< Of the scenario, in as much time as the recording has.
  bool agrees = true;
};

/// The time within which one timeout detects 99 % of crashes.
struct ComparedDetection {
  std::size_t point = 0;  ///< The timeout's place in its curve.
  double recorded_s = 0, expected_s = 0;
  double added_s = 0;  ///< What the user has added to the delays of the scenario.
  double step_s = 0;   ///< Of the recorded stamps, if they are coarse.

  [[nodiscard]] bool agrees() const;
};

/// One detector along one parameter.
struct ComparedCurve {
  std::string detector, parameter;
  std::vector<std::string> settings = {};  ///< KEY=VALUE of its other parameters.
  std::vector<ComparedPoint> points = {};  ///< Ascending; empty if it could not be replayed.
  double hours = 0;                        ///< Of the recording.
  std::optional<ComparedDetection> detection = {};
};

bool is_phi(const ComparedCurve& curve);
/// Its points as --axis takes them.
std::string axis_of(const ComparedCurve& curve);
/// The points that do not agree.
std::vector<ComparedPoint> differing(const ComparedCurve& curve);
/// Those of them that matter. A step of the curve may lie a little to one side, so this leaves out
/// ranges of timeouts that are at most 5 % wide.
std::vector<ComparedPoint> widely_differing(const ComparedCurve& curve);

struct FitCheck {
  ComparedCurve timeouts{"fixed_timeout", "timeout"}, phi{"phi_normal", "threshold"};
  Duration longest_silence{};
  Duration rounded_up_to{};  ///< Gaps up to this may come from stamps in whole seconds.
  std::string why_not = {};  ///< Why nothing was compared; empty if it was.

  /// Whether the false alarms differ.
  [[nodiscard]] bool differs() const;
  [[nodiscard]] bool differs_widely() const;
  [[nodiscard]] bool detection_differs() const;
};

/// The recording's side. Timeouts go from just above the interval to beyond the longest silence.
FitCheck replayed_curves(const FitRequest& request, const fit::TraceFit& fit);
/// Adds the scenario's side.
FitCheck compared(FitCheck replayed, const FittedScenario& scenario);
/// Whether `one` differs at far fewer settings than `other`.
bool is_much_closer(const FitCheck& one, const FitCheck& other);

/// Whether the scenario that `tune` fits to these heartbeats is known to disagree with their
/// replay.
bool fit_disagrees(const TraceInput& input);

/// Puts the verdict before all other sentences of the page and of its short form for a terminal,
/// and the curves before all other charts.
void add_comparison(const FitCheck& comparison, const FitRequest& request, report::ChartPage& page,
                    report::ChartPage& screen);
nlohmann::ordered_json json_of(const FitCheck& comparison);

}  // namespace flatline::study
