#pragma once
// Replaces the placeholders "{name}" in the texts of a product's file.

#include <algorithm>
#include <functional>
#include <string>

namespace flatline::systems {

/// A piece of a snippet's text, and whether the user needs to paste it.
struct Piece {
  std::string text;
  bool is_setting = false;
  bool is_wanted = false;
};

/// Replaces each placeholder of `part`. The result is wanted if it names no setting, or if it names
/// a wanted one.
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
    // Take the innermost "{". An outer one is literal text.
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
