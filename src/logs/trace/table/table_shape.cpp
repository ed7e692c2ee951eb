// Infers a table's delimiter, header and first row from its first lines, and splits its rows.

#include "trace/table/table_shape.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "base/formula_guard.hpp"
#include "trace/table/column_words.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::array<char, 4> kDelimiters{'\t', ';', ',', '|'};

// How often each delimiter occurs in a line, outside quotes. Commas between digits may be decimal.
struct Counts {
  std::array<std::size_t, 4> of{};
  bool commas_in_numbers = true;
};

Counts counts_in(std::string_view line) {
  Counts out;
  bool quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    for (std::size_t k = 0; k < kDelimiters.size(); ++k) {
      if (c == kDelimiters[k]) ++out.of[k];
    }
    if (c == ',' &&
        (i == 0 || i + 1 == line.size() || !is_digit(line[i - 1]) || !is_digit(line[i + 1])))
      out.commas_in_numbers = false;
  }
  return out;
}

// Whether the lines are like "15.1 ms" or "15,1", and no times. A comma is decimal if a number
// behind it begins with 0, or if these numbers are single digits of all kinds.
bool is_list_of_lengths(std::span<const std::string_view> lines) {
  std::set<std::string_view> fractions;
  std::pair<std::size_t, std::string_view> last;  // orders whole numbers
  std::size_t numbers = 0, downs = 0;
  for (std::string_view line : lines) {
    line = trimmed(line);
    if (line.empty() || !is_digit(line.front())) continue;
    const std::string_view number = line.substr(0, line.find_first_not_of("0123456789.,"));
    const std::string_view unit = trimmed(line.substr(number.size()));
    const std::size_t mark = number.find_first_of(".,");
    if (mark != number.find_last_of(".,") || (!unit.empty() && !unit_word(unit))) return false;
    const std::string_view whole = number.substr(0, mark);
    if (number.substr(whole.size()).starts_with(',')) fractions.insert(number.substr(mark + 1));
    downs += std::pair(whole.size(), whole) < last || whole == "0" ? 1U : 0U;
    last = {whole.size(), whole};
    ++numbers;
  }
  const auto is_long = [](std::string_view digits) { return digits.size() > 1; };
  const auto is_padded = [&](std::string_view digits) {
    return is_long(digits) && digits[0] == '0';
  };
  return numbers * 2 > lines.size() && downs * 10 > numbers &&
         (fractions.empty() || std::ranges::any_of(fractions, is_padded) ||
          (fractions.size() == 10 && std::ranges::none_of(fractions, is_long)));
}

// The delimiter that occurs equally often in the most lines. In a tie the more frequent one wins,
// then tab before semicolon before comma: files with decimal commas use the other delimiters.
char delimiter_of(std::span<const std::string_view> lines) {
  if (is_list_of_lengths(lines)) return kNoDelimiter;
  std::array<std::map<std::size_t, std::size_t>, 4> lines_with;
  std::size_t all = 0, commas_in_numbers = 0;
  for (const std::string_view line : lines) {
    const Counts counts = counts_in(line);
    ++all;
    commas_in_numbers += counts.commas_in_numbers ? 1 : 0;
    for (std::size_t k = 0; k < kDelimiters.size(); ++k) {
      if (counts.of[k] > 0) ++lines_with[k][counts.of[k]];
    }
  }
  struct Best {
    std::size_t lines = 0, count = 0;
    char delimiter = ' ';
  } best;
  for (std::size_t k = 0; k < kDelimiters.size(); ++k) {
    Best found{0, 0, kDelimiters[k]};
    for (const auto& [count, times] : lines_with[k]) {
      if (times >= found.lines) found = {times, count, kDelimiters[k]};
    }
    // In "8123;0,004" the comma is decimal. At most one line, the header, may lack it.
    const bool decimal = kDelimiters[k] == ',' && best.lines + 1 >= found.lines && best.lines > 0 &&
                         best.delimiter != ' ' && commas_in_numbers == all &&
                         found.lines + 1 >= all;
    if (decimal || found.lines * 2 <= all) continue;
    if (found.lines > best.lines || (found.lines == best.lines && found.count > best.count))
      best = found;
  }
  // Rows may lack their last fields, or have delimiters in a text. Then the header decides.
  for (std::size_t k = 0; k < kDelimiters.size() && best.delimiter == ' '; ++k) {
    const auto has = [&](std::string_view line) { return counts_in(line).of[k] > 0; };
    const auto header = std::ranges::find_if(lines, has);
    if (lines.end() - header > 1 && std::none_of(header->begin(), header->end(), is_digit) &&
        std::count_if(header, lines.end(), has) * 5 >= (lines.end() - header) * 4)
      return kDelimiters[k];
  }
  return best.delimiter;
}

// Unescapes the text between the quotes of a field: two quotes become one.
std::string_view with_single_quotes(std::string_view inside, FieldStore* store) {
  if (store == nullptr || inside.find("\"\"") == std::string_view::npos) return inside;
  std::string& text = store->emplace_back();
  for (std::size_t at = 0; at < inside.size(); ++at) {
    text += inside[at];
    if (inside.substr(at).starts_with("\"\"")) ++at;
  }
  return text;
}

bool is_unit_field(std::string_view field) {
  if (field.empty() || field == "-" || field == "#") return true;
  return unit_of_lengths(field) && field.find(' ') == std::string_view::npos &&
         field.size() <= 14 && field.find('_') == std::string_view::npos;
}

// Whether a comma splits a time such as "23:54:40" from a fraction of at least three digits.
bool splits_seconds(std::string_view before, std::string_view behind) {
  return before.size() >= 8 && before[before.size() - 3] == ':' &&
         before[before.size() - 6] == ':' && is_digit(before.back()) && behind.size() >= 3 &&
         is_digit(behind[0]) && is_digit(behind[1]) && is_digit(behind[2]);
}

// Whether the comma behind the seconds is decimal. With a header: if each row has one field more
// than the header. Without one: if the number behind the comma does not count up by one.
bool has_comma_seconds(const std::vector<std::vector<std::string_view>>& rows,
                       std::size_t header_width) {
  std::size_t checked = 0, counting = 0;
  std::int64_t last = -1;
  for (const std::vector<std::string_view>& row : rows) {
    std::size_t at = 0;
    while (at + 1 < row.size() && !splits_seconds(row[at], row[at + 1])) ++at;
    if (at + 1 >= row.size() || (header_width > 0 && row.size() != header_width + 1)) return false;
    // "192.0.2.1" and "12.5" are fields of their own.
    if (row[at + 1].find('.') != std::string_view::npos &&
        row[at + 1].find('.') == row[at + 1].find_first_not_of("0123456789"))
      return false;
    std::int64_t value = 0;
    for (const char c : row[at + 1].substr(0, 9))
      value = is_digit(c) ? value * 10 + (c - '0') : value;
    ++checked;
    counting += value == last + 1 ? 1 : 0;
    last = value;
  }
  return checked > 0 && (header_width > 0 || counting * 2 < checked);
}

}  // namespace

bool split_fields(std::string_view line, char delimiter, bool comma_seconds,
                  std::vector<std::string_view>& fields, FieldStore* store) {
  fields.clear();
  if (store != nullptr && !store->empty()) store->clear();
  if (delimiter == ' ') {
    for (line = trimmed(line); !line.empty(); line = trimmed(line)) {
      std::string_view rest = line;
      std::size_t length = std::min(line.find_first_of(" \t"), line.size());
      if ((is_digit(line.front()) || line.front() == '[') && trace::take_stamp(rest))
        length = std::max(length, line.size() - rest.size());
      fields.push_back(line.substr(0, length));
      line.remove_prefix(length);
    }
    return true;
  }
  bool closed = true;
  while (true) {
    // A quoted field may hold the delimiter, and quotes written twice.
    const std::size_t first = line.find_first_not_of(' ');
    std::size_t search = 0;
    if (first != std::string_view::npos && line[first] == '"') {
      search = line.find('"', first + 1);
      while (search != std::string_view::npos && line.substr(search + 1).starts_with('"'))
        search = line.find('"', search + 2);
      closed = search != std::string_view::npos;
      search = std::min(search, line.size());
    }
    std::size_t length = std::min(line.find(delimiter, search), line.size());
    if (comma_seconds && length < line.size() &&
        splits_seconds(line.substr(0, length), line.substr(length + 1)))
      length = std::min(line.find(delimiter, length + 1), line.size());
    std::string_view field = trimmed(line.substr(0, length));
    if (field.size() >= 2 && (field.front() == '"' || field.front() == '\'') &&
        field.back() == field.front())
      field = with_single_quotes(trimmed(field.substr(1, field.size() - 2)),
                                 field.front() == '"' ? store : nullptr);
    fields.push_back(field.starts_with('\'') ? without_guard(field) : field);
    if (length == line.size()) return closed;
    line.remove_prefix(length + 1);
  }
}

bool is_like_a_number(std::string_view field) {
  if (field.empty()) return false;
  const NumberWithUnit parts = split_unit(field);
  if (read_decimal(field, Unit{}).status != DecimalStatus::not_a_number ||
      (unit_of(parts.unit) &&
       read_decimal(parts.number, Unit{}).status != DecimalStatus::not_a_number))
    return true;
  const bool may_be_number =
      is_digit(field.front()) || field.front() == '-' || field.front() == '+';
  NumberRoom room;
  if (may_be_number &&
      read_decimal(plain_number(field, style_of({&field, 1}, false, false), room), Unit{}).status ==
          DecimalStatus::good)
    return true;
  std::string_view rest = field;
  return trace::take_stamp(rest) && trimmed(rest).empty();
}

bool is_decoration(std::string_view line) {
  const std::string_view text = trimmed(line);
  // What psql puts below a table: "(591 rows)".
  const bool is_count =
      text.size() > 4 && text.front() == '(' && is_digit(text[1]) && text.back() == ')' &&
      text.find_first_of(",;|\t") == std::string_view::npos && !is_digit(text[text.size() - 2]);
  return is_count || text.empty() || text.starts_with("```") ||
         (text.size() > 2 && text.find_first_not_of("-+|=: ") == std::string_view::npos);
}

bool is_empty_row(std::string_view line, char delimiter) {
  if (line.size() > 1 && is_digit(line.front())) return false;
  return is_decoration(line) || (delimiter != ' ' && std::ranges::all_of(line, [&](char c) {
                                   return c == delimiter || c == ' ' || c == '\t';
                                 }));
}

std::vector<std::string_view> rows_ahead(LineReader& lines, std::size_t most) {
  constexpr std::size_t kFewLines = 16;
  std::vector<std::string_view> out = lines.ahead(most);
  return out.size() < kFewLines ? lines.ahead(LineReader::kLongestLine) : out;
}

namespace {

// The lines that may be rows, header or title.
struct Candidates {
  std::vector<std::string_view> texts;
  std::vector<std::size_t> numbers;  // from 1
  std::optional<std::size_t> last_comment;
  std::optional<char> declared_delimiter;  // the delimiter that "sep=;" names
  FieldStore joined;                       // rows with line breaks within quotes
};

// The row that begins at line `at`. Moves `at` to its last line.
std::string_view whole_row(std::span<const std::string_view> lines, std::size_t& at,
                           FieldStore& store) {
  const auto is_odd = [](std::string_view line) { return std::ranges::count(line, '"') % 2 == 1; };
  const std::string_view line = lines[at];
  const std::size_t quote = line.rfind('"');
  if (!is_odd(line) ||
      (quote > 0 && std::string_view(",;\t|\"").find(line[quote - 1]) == std::string_view::npos))
    return line;
  const std::size_t most = std::min(lines.size(), at + kMostLinesOfRow);
  std::size_t last = at + 1;
  while (last < most && !is_odd(lines[last])) ++last;
  if (last == most) return line;
  std::string& row = store.emplace_back(line);
  while (at < last) row.append(" ").append(lines[++at]);
  return row;
}

Candidates candidates_of(std::span<const std::string_view> lines) {
  Candidates out;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::string_view text = trimmed(lines[i]);
    if (is_decoration(text)) continue;
    if (text.starts_with("sep=") && text.size() <= 5 && out.texts.empty()) {
      out.declared_delimiter = text.size() == 5 ? text.back() : '\t';
    } else if (text.front() == '#' && out.texts.empty()) {
      out.last_comment = i;
    } else {
      out.numbers.push_back(i + 1);
      out.texts.push_back(whole_row(lines, i, out.joined));
    }
  }
  return out;
}

// The lines split into fields, and which of them hold data.
struct Grid {
  Grid(const std::vector<std::string_view>& texts, const TableShape& shape)
      : rows(texts.size()), is_data(texts.size()), repeats_first(texts.size()) {
    for (std::size_t i = 0; i < texts.size(); ++i) {
      split_fields(texts[i], shape.delimiter, shape.comma_seconds, rows[i]);
      is_data[i] = std::ranges::any_of(rows[i], is_like_a_number) ||
                   (shape.delimiter == kNoDelimiter && is_digit(trimmed(texts[i]).front()));
      repeats_first[i] = texts[i] == texts[0];
    }
    // "Time,192.168.100.200,17": nodes may have names that look like numbers.
    const std::size_t top = first_row();
    if (top + 1 < rows.size() && rows[top].size() == rows[top + 1].size() &&
        shape.delimiter != ' ' && surely_holds(rows[top][0], Meaning::arrival) &&
        is_like_a_number(rows[top + 1][0]))
      is_data[top] = false;
  }

  // The first row of data: the first of three consecutive ones, or of all that are left.
  [[nodiscard]] std::size_t first_row() const {
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (!begins_at(i)) continue;
      // A damaged row near the top is no header, and the rows above it are not lost.
      const std::size_t width = rows[i].size();
      for (std::size_t j = 1; j + 1 < i; ++j) {
        if (!is_data[j] || is_data[j - 1] || rows[j].size() != width || rows[j - 1].size() != width)
          continue;
        if (rows[j - 1] == rows[i - 1] || rows[i - 1].size() != width) return j;
      }
      return i;
    }
    // In a short table one row may be damaged. The reader reports that later.
    const auto any = std::ranges::find(is_data, true);
    return any == is_data.end() ? std::min<std::size_t>(1, rows.size())
                                : static_cast<std::size_t>(any - is_data.begin());
  }

  [[nodiscard]] bool has_header(std::size_t first) const {
    return first > 0 && !is_data[first - 1];
  }

  // Without the last row, which may be cut off, unless it is the only one.
  [[nodiscard]] std::vector<std::vector<std::string_view>> data_from(std::size_t first) const {
    std::vector<std::vector<std::string_view>> out;
    const std::size_t end = std::max(rows.size() - 1, first + 1);
    for (std::size_t i = first; i < end; ++i) {
      if (is_data[i]) out.push_back(rows[i]);
    }
    return out;
  }

  std::vector<std::vector<std::string_view>> rows;
  std::vector<bool> is_data;
  std::vector<bool> repeats_first;  // The header may be repeated.

 private:
  [[nodiscard]] bool begins_at(std::size_t at) const {
    for (std::size_t i = at; i < std::min(at + 3, rows.size()); ++i) {
      if (!is_data[i] && !repeats_first[i]) return false;
    }
    return is_data[at];
  }
};

std::vector<std::string> names_in(std::string_view line, const TableShape& shape) {
  std::vector<std::string_view> names;
  FieldStore store;
  split_fields(line, shape.delimiter, false, names, &store);
  return {names.begin(), names.end()};
}

// Takes the column names from above the rows. A line of units may stand in between.
void take_header(const Candidates& all, std::size_t first, TableShape& out) {
  std::size_t at = first - 1;
  while (at > 0 && trimmed(all.texts[at - 1]) == trimmed(all.texts[at])) --at;
  std::vector<std::string> names = names_in(all.texts[at], out);
  std::vector<std::string> units;
  if (at > 0 && std::ranges::all_of(names, is_unit_field) && names.size() > 1) {
    const std::vector<std::string> above = names_in(all.texts[at - 1], out);
    if (above.size() == names.size()) {
      units = names;
      names = above;
      --at;
    }
  }
  if (names.size() <= 1 && out.width > 1 && first < all.texts.size()) return;
  out.columns.assign(names.begin(), names.end());
  for (std::size_t i = 0; i < units.size(); ++i) {
    if (!units[i].empty() && units[i] != "-")
      out.columns[i] += " [" + std::string(trimmed(units[i])) + "]";
  }
  out.header = all.numbers[at];
  out.width = out.columns.size();
}

// Takes a comment such as "# time seq" for the header, if it names every column.
void take_comment(std::string_view line, std::size_t number, TableShape& out) {
  line = trimmed(line);
  line.remove_prefix(std::min(line.find_first_not_of("# "), line.size()));
  const std::vector<std::string> names = names_in(line, out);
  if (names.size() != out.width || std::ranges::any_of(names, is_like_a_number)) return;
  out.columns.assign(names.begin(), names.end());
  out.header = number;
}

}  // namespace

TableShape shape_of(std::span<const std::string_view> lines) {
  TableShape out;
  const Candidates all = candidates_of(lines);
  if (all.texts.empty()) return out;
  out.delimiter = all.declared_delimiter ? *all.declared_delimiter : delimiter_of(all.texts);
  Grid grid(all.texts, out);
  const std::size_t first = grid.first_row();
  const bool has_rows = first < all.texts.size();
  const bool has_header = grid.has_header(first);
  if (out.delimiter == ',' && has_rows) {
    out.comma_seconds =
        has_comma_seconds(grid.data_from(first), has_header ? grid.rows[first - 1].size() : 0);
    if (out.comma_seconds) grid = Grid(all.texts, out);
  }
  if (has_rows) {
    out.width = grid.rows[first].size();
    // With only one column, blanks are no delimiters: the header may be "received at".
    if (out.delimiter == ' ' && out.width == 1) out.delimiter = kNoDelimiter;
  }
  if (has_header)
    take_header(all, first, out);
  else if (all.last_comment && out.width > 1)
    take_comment(lines[*all.last_comment], *all.last_comment + 1, out);
  if (has_rows) out.first_row = all.numbers[first];
  std::vector<std::string_view> fields;
  FieldStore store;
  for (std::size_t i = first; i < all.texts.size(); ++i) {
    const std::string_view row = all.texts[i];
    if (is_empty_row(row, out.delimiter) ||
        (out.header > 0 && trimmed(row) == trimmed(lines[out.header - 1])))
      continue;
    split_fields(row, out.delimiter, out.comma_seconds, fields, &store);
    while (!fields.empty() && fields.back().empty()) fields.pop_back();
    out.is_cut.push_back(fields.size() > out.width);
    fields.resize(out.width);
    out.sample.emplace_back(fields.begin(), fields.end());
  }
  return out;
}

}  // namespace flatline::trace
