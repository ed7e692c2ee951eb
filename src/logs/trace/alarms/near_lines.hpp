#pragma once
// Finds the lines that nearly fit a pattern for alarms, which was given or guessed.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::trace {

/// Whether no letter or digit touches the text from `begin` to `end` where it has one itself.
bool stands_alone(std::string_view line, std::size_t begin, std::size_t end);

class NearLines {
 public:
  /// Takes the `down` patterns of unknown programs among these.
  explicit NearLines(const std::vector<LogWords>& products);

  /// Whether the line has all words that matter in one of the patterns, in any order and case.
  [[nodiscard]] bool is_near(std::string_view line) const;
  /// How many words of one pattern the line has, at most.
  [[nodiscard]] std::size_t words_in(std::string_view line) const;

 private:
  struct Words {
    std::vector<std::string> all;  // in lower case
    bool are_guessed = false;
  };
  std::vector<Words> patterns_;
};

/// The error for files in which no line fits the user's patterns. It quotes the nearest line.
/// REQUIRES: there is a path, and `words` has a pattern.
Problem no_line_fits(const std::vector<std::string>& paths, const AlarmWords& words);

}  // namespace flatline::trace
