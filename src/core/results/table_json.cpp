#include <cmath>
#include <nlohmann/json.hpp>

#include "flatline/base/check.hpp"
#include "results/table.hpp"

namespace flatline::results {
namespace {

std::string quoted(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string value_of(const Cell& cell) {
  if (std::holds_alternative<std::monostate>(cell)) return "null";
  const std::string text = cell_text(cell);
  const auto* number = std::get_if<double>(&cell);
  // JSON has no infinity.
  const bool bare =
      number != nullptr ? std::isfinite(*number) : std::holds_alternative<std::int64_t>(cell);
  return bare ? text : quoted(text);
}

struct Keys {
  std::vector<std::string> names;    // quoted
  std::vector<std::size_t> bounded;  // columns followed by their bounds, NAME_lo and NAME_hi
};

Keys keys_of(const Table& table) {
  FLATLINE_CHECK(!table.columns.empty(), "a table has columns");
  Keys keys;
  for (const std::string& column : table.columns) keys.names.push_back(quoted(column));
  for (std::size_t i = 0; i + 2 < table.columns.size(); ++i) {
    const std::string& name = table.columns[i];
    if (table.columns[i + 1] == name + "_lo" && table.columns[i + 2] == name + "_hi")
      keys.bounded.push_back(i);
  }
  return keys;
}

bool is_absent(const Cell& cell) {
  return std::holds_alternative<std::monostate>(cell);
}

// A null that has a bound is explained: nothing was seen, which is neither zero nor unknown.
std::string object_of(const Keys& keys, const std::vector<Cell>& row) {
  FLATLINE_CHECK(row.size() == keys.names.size(), "a row is as long as the header");
  std::string out = "{";
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (i > 0) out += ", ";
    out += keys.names[i] + ": " + value_of(row[i]);
  }
  std::string none;
  for (const std::size_t i : keys.bounded) {
    if (!is_absent(row[i]) || (is_absent(row[i + 1]) && is_absent(row[i + 2]))) continue;
    none += (none.empty() ? "" : ", ") + keys.names[i];
  }
  return out + (none.empty() ? "" : ", \"none_seen\": [" + none + "]") + "}";
}

}  // namespace

std::string JsonArray::add(const Table& lot) {
  const Keys keys = keys_of(lot);
  std::string out;
  for (const auto& row : lot.rows) {
    out += (empty_ ? "[\n" : ",\n") + object_of(keys, row);
    empty_ = false;
  }
  return out;
}

std::string JsonArray::end() const {
  return empty_ ? "[]\n" : "\n]\n";
}

std::string to_json(const Table& table) {
  JsonArray array;
  std::string text = array.add(table);
  return text + array.end();
}

std::string to_ndjson(const Table& table) {
  const Keys keys = keys_of(table);
  std::string out;
  for (const auto& row : table.rows) out += object_of(keys, row) + "\n";
  return out;
}

}  // namespace flatline::results
