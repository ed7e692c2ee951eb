#include "flatline/base/result.hpp"

#include <algorithm>

#include "base/printable.hpp"

namespace flatline {

namespace {

// A key with a slash, such as an axis that is a pointer itself, is shown in quotes, not escaped.
std::string as_written(const std::string& pointer) {
  std::string out;
  for (std::size_t first = 0, last = 0; first < pointer.size(); first = last) {
    last = std::min(pointer.find('/', first + 1), pointer.size());
    std::string key = pointer.substr(first, last - first);
    if (key.front() == '/' && key.find("~1") != std::string::npos) {
      for (std::size_t at = key.find("~1"); at != std::string::npos; at = key.find("~1"))
        key.replace(at, 2, "/");
      key.insert(1, "\"").append("\"");
    }
    out += key;
  }
  return out;
}

}  // namespace

std::string Problem::text() const {
  std::string out;
  if (!file.empty()) {
    out += printable(file);
    if (line > 0) out += ":" + std::to_string(line);
    out += ": ";
  } else if (line > 0) {
    out += "line " + std::to_string(line) + ": ";
  }
  if (!pointer.empty()) out += printable(as_written(pointer)) + ": ";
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
