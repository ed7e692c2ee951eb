#pragma once
// Finds the word, such as "down" or "recovered", with which a line of an unknown log gives a state.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_words.hpp"

namespace flatline::trace {

struct Token {
  std::size_t begin = 0, end = 0;
  std::string lower;
};

/// The first words of the line, from `from` on.
std::vector<Token> tokens_of(std::string_view line, std::size_t from);

/// The words of a line that give a node's new state: the tokens `first` to `last`.
struct State {
  Sign sign = Sign::down;
  std::size_t first = 0, last = 0;
};

std::optional<State> state_in(const std::vector<Token>& tokens);

}  // namespace flatline::trace
