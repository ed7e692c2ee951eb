#pragma once
// A scenario, typed, validated and immutable: what is simulated, watched, judged and swept.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/preference.hpp"
#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/registry.hpp"
#include "flatline/protocol/protocols.hpp"
#include "flatline/scenario/document.hpp"
#include "flatline/scenario/target.hpp"
#include "flatline/world/model.hpp"

namespace flatline::scenario {

/// A detector's setting, and what a monitor makes of what it says.
struct JudgedSetting {
  const detect::DetectorInfo* info = nullptr;
  detect::Setting setting = {};              ///< Complete: defaults filled in.
  std::optional<Duration> dead_after = {};   ///< > 0. Adds a row for the state "dead".
  std::optional<Duration> check_every = {};  ///< > 0. The monitor looks only this often.
  bool wall_clock = false;  ///< It reads the monitor's wall clock, which may be set.
  std::optional<detect::PauseGuard> guard = {};
  std::int64_t trust_after =
      1;  ///< So many heartbeats in a row before a suspected node is trusted.
};

/// One entry of "detectors".
struct DetectorEntry : JudgedSetting {
  /// As given, else the detector's name, made unique by "#2" ... in file order.
  std::string label = {};
  bool by_protocol = false;      ///< The protocol brings it; the file does not name it.
  bool holds_as_paused = false;  ///< The file gives the guard's pause alone: its hold is the same.
};

/// One sweep axis: its name as written and the values to take, each as --set would write it.
struct Axis {
  std::string name;
  std::vector<std::string> values;
};

/// The "sweep" block, expanded.
struct Sweep {
  std::vector<Axis> axes;  ///< In file order.
  std::string where;       ///< Empty: every combination.
};

/// Where Model::zones comes from, as it is written.
struct ZoneSource {
  std::string round_trips;  ///< The file; empty if the scenario has the rows itself.
  std::string unit = "ms";  ///< "ns", "us", "ms" or "s".
  std::vector<std::string>
      names;  ///< Of each zone, as written; empty: a zone for each node of `of`.
  std::vector<std::string> of;
};

/// Round trips in nanoseconds, row by row; negative where none was measured.
using Matrix = std::vector<std::vector<std::int64_t>>;

/// The record of a real network that a scenario was made from. However long is simulated, it knows
/// no more than this.
struct Evidence {
  Duration record{};            ///< Time for which one pair was watched, > 0.
  Duration worth{};             ///< Independent heartbeats would tell as much in this time, > 0.
  std::int64_t heartbeats = 0;  ///< 0: not said.
  double rarest_per_hour = 0;   ///< The rarest rate it can speak of, > 0.
  std::string recording = {};   ///< The path of its file; may be empty.
  std::optional<Duration> longest_silence = {};  ///< Between two of its heartbeats.
  std::string doubt = {};  ///< Why it may hide failures. With one, no limit on a rate is met.
};
/// What a record of this length has not seen happens less often, with 97.5 % certainty.
double rarest_per_hour(double record_s);

/// What false alarms and undetected crashes cost. The setting that loses the least time is chosen.
struct Costs {
  Duration false_alarm{};  ///< The time that one wastes.
  /// Each false alarm and each undetected crash stops all nodes, and not only its own.
  bool is_of_cluster = false;
  std::optional<double> crashes_per_month = {};  ///< Of one node. Empty: those of the faults.

  bool operator==(const Costs&) const = default;
};

struct NodeSample;

struct Scenario {
  std::string name;
  std::string why;
  std::string expect;
  std::vector<Target> targets;  ///< What is asked of a setting; decides no result.
  std::uint64_t seed = 1;
  Duration duration{};              ///< Measured time per replication, > 0.
  std::optional<Duration> warm_up;  ///< Empty: auto.
  std::uint32_t replications = 1;
  std::optional<Evidence> evidence;  ///< Empty: written by hand, nothing limits it.
  world::Model world;
  std::optional<ZoneSource> zones;  ///< If and only if the world has zones.
  protocol::PushSettings push;
  protocol::Protocol watch;  ///< As written, unless it is push; `push` and `team` follow from it.
  /// Members that act on what they find; null: nobody does.
  std::shared_ptr<const protocol::TeamSettings> team = {};
  std::vector<DetectorEntry> detectors;
  /// Detectors of the file that judge nothing here, but other ways to watch that a sweep tries.
  std::vector<DetectorEntry> idle_detectors = {};
  Sweep sweep;
  /// Whether detection times come from all heartbeats, however many. Empty: they do not.
  std::optional<bool> times_all = {};
  /// The rate down to which false alarms are estimated, as parse_down_to() takes it. Empty: they
  /// are only counted.
  std::optional<std::string> down_to = {};
  /// The ordinary run simulates only so many of each group of alike watched nodes. Empty: all.
  std::optional<std::int64_t> sample_nodes = {};
  /// What the simulated nodes stand for. Null if none is left out.
  std::shared_ptr<const NodeSample> node_sample = {};
  /// The choice has to meet the targets with faults that are so much worse. Decides no row.
  std::optional<double> headroom = {};
  /// Which of the settings that meet the targets is chosen. Decides no row.
  std::optional<Preference> prefer = {};
  /// Whether the first detector is what the user runs today. Empty: it is. Decides no row.
  std::optional<bool> has_current = {};
  /// They choose in place of `prefer`. Decides no row, but how deep flatline estimates.
  std::optional<Costs> costs = {};
};

/// How many nodes it is a mistake to suspect, at any moment.
std::size_t watched_at_once(const Scenario& scenario);

/// What read_scenario needs from rooms that it may not see, and what it may leave out.
struct ReadOptions {
  /// Reads the recorded durations (ns) of an empirical law from a file; without it such a law is a
  /// problem.
  std::function<Result<random::RecordedTimes>(const std::string& path)> read_durations;
  /// Reads a matrix of round trips in `unit` (ns, us, ms or s) from a file; without it zones are a
  /// problem.
  std::function<Result<Matrix>(const std::string& path, const std::string& unit)> read_matrix;
  /// Whether to read and check the sweep block. Off for the document of one cell, which only then
  /// is fast enough to be read once per cell; Scenario::sweep stays empty.
  bool sweep = true;
  /// Entries of "faults" that are read as ever but never strike. Unlike entries that are cut out of
  /// the list they leave the random streams of the others where they are.
  std::vector<std::size_t> idle_faults;
};

/// Reads a whole document: every problem at once, each with file, line, pointer, what was found,
/// what was expected and the nearest valid name. `base_folder` is where relative file names
/// (empirical laws) start.
Result<Scenario> read_scenario(const Document& document, const std::string& base_folder,
                               const ReadOptions& options = {});

/// The scenario with every default written out, as strict JSON that read_scenario gives back
/// unchanged.
std::string resolved_json(const Scenario& scenario);

/// The same without what decides no result: name, why, expect and targets.
std::string resolved_without_texts(Scenario scenario);

/// A resolved scenario in which every file that it names, in itself or in an axis, is called what
/// `name(file)` gives.
std::string with_files_named(const std::string& resolved,
                             const std::function<std::string(const std::string&)>& name);

/// A resolved scenario whose axis `watch` is written as a list in its place, so that `run` takes
/// all of them, too. REQUIRES: it has that axis.
std::string with_ways_listed(const std::string& resolved);

/// The value of an axis in few words: {"swim": {"members": "node", "period": "1s"}} is
/// "swim period=1s". What is no such object stays as it is.
std::string brief(const std::string& value);

/// The JSON Schema (draft 2020-12) of scenario files.
std::string schema_json();

/// Names that stand for parts of a scenario file: no detector can have one of them.
std::vector<std::string> shape_names();

/// Expands an axis as the command line writes it: "NAME=a,b,c", "NAME=from:to:step",
/// "NAME=log:from:to:points" or "NAME=linear:from:to:points". The values are not checked against
/// any parameter; see with_axis.
Result<Axis> parse_axis(std::string_view text);

/// A copy of the document whose sweep block has the axis `text` (as parse_axis takes it), in place
/// of one of the same name; read_scenario then checks it like any other. Problems name `source`
/// ("--axis").
Result<Document> with_axis(const Document& document, std::string_view text,
                           const std::string& source);

/// A "where" condition: comparisons of axes, numbers, durations and words, + - * /, parentheses,
/// and/or/not. A duration is compared with durations, a word with the words of its axis.
class Condition {
 public:
  /// `axes` are those that may occur (their names may contain dots and start with a digit).
  static Result<Condition> parse(std::string_view text, const std::vector<Axis>& axes);
  Condition();  ///< Always true.
  /// Whether it holds. values[i] says which value axes[i] has; nothing if the row lacks the axis: a
  /// comparison that names such an axis is true.
  [[nodiscard]] bool holds(const std::vector<std::optional<std::size_t>>& values) const;

  struct Expression;

 private:
  std::shared_ptr<const Expression> root_;
};

}  // namespace flatline::scenario
