// Reads the options of a replay, and runs the replay into a results folder.

#include "cli/logs/replaying.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/core/command.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/program_runs.hpp"
#include "cli/core/programs.hpp"
#include "cli/logs/trace_input.hpp"
#include "conclusion/verdict/question.hpp"
#include "folders/results_folder.hpp"
#include "loading/input_file.hpp"
#include "recordings/many_traces.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_replay_options(po::options_description& options) {
  options.add_options()("detector", takes_many("DETECTOR"),
                        "name of a detector (see flatline list detectors), or LABEL=NAME to give "
                        "it a label; repeatable")(
      "deadlines", takes_many("FILE"),
      "the deadlines that a detector of your own gave, as FILE or LABEL=FILE: a row for each "
      "arrival, with arrival_s and a column for each setting; repeatable")(
      "set", takes_many("PARAMETER=VALUE"),
      "LABEL.PARAMETER=VALUE for one of several; also dead_after, trust_after, check_every, and "
      "interval, the sender's; repeatable. Durations have a unit (3s, 1500ms); a bare number is in "
      "--unit, if that is given")(
      "interval", takes("TIME"),
      "the sender's heartbeat interval, if the trace does not contain it")(
      "axis", takes_many("PARAMETER=VALUES"),
      "a,b,c, from:to:step or log:from:to:points: all values in one pass; bare numbers as with "
      "--set; repeatable");
  add_plugin_option(options);
  add_program_options(options);
  add_trace_options(options);
}

study::ReplayRequest replay_request_of(const po::variables_map& values) {
  load_programs(values);
  study::ReplayRequest request;
  request.detectors = texts_of(values, "detector");
  request.settings = texts_of(values, "set");
  request.axes = texts_of(values, "axis");
  request.interval = option_or(values, "interval");
  request.unit = option_or(values, "unit");
  for (const std::string& text : request.detectors) detector_named(study::name_in(text));
  for (const std::string& text : texts_of(values, "deadlines")) {
    std::error_code error;
    const bool has_label =
        text.find('=') != std::string::npos && !std::filesystem::exists(text, error);
    const std::string path = has_label ? text.substr(text.find('=') + 1) : text;
    const std::string file = std::filesystem::path(path).filename().string();
    request.deadlines.push_back(
        {has_label ? text.substr(0, text.find('=')) : file.substr(0, file.find_first_of(".=")),
         loading::readable_path(path, "a file of deadlines")});
  }
  return request;
}

std::vector<study::TraceInput> traces_of(const po::variables_map& values,
                                         const std::vector<std::string>& paths) {
  std::vector<study::TraceInput> out;
  std::set<std::string> digests;
  for (const std::string& path : paths) {
    out.push_back(trace_input_of(values, path));
    if (paths.size() > 1 && !digests.insert(out.back().sha256()).second)
      fail(kUsage, path + ": an earlier trace has the same bytes, and would count twice");
  }
  return out;
}

ReplayedInto replay_into(const std::string& out, study::Replay& replay,
                         const std::vector<LoadedPlugin>& plugins,
                         const std::string& command_line) {
  const std::vector<results::ProgramRecord> programs = recorded_answers();
  require_same_answers(out, replay.plan(), programs);
  const folders::DigestOf digest = [&](std::uint64_t edition) {
    return replay.identity(
        version_of(replay.plan().base, with_answers(plugins, programs), edition));
  };
  const auto [folder, taken] = folders::claim_folder(out, replay.plan(), digest);
  if (taken == results::ResultsFolder::Taken::complete) return {folder, true};
  replay.run();
  keep_programs(folder, programs);
  const auto keep = [into = folder](const char* name, const results::Table& table) {
    value_or_fail(into.keep_table(name, results::write_csv(table)), kInputOutput);
  };
  keep(study::kLastHeartbeatFile, replay.last_heartbeat_times());
  if (const std::string doubt = replay.doubt_on_rates(); !doubt.empty())
    value_or_fail(folder.keep_table(conclusion::kDoubtFile, doubt), kInputOutput);
  if (!replay.traces().empty()) {
    keep(study::kTracesFile, study::traces_table(replay.traces()));
    keep(study::kWinsFile, study::wins_table(replay.rows(), replay.traces()));
  }
  folders::finish_folder(folder, replay.plan(), replay.files(),
                         {results::kReplay,
                          command_line,
                          {},
                          digests_of(replay.plan().base, plugins),
                          replay.inputs()});
  return {folder, false};
}

}  // namespace flatline::cli
