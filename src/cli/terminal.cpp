#include "cli/terminal.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <optional>

#include "flatline/base/layout.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"

namespace flatline::cli {
namespace {

int descriptor_of(Stream stream) {
  return stream == Stream::out ? STDOUT_FILENO : STDERR_FILENO;
}

std::optional<std::size_t> known_width(Stream stream) {
  constexpr std::int64_t kNarrowest = 20, kWidest = 100'000;
  const char* const columns = std::getenv("COLUMNS");
  const auto told = parse_count(columns == nullptr ? "" : columns);
  std::int64_t width = told.ok() ? told.value() : 0;
  winsize size{};
  if (width == 0 && is_terminal(stream) && ioctl(descriptor_of(stream), TIOCGWINSZ, &size) == 0)
    width = size.ws_col;
  if (width == 0) return std::nullopt;
  return static_cast<std::size_t>(std::clamp(width, kNarrowest, kWidest));
}

// Whether it has ":12: " in it.
bool names_a_line(std::string_view text) {
  for (std::size_t at = text.find(':'); at != std::string_view::npos; at = text.find(':', at + 1)) {
    std::size_t end = at + 1;
    while (end < text.size() && is_digit(text[end])) ++end;
    if (end > at + 1 && text.substr(end).starts_with(": ")) return true;
  }
  return false;
}

std::string for_stderr(std::string_view text) {
  const std::size_t width = terminal_width(Stream::err);
  if (is_terminal(Stream::err)) return layout::lines(text, width);
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    out +=
        line.empty() || names_a_line(line) ? std::string(line) + "\n" : layout::lines(line, width);
  }
  return out;
}

}  // namespace

bool is_terminal(Stream stream) {
  return isatty(descriptor_of(stream)) == 1;
}

std::size_t terminal_width(Stream stream) {
  return known_width(stream).value_or(layout::kUsualWidth);
}

void print_text(std::string_view text) {
  std::cout << layout::lines(text, terminal_width(Stream::out));
}

void print_remark(std::string_view text) {
  std::cerr << for_stderr(text);
}

std::string error_text(std::string_view message) {
  if (is_terminal(Stream::err) || known_width(Stream::err)) return for_stderr(message);
  return std::string(message) + "\n";
}

}  // namespace flatline::cli
