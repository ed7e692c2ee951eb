#pragma once
// Whether code is sure to use a string, or chooses between that string and another value.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "config/tokens.hpp"
#include "flatline/config/text.hpp"

namespace flatline::config {

/// What code does with the strings that hold one text, such as "heartbeat=".
class Choices {
 public:
  /// A text that is not code has no choices.
  Choices(const Text& text, std::string part);

  /// Whether the program may take another value in place of such a string of this line:
  /// getenv("URL", "a://"), a || "a://", or a variable that is also set to something else.
  [[nodiscard]] bool may_pass_over(int line) const;
  /// The function that is sure to get all such strings of this line; empty if there is none.
  [[nodiscard]] std::string_view receiver_in(int line) const;

 private:
  /// The tokens of one argument, one entry or one statement, outside their inner brackets.
  using Phrase = std::vector<std::size_t>;
  /// Where the value of an expression goes.
  struct Course {
    bool is_optional = false;
    std::string_view function = {}, variable = {};
  };

  void follow_variables();
  [[nodiscard]] std::string_view text_at(std::size_t at) const;
  [[nodiscard]] bool is_cut_before(std::size_t at, bool by_lines) const;
  [[nodiscard]] Phrase phrase_around(std::size_t at) const;
  [[nodiscard]] std::string_view callee_of(std::size_t opener) const;
  [[nodiscard]] bool gives_default(std::size_t opener, bool is_assigned) const;
  [[nodiscard]] bool is_fallback_block(std::size_t opener) const;
  [[nodiscard]] std::string_view target_in(const Phrase& phrase, std::size_t at) const;
  [[nodiscard]] bool is_one_of_several(const Phrase& phrase, std::size_t at) const;
  [[nodiscard]] Course course_of(std::size_t at) const;
  [[nodiscard]] bool sets_another_value(std::size_t at) const;
  [[nodiscard]] bool puts_in_doubt(std::size_t at) const;

  std::string part_;
  std::vector<Token> tokens_;
  std::set<int> optional_lines_;
  std::map<std::string_view, std::set<int>> variables_;  // the lines of the strings that each holds
  std::map<int, std::string_view> receivers_;  // by line
};

}  // namespace flatline::config
