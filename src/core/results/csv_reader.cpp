#include "csv_reader.hpp"

#include <algorithm>
#include <utility>

namespace flatline::results {

void CsvReader::add(std::string_view piece) {
  enough_ -= std::min(enough_, at_);
  plain_until_ = 0;
  text_.erase(0, std::exchange(at_, 0));
  text_ += piece;
}

std::optional<std::string_view> CsvReader::plain_row() {
  if (text_.size() < enough_) return std::nullopt;
  const std::string_view text = text_;
  if (plain_until_ <= at_) plain_until_ = std::min(text.find('"', at_), text.size());
  const std::size_t end = text.substr(0, plain_until_).find('\n', at_);
  if (end == std::string_view::npos) return std::nullopt;
  std::string_view row = text.substr(at_, end - at_);
  if (row.ends_with('\r')) row.remove_suffix(1);
  at_ = end + 1;
  line_ = next_line_++;
  return row;
}

Result<bool> CsvReader::row(std::vector<Field>& fields) {
  if (ended_ ? at_ == text_.size() : text_.size() < enough_) return false;
  const std::size_t begin = at_;
  const int begin_line = next_line_;
  line_ = next_line_;
  for (std::size_t count = 1;; ++count) {
    if (fields.size() < count) fields.emplace_back();
    Result<Step> step = take_field(fields[count - 1]);
    if (!step) return step.problems();
    if (step.value() == Step::field) continue;
    if (step.value() == Step::row) {
      fields.resize(count);
      return true;
    }
    at_ = begin;
    next_line_ = begin_line;
    // Twice as much, so that a long row is not read once for every piece.
    enough_ = begin + 2 * (text_.size() - begin);
    return false;
  }
}

Result<CsvReader::Step> CsvReader::take_field(Field& field) {
  field.text.clear();
  field.quoted = at_ < text_.size() && text_[at_] == '"';
  if (field.quoted) {
    if (!take_quoted(field.text)) {
      if (!ended_) return Step::more;
      return problem("a quote is left open");
    }
  } else {
    const std::size_t stop = std::min(text_.find_first_of(",\n", at_), text_.size());
    field.text.assign(text_, at_, stop - at_);
    at_ = stop;
    // The carriage return of a "\r\n" belongs to the line end.
    const bool before_comma = at_ < text_.size() && text_[at_] == ',';
    if (!before_comma && field.text.ends_with('\r')) field.text.pop_back();
  }
  if (text_.compare(at_, 2, "\r\n") == 0) ++at_;
  if (at_ == text_.size()) return ended_ ? Step::row : Step::more;
  const char next = text_[at_];
  if (next == '\r' && at_ + 1 == text_.size() && !ended_) return Step::more;
  if (next != ',' && next != '\n') return problem("text follows a closing quote");
  ++at_;
  if (next == ',') return Step::field;
  ++next_line_;
  return Step::row;
}

// False if the closing quote is not there. At the end of a text that goes on a quote may be the
// first of two.
bool CsvReader::take_quoted(std::string& text) {
  ++at_;
  while (true) {
    const std::size_t quote = text_.find('"', at_);
    if (quote == std::string::npos || (quote + 1 == text_.size() && !ended_)) return false;
    const std::string_view piece = std::string_view(text_).substr(at_, quote - at_);
    next_line_ += static_cast<int>(std::count(piece.begin(), piece.end(), '\n'));
    text += piece;
    at_ = quote + 1;
    if (at_ == text_.size() || text_[at_] != '"') return true;
    text += '"';
    ++at_;
  }
}

Problem CsvReader::problem(std::string message) const {
  Problem p;
  p.line = line_;
  p.message = std::move(message);
  p.expected = "comma-separated values after RFC 4180";
  return p;
}

}  // namespace flatline::results
