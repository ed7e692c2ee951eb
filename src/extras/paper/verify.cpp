// `flatline verify`: compares a stored results folder with a new run of the same inputs.
#include "paper/verify.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "loading/input_file.hpp"
#include "product_study/product_folder.hpp"
#include "recordings/many_traces.hpp"
#include "recordings/replay.hpp"
#include "results/folder_notes.hpp"
#include "results/program_records.hpp"
#include "results/version.hpp"

namespace flatline::study {
namespace {

namespace fs = std::filesystem;

class ScratchFolder {
 public:
  ScratchFolder() : path_((fs::temp_directory_path() / "flatline-verify-XXXXXX").string()) {
    if (mkdtemp(path_.data()) == nullptr)
      fail(kInputOutput, path_ + ": cannot make a folder; expected a TMPDIR that can be written");
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  ~ScratchFolder() {
    std::error_code error;
    fs::remove_all(path_, error);
  }
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

std::string digest_if_there(const std::string& path) {
  return is_plain_file(path) ? loading::file_sha256(path) : "";
}

// The number of the first line in which two files differ.
std::int64_t first_difference(const std::string& one, const std::string& other) {
  std::ifstream a(one), b(other);
  std::int64_t line = 1;
  for (std::string x, y; std::getline(a, x) && std::getline(b, y) && x == y;) ++line;
  return line;
}

class Verifier {
 public:
  explicit Verifier(const VerifyRequest& request)
      : request_(request),
        manifest_(value_or_fail(results::read_manifest(request.folder), kInputOutput)) {
    answer_.rows.columns = {"file", "kind", "same", "finding"};
  }

  Verified run() {
    check_plugins();
    check_stored();
    const bool is_of_this_edition = manifest_.edition == results::kEdition;
    if (is_of_this_edition) check_inputs();
    if (!faults_.empty()) return finish(Repeated::different, "Changed since it was made:");
    if (!manifest_.complete)
      return finish(Repeated::cannot_tell, "Cannot tell: these results are not complete.");
    if (!is_of_this_edition)
      return finish(
          Repeated::cannot_tell,
          "Cannot tell: its tables are unchanged, but this flatline counts otherwise than "
          "the one that made them. Verify it with that one.");
    check_repeated();
    if (!faults_.empty()) return finish(Repeated::different, "It comes out otherwise:");
    return finish(Repeated::same,
                  "Verified: made again, " + joined(compared_, " and ") + " have the same bytes.");
  }

 private:
  [[nodiscard]] std::string stored(const std::string& name) const {
    return (fs::path(request_.folder) / name).string();
  }

  void note(const std::string& file, const char* kind, const std::string& fault) {
    answer_.rows.rows.push_back(
        {file, std::string(kind), std::string(fault.empty() ? "yes" : "no"), fault});
    if (!fault.empty()) faults_.push_back("  " + file + " " + fault + ".");
  }

  void note_digest(const std::string& file, const char* kind, const std::string& found,
                   const std::string& expected) {
    note(file, kind,
         found == expected ? ""
         : found.empty()   ? "is missing"
                           : "was changed: its SHA-256 is " + found + ", and was " + expected);
  }

  // A plug-in is code, so only the user may name its file.
  [[noreturn]] void refuse_without(const std::string& plugin, const std::string& sha256) const {
    fail(kUsage, request_.folder + " was made with the plug-in " + plugin + " (SHA-256 " + sha256 +
                     "); expected its file with --plugin, if you trust it");
  }

  void check_plugins() {
    for (const auto& [name, sha256] : manifest_.plugins) {
      const auto loaded = request_.plugins.find(name);
      if (loaded == request_.plugins.end()) refuse_without(name, sha256);
      if (loaded->second != sha256)
        answer_.page.notes.push_back("The plug-in " + name +
                                     " is another file than the one that made the results.");
    }
  }

  void check_stored() {
    for (const auto& [name, sha256] : {std::pair("scenario.json", manifest_.scenario_sha256),
                                       std::pair("cells.csv", manifest_.digest),
                                       std::pair("detection.csv", manifest_.detection_sha256),
                                       std::pair("mistakes.csv", manifest_.mistakes_sha256)}) {
      if (!sha256.empty()) note_digest(name, "stored", digest_if_there(stored(name)), sha256);
    }
  }

  void check_inputs() {
    if (manifest_.engine != results::kReplay) {
      for (const auto& [name, sha256] : manifest_.inputs)
        note_digest(name, "input", digest_if_there(stored(name)), sha256);
    } else if (faults_.empty()) {
      for (const StoredFile& file : files_of_replay(stored("scenario.json"))) {
        const std::string path = where_is(file, stored("scenario.json"));
        note_digest(path, "input", digest_if_there(path), file.sha256);
      }
    }
  }

  void check_repeated() {
    const ScratchFolder scratch;
    const std::string again = scratch.path() + "/again";
    request_.repeat(again, was_swept(manifest_), manifest_.has_detection());
    const std::string other =
        with_other_answers(results::programs_in(request_.folder), results::programs_in(again));
    if (!other.empty())
      note(results::kProgramsFile, "repeated", "has other answers of the program " + other);
    for (const std::string name : {"cells.csv", "detection.csv", "mistakes.csv", "timeline.csv",
                                   kLastHeartbeatFile, kTracesFile, kWinsFile}) {
      const std::string made = (fs::path(again) / name).string();
      const std::string sha256 = digest_if_there(made), before = digest_if_there(stored(name));
      // A folder that names no commit was made before flatline wrote the table of last heartbeats.
      if (sha256.empty() ||
          (before.empty() && manifest_.commit.empty() && name == kLastHeartbeatFile))
        continue;
      compared_.push_back(name);
      note(name, "repeated",
           sha256 == before ? ""
           : before.empty() ? "is missing"
                            : "differs from line " +
                                  std::to_string(first_difference(stored(name), made)) + " on");
    }
  }

  Verified finish(Repeated outcome, const std::string& sentence) {
    std::vector<std::string>& lines = answer_.page.summary;
    lines.push_back(sentence);
    lines.insert(lines.end(), faults_.begin(), faults_.end());
    const std::string commit_then = manifest_.commit.empty() ? "unknown" : manifest_.commit;
    lines.push_back("Made by flatline " + manifest_.version + ", commit " + commit_then + ", " +
                    manifest_.compiler + ", with: " + manifest_.command);
    lines.push_back("Checked by flatline " FLATLINE_VERSION ", commit " + results::commit() +
                    ", " FLATLINE_COMPILER ".");
    const nlohmann::ordered_json json{
        {"verdict", outcome == Repeated::same        ? "same"
                    : outcome == Repeated::different ? "different"
                                                     : "cannot_tell"},
        {"digest", manifest_.digest},
        {"commit", commit_then},
        {"files", nlohmann::ordered_json::parse(results::to_json(answer_.rows))},
        {"notes", answer_.page.notes}};
    answer_.json = json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    return {outcome, std::move(answer_)};
  }

  const VerifyRequest& request_;
  results::Manifest manifest_;
  report::Answer answer_;
  std::vector<std::string> faults_, compared_;
};

}  // namespace

Verified verify(const VerifyRequest& request) {
  return Verifier(request).run();
}

}  // namespace flatline::study
