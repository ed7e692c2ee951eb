// Applies a way's `unsimulated` rules and its list of harmless keys to one block.

#include "config/unread_keys.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

constexpr std::string_view kAnd = " & ";
constexpr std::size_t kMostKeys = 20;

// "unhealthy_interval!=@interval & !unhealthy_edge_interval", taken apart.
struct Condition {
  explicit Condition(std::string_view text) {
    const std::size_t end = std::min(text.size(), text.find(kAnd));
    for (std::size_t at = end; at < text.size();) {
      const std::size_t from = at + kAnd.size();
      at = std::min(text.size(), text.find(kAnd, from));
      mentions.push_back(text.substr(from, at - from));
    }
    is_around = text.starts_with('^');
    text = text.substr(0, end).substr(is_around ? 1 : 0);
    key = text.substr(0, text.find_first_of("!=>"));
    text.remove_prefix(key.size());
    relation = text.substr(0, text.find_first_not_of("!=>"));
    value = text.substr(relation.size());
  }

  bool is_around = false;  // The key stands in the enclosing block.
  std::string_view key, relation, value;
  std::vector<std::string_view> mentions;
};

// "1.5s", taken apart.
struct Amount {
  explicit Amount(const std::string& text) {
    const std::size_t end = std::min(text.size(), text.find_first_not_of("0123456789."));
    if (const auto read = parse_number(text.substr(0, end)); read.ok()) number = read.value();
    unit = text.substr(end);
  }

  std::optional<double> number;
  std::string unit;
};

bool is_filled_in(std::string_view value) {
  return has_variable(value) || value.starts_with("var.") || value.starts_with("local.");
}

class KeyFinder {
 public:
  KeyFinder(const Text& text, std::size_t scope) : text_(text), scope_(scope) {
    const Scope& block = text.scopes()[scope];
    for (std::size_t at = block.first; at < block.end; ++at) {
      if (is_key(at)) inside_.emplace(letters_of(text.words()[at].name), at);
    }
  }

  [[nodiscard]] std::vector<std::size_t> meeting(const Condition& condition) const {
    std::vector<std::size_t> out = named(condition);
    std::erase_if(out, [&](std::size_t at) { return !has_value(at, condition); });
    const auto holds = [&](std::string_view mention) {
      const bool is_denied = mention.starts_with('!');
      return text_.mentions(mention.substr(is_denied ? 1 : 0), scope_) != is_denied;
    };
    if (!out.empty() && !std::ranges::all_of(condition.mentions, holds)) out.clear();
    return out;
  }

  // The keys of the block itself, by their letters. Outside YAML and JSON, such a key begins a
  // statement, and has a value or a block.
  [[nodiscard]] std::multimap<std::string, std::size_t> own() const {
    std::multimap<std::string, std::size_t> out = inside_;
    const std::vector<Word>& words = text_.words();
    std::erase_if(out, [&](const auto& entry) {
      const std::size_t at = entry.second;
      const Word& word = words[at];
      if (word.scope != scope_ || entry.first.empty() || !belongs_to_name(word.name.front()))
        return true;
      if (word.holds != Holds::unparsed) return false;
      const bool opens = at + 1 < words.size() && words[at + 1].scope > scope_;
      return !word.begins || word.is_in_string || !(word.assigns || opens);
    });
    return out;
  }

  [[nodiscard]] std::string value_of(std::size_t at) const {
    const std::vector<Word>& words = text_.words();
    const bool has_one = at + 1 < words.size() && words[at].holds != Holds::block &&
                         words[at + 1].row == words[at].row;
    return has_one ? words[at + 1].text : words[at].scalar;
  }

 private:
  [[nodiscard]] bool is_key(std::size_t at) const {
    const Word& word = text_.words()[at];
    if (word.is_prose || word.is_directive || word.holds == Holds::nothing ||
        has_variable(word.text))
      return false;
    return word.holds != Holds::unparsed || word.assigns || (word.begins && !word.is_in_string) ||
           is_name_of_entry(text_.words(), at);
  }

  [[nodiscard]] std::vector<std::size_t> named(const Condition& condition) const {
    if (condition.key.find('.') != std::string_view::npos) {
      const Scope& block = text_.scopes()[scope_];
      std::vector<std::size_t> out = text_.mentioning(condition.key);
      std::erase_if(out, [&](std::size_t at) { return at < block.first || at >= block.end; });
      return out;
    }
    std::vector<std::size_t> out;
    if (condition.is_around) {
      for (const Text::Match& match : text_.find(condition.key)) {
        if (text_.words()[match.word].scope == text_.scopes()[scope_].parent)
          out.push_back(match.word);
      }
      return out;
    }
    for (auto [one, end] = inside_.equal_range(letters_of(condition.key)); one != end; ++one)
      out.push_back(one->second);
    return out;
  }

  [[nodiscard]] bool has_value(std::size_t at, const Condition& condition) const {
    if (condition.relation.empty()) return true;
    const std::string is = lower_case(value_of(at));
    std::string other = lower_case(condition.value);
    if (other.starts_with('@')) {
      const auto key = inside_.find(letters_of(other.substr(1)));
      if (key != inside_.end()) other = lower_case(value_of(key->second));
    }
    const Amount one(is), two(other);
    if (condition.relation == ">") return one.number && two.number && *one.number > *two.number;
    const bool is_same =
        one.number ? one.number == two.number && (one.unit == two.unit || *one.number == 0)
                   : !is.empty() && is == other;
    return condition.relation == "=" ? is_same || is_filled_in(is) : !is_same;
  }

  const Text& text_;
  std::size_t scope_;
  std::multimap<std::string, std::size_t> inside_;  // The words of all keys, by their letters.
};

std::set<std::string> known_keys(const Way& way, const std::vector<Wanted>& wanted) {
  std::set<std::string> out;
  for (const Wanted& setting : wanted) out.insert(letters_of(setting.name));
  for (const auto& [setting, name] : way.names) out.insert(letters_of(name));
  for (const std::string& key : way.harmless) out.insert(letters_of(key));
  for (const Unsimulated& rule : way.unsimulated) {
    for (const std::string& condition : rule.keys) out.insert(letters_of(Condition(condition).key));
  }
  return out;
}

}  // namespace

std::vector<UnreadKey> unread_keys(const Text& text, const Way& way,
                                   const std::vector<Wanted>& wanted, std::size_t scope,
                                   std::size_t arm) {
  if (way.unsimulated.empty() && way.harmless.empty()) return {};
  const KeyFinder finder(text, scope);
  std::map<std::size_t, UnreadKey> found;  // by word; the first rule counts
  const auto add = [&](std::size_t at, Effect effect, const std::string& why, bool has_condition) {
    const Word& word = text.words()[at];
    // A template may leave the key out or choose its value, so a blind check is not certain.
    const bool is_chosen = has_condition && is_filled_in(finder.value_of(at));
    if (effect == Effect::blind && (is_chosen || !text.lies_in(arm, word.arm)))
      effect = Effect::slower;
    found.try_emplace(
        at, UnreadKey{word.text, finder.value_of(at), why, text.file(), word.line, effect});
  };
  for (const Unsimulated& rule : way.unsimulated) {
    for (const std::string& condition : rule.keys) {
      const Condition parts(condition);
      for (const std::size_t at : finder.meeting(parts))
        add(at, rule.effect, rule.why, parts.relation == "=");
    }
  }
  if (way.each && !way.harmless.empty()) {
    const std::set<std::string> known = known_keys(way, wanted);
    for (const auto& [letters, at] : finder.own()) {
      if (!known.contains(letters))
        add(at, Effect::both, "is a key that flatline does not know, and may change the check",
            false);
    }
  }
  std::vector<UnreadKey> out;
  for (auto& [at, key] : found) {
    const auto is_same = [&, &name = key.key](const UnreadKey& one) { return one.key == name; };
    if (std::ranges::none_of(out, is_same)) out.push_back(std::move(key));
    if (out.size() == kMostKeys) break;
  }
  return out;
}

}  // namespace flatline::config
