#include "report/text/table_fitting.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <sstream>

#include "base/layout.hpp"
#include "base/utf8.hpp"
#include "flatline/base/check.hpp"

namespace flatline::report {
namespace {

using ColumnWidths = std::vector<std::size_t>;

constexpr std::size_t kTableMargin = 2, kColumnGap = 2;
constexpr std::size_t kShortHeading = 8;   // a heading up to this width is never folded
constexpr std::size_t kShortCell = 10;     // a cell up to this width is never folded
constexpr std::size_t kSentenceCell = 48;  // a wider cell is a sentence
constexpr std::size_t kLeastForSentences = 30;

// Where the rows of a table stand on the terminal.
struct TableFrame {
  std::size_t width = 0, margin = 0;
  std::vector<std::size_t> marked;  // rows with ">" in the margin

  [[nodiscard]] std::size_t room() const { return width - std::min(width, margin); }
  [[nodiscard]] std::string with_mark(std::size_t row, std::string text) const {
    if (!text.empty() && std::find(marked.begin(), marked.end(), row) != marked.end())
      text.replace(0, text.front() == ' ' ? 1 : 0, ">");
    return text;
  }
};

// Columns side by side. The headings are folded already.
struct TableForm {
  std::vector<Column> columns;
  ColumnWidths widths;
  std::size_t gap = kColumnGap;
  bool has_names = false;            // The other cells end beside the last line of a row's name.
  std::vector<std::string> below{};  // a sentence below each row; may be empty
};

std::vector<Column> columns_of(const PageTable& table) {
  std::vector<Column> columns;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    Column column{printable(table.columns[i]), false, {}};
    for (const std::vector<std::string>& row : table.rows) {
      FLATLINE_CHECK(row.size() == table.columns.size(), "each row has a cell for each column");
      column.values.push_back(printable(row[i]));
    }
    column.right = i > 0 && are_numbers(column.values);
    columns.push_back(std::move(column));
  }
  return columns;
}

std::string as_heading(const std::vector<std::string>& lines) {
  std::string out;
  for (std::size_t i = 0; i < lines.size(); ++i) out.append(i == 0 ? "" : "\n").append(lines[i]);
  return out;
}

std::size_t widest_cell(const Column& column) {
  std::size_t width = 0;
  for (const std::string& value : column.values) width = std::max(width, width_of(value));
  return width;
}

// The width of `text` when it is folded to `width`, which a long word or a command may exceed.
std::size_t folded_width(const std::string& text, std::size_t width) {
  std::size_t widest = 0;
  for (const std::string& line : layout::lines_of(text, width))
    widest = std::max(widest, width_of(line));
  return widest;
}

std::size_t least_for_cells(const Column& column) {
  const std::size_t widest = widest_cell(column);
  const std::size_t wanted =
      widest > kSentenceCell ? kLeastForSentences : std::min(widest, kShortCell);
  std::size_t least = wanted;
  for (const std::string& value : column.values)
    least = std::max(least, folded_width(value, wanted));
  return least;
}

// Narrows the widest column first, down to `least`. Returns whether the widths then fit.
bool shrink_to(std::size_t room, const ColumnWidths& least, ColumnWidths& widths) {
  std::size_t total =
      std::accumulate(widths.begin(), widths.end(), kColumnGap * (widths.size() - 1));
  for (; total > room; --total) {
    std::optional<std::size_t> widest;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      if (widths[i] > least[i] && (!widest || widths[i] > widths[*widest])) widest = i;
    }
    if (!widest) return false;
    --widths[*widest];
  }
  return true;
}

// Breaks the name of a setting after a colon or comma, so that each value stays beside its key.
std::vector<std::string> name_lines(const std::string& name, std::size_t width) {
  std::vector<std::string> out;
  for (std::size_t at = 0; at < name.size();) {
    const std::size_t end =
        std::min({name.find(", ", at), name.find(": ", at), name.size() - 1}) + 1;
    const std::string part = name.substr(at, end - at);
    if (!out.empty() && width_of(out.back()) + 1 + width_of(part) <= width) {
      out.back() += " " + part;
    } else {
      for (std::string& line : lines_within(part, width)) out.push_back(std::move(line));
    }
    at = end + 1;
  }
  if (out.empty()) out.emplace_back();
  return out;
}

std::string side_by_side(const TableForm& form, const TableFrame& frame) {
  std::vector<Column> folded = form.columns;
  for (Column& column : folded) column.values.clear();
  std::vector<std::size_t> ends;  // of each row, in lines
  for (std::size_t r = 0; r < form.columns.front().values.size(); ++r) {
    std::size_t end = 0;
    for (std::size_t i = 0; i < folded.size(); ++i) {
      const std::string& cell = form.columns[i].values[r];
      const auto lines = width_of(cell) <= form.widths[i] ? std::vector{cell}
                         : form.has_names                 ? name_lines(cell, form.widths[i])
                                                          : layout::lines_of(cell, form.widths[i]);
      if (form.has_names && i > 0) {
        const std::size_t of_name = folded[0].values.size() - folded[i].values.size();
        folded[i].values.resize(folded[0].values.size() - std::min(of_name, lines.size()));
      }
      folded[i].values.insert(folded[i].values.end(), lines.begin(), lines.end());
      end = std::max(end, folded[i].values.size());
    }
    for (Column& column : folded) column.values.resize(end);
    ends.push_back(end);
  }
  Layout table(TableStyle::plain, frame.margin, form.gap);
  table.fit(folded);
  std::string out = table.heading(folded);
  if (out == "\n") out.clear();
  for (std::size_t r = 0, line = 0; r < ends.size(); ++r) {
    std::string row;
    for (; line < ends[r]; ++line) row += table.row(folded, line);
    out += frame.with_mark(r, row);
    if (!form.below.empty())
      out += layout::paragraph(form.below[r], frame.width, std::string(frame.margin + 4, ' '));
  }
  return out;
}

std::string stacked(const std::vector<Column>& columns, const TableFrame& frame) {
  const auto labelled = [](const Column& column, std::size_t r) {
    return (column.heading.empty() ? "" : column.heading + ": ") + column.values[r];
  };
  std::string out;
  for (std::size_t r = 0; r < columns.front().values.size(); ++r) {
    std::string row;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (columns[i].values[r].empty()) continue;
      // The later lines of a cell are indented more than the next cell.
      const std::size_t margin = frame.margin + (row.empty() ? 0 : 2);
      row += layout::paragraph(labelled(columns[i], r), frame.width, std::string(margin + 2, ' '))
                 .erase(0, 2);
    }
    out += frame.with_mark(r, row);
  }
  return out;
}

// Folds the headings, and then the cells of the columns from `first_folded` on, until they fit.
std::optional<TableForm> folded_form(std::vector<Column> columns, std::size_t room,
                                     std::size_t first_folded = 0) {
  ColumnWidths widths, whole_cells, folded_cells;
  for (const Column& column : columns) {
    const std::size_t heading = width_of(column.heading);
    const std::size_t word =
        heading <= kShortHeading ? heading : layout::longest_word(column.heading);
    widths.push_back(std::max(heading, widest_cell(column)));
    whole_cells.push_back(std::max(word, widest_cell(column)));
    const bool may_fold = folded_cells.size() >= first_folded;
    folded_cells.push_back(may_fold ? std::max(word, least_for_cells(column)) : whole_cells.back());
  }
  if (!shrink_to(room, whole_cells, widths) && !shrink_to(room, folded_cells, widths))
    return std::nullopt;
  for (std::size_t i = 0; i < columns.size(); ++i)
    columns[i].heading = as_heading(layout::lines_of(columns[i].heading, widths[i]));
  return TableForm{std::move(columns), std::move(widths)};
}

std::string in_first_fitting_form(const std::vector<Column>& columns, const TableFrame& frame) {
  const bool ends_with_sentences =
      columns.size() > 1 && widest_cell(columns.back()) > kSentenceCell;
  auto form = folded_form(columns, frame.room(), ends_with_sentences ? columns.size() - 1 : 0);
  if (!form && ends_with_sentences) {
    form = folded_form({columns.begin(), columns.end() - 1}, frame.room());
    if (form) form->below = columns.back().values;
  }
  return form ? side_by_side(*form, frame) : stacked(columns, frame);
}

// The headings of a summary bring their own line breaks. A last column without one has tags, which
// fold first and are never dropped.
std::optional<TableForm> summary_form(const PageTable& table, std::vector<Column> columns,
                                      std::size_t room) {
  constexpr std::size_t kLeastForNames = 16;
  const std::size_t tags = columns.size() - (table.columns.back().empty() ? 1 : 0);
  std::size_t for_tags = 0;
  for (std::size_t r = 0; tags < columns.size() && r < table.rows.size(); ++r) {
    const std::string& own = columns.back().values[r];
    for_tags =
        std::max({for_tags, std::min(kLeastForTags, width_of(own)), layout::longest_word(own)});
  }
  TableForm form{{}, {}, kColumnGap, true};
  std::size_t taken = for_tags > 0 ? kColumnGap + for_tags : 0;  // by the columns after the names
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::size_t own = std::max(heading_width(table.columns[i]), widest_cell(columns[i]));
    if (i >= table.needed_columns && i != tags && taken + kColumnGap + own + kLeastForNames > room)
      continue;
    if (i > 0 && i != tags) taken += kColumnGap + own;
    form.columns.push_back({table.columns[i], i > 0 && i != tags, std::move(columns[i].values)});
    form.widths.push_back(own);
  }
  ColumnWidths least = form.widths;
  if (for_tags > 0) least.back() = for_tags;
  shrink_to(room, least, form.widths);
  least.front() = kShortCell;
  if (!shrink_to(room, least, form.widths)) return std::nullopt;
  std::vector<std::string> lines;
  std::istringstream heading(table.columns.front());
  for (std::string part; std::getline(heading, part);)
    for (const std::string& line : lines_within(part, form.widths.front())) lines.push_back(line);
  form.columns.front().heading = as_heading(lines);
  return form;
}

// One way to fold the headings of an answer.
struct HeadingForm {
  std::size_t lines = 1;
  bool has_line_for_group = false;  // The group has the first line to itself.
  std::size_t whole_word = 0;       // A name up to this width is never broken.
  std::size_t gap = kColumnGap;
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
  const auto word = std::clamp<std::size_t>(layout::longest_word(column.heading), 1, whole_word);
  for (std::size_t width = std::max(word, widest_cell(column));; ++width) {
    const std::vector<std::string> folded = heading_lines(column.heading, width);
    const auto fits = [&](const std::string& line) { return width_of(line) <= width; };
    if (folded.size() <= lines && std::all_of(folded.begin(), folded.end(), fits)) return width;
  }
}

// The group stands above its columns. Returns nothing if a line is too wide.
std::optional<std::string> answer_in_form(const PageTable& table,
                                          const std::vector<Column>& columns,
                                          const HeadingForm& headings, const TableFrame& frame) {
  const std::string group = table.grouped_from < columns.size() ? printable(table.group) : "";
  TableForm form{{}, {}, headings.gap};
  std::size_t group_at = frame.margin;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const bool is_lower =
        !group.empty() && (i >= table.grouped_from || headings.has_line_for_group);
    const std::size_t own =
        least_width(columns[i], headings.lines - (is_lower ? 1 : 0), headings.whole_word);
    std::vector<std::string> lines = heading_lines(columns[i].heading, own);
    lines.back().append(own - width_of(lines.back()), ' ');
    if (is_lower) lines.insert(lines.begin(), "");
    form.columns.push_back({as_heading(lines), false, columns[i].values});
    form.widths.push_back(own);
    if (i < table.grouped_from) group_at += own + form.gap;
  }
  std::string text = side_by_side(form, frame);
  if (!group.empty()) {
    if (headings.has_line_for_group)
      group_at = std::min(group_at, frame.width - std::min(frame.width, width_of(group)));
    const std::size_t end = text.find('\n'), used = width_of(text.substr(0, end));
    text.insert(end, std::string(group_at - std::min(group_at, used), ' ') + group);
  }
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = text.find('\n', at);
    if (width_of(std::string_view(text).substr(at, end - at)) > frame.width) return std::nullopt;
  }
  return text;
}

// Prefers few lines of headings, then whole names, then wide gaps.
std::optional<std::string> answer_in_best_form(const PageTable& table,
                                               const std::vector<Column>& columns,
                                               const TableFrame& frame) {
  constexpr std::size_t kMostHeadingLines = 4, kOwnLineFrom = 3;
  constexpr std::array<std::size_t, 3> kWholeWords{1000, 20, 12};
  const bool has_group = !table.group.empty();
  for (std::size_t lines = has_group ? 2 : 1; lines <= kMostHeadingLines; ++lines) {
    for (const std::size_t whole_word : kWholeWords) {
      for (const std::size_t gap : {std::size_t{3}, std::size_t{2}}) {
        const HeadingForm form{lines, has_group && lines >= kOwnLineFrom, whole_word, gap};
        if (auto text = answer_in_form(table, columns, form, frame)) return text;
      }
    }
  }
  return std::nullopt;
}

std::optional<std::string> answer_text(const PageTable& table, const TableFrame& frame) {
  std::vector<Column> columns = columns_of(table);
  if (auto text = answer_in_best_form(table, columns, frame)) return text;
  for (Column& column : columns) column.heading = last_part(column.heading);
  return answer_in_best_form(table, columns, frame);
}

}  // namespace

std::string fitted_table(const PageTable& table, TableKind kind, std::size_t width) {
  if (table.columns.empty()) return {};
  TableFrame frame{width, kind == TableKind::at_edge ? 0 : kTableMargin, {}};
  if (kind == TableKind::answer || kind == TableKind::summary) frame.marked = table.marked;
  std::vector<Column> columns = columns_with_group(table);
  if (kind == TableKind::answer) {
    if (auto text = answer_text(table, frame)) return std::move(*text);
  } else if (kind == TableKind::summary) {
    if (const auto form = summary_form(table, columns, frame.room()))
      return side_by_side(*form, frame);
    for (std::size_t i = 0; i < columns.size(); ++i) {
      columns[i].heading = table.columns[i];
      std::replace(columns[i].heading.begin(), columns[i].heading.end(), '\n', ' ');
    }
  } else if (kind == TableKind::at_edge && columns.size() == 2) {
    for (Column& column : columns) column.heading.clear();
  }
  return in_first_fitting_form(columns, frame);
}

std::vector<Column> columns_with_group(const PageTable& table) {
  std::vector<Column> columns = columns_of(table);
  if (!table.group.empty() && table.grouped_from < columns.size())
    columns[table.grouped_from].heading.insert(
        0, printable(table.group) + (table.group.ends_with(" on") ? " " : ": "));
  return columns;
}

bool is_marked(const PageTable& table, std::size_t row) {
  return std::find(table.marked.begin(), table.marked.end(), row) != table.marked.end();
}

std::size_t heading_width(const std::string& heading) {
  std::size_t widest = 0;
  std::istringstream lines(heading);
  for (std::string line; std::getline(lines, line);) widest = std::max(widest, width_of(line));
  return widest;
}

std::string last_part(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  const bool has_parts = dot != std::string::npos && dot > 3 && name.find(' ') == std::string::npos;
  return has_parts ? ".." + name.substr(dot) : name;
}

std::vector<std::string> lines_within(const std::string& text, std::size_t width) {
  std::vector<std::string> out;
  for (const std::string& line : layout::lines_of(text, width)) {
    std::string_view rest = line;
    do {
      const std::size_t fits = layout::front_within(rest, width).size();
      out.emplace_back(
          rest.substr(0, fits > 0 || rest.empty() ? fits : first_character(rest).size));
      rest.remove_prefix(out.back().size());
    } while (!rest.empty());
  }
  return out;
}

}  // namespace flatline::report
