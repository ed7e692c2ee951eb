// Reads, writes and locks the list of the files that flatline wrote into a folder.
#include "file_list.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <sstream>
#include <tuple>

#include "files.hpp"
#include "results/own_files.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

constexpr std::string_view kListHeading =
    "# flatline wrote these files. It replaces or deletes them only while they are unchanged.\n";
constexpr std::string_view kGroupMark = "## ";
constexpr std::size_t kListDigits = 64;

std::string list_in(const std::string& folder) {
  return folder + "/" + std::string(kListOfFiles);
}

// As sha256sum writes it: a line that has escapes begins with a backslash.
std::string list_line(const ListedFile& file) {
  std::string name;
  for (const char c : file.name) name += c == '\n' ? "\\n" : c == '\\' ? "\\\\" : std::string(1, c);
  return (name == file.name ? "" : "\\") + file.sha256 + "  " + name + "\n";
}

std::string unescaped_name(std::string_view text) {
  std::string name;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escape = text[i] == '\\' && i + 1 < text.size();
    if (is_escape) ++i;
    name += is_escape && text[i] == 'n' ? '\n' : text[i];
  }
  return name;
}

bool stays_inside(const std::filesystem::path& name) {
  return name.is_relative() && std::find(name.begin(), name.end(), "..") == name.end();
}

}  // namespace

bool ListedFile::operator<(const ListedFile& other) const {
  return std::tie(group, name, sha256) < std::tie(other.group, other.name, other.sha256);
}

FileList read_list(const std::string& folder) {
  const Result<std::string> text = read_file(list_in(folder));
  FileList list;
  std::istringstream lines(text ? text.value() : "");
  std::string group;
  for (std::string line; std::getline(lines, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (line.starts_with(kGroupMark)) group = line.substr(kGroupMark.size());
    if (line.starts_with('\\')) line = unescaped_name(std::string_view(line).substr(1));
    if (line.size() <= kListDigits + 2) continue;
    ListedFile file{group, line.substr(kListDigits + 2), line.substr(0, kListDigits)};
    if (is_sha256(file.sha256) && stays_inside(file.name)) list.insert(std::move(file));
  }
  return list;
}

Result<std::monostate> write_list(const std::string& folder, const FileList& list) {
  const std::string path = list_in(folder);
  if (list.empty()) {
    if (::unlink(path.c_str()) == 0 || errno == ENOENT) return std::monostate{};
    return system_problem(path, "cannot remove", errno);
  }
  std::string text(kListHeading);
  std::string group;
  for (const ListedFile& file : list) {
    if (file.group != group) text += std::string(kGroupMark) + file.group + "\n";
    group = file.group;
    text += list_line(file);
  }
  return keep_text(path, text);
}

ListLock::ListLock(const std::string& folder)
    : fd_(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  // The wait is limited, because a user may hold this lock for as long as flatline runs: flock
  // FOLDER flatline ...
  constexpr int kMostTries = 500;
  constexpr unsigned kPauseUs = 10'000;
  for (int tries = 0; fd_ >= 0 && tries < kMostTries; ++tries) {
    if (::flock(fd_, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return;
    ::usleep(kPauseUs);
  }
}

ListLock::~ListLock() {
  if (fd_ >= 0) ::close(fd_);
}

}  // namespace flatline::results
