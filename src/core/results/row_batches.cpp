// Reads a table in batches of rows.

#include "results/row_batches.hpp"

#include <iterator>

namespace flatline::results {

TableLots file_lots(const std::string& path) {
  // A row takes about 7 kB while it is printed.
  constexpr std::size_t kRowsAtOnce = 200;
  return [path](const UseLot& use) { return read_csv_lots(path, kRowsAtOnce, use); };
}

TableLots whole_settings(const TableLots& rows) {
  return [rows](const UseLot& use) -> Result<std::monostate> {
    Table waiting;  // the rows of the last setting, which the next batch may continue
    const auto done = rows([&](const Table& batch) -> Result<std::monostate> {
      waiting.columns = batch.columns;
      waiting.rows.insert(waiting.rows.end(), batch.rows.begin(), batch.rows.end());
      std::size_t whole = waiting.rows.size();
      while (whole > 0 && waiting.rows[whole - 1].front() == waiting.rows.back().front()) --whole;
      if (whole == 0) return std::monostate{};
      const auto last = waiting.rows.begin() + static_cast<std::ptrdiff_t>(whole);
      const Table ready{
          batch.columns,
          {std::make_move_iterator(waiting.rows.begin()), std::make_move_iterator(last)}};
      waiting.rows.erase(waiting.rows.begin(), last);
      return use(ready);
    });
    return done && !waiting.columns.empty() ? use(waiting) : done;
  };
}

}  // namespace flatline::results
