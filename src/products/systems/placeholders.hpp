#pragma once
// Texts of a product's file, with the values of the settings that their braces name.

#include <algorithm>
#include <functional>
#include <string>

namespace flatline::systems {

/// A piece of a snippet: what stands there, and whether a reader needs it.
struct Piece {
  std::string text;
  bool is_setting = false;
  bool is_wanted = false;
};

/// A part with what its braces name. One that names settings is wanted if any of them is.
inline Piece fill(const std::string& part,
                  const std::function<Piece(const std::string&)>& value_of) {
  Piece out;
  bool has_setting = false;
  bool has_wanted = false;
  std::size_t at = 0;
  while (at < part.size()) {
    std::size_t open = part.find('{', at);
    const std::size_t close = open == std::string::npos ? open : part.find('}', open);
    if (close == std::string::npos) break;
    // A name has no brace in it: the outer one belongs to the text.
    open = part.rfind('{', close);
    const Piece found = value_of(part.substr(open + 1, close - open - 1));
    out.text.append(part, at, open - at).append(found.text);
    has_setting = has_setting || found.is_setting;
    has_wanted = has_wanted || found.is_wanted;
    at = close + 1;
  }
  out.text += part.substr(std::min(at, part.size()));
  out.is_wanted = has_wanted || !has_setting;
  return out;
}

}  // namespace flatline::systems
