// Makes users' text safe to print, so that no terminal or CI runner takes it for a command.
#include "base/printable.hpp"

#include <algorithm>

namespace flatline {
namespace {

unsigned byte_at(std::string_view text, std::size_t at) {
  return at < text.size() ? static_cast<unsigned char>(text[at]) : 0U;
}

// The length of the first UTF-8 character of `text`; 1 if the bytes are not valid.
std::size_t character_length(std::string_view text) {
  const unsigned first = byte_at(text, 0);
  const std::size_t length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc2 ? 2 : 1;
  for (std::size_t i = 1; i < length; ++i) {
    if ((byte_at(text, i) & 0xc0U) != 0x80) return 1;
  }
  return length;
}

unsigned code_of(std::string_view character) {
  unsigned code = byte_at(character, 0);
  if (character.size() > 1) code &= 0xffU >> (character.size() + 1);
  for (std::size_t i = 1; i < character.size(); ++i)
    code = code << 6U | (byte_at(character, i) & 0x3fU);
  return code;
}

std::string without_controls(std::string_view text, std::string_view allowed) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto* const other = std::find_if(text.begin(), text.end(),
                                           [](unsigned char c) { return c < 0x20 || c >= 0x7f; });
    const auto plain = static_cast<std::size_t>(other - text.begin());
    out += text.substr(0, plain);
    text.remove_prefix(plain);
    if (text.empty()) break;
    const bool is_allowed = allowed.find(text.front()) != std::string_view::npos;
    const std::size_t length = character_length(text);
    out += is_allowed || control_length(text) == 0 ? text.substr(0, length) : "?";
    text.remove_prefix(length);
  }
  return out;
}

// "::error::x" or "::error file=a::x", but not an address such as "::1" or "::ffff:10.0.0.1".
bool is_workflow_command(std::string_view line) {
  if (!line.starts_with("::")) return false;
  const auto* const end = std::find_if(line.begin() + 2, line.end(), [](char c) {
    return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && c != '-';
  });
  const auto after = static_cast<std::size_t>(end - line.begin());
  const std::string_view rest = line.substr(after);
  return after > 2 && (rest.starts_with("::") ||
                       (rest.starts_with(' ') && rest.find("::") != std::string_view::npos));
}

}  // namespace

std::size_t control_length(std::string_view text) {
  if (text.empty()) return 0;
  const std::size_t length = character_length(text);
  const unsigned code = code_of(text.substr(0, length));
  const bool is_control = code < 0x20 || (code >= 0x7f && code <= 0x9f) || code == 0x61c ||
                          code == 0x200e || code == 0x200f || (code >= 0x2028 && code <= 0x202e) ||
                          (code >= 0x2066 && code <= 0x2069);
  return is_control ? length : 0;
}

std::string printable(std::string_view text) {
  return without_controls(text, "");
}

std::string printable_lines(std::string_view text) {
  std::string out = without_controls(text, "\n\t");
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
    const auto* const other =
        std::find_if(json.begin(), json.end(), [](unsigned char c) { return c >= 0x7f; });
    const auto ascii = static_cast<std::size_t>(other - json.begin());
    const std::string_view piece = json.substr(0, ascii > 0 ? ascii : character_length(json));
    json.remove_prefix(piece.size());
    if (ascii > 0 || control_length(piece) == 0) {
      out += piece;
      continue;
    }
    out += "\\u";
    for (const unsigned shift : {12U, 8U, 4U, 0U}) out += kHex[code_of(piece) >> shift & 0xfU];
  }
  return out;
}

}  // namespace flatline
