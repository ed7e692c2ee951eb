#include "config/choices.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "flatline/base/words.hpp"

namespace flatline::config {
namespace {

// A longer phrase, or a deeper nest, is read only so far.
constexpr std::size_t kLongestPhrase = 60, kDeepestNest = 8;

using Spellings = std::initializer_list<std::string_view>;

bool is_any_of(std::string_view text, Spellings all) {
  return std::find(all.begin(), all.end(), text) != all.end();
}

bool ends_as_any_of(std::string_view name, Spellings endings) {
  const std::string lower = lower_case(name);
  return std::any_of(endings.begin(), endings.end(),
                     [&](std::string_view ending) { return lower.ends_with(ending); });
}

// It stands between two values, of which the program takes only one.
bool chooses(std::string_view text) {
  return is_any_of(text, {"or", "||", "??", "?", "else", "||=", "?\?="});
}

bool assigns(std::string_view text) {
  return text == "=" || text == ":=";
}

bool is_empty_value(std::string_view text) {
  return is_any_of(text, {"None", "null", "nil", "\"\"", "''"});
}

// "url" of "self.url".
std::string_view last_name(std::string_view name) {
  return name.substr(name.rfind('.') + 1);
}

// Its first argument is a key, and a later one holds if the key has no value.
bool looks_up(std::string_view function) {
  return ends_as_any_of(function, {"env", "env.str", "env.fetch", ".get", ".getvalue", "config",
                                   "getproperty", "flag.string", "flag.stringvar"});
}

// Any of its arguments is only one of the values that it may give.
bool falls_back(std::string_view function) {
  return ends_as_any_of(function, {"default", "orelse", "orelseget", "_or", ".or", "coalesce"});
}

// Its result holds its arguments. Parentheses without a name do that too.
bool passes_on(std::string_view function) {
  return function.empty() || chooses(function) ||
         is_any_of(function, {"str", "String", "return", "Uri", "URI", "URL", "URI.create"}) ||
         ends_as_any_of(function, {"format", "sprintf", "concat"});
}

}  // namespace

Choices::Choices(const Text& text, std::string part) : part_(std::move(part)) {
  if (text.is_code()) tokens_ = tokens_of(text);
  for (std::size_t at = 0; at < tokens_.size(); ++at) {
    const Token& token = tokens_[at];
    if (token.kind != Token::Kind::string || token.text.find(part_) == std::string_view::npos)
      continue;
    const Course course = course_of(at);
    for (int line = token.line; line <= token.last_line; ++line) {
      if (course.is_optional) optional_lines_.insert(line);
      if (!course.variable.empty()) variables_[course.variable].insert(line);
      std::string_view& receiver = receivers_.emplace(line, course.function).first->second;
      if (receiver != course.function) receiver = {};
    }
  }
  follow_variables();
}

void Choices::follow_variables() {
  const auto is_variable = [&](std::size_t at) {
    return tokens_[at].kind == Token::Kind::name && variables_.contains(last_name(text_at(at)));
  };
  // After `a = b`, a holds what b holds. A doubt of a goes back to b.
  std::map<std::string_view, std::set<std::string_view>> sources;
  for (std::size_t at = 0; at < tokens_.size(); ++at) {
    if (!is_variable(at) || !assigns(text_at(at - 1))) continue;
    const std::string_view copy = course_of(at).variable;
    if (!copy.empty()) sources[copy].insert(last_name(text_at(at)));
  }
  for (const auto& copy : sources) variables_[copy.first];
  std::set<std::string_view> doubted;
  for (std::size_t at = 0; at < tokens_.size(); ++at) {
    if (is_variable(at) && puts_in_doubt(at)) doubted.insert(last_name(text_at(at)));
  }
  for (const std::string_view variable : doubted) {
    optional_lines_.merge(variables_[variable]);
    for (const std::string_view source : sources[variable])
      optional_lines_.merge(variables_[source]);
  }
}

bool Choices::may_pass_over(int line) const {
  return optional_lines_.contains(line);
}

std::string_view Choices::receiver_in(int line) const {
  const auto found = receivers_.find(line);
  return found == receivers_.end() ? std::string_view() : found->second;
}

// Empty for a place outside the code, which includes one "before 0".
std::string_view Choices::text_at(std::size_t at) const {
  return at < tokens_.size() ? tokens_[at].text : std::string_view();
}

// Whether a phrase ends before this token. A line goes on if an operator ends it or begins the
// next.
bool Choices::is_cut_before(std::size_t at, bool by_lines) const {
  const Token &before = tokens_[at - 1], &token = tokens_[at];
  if (is_any_of(before.text, {",", ";"}) || is_any_of(token.text, {",", ";"})) return true;
  if (!by_lines || before.last_line == token.line) return false;
  const auto links = [](std::string_view text) {
    return assigns(text) || is_any_of(text, {"or", "||", "??", "?", "+", "\\"});
  };
  const bool ends_choice =
      token.text == ":" || (before.text == ":" && token.kind == Token::Kind::string);
  return !links(before.text) && !links(token.text) && !ends_choice;
}

Choices::Phrase Choices::phrase_around(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  const bool by_lines = opener == Token::kNone || text_at(opener) == "{";
  Phrase out{at};
  for (std::size_t i = at; i > 0 && i - 1 != opener && out.size() < kLongestPhrase;) {
    if (is_cut_before(i, by_lines)) break;
    i = std::min(i - 1, tokens_[i - 1].partner);
    out.push_back(i);
  }
  std::ranges::reverse(out);
  for (std::size_t i = at; out.size() < 2 * kLongestPhrase;) {
    if (tokens_[i].partner != Token::kNone) i = std::max(i, tokens_[i].partner);
    if (++i == tokens_.size() || tokens_[i].partner < i || is_cut_before(i, by_lines)) break;
    out.push_back(i);
  }
  return out;
}

// "config.get" of `config.get<string>(`; empty if the parenthesis belongs to no call.
std::string_view Choices::callee_of(std::size_t opener) const {
  const bool has_type = text_at(opener - 1) == ">" && text_at(opener - 3) == "<";
  const std::size_t name = opener - (has_type ? 4 : 1);
  return name < tokens_.size() && tokens_[name].kind == Token::Kind::name ? text_at(name) : "";
}

// Whether a value in this bracket is a default: of a parameter, or in `{a = b} = c`.
bool Choices::gives_default(std::size_t opener, bool is_assigned) const {
  const std::size_t closer = tokens_[opener].partner;
  const std::string_view behind = closer == Token::kNone ? "" : text_at(closer + 1);
  if (text_at(opener) != "(") return is_assigned && behind == "=";
  return is_assigned && (is_any_of(text_at(opener - 2), {"def", "fun", "class"}) ||
                         is_any_of(behind, {"{", "=>", ":"}));
}

// As in `ENV.fetch("URL") { a }` and `b.getOrElse { a }`.
bool Choices::is_fallback_block(std::size_t opener) const {
  if (text_at(opener) != "{") return false;
  if (text_at(opener - 1) != ")") return falls_back(text_at(opener - 1));
  const std::string_view function = callee_of(tokens_[opener - 1].partner);
  return looks_up(function) || falls_back(function);
}

// The name that gets the value at this token: a of `a = b`, of `a: T = b` and of `a: b`.
std::string_view Choices::target_in(const Phrase& phrase, std::size_t at) const {
  const bool is_steered = is_any_of(text_at(phrase[0]), {"if", "elif", "else"});
  std::string_view target;
  bool has_type = false;
  for (std::size_t i = 1; i < phrase.size() && phrase[i] < at; ++i) {
    const bool is_colon = text_at(phrase[i]) == ":" && !is_steered;
    if (has_type || (!is_colon && !assigns(text_at(phrase[i])))) continue;
    if (tokens_[phrase[i - 1]].kind == Token::Kind::name)
      target = last_name(text_at(phrase[i - 1]));
    has_type = is_colon;
  }
  return target;
}

// Whether the value at this token is one of several. An `if` that assigns nothing, or that stands
// in front, only steers a statement.
bool Choices::is_one_of_several(const Phrase& phrase, std::size_t at) const {
  bool is_assigned = false, has_choice = false;
  for (std::size_t i = 1; i < phrase.size(); ++i) {
    const std::string_view text = text_at(phrase[i]);
    if (assigns(text)) {
      if (phrase[i] > at && !is_assigned) return false;  // The token is a target, and no value.
      is_assigned = true;
      has_choice = false;
    }
    has_choice = has_choice || chooses(text) || (is_assigned && is_any_of(text, {"if", "unless"}));
  }
  return has_choice;
}

Choices::Course Choices::course_of(std::size_t at) const {
  std::string_view receiver;
  for (std::size_t depth = 0; depth < kDeepestNest; ++depth) {
    const Phrase phrase = phrase_around(at);
    if (is_one_of_several(phrase, at)) return {true};
    const std::string_view target = target_in(phrase, at);
    const Course ends_here{false, receiver, receiver.empty() ? target : ""};
    const std::size_t opener = tokens_[at].opener;
    if (opener == Token::kNone) return ends_here;
    const bool is_named_default =
        phrase[0] != at && is_any_of(text_at(phrase[0]), {"default", "fallback"});
    if (is_named_default || gives_default(opener, !target.empty()) || is_fallback_block(opener))
      return {true};
    if (text_at(opener) != "(") return ends_here;
    const std::string_view function = callee_of(opener);
    if (falls_back(function) || (looks_up(function) && phrase[0] != opener + 1)) return {true};
    // The call that gets the value may itself be one of several.
    if (receiver.empty() && !passes_on(function)) receiver = function;
    at = opener;
  }
  return {true};
}

// Whether a statement sets the variable at this token to something that lacks the text. An empty
// value is no choice, and neither is one that builds on a variable which holds the text.
bool Choices::sets_another_value(std::size_t at) const {
  if (text_at(tokens_[at].opener) == "(") return false;
  // Go sets two at once: `a, ok := b`.
  const Phrase phrase =
      phrase_around(text_at(at + 1) == "," && assigns(text_at(at + 3)) ? at + 3 : at);
  const auto mark =
      std::ranges::find_if(phrase, [&](std::size_t i) { return i > at && assigns(text_at(i)); });
  if (mark == phrase.end() || (*mark != at + 1 && !is_any_of(text_at(at + 1), {":", ","})))
    return false;
  if (is_empty_value(text_at(*mark + 1))) return false;
  const std::size_t last = phrase.back();
  const std::size_t end = tokens_[last].partner == Token::kNone ? last : tokens_[last].partner;
  for (std::size_t i = *mark + 1; i <= end; ++i) {
    const std::string_view text = text_at(i);
    if (text.find(part_) != std::string_view::npos || variables_.contains(text) ||
        text.substr(0, text.rfind('.')) == text_at(at) || text == text_at(at))
      return false;
  }
  return true;
}

// Whether this mention of a variable shows that another value may take its place.
bool Choices::puts_in_doubt(std::size_t at) const {
  const bool may_be_empty =
      is_any_of(text_at(at + 1), {"==", "is"}) && is_empty_value(text_at(at + 2));
  if (may_be_empty || sets_another_value(at)) return true;
  // Another test of the variable, as in `if (url || a)`, does not choose a value.
  const std::size_t opener = tokens_[at].opener;
  const bool is_tested = is_any_of(text_at(phrase_around(at)[0]), {"if", "elif", "while"}) ||
                         (text_at(opener) == "(" && callee_of(opener) == "if");
  return !is_tested && course_of(at).is_optional;
}

}  // namespace flatline::config
