#pragma once
// Settings tried out: what each of them does in simulated worlds that nothing has been chosen by
// yet.

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/scenario/target.hpp"
#include "flatline/sweep/execute.hpp"

namespace flatline::study {

/// A TrialOptions::precision that only sorts settings out.
inline constexpr double kOnlyOverview = 0.3;

/// A world that a setting meets.
struct Met {
  sweep::World world;         ///< Its cells are filled in when it is simulated.
  std::size_t condition = 0;  ///< Worlds of one condition are hosts of one network: they add up.
  double share = 1;           ///< Of the time simulated for its condition.
};

/// Values of the axes that an operator sets: name, value.
using Chosen = std::vector<std::pair<std::string, std::string>>;

class GridAxes;

/// Everything that an operator sets besides the detector, and the worlds there: one; or one for
/// each condition that the scenario sweeps (loss 0 %, loss 1 %), all of which a setting must stand.
struct Site {
  std::vector<Met> worlds;
  Chosen chosen;
  std::shared_ptr<const GridAxes> axes = {};  ///< Of the plan that the site comes from.

  [[nodiscard]] const scenario::Scenario& scenario() const { return worlds.front().world.scenario; }
  [[nodiscard]] Duration interval() const { return scenario().push.interval; }
};

/// Settings of one detector at one site that differ in its dial alone.
struct Line {
  std::size_t site = 0;
  std::size_t detector = 0;  ///< Its place in the scenario's list.
  scenario::JudgedSetting judged;
  std::optional<std::size_t> dial;         ///< Nothing: the one setting `judged`.
  std::vector<detect::Value> values;       ///< Of the dial, ascending: each later and quieter.
  bool given = false;                      ///< By the scenario's sweep: no others are tried.
  bool each_costs = false;                 ///< Many values take longer than one.
  std::vector<detect::Value> listed = {};  ///< The values that the scenario has, ascending.
  /// Whether "where" allows a setting under every condition. Unset if there is no "where".
  std::function<bool(const scenario::JudgedSetting&)> where = {};

  /// Those of these values of the dial that "where" allows.
  [[nodiscard]] std::vector<detect::Value> allowed(std::vector<detect::Value> wanted) const;
  [[nodiscard]] std::size_t size() const { return dial ? values.size() : 1; }
  /// REQUIRES: i < size().
  [[nodiscard]] scenario::JudgedSetting setting(std::size_t i) const;
};

/// False alarms per heartbeat of a setting that nobody should run.
inline constexpr double kUseless = 0.1;

/// How soon, and how often wrongly, a node is held for dead.
struct Sight {
  qos::Estimate detection_mean, detection_p99;  ///< Seconds.
  qos::Estimate monthly;                        ///< False alarms per node.
};

/// What one setting did, in the worst of its worlds.
struct Figures : Sight {
  Duration interval{};               ///< Of the heartbeats.
  std::vector<qos::Estimate> asked;  ///< One for each target.
  /// Nobody should run it: it suspects at more than one heartbeat in ten. Or, where members judge
  /// by themselves, it is so slow that crashes are over before.
  bool always_suspects = false;
  std::array<std::int64_t, qos::kCauses> by_cause{};  ///< In proportion to the false alarms.
  std::optional<Sight> majority;       ///< If most of several monitors have to agree.
  std::string time_state, rate_state;  ///< Of the times and of `monthly`.
  double precision = 0;                ///< By occurrence: the one that its trial aimed at.

  // Only on the grid, or with the estimate of `rare`.
  bool is_swept = false;        ///< These are the figures that a sweep of the scenario has.
  int estimates = 1;            ///< How many independent ones are pooled.
  std::string counted_because;  ///< Why the rate is that of the ordinary run; empty if it is not.
  std::string tripped_by;       ///< Faults without a rate that make a false alarm.
};

/// Calls `use` with each rate of `figures`, and the same rate of `other`.
template <typename Own, typename Use>
void for_each_rate(Own& figures, const Figures& other, const std::vector<scenario::Target>& targets,
                   Use use) {
  use(figures.monthly, other.monthly);
  for (std::size_t t = 0; t < targets.size(); ++t) {
    if (targets[t].is_rate()) use(figures.asked[t], other.asked[t]);
  }
}

/// How long one node would have to be simulated as it is, in seconds, for an interval as narrow as
/// this.
double worth_of(const qos::Estimate& monthly);

/// The real troubles, as the user's own count shows them.
struct Frequency {
  double times = 0;  ///< So many times as frequent as the scenario says: worlds are made like that.
  double counted_over_simulated = 1;  ///< So many times as many false alarms as it makes.

  std::vector<bool> more_often = {};  ///< Only these troubles; empty: all.
  /// What the worlds still miss of the count, with the interval that it leaves open.
  double mean = 1, lo = 1, hi = 1;
};

class SweptGrid;

struct TrialOptions {
  const std::vector<scenario::Target>* targets = nullptr;
  Frequency troubles;
  double nodes = 1;                                 ///< That are watched, over all hosts.
  const std::vector<Duration>* silences = nullptr;  ///< Of a record, the longest first; or null.
  double record_s = 0;                              ///< Its length, with silences.
  std::string state;  ///< The row that gives the figures; empty: as everywhere.
  /// Targets of a scenario may name states. `state` then gives only the times, and this the rate.
  std::optional<std::string> rate_state;
  /// The rate of false alarms per node that must be told from others; 0: that of each setting.
  double monthly = 0;
  double precision = 0.03;  ///< To which it has to be known, as far as rare faults cause it.
  double rarest =
      0.02;  ///< False alarms a month of one node: a fault that makes fewer is left out.
  double crashes = 100;   ///< Of members that judge each other: they tell how soon one is noticed.
  bool is_final = false;  ///< What is said of a setting, not what it is chosen by.
  sweep::ExecuteOptions execute;
  /// Rates come from the estimate of `rare` wherever it serves, down to this rate. Empty: they are
  /// counted by occurrence.
  std::string down_to;
  bool wants_fastest = false;       ///< Values far slower than a quiet one get only an upper bound.
  bool is_of_product = false;       ///< The length of its scenario's run is no wish of the user.
  std::shared_ptr<SweptGrid> grid;  ///< Has the figures of the scenario's own settings; or null.
  std::shared_ptr<SweptGrid> counted_grid;  ///< The same if a sweep only counts; or null.

  [[nodiscard]] const std::string& state_of_rates() const {
    return rate_state ? *rate_state : state;
  }
  /// The state that a target judges. A product's own state is the default for its targets.
  [[nodiscard]] const std::string& state_of(const scenario::Target& target) const {
    return target.state.empty() && !rate_state ? state : target.state;
  }
};

/// Throw Failure(kInterrupted) and Failure(kInvalid).
[[noreturn]] void fail_as_interrupted(const TrialOptions& options);
[[noreturn]] void fail_without_state(const scenario::Target& target);

/// Whether any number of values are judged as quickly as one.
bool is_one_line(const scenario::JudgedSetting& judged, std::size_t dial,
                 const std::vector<detect::Value>& values);

/// The worlds in which try_out() meets the lines of a site, with all that decides what happens
/// there; the settings of the lines are their cells, in order.
std::vector<sweep::World> worlds_of(const Site& site, std::size_t place,
                                    const std::vector<Line>& lines, double node_seconds,
                                    std::uint64_t number);

/// Whether try_out() counts by occurrence at these sites.
bool is_by_occurrence(const std::vector<Site>& sites, const TrialOptions& options);

/// Tries all settings of the lines, with the estimate if the options ask for it and it serves.
/// Otherwise they share `node_seconds` of one watched node, and rare faults are counted by
/// occurrence. Trials with another `number` meet other worlds. Gives figures by line and setting;
/// throws Failure(kInterrupted).
std::vector<std::vector<Figures>> try_out(const std::vector<Site>& sites,
                                          const std::vector<Line>& lines, double node_seconds,
                                          std::uint64_t number, const TrialOptions& options);

}  // namespace flatline::study
