// Makes users' text safe to print, so that no terminal or CI runner takes it for a command.
#include "base/printable.hpp"

#include <algorithm>

#include "base/utf8.hpp"

namespace flatline {
namespace {

// C0, DEL, C1, the separators of lines and paragraphs, and the marks that reverse text.
bool is_control(char32_t code) {
  return code < 0x20 || (code >= 0x7f && code <= 0x9f) || code == 0x61c || code == 0x200e ||
         code == 0x200f || (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

// "::error::x" or "::error file=a::x", but not an address such as "::1" or "::ffff:10.0.0.1".
bool is_workflow_command(std::string_view line) {
  if (!line.starts_with("::")) return false;
  const auto end = std::find_if(line.begin() + 2, line.end(), [](char c) {
    return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && c != '-';
  });
  const auto after = static_cast<std::size_t>(end - line.begin());
  const std::string_view rest = line.substr(after);
  return after > 2 && (rest.starts_with("::") ||
                       (rest.starts_with(' ') && rest.find("::") != std::string_view::npos));
}

}  // namespace

std::string printable(std::string_view text) {
  return valid_utf8(text, is_control);
}

std::string printable_lines(std::string_view text) {
  std::string out = valid_utf8(
      text, [](char32_t code) { return code != '\n' && code != '\t' && is_control(code); });
  for (std::size_t at = 0; (at = out.find_first_not_of(" \t\n", at)) != std::string::npos;) {
    const std::size_t end = std::min(out.find('\n', at), out.size());
    if (is_workflow_command(std::string_view(out).substr(at, end - at))) out[at] = '?';
    at = end;
  }
  // The older form of a command works anywhere in a line, also in Azure Pipelines.
  for (const std::string_view command : {"##[", "##vso["}) {
    for (std::size_t at = 0; (at = out.find(command, at)) != std::string::npos;) out[at] = '?';
  }
  return out;
}

std::string printable_json(std::string_view json) {
  constexpr std::string_view kHex = "0123456789abcdef";
  std::string out;
  out.reserve(json.size());
  while (!json.empty()) {
    const auto other =
        std::find_if(json.begin(), json.end(), [](unsigned char c) { return c >= 0x7f; });
    out.append(json.begin(), other);
    json.remove_prefix(static_cast<std::size_t>(other - json.begin()));
    if (json.empty()) break;
    const Character one = first_character(json);
    if (is_control(one.code)) {
      out += "\\u";
      for (const unsigned shift : {12U, 8U, 4U, 0U}) out += kHex[one.code >> shift & 0xfU];
    } else {
      out += valid_utf8(json.substr(0, one.size));
    }
    json.remove_prefix(one.size);
  }
  return out;
}

}  // namespace flatline
