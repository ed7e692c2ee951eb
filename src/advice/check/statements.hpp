#pragma once
// Cuts the statement around a word out of a file, so that two versions of it can be compared.

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "config/text.hpp"

namespace flatline::study {

using VariableNames = std::set<std::string>;

/// A line, together with what holds its value: the block that it opens, or the next line.
struct Statement {
  std::size_t first = 0, end = 0;  ///< The range of its words.
  int line = 1, last_line = 1;
  std::string place;  ///< The blocks and the conditions around it.
  std::string text;   ///< Without comments and blanks.
};

class Statements {
 public:
  /// REQUIRES: `text` outlives this object.
  explicit Statements(const config::Text& text);

  [[nodiscard]] Statement around(std::size_t at) const;
  /// Adds the variables to which the statement and the conditions around it refer.
  void add_variables(const Statement& statement, VariableNames& names) const;

 private:
  [[nodiscard]] std::size_t end_of_row(std::size_t at) const;
  [[nodiscard]] std::vector<std::size_t> conditions_of(std::size_t at) const;

  const config::Text& text_;
  const std::vector<config::Word>& words_;
  std::vector<std::size_t> heads_;  // the first word of each arm
};

/// One of the names that the word has, in any spelling or behind a prefix; empty if it has none.
std::string variable_in(const config::Word& word, const VariableNames& names);

}  // namespace flatline::study
