#pragma once
// The one rule for writing files: flatline replaces or deletes only what it wrote and nobody
// changed.
//
// flatline knows its own file by a digest. A page or a file of rules carries the digest in a
// comment, the seal. Other files keep their bytes, and a list in their folder holds their digests.

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::results {

/// The name of the list. `sha256sum --check` reads it.
inline constexpr std::string_view kListOfFiles = ".flatline-files";

/// What lies at a path.
enum class Origin : std::uint8_t {
  nothing,  ///< No file, an empty file, a device or a pipe: writing there loses nothing.
  own,      ///< flatline wrote it, and it is unchanged.
  earlier,  ///< It looks like flatline's, but has no digest. It is set aside, never deleted.
  changed,  ///< flatline wrote it, and somebody changed it.
  foreign,
};

Origin origin_of(const std::string& path);

/// Whether somebody changed the scenario.json of a results folder.
bool has_changed_scenario(const std::string& folder);

/// The problem of a file that the rule protects. REQUIRES: `origin` is changed or foreign.
Problem refusal(const std::string& path, Origin origin);

enum class Comments : std::uint8_t { html, yaml };
/// `text` with its seal as the second line. REQUIRES: a comment may follow the first line.
std::string sealed(std::string_view text, Comments comments);

/// A file for a folder.
struct OwnFile {
  std::string name;  ///< Relative to the folder.
  std::string bytes;
  /// The other files are written even if a user's file has this name: the chart of a page.
  bool is_optional = false;
  /// The caller knows that an existing file of this name without a digest comes from an earlier
  /// flatline.
  bool follows_earlier = false;
};

/// What a write did.
struct Written {
  std::vector<std::string> paths;      ///< The files that now have the new bytes, in their order.
  std::vector<std::string> set_aside;  ///< The paths whose earlier file was renamed.
  std::vector<std::string> remarks;    ///< Sentences on the files that were kept or set aside.
};

/// The files that one kind of command keeps in a folder.
class OwnFiles {
 public:
  /// `group` is a word such as "report" or "figure". A folder may hold several groups.
  OwnFiles(std::string folder, std::string group);

  /// Whether the list of the folder has this group, even from a write that did not finish.
  [[nodiscard]] bool exist() const;
  /// The paths of the group in the list.
  [[nodiscard]] std::vector<std::string> paths() const;

  /// Writes the files in their order, and deletes the unchanged files of the group that are not
  /// among them. A refusal comes before the first write. After a full disk or a kill, the same call
  /// works again. REQUIRES: the folder exists.
  [[nodiscard]] Result<Written> replace(const std::vector<OwnFile>& files) const;
  /// The same, but the other files of the group stay.
  [[nodiscard]] Result<Written> add(const std::vector<OwnFile>& files) const;

 private:
  [[nodiscard]] Result<Written> write(const std::vector<OwnFile>& files, bool deletes) const;

  std::string folder_;
  std::string group_;
};

/// Fails with a refusal if the rule protects the file at `path`. Call it before long work starts.
Result<std::monostate> check_replaceable(const std::string& path);

/// Writes one file under the rule. Sealed bytes need no list.
Result<Written> write_own_file(const std::string& path, std::string bytes);

}  // namespace flatline::results
