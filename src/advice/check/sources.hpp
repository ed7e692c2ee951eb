#pragma once
// Reads the files and folders that `check` was given.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "check/check.hpp"
#include "config/text.hpp"

namespace flatline::study {

/// Files that may add up to one configuration: all that were named, or those of one folder.
struct FileGroup {
  std::vector<config::Text> texts;
  /// For each file, its path below the given folder. This identifies the file across versions.
  std::vector<std::string> places;
  bool are_named = false;
};

/// A file or a folder that may have settings, but could not be read.
struct UnreadFile {
  std::string path;
  std::string message;       ///< The error, which begins with the path.
  std::string content = {};  ///< Empty if that is not known.
  bool is_excused = false;   ///< It was the same before the change.
};

struct ReadFile {
  std::string name, place, content;
};

struct WalkedFiles {
  std::vector<UnreadFile> unread;
  std::vector<ReadFile> files;
  std::vector<std::string> excluded;
  std::vector<ConfigFile> scenarios;  ///< Those that were named. They are not among `files`.
  bool has_words = false;             ///< False if all files are blank.
};

/// What --exclude leaves out.
struct Exclusion {
  std::vector<std::string> globs;
  /// The new folders. Their paths stand in for those of the earlier ones, so both lose the same.
  std::vector<ConfigFile> roots;
};

/// A key "enabled: false" that keeps settings from being judged.
struct OffSwitch {
  std::string file, content;
  std::string path;  ///< As config::Text::find() takes it.
  int line = 1;
};

/// Marks the file of a switch as unread if any file may turn that switch on. Which of two files of
/// values wins is not known.
void doubt_switches(const std::vector<OffSwitch>& switches, WalkedFiles& walked);

/// The files that contain one of these texts, in any case.
std::vector<config::Text> texts_with(const WalkedFiles& walked,
                                     const std::vector<std::string>& parts);

bool is_folder(const ConfigFile& file);

/// Calls `take` with the named files, then with those of each folder, in the order of their paths.
/// Throws Failure if a named file is no configuration, or if a folder is too large.
WalkedFiles walk(const std::vector<ConfigFile>& files, const Exclusion& exclusion,
                 const std::function<void(FileGroup)>& take);

}  // namespace flatline::study
