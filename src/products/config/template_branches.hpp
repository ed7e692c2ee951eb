#pragma once
// The conditions and loops of templates (Jinja, Go, ERB, Terraform, Mustache) and of shell scripts,
// and the lines that keepalived reads on some hosts only.

#include <cstdint>
#include <string_view>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

enum class DirectiveKind : std::uint8_t {
  none,          ///< It is no directive, or one that writes something.
  statement,     ///< It writes nothing and opens nothing: an assignment.
  group,         ///< It opens a part that is always there: "define".
  first_branch,  ///< "if", "for"
  next_branch,   ///< "elif"
  else_branch,   ///< "else"
  end,
};

/// What a piece such as "{% if x %}" does.
DirectiveKind directive_kind_of(std::string_view piece);

/// Gives each word its arm, and returns all arms. An arm stands behind its parent.
std::vector<Arm> mark_arms(std::vector<Word>& words);

}  // namespace flatline::config
