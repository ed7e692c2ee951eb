#pragma once
// How flatline recognises its own files: by a list of digests in their folder, or by a seal.

#include <set>
#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"
#include "results/own_files.hpp"

namespace flatline::results {

struct ListedFile {
  std::string group;
  std::string name;
  std::string sha256;

  bool operator<(const ListedFile& other) const;
};

/// While a file is being replaced, the list has both its old digest and its new one.
using FileList = std::set<ListedFile>;

/// Leaves out damaged lines, and names that lead out of the folder. Empty if there is no list.
FileList read_list(const std::string& folder);
/// Writes the list, or deletes its file if the list is empty.
Result<std::monostate> write_list(const std::string& folder, const FileList& list);

/// Keeps other processes from changing the list of a folder, where the file system has locks.
class ListLock {
 public:
  explicit ListLock(const std::string& folder);
  ListLock(const ListLock&) = delete;
  ListLock& operator=(const ListLock&) = delete;
  ~ListLock();

 private:
  int fd_;
};

/// The origin of the file `name` in a folder that has this list.
Origin origin_in(const std::string& folder, const std::string& name, const FileList& list);

bool has_seal(std::string_view text);
/// `text` as it was before it was sealed.
std::string without_seal(std::string_view text);

}  // namespace flatline::results
