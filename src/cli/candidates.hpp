#pragma once
// What could stand next on a command line that somebody is typing.

#include <string>
#include <vector>

#include "cli/core/command.hpp"

namespace flatline::cli {

struct Candidate {
  std::string word;
  std::string meaning;  ///< May be empty.
};

struct Candidates {
  /// What the shell adds: "files", "folders", or "words" for nothing.
  std::string also = "words";
  std::vector<Candidate> words;
};

/// `typed`: the words after "flatline"; the last is the one that is being typed, and may be empty.
Candidates candidates_for(const Arguments& typed);

}  // namespace flatline::cli
