// Finds the word with which a line of an unknown log gives a state.

#include "trace/alarms/line_states.hpp"

#include "base/words.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kDownWords("log down"), kUpWords("log up"), kNegations("log negation");

bool parts_tokens(char c) {
  return std::string_view(" \t,;\"'()[]{}=|").contains(c);
}

}  // namespace

std::vector<Token> tokens_of(std::string_view line, std::size_t from) {
  constexpr std::size_t kMost = 40;
  std::vector<Token> out;
  while (from < line.size() && out.size() < kMost) {
    if (parts_tokens(line[from])) {
      ++from;
      continue;
    }
    Token token{from, from, {}};
    while (token.end < line.size() && !parts_tokens(line[token.end])) ++token.end;
    from = token.end;
    while (token.end > token.begin + 1 && std::string_view(".:!").contains(line[token.end - 1]))
      --token.end;
    token.lower = lower_case(line.substr(token.begin, token.end - token.begin));
    out.push_back(std::move(token));
  }
  return out;
}

std::optional<State> state_in(const std::vector<Token>& tokens) {
  const auto is_arrow = [](std::string_view word) {
    return word == "to" || word == "->" || word == "=>" || word == "-->";
  };
  const auto is_state = [&](std::size_t i) {
    return i < tokens.size() && (kUpWords.has(tokens[i].lower) || kDownWords.has(tokens[i].lower));
  };
  std::optional<State> out;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const bool is_up = kUpWords.has(tokens[i].lower);
    if (!is_up && !kDownWords.has(tokens[i].lower)) continue;
    // In "from UP to DOWN" the old state is skipped, and the new state beats other state words.
    const bool is_former = (i > 0 && tokens[i - 1].lower == "from") ||
                           (is_state(i + 2) && is_arrow(tokens[i + 1].lower));
    const bool becomes = i > 0 && is_arrow(tokens[i - 1].lower);
    const bool is_denied = i > 0 && kNegations.has(tokens[i - 1].lower);
    // "Missing: 0" and "0 failed" are counts.
    const bool is_count = (i > 0 && tokens[i - 1].lower == "0") ||
                          (i + 1 < tokens.size() && tokens[i + 1].lower == "0");
    if (is_former || is_count || (is_denied && !is_up) || (out && !becomes)) continue;
    out = State{is_up && !is_denied ? Sign::up : Sign::down, i - (is_denied ? 1 : 0), i};
    if (becomes) break;
  }
  return out;
}

}  // namespace flatline::trace
