#include "narrow_table.hpp"

#include <algorithm>
#include <numeric>
#include <optional>

#include "flatline/base/layout.hpp"

namespace flatline::report {
namespace {

using ColumnWidths = std::vector<std::size_t>;

constexpr std::size_t kColumnGap = 2;
constexpr std::size_t kShortHeading = 8;  // a heading up to this width is never folded
constexpr std::size_t kShortCell = 10;    // a cell up to this width is never folded
constexpr std::size_t kSentenceCell = 48;  // a wider one is a sentence
constexpr std::size_t kLeastForSentences = 30;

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

// Takes columns from the widest first, down to `least`. Tells whether the widths fit then.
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

// Columns before `first_folded` keep each cell on one line.
std::optional<ColumnWidths> widths_in(std::size_t room, const std::vector<Column>& columns,
                                      std::size_t first_folded = 0) {
  ColumnWidths widths, whole_cells, folded_cells;
  for (const Column& column : columns) {
    const std::size_t heading = width_of(column.heading);
    const std::size_t word = heading <= kShortHeading ? heading : layout::longest_word(column.heading);
    widths.push_back(std::max(heading, widest_cell(column)));
    whole_cells.push_back(std::max(word, widest_cell(column)));
    const bool may_fold = folded_cells.size() >= first_folded;
    folded_cells.push_back(may_fold ? std::max(word, least_for_cells(column)) : whole_cells.back());
  }
  if (shrink_to(room, whole_cells, widths) || shrink_to(room, folded_cells, widths)) return widths;
  return std::nullopt;
}

// `below`: a column whose cells stand below their rows; may be null.
std::string side_by_side(const std::vector<Column>& columns, const ColumnWidths& widths,
                         const Column* below, std::size_t indent, std::size_t width) {
  std::vector<Column> folded;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    std::string heading;
    for (const std::string& line : layout::lines_of(columns[i].heading, widths[i]))
      heading += (heading.empty() ? "" : "\n") + line;
    folded.push_back({heading, columns[i].right, {}});
  }
  std::vector<std::size_t> ends;  // of each row, in lines
  for (std::size_t r = 0; r < columns.front().values.size(); ++r) {
    std::size_t end = 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const std::string& cell = columns[i].values[r];
      const auto lines =
          width_of(cell) <= widths[i] ? std::vector{cell} : layout::lines_of(cell, widths[i]);
      folded[i].values.insert(folded[i].values.end(), lines.begin(), lines.end());
      end = std::max(end, folded[i].values.size());
    }
    for (Column& column : folded) column.values.resize(end);
    ends.push_back(end);
  }
  Layout table(TableStyle::plain, indent);
  table.fit(folded);
  std::string out = table.heading(folded);
  if (out == "\n") out.clear();
  for (std::size_t r = 0, line = 0; r < ends.size(); ++r) {
    for (; line < ends[r]; ++line) out += table.row(folded, line);
    if (below != nullptr)
      out += layout::paragraph(below->values[r], width, std::string(indent + 4, ' '));
  }
  return out;
}

std::string stacked(const std::vector<Column>& columns, std::size_t indent, std::size_t width) {
  const auto labelled = [](const Column& column, std::size_t r) {
    return (column.heading.empty() ? "" : column.heading + ": ") + column.values[r];
  };
  std::string out;
  for (std::size_t r = 0; r < columns.front().values.size(); ++r) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (columns[i].values[r].empty()) continue;
      // Further lines of a cell stand further in than the next cell.
      const std::size_t margin = indent + (i == 0 ? 0 : 2);
      std::string cell =
          layout::paragraph(labelled(columns[i], r), width, std::string(margin + 2, ' '));
      out += cell.erase(0, 2);
    }
  }
  return out;
}

}  // namespace

std::string narrow_table(const std::vector<Column>& columns, bool with_headings, std::size_t indent,
                         std::size_t width) {
  if (columns.empty()) return {};
  std::vector<Column> shown = columns;
  if (!with_headings) {
    for (Column& column : shown) column.heading.clear();
  }
  const std::size_t room = width - std::min(width, indent);
  const bool ends_with_sentences = shown.size() > 1 && widest_cell(shown.back()) > kSentenceCell;
  if (const auto widths = widths_in(room, shown, ends_with_sentences ? shown.size() - 1 : 0))
    return side_by_side(shown, *widths, nullptr, indent, width);
  if (ends_with_sentences) {
    const std::vector<Column> before(shown.begin(), shown.end() - 1);
    if (const auto widths = widths_in(room, before))
      return side_by_side(before, *widths, &shown.back(), indent, width);
  }
  return stacked(shown, indent, width);
}

}  // namespace flatline::report
