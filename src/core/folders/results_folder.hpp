#pragma once
// Results folders, as run, sweep and replay fill them.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "results/folder_notes.hpp"
#include "results/store.hpp"
#include "sweep/plan.hpp"

namespace flatline::folders {

/// The digest of a plan, as folders of this edition (results/edition.hpp) know it.
using DigestOf = std::function<std::string(std::uint64_t edition)>;

/// Where results go.
struct Claimed {
  results::ResultsFolder folder;
  results::ResultsFolder::Taken taken{};  ///< `ours`: there is something left to do.
};
/// The folder `out` for a plan with this digest; if `out` is empty, one named after the scenario,
/// which moves on to a name that fits the plan, so that an edited scenario can be run again without
/// losing what it gave before. A shard joins the others there, and does not move on from shards of
/// another plan. Throws Failure(kInputOutput), also if another process is at work there.
/// Folders of earlier editions are known again. What is finished there is complete as
/// it stands, if `out` names it. What is not begins anew; its rows are kept in a folder inside.
Claimed claim_folder(const std::string& out, const sweep::Plan& plan, const DigestOf& digest,
                     const std::optional<results::Shard>& shard = std::nullopt);
/// Opens a folder of that plan, whichever edition it is of.
Result<results::ResultsFolder> open_folder(const std::string& path, const sweep::Plan& plan,
                                           const DigestOf& digest);

/// Whether the folder's manifest names every table that the plan asks for. claim_folder() has a
/// finished run done again if not.
bool has_all_tables(const std::string& folder, const sweep::Plan& plan);

/// Throws Failure(kInputOutput): says what is other in a folder of results than in the plan that
/// it was opened for, or `otherwise` if nothing can be named.
[[noreturn]] void refuse_folder(const std::string& path, const Problems& problems,
                                const sweep::Plan& plan, const std::string& otherwise = {});

/// How rows came about.
struct MadeBy {
  std::string engine;
  std::string command;
  std::vector<std::size_t> missing = {};  ///< Worlds that are not done yet, ascending.
  /// SHA-256 by name: of the plug-ins, and of the files that are not among those of the plan.
  std::map<std::string, std::string> plugins = {}, inputs = {};
  std::optional<std::string> product = {};  ///< As in the manifest, like these three.
  std::string input = {};
  std::vector<std::string> set = {}, axes = {};
};
/// The plan behind the rows of a simulation. Throws Failure if its scenario.json gives other rows.
sweep::Plan stored_plan(const std::string& folder, const results::Manifest& manifest);
/// What the folder will say of the rows of a plan.
results::Manifest manifest_for(const sweep::Plan& plan, const MadeBy& made_by);
/// Writes the files of a plan. If worlds are missing, the run can go on in the folder.
results::Manifest finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                                const results::FinishedFiles& files, const MadeBy& made_by);

/// Empty for a replay, and if the folder's scenario was changed or needs a plug-in. `doubts` gets a
/// sentence on that cause, and one if the table was changed. A command has to print them.
std::optional<sweep::Plan> plan_in(const std::string& folder,
                                   std::vector<std::string>* doubts = nullptr);

/// A conclusion for other targets or rows must not pass for the choice of the folder's sweep.
void remove_conclusion(const results::ResultsFolder& folder);

}  // namespace flatline::folders
