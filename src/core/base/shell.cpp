#include "flatline/base/shell.hpp"

#include <algorithm>
#include <string_view>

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

}  // namespace flatline
