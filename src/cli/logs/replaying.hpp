#pragma once
// The options of a replay, which `figure` takes too.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "recordings/replay.hpp"
#include "results/store.hpp"

namespace flatline::cli {

/// Adds the options for reading traces and for choosing detectors.
void add_replay_options(boost::program_options::options_description& options);

/// Throws Failure(kUsage) for a detector that is unknown. REQUIRES: the plug-ins are loaded.
study::ReplayRequest replay_request_of(const boost::program_options::variables_map& values);

/// Throws Failure, also for a file that is named twice.
std::vector<study::TraceInput> traces_of(const boost::program_options::variables_map& values,
                                         const std::vector<std::string>& paths);

struct LoadedPlugin;
struct ReplayedInto {
  results::ResultsFolder folder;
  bool was_there = false;
};
/// Runs the replay into `out`, or into a folder named after it if that is empty; unless the folder
/// has the result already.
ReplayedInto replay_into(const std::string& out, study::Replay& replay,
                         const std::vector<LoadedPlugin>& plugins, const std::string& command_line);

}  // namespace flatline::cli
