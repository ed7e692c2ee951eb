#pragma once
// What a results folder tells of a run that is not finished.

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "flatline/base/result.hpp"
#include "results/store.hpp"

namespace flatline::results {

struct Begun {
  std::uint64_t worlds = 0;
  std::string command;  ///< The command line, which also goes on with it; of a shard without it.
  std::string version;  ///< Of flatline.
  std::string engine;   ///< "event" or "stream"; the rows are the same.
  std::uint64_t edition = kEdition;  ///< Whose numbers the work gives.
  bool with_detection = true;        ///< Whether the command asks for detection.csv.
  std::string product = {};          ///< As in the manifest, like these three.
  std::string input = {};
  std::vector<std::string> set = {}, axes = {}, chosen = {};
};

/// Notes in a folder that is ours what was begun there; gone when the run is finished.
Result<std::monostate> note_begun(const std::string& folder, const Begun& begun);
/// Nothing if no run was begun in the folder, or if it was finished.
std::optional<Begun> read_begun(const std::string& folder);

/// Whether finished results are in the folder, unchanged.
bool is_finished(const std::string& folder);

/// How far a process or a shard has come.
enum class State : std::uint8_t { missing, stopped, at_work, damaged, done };
const char* name_of(State state);

struct Progress {
  State state = State::missing;
  std::uint64_t worlds_done = 0;  ///< Whole ones.
  std::string who;                ///< Works on it, or did so last: "process 123 on host".
};

struct Unfinished {
  Begun begun;
  Progress alone;                ///< Of who has, or had, the folder to himself.
  std::vector<Progress> shards;  ///< From the first; empty if the work is not shared out.

  [[nodiscard]] std::uint64_t worlds_done() const;
};
/// Nothing if no run was begun in the folder, or if it was finished.
std::optional<Unfinished> unfinished(const std::string& folder);

}  // namespace flatline::results
