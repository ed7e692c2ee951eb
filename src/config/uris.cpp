#include "config/uris.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace flatline::config {
namespace {

bool looks_up(std::string_view function) {
  constexpr std::array<std::string_view, 7> kEndings{"env",    "env.str",     "env.fetch", ".get",
                                                     "config", "getproperty", "default"};
  return std::ranges::any_of(kEndings,
                             [&](std::string_view ending) { return function.ends_with(ending); });
}

// Whether the word stands between two values, of which the program takes only one.
bool is_joint(const Word& word) {
  constexpr std::array<std::string_view, 6> kJoints{"or", "?", "??", "else", "default", "fallback"};
  if (word.is_quoted) return false;
  return std::ranges::find(kJoints, word.name) != kJoints.end() || word.name.ends_with(".orelse");
}

}  // namespace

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

bool is_fallback(const Text& text, std::size_t scheme) {
  if (!text.is_code() || scheme == 0) return false;
  const std::vector<Word>& words = text.words();
  // The f of f"a://{host}" is a word of its own.
  const std::size_t first = scheme > 1 && words[scheme - 1].text == "f" ? scheme - 1 : scheme;
  const Word& before = words[first - 1];
  if (words[first].follows_or || is_joint(before)) return true;
  // The last part of `a ? b : c`.
  if (first > 1 && before.assigns && words[first - 2].text == "?") return true;
  const bool is_key = before.is_quoted || before.behind == ',';
  return first > 1 && is_key && words[first - 2].behind == '(' && looks_up(words[first - 2].name);
}

}  // namespace flatline::config
