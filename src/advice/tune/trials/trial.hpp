#pragma once
// Settings tried out: what each of them does in simulated worlds that nothing has been chosen by
// yet.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sweep/execute.hpp"
#include "tune/request/question.hpp"
#include "tune/settings/cluster_setup.hpp"
#include "tune/settings/figures.hpp"

namespace flatline::study {

/// The real troubles, as the user's own count shows them.
struct Frequency {
  double times = 0;  ///< So many times as frequent as the scenario says: worlds are made like that.
  double counted_over_simulated = 1;  ///< So many times as many false alarms as it makes.

  std::vector<bool> more_often = {};    ///< Only these troubles; empty: all.
  std::vector<qos::Cause> causes = {};  ///< Of the false alarms that those make.
  /// What the worlds still miss of the count, with the interval that it leaves open.
  double mean = 1, lo = 1, hi = 1;
};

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
  double left = 1;          ///< The share of each limit that false alarms of other causes leave.
  bool needs_times = true;  ///< Otherwise only the rates are read.
  bool is_patient = false;  ///< A team gets some seconds more to decide the limits.
  bool is_rough = false;    ///< One digit of a rate is enough.
  bool is_final = false;    ///< What is said of a setting, not what it is chosen by.
  sweep::ExecuteOptions execute;
  std::string down_to;              ///< The depth of the estimate.
  bool only_counts = false;         ///< The scenario says "down_to": "none".
  bool shows_average = false;       ///< Otherwise Figures::monthly is that of the worst group.
  bool is_of_product = false;       ///< The length of its scenario's run is no wish of the user.

  [[nodiscard]] const std::string& state_of_rates() const {
    return rate_state ? *rate_state : state;
  }
  /// The state that a target judges. A product's own state is the default for its targets.
  [[nodiscard]] const std::string& state_of(const scenario::Target& target) const {
    return target.state.empty() && !rate_state ? state : target.state;
  }
};

/// REQUIRES: the request is prepared(), and outlives the result.
TrialOptions options_for(const TuneRequest& request, const Question& question);

/// Tries all settings of the lines. Trials with another `number` meet other worlds. Gives figures
/// by line and setting; throws Failure.
std::vector<std::vector<Figures>> try_out(const std::vector<ClusterSetup>& sites,
                                          const std::vector<SettingRange>& lines,
                                          std::uint64_t number, const TrialOptions& options);

/// try_out() with short runs, which give only the detection times.
std::vector<std::vector<Figures>> time_crashes(const std::vector<ClusterSetup>& sites,
                                               const std::vector<SettingRange>& lines,
                                               const TrialOptions& options);

}  // namespace flatline::study
