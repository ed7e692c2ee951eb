// Writes output files, but never replaces or deletes a file that the user made or changed.
#include "results/own_files.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "file_list.hpp"
#include "files.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kRemedy = "another place; or move or delete it first";

bool is_protected(Origin origin) {
  return origin == Origin::changed || origin == Origin::foreign;
}

std::string cause_of(Origin origin) {
  return origin == Origin::changed ? "was changed after flatline wrote it"
                                   : "is not flatline's, as far as flatline can tell";
}

// What a write does with one file.
struct FileStep {
  const OwnFile* file = nullptr;
  std::string name;  // as the list has it
  std::string path;
  bool sets_aside = false;
  bool is_ours = true;  // False if a user's file has the same bytes. It stays the user's.
};

// Whether the file has these bytes, with their seal or without it.
bool holds_already(const std::string& path, const std::string& bytes) {
  std::error_code error;
  if (fs::file_size(path, error) > bytes.size()) return false;
  const Result<std::string> there = read_file(path);
  return there.ok() && (there.value() == bytes || there.value() == without_seal(bytes));
}

Result<std::vector<FileStep>> steps_for(const std::string& folder,
                                        const std::vector<OwnFile>& files, const FileList& list,
                                        std::vector<std::string>& remarks) {
  std::vector<FileStep> steps;
  Problems refusals;
  for (const OwnFile& file : files) {
    FileStep step{&file, fs::path(file.name).lexically_normal().string(), folder + "/" + file.name};
    Origin origin = origin_in(folder, step.name, list);
    if (origin == Origin::foreign && file.follows_earlier) origin = Origin::earlier;
    const bool is_free = origin == Origin::nothing || origin == Origin::own;
    if (is_free || holds_already(step.path, file.bytes)) {
      step.is_ours = origin != Origin::foreign;
    } else if (origin == Origin::earlier) {
      step.sets_aside = true;
    } else if (file.is_optional) {
      remarks.push_back("kept " + step.path + " as it is, because it " + cause_of(origin));
      continue;
    } else {
      refusals.push_back(refusal(step.path, origin));
    }
    steps.push_back(std::move(step));
  }
  if (!refusals.empty()) return refusals;
  return steps;
}

std::string remark_on_earlier(const std::vector<std::string>& new_paths) {
  const std::size_t others = new_paths.size() - 1;
  return "an earlier flatline left no digest, so its file was kept as " + new_paths.back() +
         (others == 0 ? "" : ", and " + std::to_string(others) + " more in the same way");
}

Result<std::monostate> set_aside_earlier(const std::vector<FileStep>& steps, Written& written) {
  std::vector<std::string> new_paths;
  for (const FileStep& step : steps) {
    if (!step.sets_aside) continue;
    Result<std::string> new_path = set_aside(step.path);
    if (!new_path) return new_path.problems();
    new_paths.push_back(std::move(new_path).value());
    written.set_aside.push_back(step.path);
  }
  if (!new_paths.empty()) written.remarks.push_back(remark_on_earlier(new_paths));
  return std::monostate{};
}

Result<std::monostate> write_steps(const std::vector<FileStep>& steps, Written& written) {
  for (const FileStep& step : steps) {
    std::error_code error;  // If this fails, the write below reports why.
    if (fs::path(step.name).has_parent_path()) fs::create_directories(folder_of(step.path), error);
    if (step.is_ours) {
      if (auto done = write_file(step.path, step.file->bytes); !done) return done;
    }
    written.paths.push_back(step.path);
  }
  return std::monostate{};
}

// Returns whether the file is gone. A symbolic link and its target belong to the user, and stay.
bool delete_if_own(const std::string& folder, const std::string& name, const FileList& list) {
  const fs::path path = fs::path(folder) / name;
  std::error_code error;
  if (!fs::exists(path, error)) return true;
  const bool is_linked = fs::canonical(path, error) != fs::canonical(folder, error) / name;
  if (is_linked || origin_in(folder, name, list) != Origin::own || !fs::remove(path, error))
    return false;
  if (fs::path(name).has_parent_path()) fs::remove(path.parent_path(), error);  // if it is empty
  return true;
}

}  // namespace

Problem refusal(const std::string& path, Origin origin) {
  FLATLINE_CHECK(is_protected(origin), "only a user's file is refused");
  return file_problem(path, "this file " + cause_of(origin) + ", so it is not replaced",
                      std::string(kRemedy));
}

OwnFiles::OwnFiles(std::string folder, std::string group)
    : folder_(std::move(folder)), group_(std::move(group)) {}

bool OwnFiles::exist() const {
  return !paths().empty();
}

std::vector<std::string> OwnFiles::paths() const {
  std::vector<std::string> out;
  for (const ListedFile& file : read_list(folder_)) {
    if (file.group == group_) out.push_back(folder_ + "/" + file.name);
  }
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

Result<Written> OwnFiles::replace(const std::vector<OwnFile>& files) const {
  return write(files, true);
}

Result<Written> OwnFiles::add(const std::vector<OwnFile>& files) const {
  return write(files, false);
}

Result<Written> OwnFiles::write(const std::vector<OwnFile>& files, bool deletes) const {
  const ListLock lock(folder_);
  const FileList before = read_list(folder_);
  Written written;
  const Result<std::vector<FileStep>> steps = steps_for(folder_, files, before, written.remarks);
  if (!steps) return steps.problems();
  FileList after;
  std::set<std::string> names;
  for (const FileStep& step : steps.value()) {
    names.insert(step.name);
    if (step.is_ours) after.insert({group_, step.name, sha256_hex(step.file->bytes)});
  }
  // The list is written first, with old and new digests, so it covers every file even if the write
  // is interrupted.
  FileList both = after;
  both.insert(before.begin(), before.end());
  if (auto done = set_aside_earlier(steps.value(), written); !done) return done.problems();
  if (auto done = write_list(folder_, both); !done) return done.problems();
  if (auto done = write_steps(steps.value(), written); !done) return done.problems();
  for (const ListedFile& file : before) {
    if (names.contains(file.name)) continue;
    std::error_code error;
    // Edition 12 lists its estimate among the files of the page, but no page makes it again.
    const bool is_gone =
        deletes && file.group == group_ && file.name != "estimate.csv"
            ? delete_if_own(folder_, file.name, before)
            : file.group == group_ && !fs::exists(folder_ + "/" + file.name, error);
    if (!is_gone) after.insert(file);
  }
  if (auto done = write_list(folder_, after); !done) return done.problems();
  return written;
}

Result<std::monostate> check_replaceable(const std::string& path) {
  const Origin origin = origin_of(path);
  if (is_protected(origin)) return refusal(path, origin);
  return std::monostate{};
}

Result<Written> write_own_file(const std::string& path, std::string bytes) {
  std::error_code error;
  const bool is_stream = descriptor_named(path) || fs::is_other(path, error);
  if (!is_stream && !has_seal(bytes)) {
    return OwnFiles(folder_of(path), "single")
        .add({{fs::path(path).filename().string(), std::move(bytes)}});
  }
  const Origin origin = origin_of(path);
  if (is_protected(origin)) return refusal(path, origin);
  const OwnFile file{path, std::move(bytes)};
  const bool sets_aside = origin == Origin::earlier && !holds_already(path, file.bytes);
  const std::vector<FileStep> steps{{&file, "", path, sets_aside}};
  Written written;
  if (auto done = set_aside_earlier(steps, written); !done) return done.problems();
  if (auto done = write_steps(steps, written); !done) return done.problems();
  return written;
}

}  // namespace flatline::results
