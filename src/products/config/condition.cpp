// Parses a condition into alternatives and terms, and looks each term up in a configuration.

#include "config/condition.hpp"

#include <algorithm>
#include <compare>
#include <optional>
#include <ranges>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/hits.hpp"
#include "config/tree.hpp"
#include "config/value.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

using Words = std::vector<std::size_t>;

constexpr std::string_view kOr = " | ", kAnd = " & ", kPrompt = "$ ";

std::vector<std::string_view> split_at(std::string_view text, std::string_view mark) {
  std::vector<std::string_view> out;
  for (const auto part : std::views::split(text, mark)) out.emplace_back(part.begin(), part.end());
  return out;
}

Truth truth_of(bool is_so) {
  return is_so ? Truth::yes : Truth::no;
}

Truth opposite(Truth truth) {
  return truth == Truth::maybe ? truth : truth_of(truth == Truth::no);
}

bool is_filled_in(std::string_view value) {
  return has_variable(value) || value.starts_with("var.") || value.starts_with("local.");
}

// Orders two numbers, or two times. Zero needs no unit.
std::partial_ordering order_of(std::string_view a, std::string_view b) {
  if (const auto x = parse_number(a), y = parse_number(b); x.ok() && y.ok())
    return x.value() <=> y.value();
  const auto x = parse_duration(a == "0" ? "0s" : a), y = parse_duration(b == "0" ? "0s" : b);
  if (x.ok() && y.ok()) return x.value().ns <=> y.value().ns;
  return a == b ? std::partial_ordering::equivalent : std::partial_ordering::unordered;
}

Truth compared(std::string_view value, std::string_view relation, std::string_view wanted) {
  if (relation == "!=") return opposite(compared(value, "=", wanted));
  if (wanted.empty()) return Truth::yes;
  if (is_filled_in(value)) return Truth::maybe;
  const std::string own = lower_case(value);
  if (relation == "=") {
    const auto is_wanted = [&](std::string_view one) {
      return std::ranges::any_of(split_at(wanted, ","), [&](std::string_view other) {
        return std::is_eq(order_of(one, lower_case(other)));
      });
    };
    // The list "x,y" may or may not act as "x" does.
    if (own.contains(',') && is_wanted(own.substr(0, own.find(',')))) return Truth::maybe;
    return truth_of(is_wanted(own));
  }
  const std::partial_ordering order = order_of(own, lower_case(wanted));
  // A word such as "auto" is no amount, but a constant in code may be any.
  if (order == std::partial_ordering::unordered)
    return value.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string_view::npos
               ? Truth::no
               : Truth::maybe;
  return truth_of(relation == ">" ? std::is_gt(order) : std::is_lt(order));
}

// The words in a container's command or arguments that start the program, by any path.
Words starts_of(const Text& text, std::string_view name) {
  const std::string program = lower_case(name);
  const std::vector<Word>& words = text.words();
  Words out;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const Word& word = words[at];
    if (word.is_prose || without_folders(word.text) != program) continue;
    const Scope& list = text.scopes()[named_around(text, word.scope)];
    const bool is_probe = text.scopes()[list.parent].name == "exec";
    if (!holds_flags(list.name) || is_probe) continue;
    // After a launcher or a shell, only the flags that follow show that this is not a folder.
    const bool has_flags = at + 1 < list.end && words[at + 1].text.starts_with("--");
    if (at == list.first || (has_flags && !words[at - 1].assigns)) out.push_back(at);
  }
  return out;
}

// Whether the file's name ends with a pattern such as "a.conf" or "a*.conf". The ending of a
// template, such as ".j2", is ignored.
bool is_named(const Text& text, std::string_view pattern) {
  const std::string name = rendered_name(text.file()), wanted = lower_case(pattern);
  const std::size_t star = wanted.find('*');
  if (star == std::string::npos) return name.ends_with(wanted);
  return name.ends_with(wanted.substr(star + 1)) &&
         without_folders(name).contains(wanted.substr(0, star));
}

class Evaluator {
 public:
  Evaluator(const Text& text, std::size_t scope) : text_(text), scope_(scope) {}

  [[nodiscard]] Truth of_all(const std::vector<std::string_view>& terms) const {
    Truth out = Truth::yes;
    for (std::size_t i = 0; i < terms.size() && out != Truth::no; ++i) {
      const Term term(terms[i]);
      Truth best = Truth::no;
      for (const std::string_view key : term.keys) best = std::max(best, of_key(term, key));
      out = std::min(out, term.is_denied ? opposite(best) : best);
    }
    return out;
  }

  // The keys of this name that have the term's relation, or may have it.
  [[nodiscard]] std::vector<MetKey> meeting(const Term& term, std::string_view key) const {
    std::vector<MetKey> out;
    for (const std::size_t at : named(key, term)) {
      const Truth truth = term.relation.empty() ? Truth::yes : of_value(term, at);
      if (truth != Truth::no) out.push_back({at, truth, key});
    }
    return out;
  }

 private:
  [[nodiscard]] Truth of_key(const Term& term, std::string_view key) const {
    if (names_program(key)) return truth_of(!starts_of(text_, key.substr(kPrompt.size())).empty());
    if (key.starts_with('/') && is_named(text_, key.substr(1))) return Truth::yes;
    if (key.starts_with('/') && key.rfind('/') == 0) return Truth::no;
    if (term.relation.empty() && !term.is_around) return truth_of(text_.mentions(key, scope_));
    Truth out = Truth::no;
    for (const MetKey& one : meeting(term, key)) out = std::max(out, one.truth);
    return out;
  }

  [[nodiscard]] Truth of_value(const Term& term, std::size_t key) const {
    const std::vector<Word>& words = text_.words();
    if (term.value.empty())
      return truth_of(words[key].assigns ||
                      (key + 1 < words.size() && words[key + 1].name == "value"));
    if (!term.value.starts_with('@')) return term.accepts(value_of_key(text_, key));
    // "@b?3s" is the value of the key b, or 3 s without that key. Bare numbers are seconds then.
    const std::size_t mark = std::min(term.value.size(), term.value.find('?'));
    const std::string_view usual = term.value.substr(std::min(term.value.size(), mark + 1));
    const std::string_view unit =
        usual.substr(std::min(usual.size(), usual.find_first_not_of("0123456789.")));
    const auto amount_at = [&](std::size_t at) {
      std::string value = value_of_key(text_, at);
      return parse_number(value).ok() ? value.append(unit) : value;
    };
    std::string other(usual.empty() ? term.value : usual);
    for (const std::string_view name : split_at(term.value.substr(1, mark - 1), ",")) {
      for (const std::size_t at : named(name, term)) other = amount_at(at);
    }
    return compared(amount_at(key), term.relation, other);
  }

  // The keys of this name, in any spelling. With a relation, a flag or a word in a string counts.
  [[nodiscard]] Words named(std::string_view key, const Term& term) const {
    const bool has_any_prefix = key.starts_with('*');
    key.remove_prefix(has_any_prefix ? 1 : 0);
    const bool is_path = key.contains('.');
    const std::size_t block = term.is_around ? 0 : scope_;
    std::vector<Text::Match> all;
    for (const std::size_t at : text_.keys_spelt(letters_of(key), has_any_prefix, block))
      all.push_back({at, text_.words()[at].scope});
    if (is_path && term.relation.empty() && !term.is_around) {
      for (const std::size_t at : text_.mentioning(key)) all.push_back({at});
    } else if (is_path || !term.value.empty()) {
      all.append_range(
          text_.find((is_path || has_any_prefix ? "*." : "") + std::string(key), block));
    }
    const Scope& own = text_.scopes()[scope_];
    Words out;
    for (const auto& [at, outer] : all) {
      const std::size_t end = text_.scopes()[outer].end;
      const bool is_there = term.is_around ? outer < scope_ && end >= own.end && end > own.first
                                           : own.first <= at && at < own.end;
      if (is_there && text_.words()[at].holds != Holds::nothing) out.push_back(at);
    }
    std::ranges::sort(out);
    out.erase(std::ranges::unique(out).begin(), out.end());
    return out;
  }

  const Text& text_;
  std::size_t scope_;
};

}  // namespace

Term::Term(std::string_view text) : is_denied(text.starts_with('!')) {
  text.remove_prefix(is_denied ? 1 : 0);
  is_around = text.starts_with('^');
  text.remove_prefix(is_around ? 1 : 0);
  const std::string_view names = text.substr(0, text.find_first_of("!=<>"));
  keys = split_at(names, ",");
  text.remove_prefix(names.size());
  relation = text.substr(0, text.find_first_not_of("!=<>"));
  value = text.substr(relation.size());
}

Truth Term::accepts(std::string_view own) const {
  return compared(own, relation, value);
}

std::vector<Term> terms_of(std::string_view condition) {
  std::vector<Term> out;
  for (const std::string_view all : split_at(condition, kOr)) {
    for (const std::string_view term : split_at(all, kAnd)) out.emplace_back(term);
  }
  return out;
}

bool holds(const Text& text, std::string_view condition, std::size_t scope) {
  return condition.empty() ||
         std::ranges::any_of(split_at(condition, kOr), [&](std::string_view all) {
           return Evaluator(text, scope).of_all(split_at(all, kAnd)) == Truth::yes;
         });
}

bool holds_any(const Text& text, const std::vector<std::string>& conditions, std::size_t scope) {
  return std::ranges::any_of(conditions,
                             [&](const std::string& one) { return holds(text, one, scope); });
}

std::vector<std::size_t> words_meeting(const Text& text, std::string_view condition) {
  Words out;
  if (!holds(text, condition)) return out;
  for (const Term& term : terms_of(condition)) {
    if (term.is_denied) continue;
    for (const std::string_view key : term.keys) {
      if (names_program(key)) {
        out.append_range(starts_of(text, key.substr(kPrompt.size())));
      } else if (term.relation.empty()) {
        out.append_range(text.mentioning(key));
      } else {
        for (const MetKey& one : Evaluator(text, 0).meeting(term, key)) out.push_back(one.word);
      }
    }
  }
  return out;
}

std::vector<MetKey> keys_meeting(const Text& text, std::string_view condition, std::size_t scope) {
  const Evaluator evaluator(text, scope);
  std::vector<MetKey> out;
  for (const std::string_view all : split_at(condition, kOr)) {
    std::vector<std::string_view> terms = split_at(all, kAnd);
    if (terms.empty()) continue;
    const Term first(terms.front());
    std::vector<MetKey> own;
    for (std::size_t i = 0; i < first.keys.size() && own.empty(); ++i)
      own = evaluator.meeting(first, first.keys[i]);
    terms.erase(terms.begin());
    const Truth rest = own.empty() ? Truth::no : evaluator.of_all(terms);
    for (const MetKey& one : own) {
      if (rest != Truth::no) out.push_back({one.word, std::min(one.truth, rest), one.name});
    }
  }
  return out;
}

std::string value_of_key(const Text& text, std::size_t key) {
  const std::vector<Word>& words = text.words();
  const Word& word = words[key];
  const std::optional<Given> given = value_behind(text, key, {word.name}).given;
  if (given && (is_digit(given->value[0]) || is_name_of_entry(words, key))) return given->value;
  if (key + 1 == words.size() || word.holds == Holds::reference) return word.scalar;
  // A list stands for its first item. What Redis prints has the value on the next line.
  const Word& next = words[key + 1];
  const bool is_below = !next.assigns && (word.holds == Holds::unparsed || next.scope > word.scope);
  if (next.row != word.row && !is_below) return word.scalar;
  // "a=x,y" is not "a=x". A comma may also stand before another key or flag.
  const bool goes_on = next.behind == ',' && word.holds != Holds::block && key + 2 < words.size() &&
                       words[key + 2].row == next.row && !words[key + 2].assigns &&
                       !words[key + 2].text.starts_with('-') && !next.is_quoted;
  return goes_on ? next.text + "," + words[key + 2].text : next.text;
}

bool names_program(std::string_view condition) {
  return condition.starts_with(kPrompt);
}

}  // namespace flatline::config
