#pragma once
// Splits haproxy.cfg into lines of words. Each word knows the branches of ".if" or of a template
// that enclose it.

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::config {

template <std::size_t N>
bool is_keyword(const std::array<std::string_view, N>& keywords, std::string_view word) {
  return std::find(keywords.begin(), keywords.end(), word) != keywords.end();
}

struct Branch {
  int choice = 0;  ///< The number of its "if" in the file.
  int arm = 0;     ///< 0 for the "if" itself, then each "else".
  bool operator==(const Branch&) const = default;
};
/// From the outermost to the innermost.
using Branches = std::vector<Branch>;

/// Whether `inner` is `outer`, or is nested in it.
bool lies_within(const Branches& inner, const Branches& outer);
/// Whether the two lie in different branches of one condition.
bool exclude_each_other(const Branches& a, const Branches& b);

struct HaproxyWord {
  std::string text;  ///< Without its quotes.
  bool has_variable = false;
  Branches branches;
};

struct HaproxyLine {
  int number = 0;
  std::vector<HaproxyWord> words;  ///< At least one.
};

/// Drops comments and the control tags of templates. `choices` counts the "if"s across all files.
std::vector<HaproxyLine> haproxy_lines(std::string_view content, int first_line, int& choices);

}  // namespace flatline::config
