// Finds the places where a client's code passes settings: arguments of calls, parameters of URIs.

#include "config/calls.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "base/words.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

// The last position of the string or comment that begins at `at`. Both end with their line.
std::size_t end_of_string_or_comment(std::string_view code, std::size_t at) {
  const char until = code[at] == '#' ? '\n' : code[at];
  for (++at; at < code.size() && code[at] != '\n'; ++at) {
    if (code[at] == until) return at;
    const std::string_view pair = code.substr(at, 2);
    if (pair.size() == 2 && pair[0] == '\\' && pair[1] != '\n') ++at;  // An escaped character.
  }
  return at - 1;
}

void add_argument(std::string_view code, int line, Call& call) {
  const std::size_t size = size_of_name(code);
  const std::string_view rest =
      code.substr(std::min(code.size(), code.find_first_not_of(' ', size)));
  if (code.starts_with('*')) {
    call.unpacks = true;
  } else if (rest.starts_with(':') || (rest.starts_with('=') && !rest.starts_with("=="))) {
    call.named.emplace(lower_case(code.substr(0, size)), line);
  } else {
    ++call.unnamed;
  }
}

// Reads the arguments after the "(" at `at`. Returns the position of the closing parenthesis.
std::size_t read_arguments(std::string_view code, std::size_t at, Call& call) {
  bool begins = true;
  for (int depth = 1; ++at < code.size();) {
    const char c = code[at];
    if (c == '\n') ++call.last_line;
    if (c == '#') at = end_of_string_or_comment(code, at);
    if (c == '#' || std::isspace(static_cast<unsigned char>(c)) != 0) continue;
    if ((c == ')' || c == ']' || c == '}') && --depth == 0) break;
    if (begins) add_argument(code.substr(at), call.last_line, call);
    begins = depth == 1 && c == ',';
    if (c == '(' || c == '[' || c == '{') ++depth;
    if (c == '"' || c == '\'') at = end_of_string_or_comment(code, at);
    call.has_variable = call.has_variable || belongs_to_name(c);
  }
  return at;
}

std::string sole_string_of(std::string_view arguments) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const std::size_t first = arguments.find_first_of("\"'`");
  if (first == std::string_view::npos) return "";
  const std::size_t last = arguments.find(arguments[first], first + 1);
  if (last == std::string_view::npos || last != arguments.find_last_not_of(" \t\r\n,")) return "";
  std::string front(arguments.substr(0, first));
  std::erase_if(front, [&](char c) { return kBlanks.find(c) != std::string_view::npos; });
  // A single letter is a prefix, as in f"...".
  const bool is_plain = front.size() <= 1 || front.substr(size_of_name(front)) == "+";
  return is_plain ? std::string(arguments.substr(first, last - first)) : "";
}

// Whether the call at this word stands in a branch, or beside an alternative in its line.
bool is_chosen(const Text& text, std::size_t at) {
  const std::vector<Word>& words = text.words();
  for (std::size_t scope = words[at].scope; scope != 0; scope = text.scopes()[scope].parent) {
    if (is_one_of(text.scopes()[scope].name, {"if", "elif", "else", "unless"})) return true;
  }
  const auto chooses = [&](const Word& word) {
    return word.row == words[at].row &&
           (word.behind == '|' || is_one_of(word.name, {"or", "else", "?", "??"}));
  };
  constexpr std::size_t kNear = 30;
  for (std::size_t i = at - std::min(at, kNear); i < std::min(words.size(), at + kNear); ++i) {
    if (chooses(words[i])) return true;
  }
  return false;
}

std::vector<Call> calls_in(const Text& text, std::string_view function) {
  const std::string_view code = text.content();
  const std::vector<Word>& words = text.words();
  std::vector<Call> out;
  int line = 1;
  std::size_t word = 0;
  bool is_in_long_string = false;
  for (std::size_t at = 0; at < code.size(); ++at) {
    if (code[at] == '\n') {
      ++line;
    } else if (code.substr(at, 3) == R"(""")" || code.substr(at, 3) == "'''") {
      is_in_long_string = !is_in_long_string;
      at += 2;
    } else if (code[at] == '#' && !is_in_long_string) {
      at = end_of_string_or_comment(code, at);
    } else if (code[at] == '(' && code.substr(0, at).ends_with(function)) {
      Call call{0, line, line};
      const std::size_t first = at + 1;
      at = read_arguments(code, at, call);
      call.sole_string = sole_string_of(code.substr(first, at - first));
      line = call.last_line;
      while (word < words.size() && words[word].line <= call.line &&
             (words[word].line < call.line || !words[word].text.ends_with(function)))
        ++word;
      if (word == words.size() || words[word].line != call.line) continue;
      call.is_quoted = is_in_long_string || words[word].is_quoted;
      if (is_chosen(text, word)) call.sole_string.clear();
      call.word = word++;
      out.push_back(std::move(call));
    }
  }
  return out;
}

}  // namespace

std::optional<Argument> argument_named(const std::string& name) {
  const std::size_t open = name.find('(');
  if (open == std::string::npos || !name.ends_with(')')) return std::nullopt;
  const std::string key = name.substr(open + 1, name.size() - open - 2);
  return Argument{name.substr(0, open), key.empty() ? std::nullopt : std::optional(key)};
}

const std::vector<Call>& CallIndex::calls_of(const std::string& function) {
  const auto [entry, is_new] = by_function_.try_emplace(function);
  if (is_new) entry->second = calls_in(text_, function);
  return entry->second;
}

std::string assigned_at(const Text& text, std::size_t word) {
  constexpr std::size_t kNear = 200;
  const std::vector<Word>& words = text.words();
  // Finds the start of the statement. It continues in the next line after "(" or ",".
  std::size_t first = word;
  while (first > 0 && word - first < kNear) {
    const Word& before = words[first - 1];
    if (before.behind == ';' ||
        (before.row != words[first].row && before.behind != '(' && before.behind != ','))
      break;
    --first;
  }
  for (; first < word && words[first].behind != '('; ++first) {
    if (words[first].behind == '=') return words[first].text;
  }
  return "";
}

std::vector<UriParameter> parameters_named(const Text& text, const std::string& key) {
  const std::vector<Word>& words = text.words();
  std::vector<UriParameter> out;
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
