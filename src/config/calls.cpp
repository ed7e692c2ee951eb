#include "config/calls.hpp"

namespace flatline::config {

Calls calls_in(std::string_view code, std::string_view function) {
  Calls out;
  int line = 1, depth = 0;
  char until = 0;  // ends the string or the comment; no string goes on in the next line
  for (std::size_t at = 0; at < code.size(); ++at) {
    const char c = code[at];
    if (c == '\n') {
      until = 0;
      ++line;
      if (depth > 0) out.lines.insert(line);
    } else if (until != 0) {
      if (c == until && code[at - 1] != '\\') until = 0;
    } else if (c == '#' || (depth > 0 && (c == '"' || c == '\''))) {
      until = c == '#' ? '\n' : c;
    } else if (c == '(' && (depth > 0 || code.substr(0, at).ends_with(function))) {
      ++depth;
      out.lines.insert(line);
    } else if (c == ')' && depth > 0) {
      --depth;
    } else if (depth == 1 && code.substr(at).starts_with("**")) {
      out.unpack = true;
    }
  }
  return out;
}

}  // namespace flatline::config
