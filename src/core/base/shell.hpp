#pragma once
// Quoting for commands that people paste into a shell.

#include <string>
#include <vector>

namespace flatline {

/// The argument, in single quotes if a shell needs them.
std::string for_shell(const std::string& argument);

/// Each word, with a space before it.
inline std::string shell_words(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += " " + for_shell(word);
  return out;
}

}  // namespace flatline
