#include "config/uris.hpp"

namespace flatline::config {

std::string last_key(const Word& word) {
  const std::size_t mark = word.name.find_last_of(".?&");
  if (mark == std::string::npos) return word.name;
  return (word.name[mark] == '.' ? "" : "?") + word.name.substr(mark + 1);
}

std::vector<Parameter> parameters_named(const Text& text, const std::string& key) {
  const std::vector<Word>& words = text.words();
  std::vector<Parameter> out;
  std::optional<std::size_t> scheme;
  for (std::size_t at = 1; at + 1 < words.size(); ++at) {
    const Word &word = words[at], &before = words[at - 1];
    if (word.row != before.row) scheme.reset();
    if (word.text.starts_with("//") && before.behind == ':') scheme = at - 1;
    if (!word.is_prose && word.behind == '=' && last_key(word) == key) out.push_back({at, scheme});
  }
  return out;
}

}  // namespace flatline::config
