#pragma once
// Follows a value through one statement of code: into a variable, a call or a choice.

#include <cstddef>
#include <string_view>
#include <vector>

#include "config/tokens.hpp"

namespace flatline::config {

/// Where a value ends up.
struct Destination {
  enum class End {
    unknown,     ///< in a list, a result, or a function that flatline does not know
    choice,      ///< as one of several values
    variable,    ///< in the variable `holder`
    connection,  ///< in a call of `function`, which connects
  };
  End end = End::unknown;
  std::size_t function = Token::kNone;  ///< The token of its name.
  /// The token of the variable that holds the value afterwards: a in `a = b`, and also in
  /// `a = URLParameters(b)`, which keeps the value for a later call.
  std::size_t holder = Token::kNone;
};

/// Whether a function of this name opens a connection to the URI that it is given, or prepares one.
bool connects(std::string_view function);

/// Answers questions about the token at an index. An index outside the code has an empty text.
class ValueFlow {
 public:
  explicit ValueFlow(const std::vector<Token>& tokens) : tokens_(tokens) {}

  [[nodiscard]] std::string_view text_at(std::size_t at) const;
  [[nodiscard]] Destination destination_of(std::size_t at) const;
  /// The first token of the value that is assigned to this name. kNone if nothing is assigned, or
  /// if the name is that of a keyword argument.
  [[nodiscard]] std::size_t value_given_to(std::size_t at) const;
  /// Whether this token is None, null or "", with nothing added to it.
  [[nodiscard]] bool is_empty_value(std::size_t at) const;
  /// Whether this token's statement is at the top level of the file, and so always runs.
  [[nodiscard]] bool is_at_top(std::size_t at) const;
  /// Whether this token stands in the condition of an `if`.
  [[nodiscard]] bool is_tested(std::size_t at) const;
  /// Whether this name is that of a keyword argument: a in `f(a=b)`.
  [[nodiscard]] bool names_argument(std::size_t at) const;
  /// Whether this name is only passed to a function, as in `print(a)`.
  [[nodiscard]] bool is_argument(std::size_t at) const;
  /// Whether the name at this token is only declared or exported.
  [[nodiscard]] bool is_only_listed(std::size_t at) const;

 private:
  /// The tokens of one argument, entry or statement, without the contents of inner brackets.
  using Phrase = std::vector<std::size_t>;

  [[nodiscard]] bool is_cut_before(std::size_t at, bool by_lines) const;
  [[nodiscard]] Phrase phrase_around(std::size_t at) const;
  [[nodiscard]] std::string_view callee_of(std::size_t opener) const;
  [[nodiscard]] bool is_in_parentheses(std::size_t at) const;
  [[nodiscard]] bool is_in_call(std::size_t at) const;
  [[nodiscard]] bool gives_default(std::size_t opener) const;
  [[nodiscard]] std::size_t target_in(const Phrase& phrase, std::size_t at) const;
  [[nodiscard]] bool is_one_of_several(const Phrase& phrase, std::size_t at) const;

  const std::vector<Token>& tokens_;
};

}  // namespace flatline::config
