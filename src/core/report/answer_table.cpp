#include "answer_table.hpp"

#include <algorithm>
#include <array>

namespace flatline::report {
namespace {

constexpr std::string_view kRowMark = "> ";

/// One way to arrange the headings.
struct HeadingForm {
  std::size_t lines = 1;
  bool has_line_for_group = false;  ///< The group has the first line to itself.
  std::size_t whole_word = 0;       ///< A name up to this width is never broken.
  std::size_t gap = 2;
};

// Breaks at blanks. A name that is too wide breaks after a dot, or else after "-" or "_".
std::vector<std::string> heading_lines(const std::string& heading, std::size_t width) {
  std::vector<std::string> out;
  for (std::string line : layout::lines_of(heading, width)) {
    const char* const joints = line.find('.') == std::string::npos ? "-_" : ".";
    while (width_of(line) > width) {
      const std::size_t joint = line.find_last_of(joints, width - 1);
      if (joint == std::string::npos || joint < 3) break;
      out.push_back(line.substr(0, joint + 1));
      line.erase(0, joint + 1);
    }
    out.push_back(std::move(line));
  }
  return out;
}

// The least width at which the heading needs no more than `lines`.
std::size_t least_width(const Column& column, std::size_t lines, std::size_t whole_word) {
  std::size_t width = std::clamp<std::size_t>(layout::longest_word(column.heading), 1, whole_word);
  for (const std::string& value : column.values) width = std::max(width, width_of(value));
  for (;; ++width) {
    const std::vector<std::string> folded = heading_lines(column.heading, width);
    const auto fits = [&](const std::string& line) { return width_of(line) <= width; };
    if (folded.size() <= lines && std::all_of(folded.begin(), folded.end(), fits)) return width;
  }
}

void put_at(std::string& line, std::size_t column, const std::string& text) {
  if (!text.empty()) line.append(column - std::min(column, width_of(line)), ' ').append(text);
}

std::optional<std::string> in_form(const PageTable& table, const std::vector<Column>& columns,
                                   const HeadingForm& form, std::size_t width) {
  const std::string group = printable(table.group);
  std::vector<std::string> lines(form.lines + table.rows.size());
  for (std::size_t r = 0; r < table.rows.size(); ++r)
    lines[form.lines + r] = is_marked(table, r) ? kRowMark : "";
  for (std::size_t i = 0, at = kRowMark.size(); i < columns.size(); ++i) {
    const bool is_grouped = !group.empty() && i >= table.grouped_from;
    const std::size_t top = is_grouped || form.has_line_for_group ? 1 : 0;
    if (is_grouped && i == table.grouped_from) {
      const std::size_t latest = width - std::min(width, width_of(group));
      put_at(lines[0], form.has_line_for_group ? std::min(at, latest) : at, group);
    }
    const std::size_t own = least_width(columns[i], form.lines - top, form.whole_word);
    const std::vector<std::string> heading = heading_lines(columns[i].heading, own);
    for (std::size_t l = 0; l < heading.size(); ++l) put_at(lines[top + l], at, heading[l]);
    for (std::size_t r = 0; r < table.rows.size(); ++r)
      put_at(lines[form.lines + r], at, columns[i].values[r]);
    at += own + form.gap;
  }
  std::string out;
  for (const std::string& line : lines) {
    if (width_of(line) > width) return std::nullopt;
    out += line + "\n";
  }
  return out;
}

// Few lines count most, then whole names, then wide gaps.
std::optional<std::string> in_best_form(const PageTable& table, const std::vector<Column>& columns,
                                        std::size_t width) {
  constexpr std::size_t kMostLines = 4, kOwnLineFrom = 3;
  constexpr std::array<std::size_t, 3> kWholeWords{1000, 20, 12};
  const bool has_group = !table.group.empty();
  for (std::size_t lines = has_group ? 2 : 1; lines <= kMostLines; ++lines) {
    for (const std::size_t whole_word : kWholeWords) {
      for (const std::size_t gap : {std::size_t{3}, std::size_t{2}}) {
        const HeadingForm form{lines, has_group && lines >= kOwnLineFrom, whole_word, gap};
        if (auto text = in_form(table, columns, form, width)) return text;
      }
    }
  }
  return std::nullopt;
}

}  // namespace

bool is_marked(const PageTable& table, std::size_t row) {
  return std::find(table.marked.begin(), table.marked.end(), row) != table.marked.end();
}

std::string last_part(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  const bool has_parts = dot != std::string::npos && dot > 3 && name.find(' ') == std::string::npos;
  return has_parts ? ".." + name.substr(dot) : name;
}

std::optional<std::string> answer_table(const PageTable& table, std::vector<Column> columns,
                                        std::size_t width) {
  if (auto text = in_best_form(table, columns, width)) return text;
  for (Column& column : columns) column.heading = last_part(column.heading);
  return in_best_form(table, columns, width);
}

}  // namespace flatline::report
