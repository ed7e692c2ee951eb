#pragma once
// Letters and words, the same in every locale.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace flatline {

inline bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Converts an ASCII capital to lower case, and leaves any other character alone.
inline char small_letter(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
std::string lower_case(std::string_view text);

/// "a, b and c" if `last` is " and ".
std::string joined(const std::vector<std::string>& words, std::string_view last);
/// The words with `between` between them.
std::string joined_by(const std::vector<std::string>& words, std::string_view between);

/// How many words `text` has between white space.
std::ptrdiff_t word_count(const std::string& text);

/// How many letters must be added, removed or replaced to make one word of the other.
std::size_t edit_distance(std::string_view a, std::string_view b);

}  // namespace flatline
