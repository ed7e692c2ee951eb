#include "results/table.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "base/formula_guard.hpp"
#include "base/read_double.hpp"
#include "base/text.hpp"
#include "base/utf8.hpp"
#include "base/words.hpp"
#include "csv_reader.hpp"
#include "flatline/base/check.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

void check_shape(const Table& table) {
  FLATLINE_CHECK(!table.columns.empty(), "a table has columns");
  for (const auto& row : table.rows) {
    FLATLINE_CHECK(row.size() == table.columns.size(), "a row is as long as the header");
  }
}

void append_quoted(std::string& out, const std::string& text) {
  if (text.find_first_of(",\"\r\n") == std::string::npos) {
    out += text;
    return;
  }
  out += '"';
  for (const char c : text) {
    if (c == '"') out += '"';
    out += c;
  }
  out += '"';
}

void append_field(std::string& out, const std::string& words) {
  if (first_invalid_byte(words) != std::string::npos) {
    append_field(out, valid_utf8(words));
  } else if (needs_guard(words)) {
    append_quoted(out, "'" + words);
  } else {
    append_quoted(out, words);
  }
}

// A number needs neither quotes nor a guard.
void append_field(std::string& out, const Cell& cell) {
  if (const auto* words = std::get_if<std::string>(&cell)) {
    append_field(out, *words);
  } else if (!std::holds_alternative<std::monostate>(cell)) {
    out += cell_text(cell);
  }
}

template <typename Fields>
void append_line(std::string& out, const Fields& fields) {
  const std::size_t begin = out.size();
  for (const auto& field : fields) {
    append_field(out, field);
    out += ',';
  }
  out.pop_back();
  out += out.size() == begin ? "\"\"\n" : "\n";
}

Cell typed(std::string_view text) {
  if (text.empty()) return std::monostate{};
  const char* end = text.data() + text.size();
  std::int64_t whole = 0;
  if (const auto [at, error] = std::from_chars(text.data(), end, whole);
      error == std::errc() && at == end && std::to_string(whole) == text) {
    return whole;
  }
  if (text == "inf") return std::numeric_limits<double>::infinity();
  if (text == "-inf") return -std::numeric_limits<double>::infinity();
  double number = 0;
  if (const auto [at, error] = platform::read_double(text.data(), end, number);
      error == std::errc() && at == end && std::isfinite(number) && format_number(number) == text) {
    return number;
  }
  return std::string(without_guard(text));
}

// Adds the field that `row` begins with, as typed() reads it, and gives its length. Most fields are
// a few digits with or without a point. Their form alone shows that we would write them so.
std::size_t take_cell(std::string_view row, std::vector<Cell>& cells) {
  static constexpr std::array kTens{1e0, 1e1, 1e2, 1e3,  1e4,  1e5,  1e6,
                                    1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13};
  constexpr std::size_t kLongest = 18;  // 63 bits hold so many digits
  constexpr double kLeastPlain = 1e-4, kTenDigits = 1e10;
  std::int64_t digits = 0;
  std::size_t at = 0;
  const auto take_digits = [&] {
    const std::size_t first = at;
    for (; at < std::min(row.size(), kLongest) && is_digit(row[at]); ++at)
      digits = 10 * digits + (row[at] - '0');
    return at - first;
  };
  const auto is_end = [&] { return at == row.size() || row[at] == ','; };
  if (is_end()) {
    cells.emplace_back();
    return 0;
  }
  const std::size_t whole = take_digits();
  if (whole == 1 || (whole > 1 && row.front() != '0')) {
    if (is_end()) {
      cells.emplace_back(digits);
      return at;
    }
    const std::size_t decimals = row[at++] == '.' ? take_digits() : 0;
    if (decimals > 0 && decimals < kTens.size() && is_end() && row[at - 1] != '0') {
      // Both are exact, so their quotient is the nearest double.
      const double number = static_cast<double>(digits) / kTens[decimals];
      if (static_cast<double>(digits) < kTenDigits && number >= kLeastPlain) {
        cells.emplace_back(number);
        return at;
      }
    }
  }
  const std::string_view field = row.substr(0, row.find(','));
  cells.push_back(typed(field));
  return field.size();
}

Problem bad_row(int line, std::string message, std::string expected) {
  Problem p;
  p.line = line;
  p.message = std::move(message);
  p.expected = std::move(expected);
  return p;
}

// Makes tables of at most `most` rows from a text that comes in pieces.
class TableReader {
 public:
  using Use = std::function<Result<std::monostate>(Table&)>;
  TableReader(std::size_t most, Use use, SkipRow skip = {})
      : most_(most), use_(std::move(use)), skip_(std::move(skip)) {}

  void add(std::string_view piece) {
    if (!problems_.empty()) return;
    reader_.add(decoder_.text_of(piece));
    take_rows();
  }

  Result<std::monostate> end() {
    if (!problems_.empty()) return problems_;
    reader_.end();
    take_rows();
    if (problems_.empty() && lot_.columns.empty())
      problems_.push_back(bad_row(1, "the table is empty", "a header row"));
    // A table without rows is handed over too.
    if (problems_.empty() && (!lot_.rows.empty() || handed_over_ == 0)) hand_over();
    if (!problems_.empty()) return problems_;
    return std::monostate{};
  }

 private:
  void take_rows() {
    while (problems_.empty()) {
      if (const auto plain = lot_.columns.empty() ? std::nullopt : reader_.plain_row()) {
        if (!skip_ || !skip_(*plain)) take_row(*plain);
        continue;
      }
      const Result<bool> row = reader_.row(fields_);
      if (!row) {
        problems_ = row.problems();
      } else if (!row.value()) {
        return;
      } else if (lot_.columns.empty()) {
        take_header();
      } else {
        take_row();
      }
    }
  }

  void take_header() {
    std::set<std::string> seen;
    for (const Field& field : fields_) {
      if (!seen.emplace(without_guard(field.text)).second) {
        problems_.push_back(bad_row(
            reader_.line(), "the column \"" + field.text + "\" is there twice", "distinct names"));
        return;
      }
      lot_.columns.emplace_back(without_guard(field.text));
    }
  }

  void take_row() {
    std::vector<Cell>& cells = new_row();
    for (const Field& field : fields_)
      cells.push_back(field.quoted ? Cell(std::string(without_guard(field.text)))
                                   : typed(field.text));
    end_row();
  }

  void take_row(std::string_view plain) {
    std::vector<Cell>& cells = new_row();
    for (std::size_t at = 0; at <= plain.size(); ++at) at += take_cell(plain.substr(at), cells);
    end_row();
  }

  std::vector<Cell>& new_row() {
    std::vector<Cell>& cells = lot_.rows.emplace_back();
    cells.reserve(lot_.columns.size());
    return cells;
  }

  void end_row() {
    if (const std::size_t fields = lot_.rows.back().size(); fields != lot_.columns.size()) {
      problems_.push_back(bad_row(reader_.line(),
                                  "the row has " + std::to_string(fields) + " fields",
                                  std::to_string(lot_.columns.size()) + " fields"));
    } else if (lot_.rows.size() == most_) {
      hand_over();
    }
  }

  void hand_over() {
    const auto used = use_(lot_);
    if (!used) problems_ = used.problems();
    lot_.rows.clear();
    ++handed_over_;
  }

  std::size_t most_;
  Use use_;
  SkipRow skip_;
  TextDecoder decoder_{""};  // A spreadsheet may have saved the table.
  CsvReader reader_;
  std::vector<Field> fields_;  // of the row in hand
  Table lot_;
  std::size_t handed_over_ = 0;
  Problems problems_;
};

}  // namespace

std::optional<std::size_t> Table::index_of(std::string_view column) const {
  const auto at = std::find(columns.begin(), columns.end(), column);
  if (at == columns.end()) return std::nullopt;
  return static_cast<std::size_t>(at - columns.begin());
}

const Cell& Table::at(std::size_t row, std::string_view column) const {
  const std::optional<std::size_t> index = index_of(column);
  FLATLINE_CHECK(index.has_value(), "the column exists");
  FLATLINE_CHECK(row < rows.size() && *index < rows[row].size(), "the row exists and is whole");
  return rows[row][*index];
}

std::string cell_text(const Cell& cell) {
  if (const auto* whole = std::get_if<std::int64_t>(&cell)) return std::to_string(*whole);
  if (const auto* words = std::get_if<std::string>(&cell)) return *words;
  if (const auto* number = std::get_if<double>(&cell)) {
    FLATLINE_CHECK(!std::isnan(*number), "a measure without a value is nothing, not NaN");
    return format_number(*number);
  }
  return {};
}

Cell cell_of(const std::optional<double>& measure) {
  return measure ? Cell(*measure) : Cell();
}

std::optional<double> cell_number(const Cell& cell) {
  if (const auto* whole = std::get_if<std::int64_t>(&cell)) return static_cast<double>(*whole);
  if (const auto* number = std::get_if<double>(&cell)) return *number;
  if (const auto* words = std::get_if<std::string>(&cell)) {
    if (*words == "inf") return std::numeric_limits<double>::infinity();
    if (*words == "-inf") return -std::numeric_limits<double>::infinity();
    if (const Result<double> number = parse_number(*words)) return number.value();
  }
  return std::nullopt;
}

std::string write_csv(const Table& table) {
  check_shape(table);
  std::string out;
  append_line(out, table.columns);
  for (const auto& row : table.rows) append_line(out, row);
  return out;
}

void append_csv_row(std::string& csv, const std::vector<Cell>& row) {
  FLATLINE_CHECK(!row.empty(), "a row has cells");
  append_line(csv, row);
}

std::string csv_field(const std::string& text) {
  std::string field;
  append_field(field, text);
  return field.empty() ? "\"\"" : field;
}

// No branch depends on a character, so the compiler can look at many at once.
bool are_counts(std::string_view text, std::size_t fields) {
  if (text.empty() || text.size() > std::numeric_limits<std::uint8_t>::max()) return false;
  std::uint8_t commas = 0, faults = 0;
  for (std::size_t at = 1; at < text.size(); ++at) {
    const bool is_comma = text[at] == ',', follows_comma = text[at - 1] == ',';
    const bool is_other = static_cast<std::uint8_t>(text[at] - '0') > 9;
    commas = static_cast<std::uint8_t>(commas + is_comma);
    faults |= static_cast<std::uint8_t>(is_other & (!is_comma | follows_comma));
  }
  return faults == 0 && commas + 1U == fields && is_digit(text.front()) && is_digit(text.back());
}

Result<Table> read_csv(std::string_view text) {
  Table whole;
  const auto keep = [&](Table& table) -> Result<std::monostate> {
    whole = std::move(table);
    return std::monostate{};
  };
  TableReader reader(std::numeric_limits<std::size_t>::max(), keep);
  reader.add(text);
  if (const auto done = reader.end(); !done) return done.problems();
  return whole;
}

Result<std::monostate> read_csv_lots(
    const std::string& path, std::size_t rows,
    const std::function<Result<std::monostate>(const Table&)>& use) {
  return read_csv_lots(path, rows, use, {});
}

Result<std::monostate> read_csv_lots(const std::string& path, std::size_t rows,
                                     const std::function<Result<std::monostate>(const Table&)>& use,
                                     const SkipRow& skip) {
  TableReader reader(std::max<std::size_t>(rows, 1), use, skip);
  const auto read = read_pieces(path, [&](std::string_view piece) { reader.add(piece); });
  if (!read) return read.problems();
  const Result<std::monostate> done = reader.end();
  if (done) return done;
  Problems problems = done.problems();
  for (Problem& problem : problems) {
    if (problem.file.empty()) problem.file = path;
  }
  return problems;
}

}  // namespace flatline::results
