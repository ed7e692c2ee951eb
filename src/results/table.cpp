#include "flatline/results/table.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "csv_reader.hpp"
#include "flatline/base/check.hpp"
#include "flatline/base/formula_guard.hpp"
#include "flatline/base/text.hpp"
#include "flatline/results/store.hpp"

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

template <typename Fields, typename Text>
void append_line(std::string& out, const Fields& fields, Text text) {
  bool first = true;
  for (const auto& field : fields) {
    if (!first) out += ',';
    first = false;
    const std::string& words = text(field);
    if (words.empty() && fields.size() == 1) {
      out += "\"\"";
    } else if (needs_guard(words)) {
      append_quoted(out, "'" + words);
    } else {
      append_quoted(out, words);
    }
  }
  out += '\n';
}

Cell typed(const std::string& text) {
  if (text.empty()) return std::monostate{};
  const char* end = text.data() + text.size();
  std::int64_t whole = 0;
  if (const auto [at, error] = std::from_chars(text.data(), end, whole);
      error == std::errc() && at == end && std::to_string(whole) == text) {
    return whole;
  }
  if (text == "inf") return std::numeric_limits<double>::infinity();
  if (text == "-inf") return -std::numeric_limits<double>::infinity();
  if (const Result<double> number = parse_number(text);
      number && format_number(number.value()) == text) {
    return number.value();
  }
  return std::string(without_guard(text));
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
  TableReader(std::size_t most, Use use) : most_(most), use_(std::move(use)) {}

  void add(std::string_view piece) {
    if (!problems_.empty()) return;
    reader_.add(piece);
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
    if (fields_.size() != lot_.columns.size()) {
      problems_.push_back(bad_row(reader_.line(),
                                  "the row has " + std::to_string(fields_.size()) + " fields",
                                  std::to_string(lot_.columns.size()) + " fields"));
      return;
    }
    std::vector<Cell>& cells = lot_.rows.emplace_back();
    cells.reserve(fields_.size());
    for (const Field& field : fields_)
      cells.push_back(field.quoted ? Cell(std::string(without_guard(field.text)))
                                   : typed(field.text));
    if (lot_.rows.size() == most_) hand_over();
  }

  void hand_over() {
    const auto used = use_(lot_);
    if (!used) problems_ = used.problems();
    lot_.rows.clear();
    ++handed_over_;
  }

  std::size_t most_;
  Use use_;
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
  append_line(out, table.columns,
              [](const std::string& name) -> const std::string& { return name; });
  for (const auto& row : table.rows) append_line(out, row, cell_text);
  return out;
}

std::string csv_field(const std::string& text) {
  const Table table{{"x"}, {{text}}};
  const std::string csv = write_csv(table);
  return csv.substr(2, csv.size() - 3);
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
  TableReader reader(std::max<std::size_t>(rows, 1), use);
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
