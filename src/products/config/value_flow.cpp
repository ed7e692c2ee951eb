#include "config/value_flow.hpp"

#include <algorithm>
#include <initializer_list>

#include "config/word_kinds.hpp"
#include "flatline/base/words.hpp"

namespace flatline::config {
namespace {

// Reading stops after this many tokens of a phrase, and this many levels of brackets.
constexpr std::size_t kLongestPhrase = 60, kDeepestNest = 8;

bool ends_as_any_of(std::string_view name, std::initializer_list<std::string_view> endings) {
  const std::string lower = lower_case(name);
  return std::any_of(endings.begin(), endings.end(),
                     [&](std::string_view ending) { return lower.ends_with(ending); });
}

// Whether this operator selects one of two values.
bool chooses(std::string_view text) {
  return is_one_of(text, {"or", "||", "??", "?", "else", "||=", "?\?="});
}

bool assigns(std::string_view text) {
  return text == "=" || text == ":=";
}

bool is_control_keyword(std::string_view text) {
  return is_one_of(text, {"if", "elif", "else", "while"});
}

// Whether the result of this function contains its arguments. An empty name stands for plain
// parentheses.
bool passes_on(std::string_view function) {
  return function.empty() || chooses(function) ||
         is_one_of(function, {"str", "String", "return", "Uri", "URI", "URL", "URI.create"}) ||
         ends_as_any_of(function, {"format", "formatted", "sprintf", "concat"});
}

}  // namespace

bool connects(std::string_view function) {
  return ends_as_any_of(function, {"connect", "connect_robust", "connection", "connection.open",
                                   "connectionfactory", "dial", "dialconfig", "dialtls", "seturi",
                                   "urlparameters", "bunny.new", "celery", "broker"});
}

std::string_view ValueFlow::text_at(std::size_t at) const {
  return at < tokens_.size() ? tokens_[at].text : std::string_view();
}

// Whether a phrase ends before this token. A phrase continues over a line break if an operator
// stands on either side of the break.
bool ValueFlow::is_cut_before(std::size_t at, bool by_lines) const {
  const Token &before = tokens_[at - 1], &token = tokens_[at];
  if (is_one_of(before.text, {",", ";"}) || is_one_of(token.text, {",", ";"})) return true;
  if (!by_lines || before.last_line == token.line) return false;
  const auto links = [](std::string_view text) {
    return assigns(text) || is_one_of(text, {"or", "||", "??", "?", "+", "\\"});
  };
  const bool ends_choice =
      token.text == ":" || (before.text == ":" && token.kind == Token::Kind::string);
  return !links(before.text) && !links(token.text) && !ends_choice;
}

ValueFlow::Phrase ValueFlow::phrase_around(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  const bool by_lines = text_at(opener) != "[" && !is_in_parentheses(at);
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

// The function that this parenthesis calls; empty if it is no call. For a callee without a plain
// name, as in `get<T>(`, it is the last punctuation mark.
std::string_view ValueFlow::callee_of(std::size_t opener) const {
  if (opener == 0) return "";
  const Token& before = tokens_[opener - 1];
  const bool is_call =
      before.kind == Token::Kind::name || is_one_of(before.text, {">", ")", "]", "?.", "!"});
  return is_call ? before.text : "";
}

// Go's `const (` and `var (` open a block, so they do not count.
bool ValueFlow::is_in_parentheses(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  return text_at(opener) == "(" && !is_one_of(callee_of(opener), {"const", "var"});
}

// The parameter list of a function's definition does not count as a call.
bool ValueFlow::is_in_call(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  return is_in_parentheses(at) && !callee_of(opener).empty() &&
         !is_control_keyword(callee_of(opener)) && !gives_default(opener);
}

// Whether an assignment in this bracket gives a default: to a parameter, or in `{a = b} = c`.
bool ValueFlow::gives_default(std::size_t opener) const {
  const std::size_t closer = tokens_[opener].partner;
  const std::string_view behind = closer == Token::kNone ? "" : text_at(closer + 1);
  if (text_at(opener) != "(") return behind == "=";
  return is_one_of(text_at(opener - 2), {"def", "fun", "class"}) ||
         is_one_of(behind, {"{", "=>", ":"});
}

// The name to which this value is assigned: a in `a = b`, `a: T = b` and `a: b`.
std::size_t ValueFlow::target_in(const Phrase& phrase, std::size_t at) const {
  const bool is_control_statement = is_control_keyword(text_at(phrase[0]));
  std::size_t target = Token::kNone;
  bool has_type = false;
  for (std::size_t i = 1; i < phrase.size() && phrase[i] < at; ++i) {
    const bool is_colon = text_at(phrase[i]) == ":" && !is_control_statement;
    if (has_type || (!is_colon && !assigns(text_at(phrase[i])))) continue;
    // Go writes the type behind the name.
    const std::size_t name = phrase[i > 1 && text_at(phrase[i - 1]) == "string" ? i - 2 : i - 1];
    if (tokens_[name].kind == Token::Kind::name && text_at(name + 1) != "(") target = name;
    has_type = is_colon;
  }
  return target;
}

// Whether this value is one of several alternatives. An `if` makes alternatives only after an
// assignment, as in `a = b if c else d`.
bool ValueFlow::is_one_of_several(const Phrase& phrase, std::size_t at) const {
  bool is_assigned = false, has_choice = false;
  for (std::size_t i = 1; i < phrase.size(); ++i) {
    const std::string_view text = text_at(phrase[i]);
    if (assigns(text)) {
      if (phrase[i] > at && !is_assigned) return false;  // The token is a target, and no value.
      is_assigned = true;
      has_choice = false;
    }
    if (text == "?" && i + 1 == phrase.size()) break;  // Rust's operator for errors.
    has_choice = has_choice || chooses(text) || (is_assigned && is_one_of(text, {"if", "unless"}));
  }
  return has_choice;
}

Destination ValueFlow::destination_of(std::size_t at) const {
  Destination destination;
  bool is_prepared = false;
  // Once the value is lost or consumed, the loop continues only to find an enclosing choice.
  bool is_carried = !text_at(at + 1).starts_with('.') || passes_on(text_at(at + 1));
  for (std::size_t depth = 0; depth < kDeepestNest; ++depth) {
    const Phrase phrase = phrase_around(at);
    const std::size_t target = target_in(phrase, at), opener = tokens_[at].opener;
    const bool has_target = target != Token::kNone, is_in_bracket = opener != Token::kNone;
    if (is_one_of_several(phrase, at) || (has_target && is_in_bracket && gives_default(opener)))
      return {Destination::End::choice};
    if (!is_in_parentheses(at)) {
      // In a bracket, `a: b` is an entry of a table.
      const bool is_stored =
          has_target && (!is_in_bracket || value_given_to(target) != Token::kNone);
      if (is_stored && is_prepared) destination.holder = target;
      return is_carried && is_stored ? Destination{Destination::End::variable, Token::kNone, target}
                                     : destination;
    }
    const std::string_view function = callee_of(opener);
    if (is_carried && connects(function)) destination = {Destination::End::connection, opener - 1};
    is_prepared = is_carried && ends_as_any_of(function, {"urlparameters"});
    is_carried = is_carried && passes_on(function);
    at = opener;
  }
  return {};
}

std::size_t ValueFlow::value_given_to(std::size_t at) const {
  if (names_argument(at)) return Token::kNone;
  if (text_at(at + 1) == "string" && assigns(text_at(at + 2))) return at + 3;
  // Go sets two at once: `a, ok := b`.
  if (text_at(at + 1) == "," && assigns(text_at(at + 3)) && !is_in_parentheses(at)) return at + 4;
  if (assigns(text_at(at + 1))) return at + 2;
  if (text_at(at + 1) != ":") return Token::kNone;
  const Phrase phrase = phrase_around(at);
  const auto mark =
      std::ranges::find_if(phrase, [&](std::size_t i) { return i > at && assigns(text_at(i)); });
  return mark == phrase.end() || is_control_keyword(text_at(phrase[0])) ? Token::kNone : *mark + 1;
}

bool ValueFlow::is_empty_value(std::size_t at) const {
  return is_one_of(text_at(at), {"None", "null", "nil", "\"\"", "''"}) &&
         phrase_around(at).back() == at;
}

bool ValueFlow::is_at_top(std::size_t at) const {
  const Token& first = tokens_[phrase_around(at)[0]];
  // Commas separate the settings in Elixir's `config :app, a: b`.
  const bool is_setting = text_at(at - 1) == "," && text_at(at + 1) == ":";
  return first.opener == Token::kNone && (is_setting || first.is_at_margin) &&
         !is_control_keyword(first.text);
}

bool ValueFlow::is_tested(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  if (text_at(opener) == "(") return is_control_keyword(callee_of(opener));
  const Phrase phrase = phrase_around(at);
  return is_control_keyword(text_at(phrase[0])) && target_in(phrase, at) == Token::kNone;
}

bool ValueFlow::names_argument(std::size_t at) const {
  return is_one_of(text_at(at + 1), {"=", ":"}) && is_one_of(text_at(at - 1), {"(", ","}) &&
         is_in_call(at);
}

bool ValueFlow::is_argument(std::size_t at) const {
  if (text_at(at - 1) == "puts") return true;
  return is_in_call(at) && is_one_of(text_at(at - 1), {"(", ",", "+", "%", "=", ":"}) &&
         is_one_of(text_at(at + 1), {")", ",", "+"});
}

bool ValueFlow::is_only_listed(std::size_t at) const {
  const std::size_t opener = tokens_[at].opener;
  if (text_at(opener) == "{" &&
      is_one_of(text_at(phrase_around(opener)[0]), {"export", "module.exports"}) &&
      is_one_of(text_at(opener - 1), {"export", "="}))
    return true;
  return !is_in_parentheses(at) &&
         is_one_of(text_at(at - 1), {"let", "var", "private", "String"}) &&
         value_given_to(at) == Token::kNone && text_at(at + 1) != ",";
}

}  // namespace flatline::config
