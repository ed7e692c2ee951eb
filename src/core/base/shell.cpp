#include "base/shell.hpp"

#include <algorithm>
#include <string_view>

#include "base/printable.hpp"
#include "base/shell_path.hpp"

namespace flatline {

std::string for_shell(const std::string& argument) {
  if (argument.find_first_not_of(
          "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,+%@") ==
          std::string::npos &&
      !argument.empty()) {
    return argument;
  }
  std::string out = "'";
  for (const char c : argument) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string path_for_shell(const std::string& path) {
  const std::string word = path.starts_with('-') && path != "-" ? "./" + path : path;
  if (printable(word) == word) return for_shell(word);
  std::string out = "$'";
  for (const char c : word) {
    const auto code = static_cast<unsigned char>(c);
    const bool is_plain = code > ' ' && code < 0x7f && c != '\'' && c != '\\';
    out += is_plain ? c : '\\';
    for (int shift = 6; !is_plain && shift >= 0; shift -= 3)
      out += static_cast<char>('0' + (code >> shift & 7));
  }
  return out + "'";
}

}  // namespace flatline
