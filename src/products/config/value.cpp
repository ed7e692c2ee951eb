// Reads the value of a key in a configuration or in code: "30s", 30_000, 5 * time.Second.

#include "config/value.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/tree.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

constexpr int kDigits = 15;

// "30", "-1", ".5s", "PT5S"
bool is_literal(std::string_view word) {
  if (word.starts_with("PT") || word.starts_with("pt")) word.remove_prefix(2);
  if (word.starts_with('-') || word.starts_with('+')) word.remove_prefix(1);
  if (word.starts_with('.')) word.remove_prefix(1);
  return !word.empty() && is_digit(word.front());
}

// Words that only say what type the value has.
bool is_type_word(const Word& word) {
  constexpr std::array<std::string_view, 11> kTypeWords{
      "value", "$numberint", "$numberlong", "$numberdouble", "numberlong", "numberint",
      "long",  "int32",      "duration",    "!!int",         "!!str"};
  return word.name.starts_with('&') || std::ranges::find(kTypeWords, word.name) != kTypeWords.end();
}

// The unit that code names: TimeSpan.FromSeconds, from_secs, time.Minute. Empty if none.
std::string_view unit_in_code(const Word& word) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 16> kEndings{
      {{"fromseconds", "s"},
       {"duration.seconds", "s"},
       {"duration.millis", "ms"},
       {"duration.minutes", "m"},
       {"from_secs", "s"},
       {"ofseconds", "s"},
       {"time.second", "s"},
       {"frommilliseconds", "ms"},
       {"from_millis", "ms"},
       {"ofmillis", "ms"},
       {"time.millisecond", "ms"},
       {"fromminutes", "m"},
       {"ofminutes", "m"},
       {"time.minute", "m"},
       {"fromhours", "h"},
       {"time.hour", "h"}}};
  for (const auto& [ending, unit] : kEndings) {
    if (word.name.ends_with(ending)) return unit;
  }
  return {};
}

// Removes the separators and suffixes of programming languages: 10_000, 30000L, 8.0f64.
std::string plain_number(std::string word) {
  std::erase(word, '_');
  for (const std::string_view suffix : {"f64", "f32", "u64", "L"}) {
    if (word.ends_with(suffix)) word.erase(word.size() - suffix.size());
  }
  return word;
}

// Evaluates a product such as 5 * 60 * time.Second, and moves `at` past it. A product counts only
// in code. A unit such as time.Second proves that the text is code.
std::optional<std::string> product_at(const std::vector<Word>& words, std::size_t& at,
                                      bool is_code) {
  double product = 1;
  std::string_view unit;
  const std::size_t row = words[at].row;
  const auto is_there = [&] { return at < words.size() && words[at].row == row; };
  for (;; ++at) {
    if (!is_there()) return std::nullopt;
    const Word& word = words[at];
    if (const auto number = parse_number(plain_number(word.text)); number.ok()) {
      product *= number.value();
    } else if (unit.empty() && !unit_in_code(word).empty()) {
      unit = unit_in_code(word);
      // A function such as from_secs is followed by its number, without a "*".
      if (!word.name.starts_with("time.")) continue;
    } else {
      return std::nullopt;
    }
    ++at;
    if (!is_there() || words[at].text != "*") break;
  }
  if (!is_code && unit.empty()) return std::nullopt;
  return format_number(product, kDigits) + std::string(unit);
}

bool stands_in_code(const Text& text, const Word& word) {
  const bool ends_argument = word.behind == ')' || word.behind == ',' || word.text.ends_with('L');
  return !word.is_quoted &&
         (ends_argument || text.is_code() || has_ending(text.file(), {"tf", "hcl"}));
}

// Reads a number by the rules of YAML 1.1, as the products' parsers do: 30_000, 0x1e, 030, 2:00.
std::string parsed_number(const std::string& written) {
  constexpr int kOctal = 8, kHexadecimal = 16;
  std::string digits = written;
  std::erase(digits, '_');
  if (const std::size_t colon = digits.rfind(':'); colon != std::string::npos) {
    constexpr double kBase = 60;
    const auto high = parse_number(parsed_number(digits.substr(0, colon)));
    const auto low = parse_number(digits.substr(colon + 1));
    const bool fits = high.ok() && low.ok() && low.value() < kBase;
    return fits ? format_number(high.value() * kBase + low.value(), kDigits) : written;
  }
  if (digits.size() > 1 && digits[0] == '0') {
    const bool is_hexadecimal = digits[1] == 'x';
    const char* const end = digits.data() + digits.size();
    std::int64_t whole = 0;
    const auto read = std::from_chars(digits.data() + (is_hexadecimal ? 2 : 1), end, whole,
                                      is_hexadecimal ? kHexadecimal : kOctal);
    if (read.ec == std::errc() && read.ptr == end) return std::to_string(whole);
  }
  const auto number = parse_number(digits);
  return number.ok() ? format_number(number.value(), kDigits) : written;
}

Given given_at(const Text& text, const Word& word, const std::string& name,
               const std::string& value) {
  return {name, value, text.file(), word.line, false, text.branch_of(word.line)};
}

Given unknown_at(const Text& text, const Word& word, const std::string& name,
                 const std::string& value, const std::string& why = "") {
  Given out = given_at(text, word, name, value);
  out.is_variable = true;
  out.why_unknown = why;
  return out;
}

// For KEY in {name: KEY, value: V}: the word "value". The two entries may come in any order.
std::optional<std::size_t> value_beside(const Text& text, std::size_t key) {
  constexpr std::size_t kNear = 32;
  const std::vector<Word>& words = text.words();
  const std::size_t around = words[key].scope;
  if (!is_name_of_entry(words, key) || around == 0 || words[key].assigns) return std::nullopt;
  const Scope& scope = text.scopes()[around];
  if (!scope.name.empty() && !words[key - 1].assigns) return std::nullopt;
  for (std::size_t i = scope.first; i < std::min(scope.end, scope.first + kNear); ++i) {
    if (words[i].scope == around && (words[i].name == "valuefrom" || words[i].name == "value"))
      return i;
  }
  return std::nullopt;
}

std::optional<std::size_t> place_of_value(const Text& text, std::size_t key) {
  const std::vector<Word>& words = text.words();
  std::size_t at = key + 1;
  while (at < words.size() && is_type_word(words[at])) ++at;
  if (at == words.size()) return std::nullopt;
  const Word& value = words[at];
  if (value.row == words[at - 1].row) {
    const bool is_key = words[key].begins || words[key].assigns ||
                        words[key].text.starts_with('-') || words[key].name == "value";
    // In code, a key in quotes or a constant may be followed by its value: put(KEY, wait).
    const std::string& name = words[key].text;
    const bool is_pair = text.is_code() && words[key].behind == ',' && !value.is_quoted &&
                         (words[key].is_quoted || (name.back() >= 'A' && name.back() <= 'Z'));
    const bool counts =
        is_literal(value.text) || has_variable(value.text) || is_pair || (is_key && !value.begins);
    return counts ? std::optional(at) : std::nullopt;
  }
  // Lists of arguments, and what Redis prints, have the value alone on the next line.
  const bool is_alone = at + 1 == words.size() || words[at + 1].row != value.row;
  const bool is_value = is_literal(value.text) || has_variable(value.text);
  return (is_alone && is_value) || value.name == "ref" ? std::optional(at) : std::nullopt;
}

// Reads a wrapped value: {"$numberLong": "5"}, {value: 5}, or protobuf's {seconds: 5}.
KeyValue value_in_block(const Text& text, std::size_t key, const std::string& name) {
  const std::vector<Word>& words = text.words();
  const std::size_t first = key + 1;
  const std::size_t inner = first < words.size() ? words[first].scope : 0;
  if (inner <= words[key].scope || text.scopes()[inner].first != first) return {};
  const std::size_t size = text.scopes()[inner].end - first;
  const bool is_one = size == 2 && is_literal(words[first + 1].text);
  if (is_one && is_type_word(words[first]))
    return {given_at(text, words[first + 1], name, words[first + 1].text), first + 1};
  if (is_one && words[first].name == "seconds")
    return {given_at(text, words[first + 1], name, words[first + 1].text + "s"), first + 1};
  const bool refers = words[first].name == "ref" || words[first].name.starts_with("fn::");
  return {unknown_at(text, words[key], name, words[first].text,
                     refers ? "" : "is set to a block, not to a value"),
          key, !refers};
}

KeyValue parsed_value(const Text& text, std::size_t key, const std::string& name) {
  const std::vector<Word>& words = text.words();
  const Word& word = words[key];
  if (word.holds == Holds::nothing) return {};
  if (word.holds == Holds::block) return value_in_block(text, key, name);
  if (word.holds == Holds::reference || has_variable(word.scalar))
    return {unknown_at(text, word, name, word.scalar), key};
  const bool has_words = key + 1 < words.size() && words[key + 1].row == word.row;
  const Word& place = has_words ? words[key + 1] : word;
  if (word.holds == Holds::number)
    return {given_at(text, place, name, parsed_number(word.scalar)), key};
  // HOCON can parse as YAML, and then its comments and commas end up in the value.
  const bool is_bare = word.scalar.find_first_of(",/#") == std::string::npos;
  if (is_literal(word.scalar) && is_bare) return {given_at(text, place, name, word.scalar), key};
  const std::optional<std::size_t> at = has_words ? place_of_value(text, key) : std::nullopt;
  if (!at) return {unknown_at(text, word, name, word.scalar), key};
  return {value_at(text, *at, name), key};
}

KeyValue plain_value(const Text& text, std::size_t key, const std::string& name) {
  const std::vector<Word>& words = text.words();
  if (const std::optional<std::size_t> at = place_of_value(text, key)) {
    if (words[*at].name == "null" || words[*at].name == "~") return {};
    return {value_at(text, *at, name), *at};
  }
  const bool is_asked_for =
      key > 0 && (words[key - 1].name == "get" || words[key - 1].name == "grep");
  const bool is_last = key + 1 == words.size() || words[key + 1].row != words[key].row;
  if (is_asked_for || (words[key].behind == '=' && is_last)) return {};
  return {unknown_at(text, words[key], name, words[key].text,
                     "is named, but its value is not understood"),
          key, true};
}

// Reads the value of a setting that is one of a few words.
KeyValue word_value(const Text& text, std::size_t key, const Wanted& setting, const Pairs& same) {
  const std::vector<Word>& words = text.words();
  const Word& word = words[key];
  const bool is_parsed = word.holds != Holds::unparsed;
  const bool has_next = key + 1 < words.size() && words[key + 1].row == word.row;
  if (word.holds == Holds::nothing || word.holds == Holds::block || key + 1 == words.size())
    return {};
  const std::string written = is_parsed ? word.scalar : words[key + 1].text;
  std::string value = lower_case(written);
  const auto is_known = [&](const std::string& one) {
    return std::ranges::count(setting.words, one) > 0;
  };
  if (is_known(written)) value = written;
  if (is_known("true") && (value == "on" || value == "yes")) value = "true";
  if (is_known("false") && (value == "off" || value == "no")) value = "false";
  for (const auto& [other, own] : same) value = value == other ? own : value;
  if (is_known(value)) return {given_at(text, word, setting.name, value), key};
  const bool is_filled = word.holds == Holds::reference || has_variable(written);
  if (!is_parsed && !(has_next && (word.assigns || word.is_quoted || word.name == "value" ||
                                   word.text.starts_with('-') || (word.begins && is_filled))))
    return {};
  return {unknown_at(text, word, setting.name, written,
                     is_filled ? "" : "is " + written + ", which is not simulated"),
          key};
}

}  // namespace

Given value_at(const Text& text, std::size_t at, const std::string& name) {
  const std::vector<Word>& words = text.words();
  const Word& first = words[at];
  Given out = given_at(text, first, name, first.text);
  std::size_t next = at;
  if (const auto product = product_at(words, next, stands_in_code(text, first))) {
    out.value = *product;
  } else {
    next = at + 1;
    const auto is_small = [](char c) { return c >= 'a' && c <= 'z'; };
    const bool is_name = first.name == "ref" || first.behind == '(' || first.behind == '[' ||
                         stands_in_code(text, first) || !std::ranges::all_of(first.text, is_small);
    out.is_variable = has_variable(first.text) || (!is_literal(first.text) && is_name);
    if (out.is_variable && first.behind == '(' && text.is_code()) out.value += "(...)";
  }
  if (next == words.size() || words[next].row != first.row || words[next].begins) return out;
  const Word& behind = words[next];
  if (!behind.joined) return out;
  const bool calculates = (behind.text.size() == 1 &&
                           std::string_view("*+-/?").find(behind.text) != std::string_view::npos) ||
                          (behind.text == "if" && text.is_code());
  // HOCON joins "20 ${unit}" into one value.
  const bool is_last = next + 1 == words.size() || words[next + 1].row != first.row;
  const bool lacks_unit = is_last && behind.text.starts_with("${") && at > 0 &&
                          words[at - 1].assigns && words[at - 1].begins &&
                          parse_number(first.text).ok();
  if (calculates || lacks_unit || unit_named(behind.text).has_value() ||
      is_digit(behind.text.front()))
    out.value += " " + behind.text;
  out.is_variable = out.is_variable || calculates || lacks_unit;
  return out;
}

KeyValue value_behind(const Text& text, std::size_t key, const Wanted& setting, const Pairs& same) {
  const std::vector<Word>& words = text.words();
  const std::size_t at = value_beside(text, key).value_or(key);
  if (words[at].name == "valuefrom")
    return {unknown_at(text, words[at], setting.name, words[at].text), at};
  if (!setting.words.empty()) return word_value(text, at, setting, same);
  return words[at].holds == Holds::unparsed ? plain_value(text, at, setting.name)
                                            : parsed_value(text, at, setting.name);
}

}  // namespace flatline::config
