// Applies a way's `unsimulated` rules and its list of harmless keys to one block.

#include "config/unread_keys.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>

#include "config/condition.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

constexpr std::size_t kMostKeys = 20;

// Whether the word is a key of the block itself. Outside YAML and JSON, such a key begins a
// statement, and has a value or a block.
bool is_own_key(const std::vector<Word>& words, std::size_t at, std::size_t scope) {
  const Word& word = words[at];
  if (word.scope != scope || !is_key(words, at) || !belongs_to_name(word.name[0])) return false;
  if (word.holds != Holds::unparsed) return true;
  const bool opens = at + 1 < words.size() && words[at + 1].scope > scope;
  return word.begins && !word.is_in_string && (word.assigns || opens);
}

std::set<std::string> known_keys(const Way& way, const std::vector<Wanted>& wanted) {
  std::set<std::string> out{""};
  for (const Wanted& setting : wanted) out.insert(letters_of(setting.name));
  for (const auto& [setting, name] : way.names) out.insert(letters_of(name));
  for (const std::string& key : way.harmless) out.insert(letters_of(key));
  for (const Unsimulated& rule : way.unsimulated) {
    for (const std::string& condition : rule.keys) {
      for (const Term& term : terms_of(condition) | std::views::take(1)) {
        for (const std::string_view key : term.keys) out.insert(letters_of(key));
      }
    }
  }
  return out;
}

}  // namespace

std::vector<UnreadKey> unread_keys(const Text& text, const Way& way,
                                   const std::vector<Wanted>& wanted, std::size_t scope,
                                   std::size_t arm) {
  std::map<std::size_t, UnreadKey> found;  // by word; the first rule counts
  const auto add = [&](const MetKey& key, Effect effect, const std::string& why) {
    const Word& word = text.words()[key.word];
    // A template may leave the key out or choose its value, so a blind check is not certain.
    if (effect == Effect::blind && (key.truth == Truth::maybe || !text.lies_in(arm, word.arm)))
      effect = Effect::slower;
    // A nested key is named by its path: "watchdog.mode".
    const std::string_view path = key.name.substr(key.name.starts_with('*') ? 1 : 0);
    const bool is_nested = letters_of(path).size() > letters_of(word.name).size();
    found.try_emplace(
        key.word, UnreadKey{is_nested ? std::string(path) : word.text, value_of_key(text, key.word),
                            why, text.file(), word.line, effect});
  };
  for (const Unsimulated& rule : way.unsimulated) {
    if (rule.effect == Effect::nothing && rule.why.empty()) continue;
    for (const std::string& condition : rule.keys) {
      for (MetKey key : keys_meeting(text, condition, scope)) {
        if (holds_any(text, rule.unless, scope)) break;
        if (holds_any(text, rule.unsure, scope)) key.truth = Truth::maybe;
        add(key, rule.effect, rule.why);
      }
    }
  }
  if (way.each && !way.harmless.empty()) {
    const std::set<std::string> known = known_keys(way, wanted);
    for (std::size_t at = text.scopes()[scope].first; at < text.scopes()[scope].end; ++at) {
      if (is_own_key(text.words(), at, scope) && !known.contains(letters_of(text.words()[at].name)))
        add({at}, Effect::both, "is a key that flatline does not know, and may change the check");
    }
  }
  std::vector<UnreadKey> out;
  for (auto& [at, key] : found) {
    if (!std::ranges::contains(out, key.key, &UnreadKey::key)) out.push_back(std::move(key));
    if (out.size() == kMostKeys) break;
  }
  return out;
}

}  // namespace flatline::config
