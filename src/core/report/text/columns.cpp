#include "report/text/columns.hpp"

#include <algorithm>

#include "report/text/markdown_text.hpp"

namespace flatline::report {
namespace {

std::string padded(const std::string& text, std::size_t width, bool right) {
  const std::string space(width - std::min(width, width_of(text)), ' ');
  return right ? space + text : text + space;
}

// A line of a heading; nothing below its last.
std::string line_of(std::string_view heading, std::size_t line) {
  for (; line > 0; --line) {
    const std::size_t end = heading.find('\n');
    if (end == std::string_view::npos) return "";
    heading.remove_prefix(end + 1);
  }
  return std::string(heading.substr(0, heading.find('\n')));
}

std::size_t lines_of(std::string_view heading) {
  return 1 + static_cast<std::size_t>(std::count(heading.begin(), heading.end(), '\n'));
}

// A bar would begin another cell.
std::string as_cell(std::string text) {
  text = markdown_words(text);
  for (std::size_t at = 0; (at = text.find('|', at)) != std::string::npos; at += 2)
    text.insert(at, "\\");
  return text;
}

}  // namespace

bool are_numbers(const std::vector<std::string>& cells) {
  return !cells.empty() && std::all_of(cells.begin(), cells.end(), [](std::string_view cell) {
    const std::size_t at = cell.find_first_not_of("+-<>~ ");
    return at == std::string_view::npos || (cell[at] >= '0' && cell[at] <= '9');
  });
}

std::string bold_row(const std::vector<Column>& columns, std::size_t r) {
  std::string out = "|";
  for (const Column& column : columns)
    out += column.values[r].empty() ? "  |" : " **" + as_cell(column.values[r]) + "** |";
  return out + "\n";
}

void Layout::fit(const std::vector<Column>& columns) {
  widths_.resize(columns.size(), 0);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (std::size_t l = 0; l < lines_of(columns[i].heading); ++l)
      widths_[i] = std::max(widths_[i], width_of(line_of(columns[i].heading, l)));
    for (const std::string& value : columns[i].values)
      widths_[i] = std::max(widths_[i], width_of(value));
  }
}

template <typename ValueOf>
std::string Layout::line(const std::vector<Column>& columns, ValueOf value_of) const {
  if (style_ == TableStyle::markdown) {
    std::string out = "|";
    for (const Column& column : columns) out += " " + as_cell(value_of(column)) + " |";
    return out + "\n";
  }
  std::string out(indent_, ' ');
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (i > 0) out.append(gap_, ' ');
    out += padded(value_of(columns[i]), widths_[i], columns[i].right);
  }
  while (!out.empty() && out.back() == ' ') out.pop_back();
  return out + "\n";
}

std::string Layout::heading(const std::vector<Column>& columns) const {
  std::string out;
  if (style_ == TableStyle::markdown) {
    const auto in_one_line = [](const Column& c) {
      std::string text = c.heading;
      std::replace(text.begin(), text.end(), '\n', ' ');
      return text;
    };
    out = line(columns, in_one_line) + "|";
    for (const Column& column : columns) out += column.right ? "---:|" : "---|";
    return out + "\n";
  }
  std::size_t lines = 1;
  for (const Column& column : columns) lines = std::max(lines, lines_of(column.heading));
  for (std::size_t l = 0; l < lines; ++l)
    out += line(columns, [l](const Column& c) { return line_of(c.heading, l); });
  return out;
}

std::string Layout::row(const std::vector<Column>& columns, std::size_t r) const {
  return line(columns, [r](const Column& c) { return c.values[r]; });
}

}  // namespace flatline::report
