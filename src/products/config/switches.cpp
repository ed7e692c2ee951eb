// Finds the blocks of a configuration that "enabled: false" switches off.

#include "config/switches.hpp"

#include <set>

#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

constexpr const char* kNotJudged = "Not judged, because it is switched off: ";

}  // namespace

bool tells_of_switch(const std::string& note) {
  return note.starts_with(kNotJudged);
}

bool is_false(const Text& text, std::size_t key) {
  const std::vector<Word>& words = text.words();
  const auto is_in_row = [&](std::size_t at) {
    return at < words.size() && words[at].row == words[key].row;
  };
  return is_in_row(key + 1) && is_one_of(words[key + 1].name, {"false", "no", "off"}) &&
         (!is_in_row(key + 2) || words[key + 2].begins);
}

Switches::Switches(const Text& text) : text_(text) {
  // In a program, "enabled" is a variable like any other.
  if (text.is_code()) return;
  std::set<std::size_t> maybe_on;
  std::vector<Text::Match> keys = text.find("enabled");
  for (const Text::Match& match : text.find("enable")) keys.push_back(match);
  for (const Text::Match& match : keys) {
    const Word& key = text.words()[match.word];
    const Scope& block = text.scopes()[key.scope];
    // The sections of an INI file make no blocks, so a key there may belong to any of them.
    if (key.holds == Holds::unparsed && (key.scope == 0 || block.is_file)) continue;
    if (is_false(text, match.word) && text.lies_in(text.words()[block.first].arm, key.arm) &&
        (key.arm == 0 || !text.words()[block.first].is_directive)) {
      by_scope_[key.scope] = match.word;
    } else {
      maybe_on.insert(key.scope);
    }
  }
  for (const std::size_t scope : maybe_on) by_scope_.erase(scope);
}

std::optional<std::size_t> Switches::around(std::size_t scope) const {
  for (; !by_scope_.empty(); scope = text_.scopes()[scope].parent) {
    if (const auto found = by_scope_.find(scope); found != by_scope_.end()) return found->second;
    if (scope == 0) break;
  }
  return std::nullopt;
}

std::string Switches::path_of(std::size_t scope) const {
  std::string path = last_key(text_.words()[by_scope_.at(scope)]);
  for (; scope != 0; scope = text_.scopes()[scope].parent)
    path.insert(0, ".").insert(0, text_.scopes()[scope].name);
  return path.insert(0, "^.");
}

std::string Switches::note_on(std::size_t word) const {
  const Word& key = text_.words()[word];
  const std::string& title = text_.scopes()[key.scope].title;
  return kNotJudged + (title.empty() ? "a block" : title) + " (" + text_.file() + ":" +
         std::to_string(key.line) + ").";
}

}  // namespace flatline::config
