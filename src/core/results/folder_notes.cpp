#include "results/folder_notes.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "results/begun.hpp"

namespace flatline::results {

std::string latest_results() {
  namespace fs = std::filesystem;
  std::pair<fs::file_time_type, std::string> latest{fs::file_time_type::min(), ""};
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(kResults, error)) {
    if (!fs::exists(entry.path() / "manifest.json", error)) continue;
    latest = std::max(latest, {entry.last_write_time(error), entry.path().string()});
  }
  return latest.second;
}

Noted noted_in(const std::string& folder) {
  Noted out;
  if (const auto manifest = read_manifest(folder); manifest.ok())
    out = {manifest.value().plan_sha256, manifest.value().command, manifest.value().edition};
  if (std::string begun = plan_begun_in(folder); !begun.empty()) out.plan_sha256 = std::move(begun);
  if (const auto begun = read_begun(folder)) {
    out.command = begun->command;
    out.edition = begun->edition;
  }
  return out;
}

bool was_swept(const Manifest& manifest) {
  return manifest.swept ? *manifest.swept : !manifest.command.starts_with("flatline run ");
}

std::string remark_on_edition(const std::string& folder) {
  const auto manifest = read_manifest(folder);
  if (!manifest.ok() || manifest.value().edition >= kEdition) return {};
  return folder + " holds the numbers of an earlier flatline (" + manifest.value().version +
         "); this one gives others. To get them, run the same command with a new --out";
}

std::string earlier_rows(const std::string& folder) {
  for (std::uint64_t edition = kEdition - 1; edition > 0; --edition) {
    const std::string inside = folder + "/" + folder_of_edition(edition);
    std::error_code error;
    if (std::filesystem::exists(inside + "/cells.csv", error)) return inside;
  }
  return {};
}

}  // namespace flatline::results
