#pragma once
// What a study found, in every form that someone may want: the command line delivers one of them
// and knows nothing of what was studied. A simulation leaves a results folder instead.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "results/store.hpp"
#include "results/table.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

/// A file that belongs to an answer.
struct SideFile {
  std::string name;
  std::string text;
};

struct Answer {
  report::ChartPage page;  ///< For people: on a terminal and in Markdown its words and tables.
  results::Table rows;     ///< For scripts.
  std::string json;    ///< A document that says more than the rows, ending in "\n"; may be empty.
  std::string ndjson;  ///< Where it says more than the rows, as `json` does; may be empty.
  std::vector<SideFile> files;       ///< Lie beside the page if a folder is asked for.
  std::vector<std::string> remarks;  ///< How it was found: a sentence each, beside the data.
  bool targets_met = true;           ///< Also where nothing was asked.
};

// Results folders, as run, sweep and replay fill them.

/// Where they are put unless they are told otherwise.
inline constexpr const char* kResults = "results";

/// The folder in kResults whose results were finished, shown or reported last; empty if there is
/// none.
std::string latest_results();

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
/// A sentence if the numbers in the folder are those of an earlier edition; else empty.
std::string remark_on_edition(const std::string& folder);
/// The folder inside that keeps the rows of an earlier edition; empty if there is none.
std::string earlier_rows(const std::string& folder);

/// Throws Failure(kInputOutput): says what is other in a folder of results than in the plan that
/// it was opened for, or `otherwise` if nothing can be named.
[[noreturn]] void refuse_folder(const std::string& path, const Problems& problems,
                                const sweep::Plan& plan, const std::string& otherwise = {});

/// The engine of a replayed trace.
inline constexpr const char* kReplay = "replay";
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
/// Whether the axes of its scenario were used: `run` leaves them out.
bool was_swept(const results::Manifest& manifest);
/// The plan behind the rows of a simulation. Throws Failure if its scenario.json gives other rows.
sweep::Plan stored_plan(const std::string& folder, const results::Manifest& manifest);
/// What the folder will say of the rows of a plan.
results::Manifest manifest_for(const sweep::Plan& plan, const MadeBy& made_by);
/// Writes the files of a plan. If worlds are missing, the run can go on in the folder.
results::Manifest finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                                const results::FinishedFiles& files, const MadeBy& made_by);

}  // namespace flatline::study
