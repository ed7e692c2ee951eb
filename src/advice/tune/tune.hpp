#pragma once
// "Fewer than one false alarm per node and month, a crash noticed within 30 s: what do I set?"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/verdict/asked.hpp"
#include "conclusion/verdict/judge.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/scenario/target.hpp"
#include "product_study/load.hpp"
#include "recordings/crashes.hpp"
#include "report/answer.hpp"
#include "sweep/execute.hpp"
#include "systems/system.hpp"
#include "trace/heartbeats/arrivals.hpp"

namespace flatline::study {

using conclusion::Verdict;

/// How long false alarms last: from, to.
struct Lengths {
  Duration from{}, to{};
};

/// What a user counts today.
struct Seen {
  scenario::Target count;             ///< False alarms, as parse_at_most reads them.
  double events = 0;                  ///< How many were counted: the 20 of "20/week".
  std::string text;                   ///< As he wrote it: "20/week per cluster".
  std::string now;                    ///< The setting behind it: "timeout=40s".
  std::vector<Lengths> lengths = {};  ///< Of these false alarms; empty: not told.
};

/// Reads "20/week per cluster", or with the lengths of the false alarms, "20/week: 40s",
/// "20/week: 30s to 2m", "20/week: 5s, 12s, 1m". `now`: the setting behind them.
Result<Seen> parse_seen(const std::string& text, const std::string& now);

/// What was recorded, where traces are the input.
struct Origin {
  std::string known;   ///< "33 minutes of ping to one host"
  std::string source;  ///< "ping", "the log": what tells nothing of rarer events.
  /// Times in which a monitor heard nothing, of all hosts, the longest first. No model of the
  /// network may say that what happened there hardly ever does.
  std::vector<Duration> silences;
  std::vector<std::string> remarks;          ///< On the traces.
  std::vector<std::vector<report::SideFile>> files;  ///< That each host's scenario draws from.
  std::vector<trace::Doubt> doubts = {};     ///< On what was read.
  std::vector<std::string> left_aside = {};  ///< Sentences on what else the files hold.
  RecordedCrashes crashes = {};
};

/// A value of a product's setting that the user wants to see beside others.
struct Choice {
  std::string name;   ///< "node-monitor-grace-period"
  std::string value;  ///< "40s"
  std::string whose;  ///< "default", "now"; empty: somebody's wish.
  systems::System system;
  sweep::Plan plan;      ///< One world, one setting.
  bool is_asked = true;  ///< Else it only stands beside the others.
};

class Record;

struct TuneRequest {
  /// Of the scenario with its axes; of several hosts of one network each has one, and counts alike.
  std::vector<sweep::Plan> plans;
  std::vector<scenario::Target> targets;
  bool search_interval = false, search_detector = false, search_window = false;
  std::optional<Preference> prefer;  ///< Nothing: quiet, or fast if only false alarms have a limit.
  std::optional<scenario::Costs> costs;  ///< Instead of a preference.
  std::optional<Seen> seen;
  Origin origin;
  std::string command;     ///< That asked, for who wants to ask again; may be empty.
  bool in_detail = false;  ///< For a page: all settings along the dial, and what would break it.
  std::optional<systems::System> system;  ///< The product that is tuned, as it is set.
  std::vector<std::string> set_besides;   ///< KEY=VALUE of the scenario, set by the user.
  std::optional<std::size_t> cluster;  ///< So many nodes are watched, however many were recorded.
  double times = 1;  ///< Troubles come so many times as often as the scenario says.
  std::vector<bool> more_often = {};  ///< Which of its random silences; empty: all.
  std::vector<Choice> choices;  ///< Without targets: these are compared, and nothing is searched.
  std::vector<detect::Value> dial_values;  ///< Of a product's dial, if only these may be chosen.
  sweep::ExecuteOptions execute;
  std::function<void(const std::string&)> on_look;  ///< Before each round of simulations.
  std::vector<systems::Silence> survives = {};  ///< Further targets: each must make no false alarm.
  std::vector<std::string> now = {};  ///< KEY=VALUE: what runs today; empty: as `seen` says.
  /// False alarms are counted there in place of being simulated, wherever it can tell them.
  std::shared_ptr<const Record> record = {};
  bool is_explained = false;  ///< The user has asked why: the steps after a crash are simulated.
  bool search_between = false;  ///< A dial may also take values that its axis does not list.

  /// What all plans have in common stands in the first.
  [[nodiscard]] const scenario::Scenario& base() const { return plans.front().base; }
  /// Of the scenario, or of all hosts: their records are as good as one that is as long as all.
  [[nodiscard]] std::optional<scenario::Evidence> evidence() const;
  [[nodiscard]] std::size_t nodes() const;  ///< That are watched.
  /// Whether anything says which setting is wanted.
  [[nodiscard]] bool has_wish() const { return !targets.empty() || !survives.empty() || costs; }
};

/// Takes the one axis out of `overrides` if it is over a setting of the product that `input` names,
/// and gives its values, what runs now (NAME=VALUE, or nothing) or the default among them; else
/// nothing. Throws Failure.
std::vector<Choice> choices_of(const std::string& input, loading::Overrides& overrides,
                               const std::string& now);

/// Takes an axis out of `overrides` if it is over the dial of the product that `input` names and
/// each value needs a scenario of its own, and gives its values. Throws Failure.
std::vector<detect::Value> dial_values_of(const std::string& input, loading::Overrides& overrides);

/// Whether an operator chooses this parameter. The others describe the cluster.
bool is_setting(const systems::System& system, const std::string& name);

/// Whether tune() searches what `key` sets, in the words of --set: a timeout, a threshold.
bool is_dial(const loading::LoadedScenario& loaded, const std::string& key);

/// Finds the setting, and says what it costs. Throws Failure.
report::Answer tune(const TuneRequest& request);

}  // namespace flatline::study
