#pragma once
// The one table printer: columns one beside the other, for a terminal or as Markdown.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/layout.hpp"
#include "base/printable.hpp"
#include "report/text/text.hpp"

namespace flatline::report {

struct Column {
  std::string heading;  ///< May have several lines.
  bool right = false;   ///< Numbers end below each other.
  std::vector<std::string> values;
};

using layout::width_of;

using flatline::printable;

/// Whether all of these cells read as numbers: they stand right.
bool are_numbers(const std::vector<std::string>& cells);

/// A row of a Markdown table in bold.
std::string bold_row(const std::vector<Column>& columns, std::size_t r);

/// Columns as wide as what they hold. A table may come in lots, all of which are fitted first;
/// Markdown needs no fitting.
class Layout {
 public:
  explicit Layout(TableStyle style = TableStyle::plain, std::size_t indent = 0,
                  std::size_t gap = 2)
      : style_(style), indent_(indent), gap_(gap) {}

  void fit(const std::vector<Column>& columns);
  [[nodiscard]] std::string heading(const std::vector<Column>& columns) const;
  [[nodiscard]] std::string row(const std::vector<Column>& columns, std::size_t r) const;

 private:
  template <typename ValueOf>
  [[nodiscard]] std::string line(const std::vector<Column>& columns, ValueOf value_of) const;

  TableStyle style_;
  std::size_t indent_;
  std::size_t gap_;
  std::vector<std::size_t> widths_;
};

}  // namespace flatline::report
