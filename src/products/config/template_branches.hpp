#pragma once
// Finds the branches of conditions and loops in templates (Jinja, Go, ERB, Terraform, Mustache) and
// in shell scripts. A line that keepalived reads only on some hosts is a branch too.

#include <cstdint>
#include <string_view>
#include <vector>

#include "config/text.hpp"

namespace flatline::config {

enum class DirectiveKind : std::uint8_t {
  none,          ///< Not a directive, or a directive that prints text.
  statement,     ///< Prints nothing and opens no block, such as an assignment.
  group,         ///< Opens a block that is not conditional: "define".
  first_branch,  ///< "if", "for"
  next_branch,   ///< "elif"
  else_branch,   ///< "else"
  end,
};

/// Classifies a template tag such as "{% if x %}".
DirectiveKind directive_kind_of(std::string_view piece);

/// Sets Word::arm of each word, and returns all arms. A parent comes before its children.
std::vector<Arm> mark_arms(std::vector<Word>& words);

}  // namespace flatline::config
