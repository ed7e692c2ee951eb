#pragma once
// CSV text to fields, in pieces of any size: the one place that knows quotes.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::results {

struct Field {
  std::string text;
  bool quoted = false;
};

/// Takes rows off a text that may still be coming. A quote opens a field only as its first
/// character; elsewhere in a field without quotes it is one like any other.
class CsvReader {
 public:
  void add(std::string_view piece);
  /// No more comes: what is left is the last row, with or without a line end.
  void end() { ended_ = true; }

  /// Puts the fields of the next row into `fields`; false if it is not all there (yet).
  Result<bool> row(std::vector<Field>& fields);
  /// Takes the next row if it is all there and holds no quote: its commas then part its fields.
  /// This is much quicker than row(). The text lasts until add().
  std::optional<std::string_view> plain_row();
  /// The line on which the last row began, from 1.
  [[nodiscard]] int line() const { return line_; }

 private:
  enum class Step { field, row, more };  // another field follows; the row ends; text is missing
  Result<Step> take_field(Field& field);
  bool take_quoted(std::string& text);
  [[nodiscard]] Problem problem(std::string message) const;

  std::string text_;
  std::size_t at_ = 0;      // first character not taken
  std::size_t enough_ = 0;  // of text_, before a row that was not all there is tried again
  std::size_t plain_until_ = 0;  // no quote lies between at_ and here
  bool ended_ = false;
  int line_ = 0;
  int next_line_ = 1;
};

}  // namespace flatline::results
