// Prints text within the width of the terminal, with control characters made harmless.
#include "cli/core/terminal.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <mutex>
#include <optional>
#include <set>

#include "base/layout.hpp"
#include "base/printable.hpp"
#include "base/text.hpp"
#include "base/utf8.hpp"
#include "base/words.hpp"

namespace flatline::cli {
namespace {

int descriptor_of(Stream stream) {
  return stream == Stream::out ? STDOUT_FILENO : STDERR_FILENO;
}

std::optional<std::size_t> known_width(Stream stream) {
  constexpr std::int64_t kNarrowest = 20, kWidest = 100'000;
  const char* const columns = std::getenv("COLUMNS");
  const auto given = parse_count(columns == nullptr ? "" : columns);
  std::int64_t width = given.ok() ? given.value() : 0;
  winsize size{};
  if (width == 0 && is_terminal(stream) && ioctl(descriptor_of(stream), TIOCGWINSZ, &size) == 0)
    width = size.ws_col;
  if (width == 0) return std::nullopt;
  return static_cast<std::size_t>(std::clamp(width, kNarrowest, kWidest));
}

// Whether the text holds a line number, as in "file:12: ".
bool names_a_line(std::string_view text) {
  for (std::size_t at = text.find(':'); at != std::string_view::npos; at = text.find(':', at + 1)) {
    std::size_t end = at + 1;
    while (end < text.size() && is_digit(text[end])) ++end;
    if (end > at + 1 && text.substr(end).starts_with(": ")) return true;
  }
  return false;
}

// The parts of paths on the command line that have a line break inside.
std::vector<std::string>& broken_names() {
  static std::vector<std::string> names;
  return names;
}

std::string with_whole_names(std::string_view message) {
  std::string text(message);
  for (const std::string& name : broken_names()) {
    for (std::size_t at = 0; (at = text.find(name, at)) != std::string::npos;)
      text.replace(at, name.size(), printable(name));
  }
  return text;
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

bool takes_escape_codes() {
  const char* const kind = std::getenv("TERM");
  return is_terminal(Stream::err) && (kind == nullptr || std::string_view(kind) != "dumb");
}

std::size_t terminal_width(Stream stream) {
  return known_width(stream).value_or(layout::kUsualWidth);
}

void note_names(const std::vector<std::string>& arguments) {
  for (const std::string& argument : arguments) {
    for (const std::filesystem::path& part : std::filesystem::path(argument)) {
      const std::string name = part.stem().string();
      if (name.find('\n', name.find_first_not_of('\n')) < name.find_last_not_of('\n'))
        broken_names().push_back(name);
    }
  }
}

void print_as(std::string_view format, std::string_view output) {
  if (format == "json" || format == "ndjson") {
    std::cout << printable_json(output);
  } else if (format == "csv" && !is_terminal(Stream::out)) {
    std::cout << (first_invalid_byte(output) == std::string_view::npos ? output
                                                                       : valid_utf8(output));
  } else {
    std::cout << printable_lines(output);
  }
}

void print_text(std::string_view text) {
  print_as("table", layout::lines(with_whole_names(text), terminal_width(Stream::out)));
}

void print_remark(std::string_view text) {
  std::cerr << printable_lines(for_stderr(with_whole_names(text)));
}

void warn_of_encoding(const std::string& path, std::int64_t line) {
  static std::mutex mutex;
  static std::set<std::string> warned;
  const std::scoped_lock lock(mutex);
  if (!warned.insert(path).second) return;
  print_remark(path + ":" + std::to_string(line) +
               ": this line is not UTF-8, so some letters are unknown and show as \ufffd. Save the "
               "file as UTF-8.");
}

void print_status(std::string_view text) {
  std::cerr << error_text(text);
}

std::string error_text(std::string_view message) {
  const std::string text = with_whole_names(message);
  const bool has_width = is_terminal(Stream::err) || known_width(Stream::err);
  return printable_lines(has_width ? for_stderr(text) : text + "\n");
}

}  // namespace flatline::cli
