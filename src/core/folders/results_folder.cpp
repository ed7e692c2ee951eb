#include "folders/results_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "build_info.hpp"
#include "folders/differences.hpp"
#include "folders/older_folder.hpp"
#include "loading/add_ons.hpp"
#include "loading/input_file.hpp"
#include "loading/question_plan.hpp"
#include "results/one_off_columns.hpp"
#include "results/own_files.hpp"
#include "results/program_records.hpp"
#include "results/version.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::folders {

void refuse_folder(const std::string& path, const Problems& problems, const sweep::Plan& plan,
                   const std::string& otherwise) {
  const std::string differs = what_differs(path, plan);
  const std::string why = differs.empty() ? otherwise : differs;
  fail(kInputOutput, text_of(problems) + (why.empty() ? "" : "\n" + path + ": " + why));
}

Claimed claim_folder(const std::string& out, const sweep::Plan& plan, const DigestOf& digest,
                     const std::optional<results::Shard>& shard) {
  using results::ResultsFolder;
  constexpr int kMostNames = 1000;
  for (int i = 1;; ++i) {
    const std::string own = std::string(results::kResults) + "/" + loading::slug(plan.base.name) +
                            (i == 1 ? "" : "-" + std::to_string(i));
    const std::string path = out.empty() ? own : out;
    const bool is_last = !out.empty() || i == kMostNames;
    const KnownPlan known = known_in(path, plan, digest);
    std::string sha256 = known.sha256;
    auto folder = ResultsFolder::open(path, sha256);
    if (known.has_other_depth) {
      // The same scenario keeps its folder, and is measured as today's question needs it.
      sha256 = digest(results::kEdition);
      if (folder.ok() && folder.value().complete() && !shard) {
        for (const char* outdated : {"report", "pictures"})
          value_or_fail(results::OwnFiles(path, outdated).replace({}), kInputOutput);
        value_or_fail(folder.value().reopen(sha256), kInputOutput);
      }
      folder = ResultsFolder::open(path, sha256);
    }
    if (folder.ok() && known.is_older() && !folder.value().complete()) {
      sha256 = digest(results::kEdition);
      hand_over(path, plan, known, sha256, shard.has_value());
      folder = ResultsFolder::open(path, sha256);
    }
    if (folder.ok()) {
      bool is_complete = folder.value().complete();
      // A scheduler may repeat a shard at any time, which must not undo a finished result.
      if (is_complete && !shard && !known.is_older() && !has_all_tables(path, plan)) {
        value_or_fail(folder.value().reopen(sha256), kInputOutput);
        is_complete = false;
      }
      // Today's numbers get a folder of their own, unless this one was named.
      if (is_complete && known.is_older() && !is_last) continue;
      if (is_complete) return {folder.value(), ResultsFolder::Taken::complete};
      auto taken = shard ? folder.value().join(*shard) : folder.value().take();
      if (taken.ok()) return {folder.value(), taken.value()};
      // Another plan may have come here first. The same one is not run twice.
      if (is_last || ResultsFolder::open(path, sha256).ok())
        value_or_fail(std::move(taken), kInputOutput);
    } else if (is_last || !std::filesystem::is_directory(path) ||
               (shard && results::shards_of(path) > 0)) {
      // Shards whose scenario was changed in between would fill two folders, and neither wholly.
      refuse_folder(path, folder.problems(), plan);
    }
  }
}

Result<results::ResultsFolder> open_folder(const std::string& path, const sweep::Plan& plan,
                                           const DigestOf& digest) {
  const KnownPlan known = known_in(path, plan, digest);
  return results::ResultsFolder::open(
      path, known.has_other_depth ? digest(results::kEdition) : known.sha256);
}

bool has_all_tables(const std::string& folder, const sweep::Plan& plan) {
  const auto manifest = results::read_manifest(folder);
  return manifest.ok() && (manifest.value().has_detection() || !plan.with_detection);
}

sweep::Plan stored_plan(const std::string& folder, const results::Manifest& manifest) {
  const std::string path = folder + "/scenario.json";
  if (loading::file_sha256(path) != manifest.scenario_sha256) fail(kInvalid, path + " was changed");
  sweep::Plan plan = plan_of(loading::add_on::load(path, {}), was_swept(manifest));
  plan.chosen = manifest.chosen.value_or(std::vector<std::string>());
  if (manifest.complete && plan.rows != manifest.rows)
    fail(kInvalid, path + " has other rows than the folder");
  for (const sweep::NamedFile& file : plan.files) {
    const auto noted = manifest.inputs.find(file.name);
    if (noted != manifest.inputs.end() && loading::file_sha256(file.path) != noted->second)
      fail(kInvalid, file.path + " was changed");
  }
  if (const std::string doubt = doubt_on_defaults(folder, manifest.edition); !doubt.empty())
    fail(kInvalid, doubt);
  if (manifest.edition < results::kFirstWithOneTable) return plan;
  return loading::with_needed_estimate(std::move(plan));
}

results::Manifest manifest_for(const sweep::Plan& plan, const MadeBy& made_by) {
  results::Manifest manifest;
  manifest.name = plan.base.name;
  manifest.seed = plan.base.seed;
  manifest.replications = plan.base.replications;
  manifest.engine = made_by.engine;
  manifest.version = FLATLINE_VERSION;
  manifest.compiler = FLATLINE_COMPILER;
  manifest.build_type = FLATLINE_BUILD_TYPE;
  manifest.rows = plan.rows;
  for (const std::size_t w : made_by.missing) manifest.rows -= plan.worlds[w].rows;
  manifest.worlds = plan.worlds.size() - made_by.missing.size();
  manifest.duration = format_duration(plan.base.duration);
  manifest.command = made_by.command;
  manifest.conditions = sweep::condition_columns(plan);
  manifest.commit = results::commit();
  manifest.plugins = made_by.plugins;
  manifest.inputs = made_by.inputs;
  manifest.swept = sweep::summary_of(plan).is_swept;
  manifest.product = made_by.product;
  if (!plan.chosen.empty()) manifest.chosen = plan.chosen;
  if (declines_estimate(plan)) manifest.down_to = scenario::kNoEstimate;
  if (!made_by.input.empty()) {
    manifest.input = made_by.input;
    manifest.set = made_by.set;
    manifest.axes = made_by.axes;
  }
  return manifest;
}

results::Manifest finish_folder(const results::ResultsFolder& folder, const sweep::Plan& plan,
                                const results::FinishedFiles& files, const MadeBy& made_by) {
  remove_conclusion(folder);
  results::Manifest manifest = manifest_for(plan, made_by);
  for (const sweep::NamedFile& file : plan.files)
    manifest.inputs[file.name] = loading::file_sha256(folder.path() + "/" + file.name);
  if (sim::has_program(plan.base))
    manifest.inputs[results::kProgramsFile] = loading::file_sha256(folder.path() + "/" + results::kProgramsFile);
  return value_or_fail(
      made_by.missing.empty() ? folder.finish(files, manifest) : folder.preview(files, manifest),
      kInputOutput);
}

std::optional<sweep::Plan> plan_in(const std::string& folder, std::vector<std::string>* doubts) {
  const auto manifest = results::read_manifest(folder);
  if (!manifest) return std::nullopt;
  const std::string cells = folder + "/cells.csv";
  if (doubts != nullptr && std::filesystem::exists(cells) &&
      loading::file_sha256(cells) != manifest.value().digest)
    doubts->push_back(
        cells +
        " was changed after flatline wrote it. This answer takes its rows as they are now.");
  if (manifest.value().engine == results::kReplay) return std::nullopt;
  try {
    return stored_plan(folder, manifest.value());
  } catch (const Failure& failure) {
    if (doubts != nullptr)
      doubts->push_back("This answer rests on the tables alone, without headroom and margins: " +
                        failure.message);
    return std::nullopt;
  }
}

void remove_conclusion(const results::ResultsFolder& folder) {
  const std::string path = folder.path() + "/" + results::kConclusionFile;
  std::error_code error;
  if (results::origin_of(path) == results::Origin::own) std::filesystem::remove(path, error);
}

}  // namespace flatline::folders
