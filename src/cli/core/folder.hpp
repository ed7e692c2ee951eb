#pragma once
// Measures a job or opens a results folder, and shows its answer.

#include <string>

#include "cli/core/command.hpp"
#include "cli/core/view.hpp"
#include "folders/job.hpp"

namespace flatline::cli {

/// The option that leaves the largest table out of a results folder.
inline constexpr const char* kNoDetection = "no-detection-csv";
void add_detection_option(boost::program_options::options_description& options);
/// Whether some of the work in the folder was done with that option.
bool left_out_detection(const sweep::Plan& plan, const results::ResultsFolder& folder);

/// The command line as one would type it again.
std::string command_line(const Command& command, const Arguments& arguments);

/// Measures a plan, and shows its answer: the rows, or the summary and its page. Returns the exit
/// code. Throws Failure.
int simulate_and_show(folders::Job job, const View& view);

/// Shows the results of a folder that holds them already, and says so; it gets the texts of today's
/// scenario.
int show_stored(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view);

/// Writes the files of a finished plan, shows its results, judged by its targets, and says where
/// they are. Gives the exit code, as show_stored does.
int finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                  const results::FinishedFiles& files, const folders::MadeBy& made_by,
                  const View& view);
/// The part of that after the files are written.
int show_new(const results::ResultsFolder& folder, const sweep::Plan& plan, const View& view);

/// Warns if an earlier flatline has stored the folder's scenario with wrong defaults.
void remark_on_defaults(const std::string& folder);

/// The plan of a finished folder. Says which of its files were changed or cannot be used.
std::optional<sweep::Plan> plan_with_doubts(const std::string& folder, bool quiet);

/// The latest other folder in results/ with a sweep of the same name. Empty if there is none.
std::string last_sweep_before(const std::string& folder, const sweep::Plan& plan);

}  // namespace flatline::cli
