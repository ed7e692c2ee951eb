// Protects a user's changes in a results folder, by the digests in its manifest or progress note.
#include "run_files.hpp"

#include <filesystem>
#include <set>

#include "begun_digests.hpp"
#include "files.hpp"
#include "results/own_files.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

// The digest of a file; empty if the file is missing or empty.
std::string digest_in(const std::string& folder, std::string_view name) {
  const std::string path = folder + "/" + std::string(name);
  std::error_code error;
  return std::filesystem::is_empty(path, error) ? "" : sha256_of_file(path);
}

std::set<std::string> known_digests(const std::string& folder) {
  std::set<std::string> known = digests_noted(folder);
  if (const Result<Manifest> manifest = read_manifest(folder)) {
    const Manifest& m = manifest.value();
    known.insert({m.scenario_sha256, m.digest, m.detection_sha256, m.mistakes_sha256});
    for (const auto& input : m.inputs) known.insert(input.second);
    known.erase("");
  }
  return known;
}

}  // namespace

Result<std::monostate> check_run_files(const std::string& folder) {
  const Result<Manifest> manifest = read_manifest(folder);
  if (!manifest && digests_noted(folder).empty()) return std::monostate{};
  std::vector<std::string_view> names{"scenario.json"};
  if (manifest) names.insert(names.end(), kTables.begin(), kTables.end());
  Problems refusals;
  for (const std::string_view name : names) {
    const std::string sha256 = digest_in(folder, name);
    // The digests are read after the file: another process notes a file before it writes it.
    if (sha256.empty() || known_digests(folder).contains(sha256)) continue;
    const bool was_left_out = name == kTables[1] && !manifest.value().has_detection();
    refusals.push_back(refusal(folder + "/" + std::string(name),
                               was_left_out ? Origin::foreign : Origin::changed));
  }
  if (!refusals.empty()) return refusals;
  return std::monostate{};
}

bool has_changed_scenario(const std::string& folder) {
  const std::string sha256 = digest_in(folder, "scenario.json");
  const std::set<std::string> known = known_digests(folder);
  return !sha256.empty() && !known.empty() && !known.contains(sha256);
}

bool is_own_run_file(const std::string& folder, std::string_view name) {
  return known_digests(folder).contains(digest_in(folder, name));
}

Result<std::monostate> make_room(const std::string& folder, std::string_view name,
                                 const std::string& sha256) {
  const std::string there = digest_in(folder, name);
  if (!there.empty() && there != sha256 && !known_digests(folder).contains(there)) {
    if (auto moved = set_aside(folder + "/" + std::string(name)); !moved) return moved.problems();
  }
  return note_digest(folder, sha256);
}

Result<std::monostate> write_run_file(const std::string& folder, std::string_view name,
                                      std::string_view bytes) {
  if (auto made = make_room(folder, name, sha256_hex(bytes)); !made) return made;
  return keep_text(folder + "/" + std::string(name), bytes);
}

Result<std::monostate> copy_run_file(const std::string& folder, const std::string& name,
                                     const std::string& from) {
  Result<FileWriter> file = FileWriter::create(folder + "/" + name);
  if (!file) return file.problems();
  Sha256 digest;
  Result<std::monostate> done = std::monostate{};
  const auto read = read_pieces(from, [&](std::string_view piece) {
    digest.update(piece);
    if (done) done = file.value().add(piece);
  });
  if (!read) return read.problems();
  if (done) done = make_room(folder, name, digest.hex());
  return done ? file.value().commit() : done;
}

}  // namespace flatline::results
