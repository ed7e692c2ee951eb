// A story for the terminal. The heading of a chapter takes the whole width, and its rows have a
// column for each setting.

#include <algorithm>
#include <cmath>

#include "base/layout.hpp"
#include "base/printable.hpp"
#include "report/story/story_view.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kStoryGap = 2;
constexpr std::size_t kWidestHeading = 23;  // A longer name of a setting is folded.

std::size_t indent_of(const Chapter::Row& row) {
  return row.is_detail ? 2 * kStoryGap : kStoryGap;
}

// Cells that are too long go on in further lines.
std::string story_row(const std::vector<std::string>& cells,
                      const std::vector<std::size_t>& widths) {
  std::vector<std::string> lines;
  std::size_t left = 0;
  for (std::size_t c = 0; c < cells.size(); left += widths[c++] + kStoryGap) {
    if (cells[c].empty()) continue;
    const std::vector<std::string> own = lines_within(printable(cells[c]), widths[c]);
    lines.resize(std::max(lines.size(), own.size()));
    for (std::size_t i = 0; i < own.size(); ++i)
      lines[i] += std::string(left - layout::width_of(lines[i]), ' ') + own[i];
  }
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

// The chapters with the settings from `first` on. `widths` are those of the time, of the names of
// rows, and of these settings.
std::string story_table(const Story& story, std::size_t first,
                        const std::vector<std::size_t>& widths, std::size_t width) {
  const auto row_of_cells = [&](std::vector<std::string> row, const std::vector<std::string>& cells,
                                const std::vector<std::size_t>& room) {
    row.insert(row.end(), cells.data() + first, cells.data() + first + room.size() - 2);
    return story_row(row, room);
  };
  std::string out = row_of_cells({"time", "what happened"}, story.settings, widths);
  for (const Chapter& chapter : story.chapters) {
    const std::size_t rest = width - std::min(width - 1, widths[0] + kStoryGap);
    out += story_row({chapter.time, chapter.heading}, {widths[0], rest});
    for (const Chapter::Row& row : chapter.rows) {
      std::vector<std::size_t> indented = widths;
      indented[0] += indent_of(row);
      indented[1] -= indent_of(row);
      out += row_of_cells({"", row.name}, row.cells, indented);
    }
  }
  return out;
}

// Settings that do not fit side by side get further tables.
std::string story_tables(const Story& story, std::size_t width) {
  constexpr std::size_t kLeastWidth = 13;
  std::size_t time = 4, names = kLeastWidth;
  std::vector<std::size_t> wanted;
  for (const std::string& name : story.settings)
    wanted.push_back(std::min(kWidestHeading, layout::width_of(name)));
  for (const Chapter& chapter : story.chapters) {
    time = std::max(time, layout::width_of(chapter.time));
    for (const Chapter::Row& row : chapter.rows) {
      names = std::max(names, indent_of(row) + layout::width_of(row.name));
      for (std::size_t s = 0; s < wanted.size(); ++s)
        wanted[s] = std::max(wanted[s], layout::width_of(row.cells[s]));
    }
  }
  names = std::min(names, std::max(kLeastWidth, width / 3 + kStoryGap));
  const std::size_t room = std::max(kLeastWidth, width - std::min(width, time + names + kStoryGap));
  const std::size_t at_once = std::max<std::size_t>(1, room / (kLeastWidth + kStoryGap));
  const std::size_t tables = (wanted.size() + at_once - 1) / at_once;
  std::string out;
  for (std::size_t table = 0; table < tables; ++table) {
    const std::size_t first = table * wanted.size() / tables;
    std::vector<std::size_t> widths{time, names};
    widths.insert(widths.end(), wanted.data() + first,
                  wanted.data() + (table + 1) * wanted.size() / tables);
    std::size_t needed = 0;
    for (std::size_t c = 2; c < widths.size(); ++c) needed += widths[c] + kStoryGap;
    for (; needed > room; --needed) --*std::max_element(widths.begin() + 2, widths.end());
    out += "\n" + story_table(story, first, widths, width);
  }
  return out;
}

}  // namespace

std::string clock_time(double seconds, double length) {
  if (length < 60) return exact_time(seconds, 4);
  constexpr std::int64_t kMinute = 600, kHour = 60 * kMinute, kDay = 24 * kHour;  // in tenths
  const auto tenths = static_cast<std::int64_t>(std::floor(std::fabs(seconds) * 10 + 1e-6));
  const auto two_digits = [](std::int64_t n) { return (n < 10 ? ":0" : ":") + std::to_string(n); };
  std::string out = seconds < 0 ? "-" : "";
  if (length * 10 > 2 * kDay) {
    out += std::to_string(tenths / kDay) + "d " + std::to_string(tenths % kDay / kHour);
  } else if (length * 10 >= kHour) {
    out += std::to_string(tenths / kHour);
  }
  out += length * 10 >= kHour ? two_digits(tenths % kHour / kMinute)
                              : std::to_string(tenths / kMinute);
  out += two_digits(tenths % kMinute / 10);
  return tenths % 10 == 0 || length * 10 >= kHour ? out : out + "." + std::to_string(tenths % 10);
}

std::string story_text(const Story& story, std::size_t width) {
  std::string out, notes;
  for (const std::string& line : story.simulated) out += layout::paragraph(line, width);
  for (const std::string& note : story.notes) notes += (notes.empty() ? "" : " ") + note;
  if (!story.chapters.empty()) out += story_tables(story, width);
  if (!notes.empty()) out += "\n" + layout::paragraph(notes, width);
  return story.command.empty() ? out : out + layout::command(story.command, width, 2);
}

std::string story_markdown(const Story& story) {
  ChartPage page;
  page.title = story.title;
  page.summary = story.simulated;
  page.closing = story.notes;
  PageTable& table = page.tables.emplace_back();
  table.columns = {"time", "what happened"};
  table.columns.insert(table.columns.end(), story.settings.begin(), story.settings.end());
  for (const Chapter& chapter : story.chapters) {
    table.rows.emplace_back(std::vector{chapter.time, chapter.heading})
        .resize(table.columns.size());
    for (const Chapter::Row& row : chapter.rows) {
      table.rows.push_back({"", row.name});
      table.rows.back().insert(table.rows.back().end(), row.cells.begin(), row.cells.end());
    }
  }
  return markdown(page);
}

}  // namespace flatline::report
