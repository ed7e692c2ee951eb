// A folder of results: whose it is, its parts, and how it is finished.

#include "results/store.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "caches.hpp"
#include "files.hpp"
#include "flatline/base/check.hpp"
#include "parts.hpp"
#include "results/own_files.hpp"
#include "results/sha256.hpp"
#include "run_files.hpp"

namespace flatline::results {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kTimeline = "timeline.csv";
constexpr std::string_view kScenario = "scenario.json";
constexpr std::array<std::string_view, 5> kResultNames{kTables[0], kTables[1], kTables[2],
                                                       kTimeline, kScenario};

Problem refused(const std::string& path, std::string message) {
  Problem p;
  p.file = path;
  p.message = std::move(message);
  p.expected = "a new folder, or one of the same plan";
  return p;
}

constexpr const char* kPlan = "plan_sha256";
constexpr const char* kShards = "shards";

// `shards`: among how many the plan is shared out; 0 if one process does it all.
std::string plan_text(const std::string& plan_sha256, std::size_t shards) {
  return "{\"" + std::string(kPlan) + "\": \"" + plan_sha256 + "\"" +
         (shards > 0 ? ", \"" + std::string(kShards) + "\": " + std::to_string(shards) : "") +
         "}\n";
}

// What plan.json or manifest.json say under this name, if it is of this type.
template <typename Value>
std::optional<Value> said(const std::string& text, const char* name) {
  const auto document = nlohmann::json::parse(text, nullptr, false);
  if (!document.is_object()) return std::nullopt;
  const auto at = document.find(name);
  if (at == document.end()) return std::nullopt;
  if constexpr (std::is_same_v<Value, std::string>) {
    return at->is_string() ? std::optional(at->get<std::string>()) : std::nullopt;
  } else {
    return at->is_number_unsigned() ? std::optional(at->get<Value>()) : std::nullopt;
  }
}

enum class Holds { nothing, same_plan };

// What stands at `path`, or why it must not be touched.
Result<Holds> inspect(const std::string& path, const std::string& plan_sha256) {
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  // A path below a file is not found either, but can never be created.
  const bool below_a_file = error == std::errc::not_a_directory;
  if (status.type() == fs::file_type::not_found && !below_a_file) return Holds::nothing;
  if (error) return system_problem(path, "cannot look at the results folder", error.value());
  if (status.type() != fs::file_type::directory) return refused(path, "this is not a folder");
  bool empty = true;
  fs::directory_iterator entries(path, error);
  for (; !error && entries != fs::directory_iterator(); entries.increment(error)) {
    // A run that was killed in its very first moment leaves working files and nothing else.
    // A file manager leaves its own in any folder that it has shown.
    const std::string name = entries->path().filename().string();
    const bool is_litter = name == ".DS_Store" || name == "Thumbs.db" || name == "desktop.ini";
    if (!name.starts_with(kWorking) && !is_litter) empty = false;
  }
  if (error) return system_problem(path, "cannot look at the results folder", error.value());
  if (empty) return Holds::nothing;
  bool named = false;
  // Another process may replace either by the other meanwhile, so the first is looked at twice.
  for (const char* name : {"plan.json", "manifest.json", "plan.json"}) {
    const std::string file = path + "/" + name;
    if (!fs::exists(file, error)) continue;
    const Result<std::string> text = read_file(file);
    if (!text && !fs::exists(file, error)) continue;
    if (!text) return text.problems();
    const std::string plan = said<std::string>(text.value(), kPlan).value_or("");
    if (plan.empty()) return refused(path, std::string(name) + " in this folder names no plan");
    if (plan != plan_sha256) return refused(path, "this folder holds the results of another plan");
    named = true;
  }
  if (!named) return refused(path, "this folder is not empty and holds no results");
  return Holds::same_plan;
}

Problem file_system_problem(const fs::path& path, const std::string& what,
                            const std::error_code& error) {
  return system_problem(path.string(), what, error.value());
}

// Creates a folder and those above it, and makes each new name last.
Result<std::monostate> create_folder(const fs::path& path) {
  std::error_code error;
  if (fs::is_directory(path, error)) return std::monostate{};
  const fs::path parent = path.parent_path();
  if (!parent.empty() && parent != path) {
    if (Result<std::monostate> above = create_folder(parent); !above) return above;
  }
  // An empty name is what stands after a trailing slash.
  if (path.filename().empty()) return std::monostate{};
  fs::create_directory(path, error);
  if (error) return file_system_problem(path, "cannot create the folder", error);
  if (const int sync = sync_folder(parent.empty() ? "." : parent.string()); sync != 0) {
    return system_problem(path.string(), "cannot create the folder", sync);
  }
  return std::monostate{};
}

// What the manifest says of each table, in their order.
constexpr std::array<std::string Manifest::*, kTables.size()> kDigests{
    &Manifest::digest, &Manifest::detection_sha256, &Manifest::mistakes_sha256};

std::vector<std::size_t> tables_of(bool with_detection) {
  return with_detection ? std::vector<std::size_t>{0, 1, 2} : std::vector<std::size_t>{0, 2};
}

// Writes the tables side by side, and their digests into the manifest.
Result<std::monostate> write_tables(const std::string& path, const FinishedFiles& files,
                                    Manifest& manifest) {
  const std::vector<std::size_t> tables = tables_of(files.with_detection);
  std::vector<FileWriter> writers;
  for (const std::size_t table : tables) {
    Result<FileWriter> writer = FileWriter::create(path + "/" + std::string(kTables[table]));
    if (!writer) return writer.problems();
    writers.push_back(std::move(writer).value());
  }
  std::array<Sha256, kTables.size()> digests;
  while (true) {
    Result<std::optional<TablePiece>> next = files.tables();
    if (!next) return next.problems();
    const std::optional<TablePiece>& piece = next.value();
    if (!piece) break;
    for (std::size_t i = 0; i < writers.size(); ++i) {
      digests[i].update((*piece)[tables[i]]);
      if (auto added = writers[i].add((*piece)[tables[i]]); !added) return added.problems();
    }
  }
  for (std::size_t i = 0; i < writers.size(); ++i) {
    if (auto made = make_room(path, kTables[tables[i]], digests[i].hex()); !made) return made;
    if (auto done = writers[i].commit(); !done) return done;
    manifest.*kDigests[tables[i]] = digests[i].hex();
  }
  if (files.with_detection) return std::monostate{};
  // One that an earlier preview has left would not fit these rows.
  std::error_code error;
  if (is_own_run_file(path, kTables[1])) fs::remove(path + "/" + std::string(kTables[1]), error);
  manifest.detection_sha256.clear();
  return std::monostate{};
}

// Removes what a finished folder does not have; plan.json last, so that it tells of what is left.
// REQUIRES: the folder is ours.
Result<std::monostate> remove_work(const std::string& path) {
  std::error_code error;
  std::vector<fs::path> left;
  for (const auto& entry : fs::directory_iterator(path, error)) {
    const std::string name = entry.path().filename().string();
    if ((name.starts_with(kWorking) && name != kListOfFiles) || shard_of(name))
      left.push_back(entry.path());
  }
  left.emplace_back(path + "/plan.json");
  for (const fs::path& file : left) {
    fs::remove(file, error);
    if (error) return file_system_problem(file, "cannot remove", error);
  }
  if (const int sync = sync_folder(path); sync != 0)
    return system_problem(path, "cannot sync", sync);
  return std::monostate{};
}

}  // namespace

std::string plan_begun_in(const std::string& folder) {
  const auto text = read_file(folder + "/plan.json");
  return text ? said<std::string>(text.value(), kPlan).value_or("") : "";
}

std::size_t shards_of(const std::string& folder) {
  constexpr std::size_t kMost = 1'000'000;
  const auto text = read_file(folder + "/plan.json");
  return text ? std::min(kMost, said<std::size_t>(text.value(), kShards).value_or(0)) : 0;
}

struct ResultsFolder::Work {
  std::unique_ptr<Parts> parts;  // there as long as the folder is ours
  std::optional<Shard> shard;
};

ResultsFolder::ResultsFolder(std::string path, std::string plan_sha256)
    : path_(std::move(path)),
      plan_sha256_(std::move(plan_sha256)),
      work_(std::make_shared<Work>()) {}

Result<ResultsFolder> ResultsFolder::open(const std::string& path, const std::string& plan_sha256) {
  FLATLINE_CHECK(!path.empty(), "a results folder has a path");
  FLATLINE_CHECK(is_sha256(plan_sha256), "a plan is named by its SHA-256");
  const Result<Holds> holds = inspect(path, plan_sha256);
  if (!holds) return holds.problems();
  return ResultsFolder(path, plan_sha256);
}

bool ResultsFolder::complete() const {
  const Result<Manifest> manifest = read_manifest(path_);
  if (!manifest || !manifest.value().complete || manifest.value().plan_sha256 != plan_sha256_)
    return false;
  std::error_code error;
  const bool has_detection = manifest.value().has_detection();
  for (const std::string_view name : kResultNames) {
    if (name == kTables[1] && !has_detection) continue;
    if (!fs::is_regular_file(path_ + "/" + std::string(name), error)) return false;
  }
  for (const std::size_t i : tables_of(has_detection)) {
    if (sha256_of_file(path_ + "/" + std::string(kTables[i])) != manifest.value().*kDigests[i])
      return false;
  }
  return true;
}

Result<std::monostate> ResultsFolder::reopen(const std::string& for_plan) const {
  if (auto checked = check_run_files(path_); !checked) return checked;
  if (auto noted = note_plan(0); !noted) return noted;
  std::error_code error;
  fs::remove(path_ + "/manifest.json", error);
  if (error) return file_system_problem(path_ + "/manifest.json", "cannot remove", error);
  return write_file(path_ + "/plan.json", plan_text(for_plan, 0));
}

Result<std::monostate> ResultsFolder::lock() const {
  constexpr int kMostTries = 100;
  constexpr unsigned kPauseUs = 10'000;
  const std::string file = path_ + "/" + std::string(kParts);
  for (int tries = 1;; ++tries) {
    const Result<Holds> holds = inspect(path_, plan_sha256_);
    if (!holds) return holds.problems();
    if (Result<std::monostate> made = create_folder(path_); !made) return made;
    auto parts = Parts::alone(path_, plan_sha256_);
    if (!parts) return parts.problems();
    if (parts.value()) {
      work_->parts = std::move(parts).value();
      return std::monostate{};
    }
    // Whoever works there may not have said yet on which plan.
    if (holds.value() == Holds::same_plan || tries == kMostTries) break;
    ::usleep(kPauseUs);
  }
  const std::string owner = PartLog::owner(file);
  Problem problem;
  problem.file = path_;
  problem.message = (owner.empty() ? "another process" : owner) + " is at work in this folder";
  problem.expected = "another folder, or to wait until it is done";
  return problem;
}

Result<ResultsFolder::Taken> ResultsFolder::take() const {
  if (work_->parts) return Taken::ours;
  if (auto checked = check_run_files(path_); !checked && !complete()) return checked.problems();
  if (Result<std::monostate> locked = lock(); !locked) return locked.problems();
  // Looked at again: another run may have come and gone before the lock was ours.
  const Result<Holds> holds = inspect(path_, plan_sha256_);
  if (!holds) {
    std::error_code error;
    if (!fs::exists(path_ + "/plan.json", error))
      fs::remove(path_ + "/" + std::string(kParts), error);
    work_->parts.reset();
    return holds.problems();
  }
  if (complete()) {
    const Result<std::monostate> removed = remove_work(path_);
    work_->parts.reset();
    if (!removed) return removed.problems();
    return Taken::complete;
  }
  if (const auto noted = note_plan(0); !noted) {
    work_->parts.reset();
    return noted.problems();
  }
  return Taken::ours;
}

// Says in the folder whose it is. Others may be about to do the same for another plan: the first
// one has it.
Result<std::monostate> ResultsFolder::note_plan(std::size_t shards) const {
  const std::string file = path_ + "/plan.json", text = plan_text(plan_sha256_, shards);
  std::error_code error;
  if (!fs::exists(file, error)) {
    Result<FileWriter> writer = FileWriter::create(file);
    if (!writer) return writer.problems();
    if (auto added = writer.value().add(text); !added) return added;
    if (auto done = writer.value().commit(FileWriter::Existing::kept); !done) return done;
  }
  if (const Result<Holds> holds = inspect(path_, plan_sha256_); !holds) return holds.problems();
  if (shards > 0 && shards_of(path_) == 0) return write_file(file, text);
  return std::monostate{};
}

Result<ResultsFolder::Taken> ResultsFolder::join(const Shard& shard) const {
  const Result<Holds> holds = inspect(path_, plan_sha256_);
  if (!holds) return holds.problems();
  if (complete()) return Taken::complete;
  if (auto checked = check_run_files(path_); !checked) return checked.problems();
  if (Result<std::monostate> made = create_folder(path_); !made) return made.problems();
  if (const auto noted = note_plan(shard.of); !noted) return noted.problems();
  // Looked at again: all may have been finished since.
  if (complete()) {
    std::error_code error;
    fs::remove(path_ + "/plan.json", error);
    return Taken::complete;
  }
  if (const std::size_t others = shards_of(path_); others != shard.of) {
    Problem problem;
    problem.file = path_;
    problem.message = "this folder is shared out among " + std::to_string(others) + " shards";
    problem.expected = "--shard I/" + std::to_string(others) + ", or another folder";
    return problem;
  }
  auto parts = Parts::of_shard(path_, plan_sha256_, shard);
  if (!parts) return parts.problems();
  work_->parts = std::move(parts).value();
  work_->shard = shard;
  return work_->parts->is_delivered() ? Taken::delivered : Taken::ours;
}

std::optional<Shard> ResultsFolder::shard() const {
  return work_->shard;
}

Result<std::monostate> ResultsFolder::write_part(std::uint64_t number, std::string_view bytes,
                                                 Kept kept) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  return work_->parts->add(kept, number, bytes);
}

bool ResultsFolder::has_part(std::uint64_t number) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  return work_->parts->has(number);
}

Result<std::string> ResultsFolder::read_part(std::uint64_t number) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  return work_->parts->read(number);
}

std::vector<std::string> ResultsFolder::read_unfinished(std::uint64_t number) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  return work_->parts->begun(number);
}

Result<std::monostate> ResultsFolder::deliver(const std::vector<std::uint64_t>& numbers) const {
  FLATLINE_CHECK(work_->parts != nullptr && work_->shard, "a shard has joined");
  const Result<Holds> holds = inspect(path_, plan_sha256_);
  if (!holds) return holds.problems();
  if (holds.value() == Holds::nothing)
    return refused(path_, "this folder was deleted while a shard was at work in it");
  Result<std::monostate> done = std::monostate{};
  if (!complete()) done = work_->parts->deliver(numbers);
  // A twin of this shard may have been quicker, and all may have been put together since.
  if (!complete()) return done;
  work_->parts->remove_working();
  std::error_code error;
  fs::remove(path_ + "/" + file_of(*work_->shard), error);
  return std::monostate{};
}

Result<std::monostate> ResultsFolder::keep_scenario(const std::string& text) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  return write_run_file(path_, kScenario, text);
}

Result<std::monostate> ResultsFolder::keep_table(const std::string& name,
                                                 const std::string& csv) const {
  return write_run_file(path_, name, csv);
}

Result<std::monostate> ResultsFolder::keep_file(const std::string& name,
                                                const std::string& from) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  const fs::path to = fs::path(path_) / name;
  if (Result<std::monostate> made = create_folder(to.parent_path()); !made) return made;
  return copy_run_file(path_, name, from);
}

bool ResultsFolder::is_result(const std::string& name) {
  return std::find(kResultNames.begin(), kResultNames.end(), name) != kResultNames.end() ||
         name == "manifest.json" || name == "plan.json" || name == "report.html" ||
         name == "figure.csv" || name == "programs.json" || name.ends_with(".svg") ||
         name.starts_with(kWorking) || shard_of(name);
}

Result<std::monostate> ResultsFolder::hand_over(const std::string& inside,
                                                const std::string& to) const {
  FLATLINE_CHECK(work_->parts != nullptr && !work_->shard, "the folder was taken");
  const fs::path from = path_, older = from / inside;
  if (Result<std::monostate> made = create_folder(older); !made) return made;
  const std::string plan = "plan.json";
  const Result<std::string> text = read_file((from / plan).string());
  if (!text) return text.problems();
  if (auto done = write_file((older / plan).string(), text.value()); !done) return done;
  // The scenario stays for who begins with it.
  const std::set<std::string_view> kept{plan, kScenario, kParts};
  std::vector<std::string> names;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(from, error)) {
    std::string name = entry.path().filename().string();
    if (is_result(name) && !kept.contains(name) && !name.starts_with(kTemporary))
      names.push_back(std::move(name));
  }
  const auto move = [&](const std::string& name) {
    if (!error) fs::rename(from / name, older / name, error);
  };
  for (const std::string& name : names) move(name);
  if (error) return file_system_problem(older, "cannot move the earlier results", error);
  // From here on the folder is the new plan's. The file of parts keeps others out until it is gone.
  if (auto done = write_file((from / plan).string(), plan_text(to, 0)); !done) return done;
  move(std::string(kParts));
  work_->parts.reset();
  if (error) return file_system_problem(older, "cannot move the earlier results", error);
  return std::monostate{};
}

Result<std::monostate> ResultsFolder::renew_texts(const std::string& name,
                                                  const std::string& scenario) const {
  Result<Manifest> manifest = read_manifest(path_);
  if (!manifest) return manifest.problems();
  const std::string sha256 = sha256_hex(scenario);
  const bool is_new = manifest.value().scenario_sha256 != sha256;
  std::error_code error;
  if (!is_new && !fs::exists(path_ + "/plan.json", error)) return std::monostate{};
  if (Result<std::monostate> locked = lock(); !locked) return locked;
  Result<std::monostate> done = std::monostate{};
  // A scenario.json that the user has edited stays.
  if (is_new && (is_own_run_file(path_, kScenario) ||
                 sha256_of_file(path_ + "/" + std::string(kScenario)) == sha256)) {
    manifest.value().name = name;
    manifest.value().scenario_sha256 = sha256;
    done = write_file(path_ + "/" + std::string(kScenario), scenario);
    if (done) done = write_file(path_ + "/manifest.json", to_json(manifest.value()));
  }
  const Result<std::monostate> removed = remove_work(path_);
  work_->parts.reset();
  return done ? removed : done;
}

// The manifest last: where it is, the rest is there.
Result<Manifest> ResultsFolder::write_results(const FinishedFiles& files, Manifest manifest) const {
  if (!work_->parts->is_in_place()) {
    // Where the file system knows no locks, another process may have finished the same.
    if (complete()) return read_manifest(path_);
    return refused(path_, "this folder was deleted while a run was at work in it");
  }
  if (const auto written = write_tables(path_, files, manifest); !written)
    return written.problems();
  manifest.scenario_sha256 = sha256_hex(files.scenario);
  manifest.plan_sha256 = plan_sha256_;
  Result<std::monostate> done = write_run_file(path_, kTimeline, files.timeline);
  if (done) done = write_run_file(path_, kScenario, files.scenario);
  if (done) done = write_file(path_ + "/manifest.json", to_json(manifest));
  if (!done) return done.problems();
  return manifest;
}

Result<Manifest> ResultsFolder::finish(const FinishedFiles& files, Manifest manifest) const {
  const Result<Taken> taken = take();
  if (!taken) return taken.problems();
  if (taken.value() == Taken::complete) return read_manifest(path_);
  manifest.complete = true;
  Result<Manifest> written = write_results(files, std::move(manifest));
  if (!written) return written;
  const Result<std::monostate> removed = remove_work(path_);
  work_->parts.reset();
  if (!removed) return removed.problems();
  return written;
}

Result<Manifest> ResultsFolder::preview(const FinishedFiles& files, Manifest manifest) const {
  FLATLINE_CHECK(work_->parts != nullptr, "the folder was taken");
  manifest.complete = false;
  return write_results(files, std::move(manifest));
}

}  // namespace flatline::results
