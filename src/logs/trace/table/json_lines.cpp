// Reads JSON objects as the rows of a table. A nested key becomes a column such as "host.name".

#include "trace/table/json_lines.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "trace/text/json_object.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostKeys = 500;
// The column for the timestamp that kubectl and others put before each line. It is used if the
// object has no time of its own.
constexpr std::string_view kTimeInFront = "line time";
// A bad escape is read as plain text. Each one makes the object be parsed again.
constexpr int kMostBadEscapes = 20;

bool is_fence(std::string_view line) {
  return line.starts_with("```");
}

JsonEnd end_of_object(std::string_view text) {
  std::string store;
  return read_json_object(text, store, [](const JsonValue&) {});
}

class JsonLines : public FieldRows {
 public:
  explicit JsonLines(LineReader lines) : lines_(std::move(lines)) {}

  void look_ahead();
  Result<std::span<const std::string_view>> next_row() override;
  [[nodiscard]] std::string_view container() const override {
    return container_of(trimmed(in_front_));
  }
  [[nodiscard]] const LineReader& lines() const override { return lines_; }
  [[nodiscard]] std::string syntax_doubt() const override;

 private:
  void add_line(std::string_view line, std::int64_t number);
  bool enter_list();
  bool take_object();
  void skip_invalid(std::string_view text, const JsonEnd& end);
  void put(std::string_view key, std::string_view value);

  LineReader lines_;
  std::map<std::string, std::size_t, std::less<>> places_;
  bool grows_ = true;  // new keys become columns
  std::vector<std::string_view> fields_;
  std::string store_;
  std::string text_;            // lines that are read but not parsed yet
  std::size_t taken_ = 0;       // bytes of `text_` that are parsed
  std::int64_t line_ = 0;       // the last of these lines
  std::string_view in_front_;   // the text before the current object
  bool seeks_list_ = false;     // the rows are in a list within the first object
  bool may_have_ended_ = true;  // false while an object over many lines cannot be whole
  OtherWords invalid_;
  std::string_view first_error_;
};

// Whether the whole file is one object around a list of others: {"events":[{...},{...}]}.
bool is_around_list(std::span<const std::string_view> lines) {
  std::string text;
  for (const std::string_view line : lines) (text += is_fence(line) ? "" : line) += '\n';
  const std::size_t begin = text.find_first_not_of(" \t\n");
  if (begin == std::string::npos || text[begin] != '{') return false;
  const JsonEnd end = end_of_object(text);
  return end.first_listed && (end.error != nullptr || text.find('{', end.at) == std::string::npos);
}

void JsonLines::add_line(std::string_view line, std::int64_t number) {
  if (is_fence(line)) return;
  // If an object is never closed, it is dropped when the next one begins.
  const bool begins = !seeks_list_ && trimmed(line).starts_with("{\"");
  if (taken_ < text_.size() && (begins || text_.size() - taken_ > LineReader::kLongestLine)) {
    taken_ = text_.size();
    ++left_out_;
  }
  text_.erase(0, std::exchange(taken_, 0));
  if (text_.empty() && line.find('{') == std::string_view::npos && trimmed(line).size() > 2)
    ++left_out_;
  may_have_ended_ = text_.empty() || line.find('}') != std::string_view::npos;
  (text_ += line) += '\n';
  // A script that prints its JSON leaves the tabs in a text unescaped.
  if (line.contains('\t')) std::replace(text_.end() - std::ssize(line) - 1, text_.end(), '\t', ' ');
  line_ = number;
}

// Moves to the first object of the list; false if the list has not been read yet.
bool JsonLines::enter_list() {
  const std::optional<std::size_t> at = end_of_object(text_).first_listed;
  taken_ = at.value_or(0);
  seeks_list_ = !at;
  return at.has_value();
}

void JsonLines::put(std::string_view key, std::string_view value) {
  auto place = places_.find(key);
  if (place == places_.end()) {
    if (!grows_ || columns_.size() == kMostKeys) return;
    place = places_.emplace(key, columns_.size()).first;
    columns_.emplace_back(key);
    fields_.emplace_back();
  }
  fields_[place->second] = value;
}

// Moves behind what is wrong in `text`, which begins with a brace. Braces in prose, and objects
// that are cut off, deserve no doubt.
void JsonLines::skip_invalid(std::string_view text, const JsonEnd& end) {
  const bool has_key = text[text.find_first_not_of(" \t\n", 1)] == '"';
  const std::size_t end_of_line = text.find('\n', end.at);
  if (has_key && end_of_line > end.at && invalid_.count++ == 0) {
    invalid_.first_line = line_;
    first_error_ = end.error;
  }
  // The next object of this line follows a closing brace. Others are parts of this one.
  std::size_t next = end.at;
  while (has_key && next < end_of_line) {
    next = std::min(text.find('}', next), end_of_line);
    if (next < end_of_line) next = text.find_first_not_of(", ", next + 1);
    if (text[next] == '{') break;
  }
  taken_ += next;
  ++left_out_;
}

// Reads the next whole object of `text_` into the fields. Skips the punctuation between objects.
bool JsonLines::take_object() {
  if (!may_have_ended_ || (seeks_list_ && !enter_list())) return false;
  for (int escapes = 0;;) {
    const std::size_t begin = std::min(text_.find('{', taken_), text_.size());
    const std::string_view text = std::string_view(text_).substr(begin);
    in_front_ = std::string_view(text_).substr(taken_, begin - taken_);
    taken_ = begin;
    if (text.empty()) return false;
    fields_.assign(columns_.size(), {});
    const JsonEnd end = read_json_object(text, store_, [this](const JsonValue& value) {
      if (!value.is_in_list && value.kind != JsonValue::Kind::nested)
        put(value.path, trimmed(value.text));
    });
    if (end.error == nullptr) {
      taken_ += end.at;
      break;
    }
    if (end.at == text.size()) return false;
    if (end.bad_escape && ++escapes <= kMostBadEscapes) {
      text_.insert(begin + *end.bad_escape, 1, '\\');
    } else {
      skip_invalid(text, end);
    }
  }
  if (const auto stamp = in_front_.size() > 8 ? find_stamp(in_front_) : std::nullopt)
    put(kTimeInFront, in_front_.substr(stamp->begin, stamp->end - stamp->begin));
  return true;
}

std::string JsonLines::syntax_doubt() const {
  if (invalid_.count == 0) return "";
  return "Objects that are no valid JSON are left out (" + std::to_string(invalid_.count) +
         ", first in line " + std::to_string(invalid_.first_line) + "). " +
         std::string(first_error_);
}

void JsonLines::look_ahead() {
  constexpr std::size_t kLookedAt = std::size_t{1} << 17;
  first_line_ = 1;
  const bool is_list = is_around_list(lines_.ahead(kLookedAt));
  seeks_list_ = is_list;
  line_ = lines_.line();
  for (const std::string_view line : lines_.ahead(kLookedAt)) {
    add_line(line, line_ + 1);
    while (take_object()) sample_.emplace_back(fields_.begin(), fields_.end());
  }
  text_.clear();
  taken_ = 0;
  left_out_ = 0;
  // Without any row, the refusal needs the reason.
  if (!sample_.empty()) invalid_ = {};
  seeks_list_ = is_list;
  width_ = columns_.size();
  grows_ = false;
  for (std::vector<std::string>& row : sample_) row.resize(width_);
}

Result<std::span<const std::string_view>> JsonLines::next_row() {
  while (!take_object()) {
    const Result<std::optional<std::string_view>> line = lines_.next();
    if (!line) return line.problems();
    if (!line.value()) return std::span<const std::string_view>();
    add_line(*line.value(), lines_.line());
  }
  return std::span<const std::string_view>(fields_);
}

}  // namespace

bool is_json_line(std::string_view line) {
  if (line.find('{') == std::string_view::npos) return false;
  line = trimmed(line.substr(behind_prefix(line)));
  if (take_stamp(line)) line = trimmed(line.substr(line.starts_with(':') ? 1 : 0));
  if (line.starts_with('[')) line = trimmed(line.substr(1));
  if (!line.starts_with('{')) return false;
  line = trimmed(line.substr(1));
  return line.empty() || line.starts_with('"');
}

std::unique_ptr<FieldRows> open_json_lines(LineReader lines) {
  auto rows = std::make_unique<JsonLines>(std::move(lines));
  rows->look_ahead();
  return rows;
}

}  // namespace flatline::trace
