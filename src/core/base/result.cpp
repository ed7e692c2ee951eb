#include "flatline/base/result.hpp"

#include "flatline/base/printable.hpp"

namespace flatline {

std::string Problem::text() const {
  std::string out;
  if (!file.empty()) {
    out += printable(file);
    if (line > 0) out += ":" + std::to_string(line);
    out += ": ";
  } else if (line > 0) {
    out += "line " + std::to_string(line) + ": ";
  }
  if (!pointer.empty()) out += printable(pointer) + ": ";
  out += message;
  if (!expected.empty()) out += "; expected " + expected;
  if (!suggestion.empty()) out += "; did you mean \"" + suggestion + "\"?";
  return out;
}

Problem file_problem(const std::string& file, std::string message, std::string expected) {
  Problem problem;
  problem.file = file;
  problem.message = std::move(message);
  problem.expected = std::move(expected);
  return problem;
}

std::string text_of(const Problems& problems) {
  std::string out;
  for (const Problem& problem : problems) out += problem.text() + "\n";
  return out;
}

}  // namespace flatline
