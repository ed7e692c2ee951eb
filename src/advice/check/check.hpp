#pragma once
// Runs `flatline check`: tests whether the heartbeat settings in configuration files or scenarios
// meet the user's targets for false alarms and detection time.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/trace_scan.hpp"
#include "report/answer.hpp"
#include "sweep/execute.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// A configuration file, a folder with some, or a scenario.
struct ConfigFile {
  std::string name;  ///< As the user wrote it.
  std::string path;  ///< The path to open.
};

/// Logs or recordings of what the cluster has really done.
struct EvidenceInput {
  std::vector<TraceInput> files;
  AlarmInput alarms;
  std::optional<Duration> time;       ///< How long it was watched, if the log does not show it.
  std::optional<std::int64_t> nodes;  ///< The number of nodes, if the log does not show it.
  /// The evidence files that the user listed among the configurations.
  std::vector<std::string> misplaced = {};
  /// The files and their options, as a command line has them.
  std::string arguments = {};
};

struct CheckRequest {
  std::vector<ConfigFile> files;
  std::vector<ConfigFile> against;        ///< The files before a change; may be empty.
  std::optional<systems::System> system;  ///< Nothing: all products that the files configure.
  std::vector<std::string> set;           ///< KEY=VALUE; they win over the files.
  std::string seed;
  std::vector<scenario::Target> targets;
  EvidenceInput evidence;
  std::function<sweep::ExecuteOptions(const sweep::Plan&)> execute;
  /// Is called before anything is simulated, with the product and its number of watched nodes.
  std::function<void(const systems::System&, std::size_t)> on_product;
  std::vector<systems::Silence> survives = {};  ///< Further targets: each must make no false alarm.
  /// For the command that the answer proposes: the targets and --system as the user typed them.
  std::string target_arguments = {}, system_argument = {};
  bool is_explained = false;  ///< The details are shown, so the steps after a crash are simulated.
  std::vector<std::string> exclude = {};    ///< Patterns of files and folders to leave out.
  std::optional<std::string> down_to = {};  ///< Of scenarios. Nothing: as the file says.
  std::string scenario_arguments = {};      ///< Further options for the command that is proposed.
  /// Is called before the current setting of a scenario is simulated.
  std::function<void(const ConfigFile&, const sweep::Plan&)> on_scenario = {};
  std::vector<std::string> accept =
      {};  ///< Keys that are not simulated, and that the user accepts.
};

/// From best to worst. The worst part decides the whole.
enum class Promise : std::uint8_t { held, cannot_tell, broken };

/// A promise that is not held, with the line that it concerns.
struct Complaint {
  Promise promise = Promise::broken;
  std::string sentence, file;
  int line = 1;
};

struct Checked {
  Promise promise = Promise::held;
  report::Answer answer;
  std::string sentence;  ///< The verdict and its reason.
  std::string file;      ///< With `line`: where the deciding setting stands.
  int line = 1;
  std::vector<Complaint> complaints = {};  ///< Of all products, conflicts and stacks; worst first.
};

/// Reads the settings and simulates them. Judges them, their conflicts and the evidence by the
/// targets. Throws Failure.
Checked check(const CheckRequest& request);

/// Whether a file that was given as a configuration is a log or a recording.
bool is_evidence(const ConfigFile& file);

/// A larger configuration is refused.
std::size_t most_config_bytes();

/// The products whose settings the file has; none if it cannot be read as a configuration.
std::vector<std::string> products_configured(const ConfigFile& file);

}  // namespace flatline::study
