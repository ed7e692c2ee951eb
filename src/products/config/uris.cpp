#include "config/uris.hpp"

#include "config/word_kinds.hpp"

namespace flatline::config {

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
