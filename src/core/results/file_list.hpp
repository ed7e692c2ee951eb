#pragma once
// The list of the files that flatline wrote into a folder, with their digests.

#include <set>
#include <string>
#include <variant>

#include "flatline/base/result.hpp"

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
  ListLock(ListLock&&) = delete;
  ListLock& operator=(ListLock&&) = delete;
  ~ListLock();

 private:
  int fd_;
};

}  // namespace flatline::results
