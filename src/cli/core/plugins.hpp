#pragma once
// Detectors as the command line names them, and --plugin: those from shared libraries.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "flatline/detect/registry.hpp"
#include "flatline/scenario/scenario.hpp"
#include "folders/results_folder.hpp"
#include "results/edition.hpp"

namespace flatline::cli {

/// Adds --plugin.
void add_plugin_option(boost::program_options::options_description& options);

/// A plug-in that was loaded, and the SHA-256 of its file; or a program, and that of its answers.
struct LoadedPlugin {
  const detect::DetectorInfo* info = nullptr;
  std::string sha256;
};

/// Loads every --plugin; their detectors are then known by name everywhere. To be called before
/// anything is read. Throws Failure: 4 if a file cannot be read, 2 if it is no plug-in.
std::vector<LoadedPlugin> load_plugins(const boost::program_options::variables_map& values);

/// The detector of that name, those of plug-ins included. Throws Failure(kUsage) naming those that
/// may be meant.
const detect::DetectorInfo& detector_named(const std::string& name);

/// What decides a plan's rows beside the plan: the edition, and the files of the plug-ins that the
/// scenario names. Results of another build of a plug-in are other results.
std::string version_of(const scenario::Scenario& scenario, const std::vector<LoadedPlugin>& plugins,
                       std::uint64_t edition = results::kEdition);
/// The SHA-256 of the same plug-ins, by their names.
std::map<std::string, std::string> digests_of(const scenario::Scenario& scenario,
                                              const std::vector<LoadedPlugin>& plugins);
/// The digest of a plan in each edition. REQUIRES: the arguments outlive it.
folders::DigestOf digest_of(const sweep::Plan& plan, const std::vector<LoadedPlugin>& plugins);

}  // namespace flatline::cli
