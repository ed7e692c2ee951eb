// Reads JSON objects as the rows of a table. A nested key becomes a column such as "host.name".

#include "trace/table/json_lines.hpp"

#include <algorithm>
#include <map>

#include "trace/text/wrappers.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kDeepest = 16;
constexpr std::size_t kMostKeys = 500;
// The column for the timestamp that kubectl and others put before each line. It is used if the
// object has no time of its own.
constexpr std::string_view kTimeInFront = "line time";

// The position behind the object or array that `text` begins with; npos if it continues in the next
// line.
std::size_t end_of_object(std::string_view text) {
  std::size_t depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted) {
      if (c == '\\') ++i;
      quoted = c != '"';
    } else if (c == '"') {
      quoted = true;
    } else if (c == '{' || c == '[') {
      ++depth;
    } else if ((c == '}' || c == ']') && depth > 0 && --depth == 0) {
      return i + 1;
    }
  }
  return std::string_view::npos;
}

// The position behind the first "[" that is followed by an object, if there is one.
std::optional<std::size_t> list_of_objects(std::string_view text) {
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (quoted && text[i] == '\\') {
      ++i;
    } else if (text[i] == '"') {
      quoted = !quoted;
    } else if (!quoted && text[i] == '[') {
      const std::size_t next = text.find_first_not_of(" \t\r\n", i + 1);
      if (next != std::string_view::npos && text[next] == '{') return i + 1;
    }
  }
  return std::nullopt;
}

// Walks through one object, and reports each scalar value with its key.
class ObjectReader {
 public:
  using Take = void (*)(void* to, std::string_view key, std::string_view value);

  ObjectReader(std::string& key, std::string& plain, void* to, Take taker)
      : key_(key), plain_(plain), to_(to), take_(taker) {}

  bool read(std::string_view text) {
    rest_ = text;
    key_.clear();
    plain_.clear();
    // Views into `plain_` must stay valid. Unescaped text is never longer than the input.
    if (plain_.capacity() < text.size()) plain_.reserve(text.size());
    return object(0);
  }

 private:
  void skip_blanks() {
    while (!rest_.empty() &&
           std::string_view(" \t\r\n").find(rest_.front()) != std::string_view::npos)
      rest_.remove_prefix(1);
  }
  bool take(char c) {
    skip_blanks();
    if (rest_.empty() || rest_.front() != c) return false;
    rest_.remove_prefix(1);
    return true;
  }
  bool object(std::size_t depth);
  bool array(std::size_t depth);
  bool value(std::size_t depth, bool named);
  std::optional<std::string_view> string();
  std::string_view unescaped(std::string_view text);

  std::string& key_;
  std::string& plain_;
  void* to_;
  Take take_;
  std::string_view rest_;
};

std::string_view ObjectReader::unescaped(std::string_view text) {
  const std::size_t begin = plain_.size();
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      plain_ += text[i];
      continue;
    }
    const char c = text[++i];
    // Unicode escapes stay as they are written, because names are only compared.
    if (c == 'u') {
      plain_ += "\\u";
    } else {
      plain_ += c == 'n' || c == 't' || c == 'r' || c == 'b' || c == 'f' ? ' ' : c;
    }
  }
  return std::string_view(plain_).substr(begin);
}

std::optional<std::string_view> ObjectReader::string() {
  if (!take('"')) return std::nullopt;
  std::size_t end = 0;
  bool escaped = false;
  while (end < rest_.size() && rest_[end] != '"') {
    escaped = escaped || rest_[end] == '\\';
    end += rest_[end] == '\\' ? 2U : 1U;
  }
  if (end >= rest_.size()) return std::nullopt;
  const std::string_view text = rest_.substr(0, end);
  rest_.remove_prefix(end + 1);
  return escaped ? unescaped(text) : text;
}

bool ObjectReader::value(std::size_t depth, bool named) {
  skip_blanks();
  if (rest_.empty()) return false;
  if (rest_.front() == '{') return object(depth + 1);
  if (rest_.front() == '[') return array(depth + 1);
  std::string_view text;
  if (rest_.front() == '"') {
    const auto read = string();
    if (!read) return false;
    text = trimmed(*read);
  } else {
    const std::size_t end = std::min(rest_.find_first_of(",}] \t\r\n"), rest_.size());
    if (end == 0) return false;
    text = rest_.substr(0, end);
    rest_.remove_prefix(end);
    if (text == "null") text = {};
  }
  if (named) take_(to_, key_, text);
  return true;
}

bool ObjectReader::object(std::size_t depth) {
  if (depth > kDeepest || !take('{')) return false;
  if (take('}')) return true;
  while (true) {
    const auto name = string();
    if (!name || !take(':')) return false;
    const std::size_t length = key_.size();
    if (length > 0) key_ += '.';
    key_ += *name;
    if (!value(depth, true)) return false;
    key_.resize(length);
    if (take('}')) return true;
    if (!take(',')) return false;
    if (take('}')) return true;  // a trailing comma
  }
}

// Skips an array. Its elements have no key, so they become no columns.
bool ObjectReader::array(std::size_t depth) {
  if (depth > kDeepest || !take('[')) return false;
  while (!take(']')) {
    skip_blanks();
    if (rest_.empty()) return false;
    if (rest_.front() == '{' || rest_.front() == '[') {
      const std::size_t end = end_of_object(rest_);
      if (end == std::string_view::npos) return false;
      rest_.remove_prefix(end);
    } else if (!value(depth, false)) {
      return false;
    }
    take(',');
  }
  return true;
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

 private:
  std::optional<std::string_view> take_object();
  bool enter_list();
  bool read(std::string_view object);

  LineReader lines_;
  std::map<std::string, std::size_t, std::less<>> places_;
  bool grows_ = true;  // new keys become columns
  std::vector<std::string_view> fields_;
  std::string key_, plain_;
  std::string text_;           // lines that are read but not parsed yet
  std::size_t taken_ = 0;      // bytes of `text_` that are parsed
  std::string_view in_front_;  // the text before the current object
  bool seeks_list_ = false;    // the rows are in a list within the first object
};

// Whether the whole file is one object around a list of others: {"events":[{...},{...}]}.
bool is_around_list(std::span<const std::string_view> lines) {
  std::string text;
  for (const std::string_view line : lines) (text += line) += '\n';
  const std::size_t begin = text.find_first_not_of(" \t\n");
  if (begin == std::string::npos || text[begin] != '{') return false;
  const std::size_t end = end_of_object(std::string_view(text).substr(begin));
  if (end != std::string_view::npos && text.find('{', begin + end) != std::string::npos)
    return false;
  return list_of_objects(text).has_value();
}

// Moves to the first object of the list; false if the list has not been read yet.
bool JsonLines::enter_list() {
  const auto at = list_of_objects(std::string_view(text_).substr(taken_));
  taken_ = at ? taken_ + *at : taken_;
  seeks_list_ = !at;
  return at.has_value();
}

// The next complete object in `text_`. Skips the punctuation between objects.
std::optional<std::string_view> JsonLines::take_object() {
  if (seeks_list_ && !enter_list()) return std::nullopt;
  const std::string_view text = std::string_view(text_).substr(taken_);
  const std::size_t begin = text.find('{');
  if (begin == std::string_view::npos) {
    taken_ = text_.size();
    return std::nullopt;
  }
  const std::size_t end = end_of_object(text.substr(begin));
  if (end == std::string_view::npos) {
    taken_ += begin;
    return std::nullopt;
  }
  taken_ += begin + end;
  in_front_ = text.substr(0, begin);
  return text.substr(begin, end);
}

bool JsonLines::read(std::string_view object) {
  fields_.assign(columns_.size(), {});
  const auto take = [](void* to, std::string_view key, std::string_view value) {
    auto& self = *static_cast<JsonLines*>(to);
    auto place = self.places_.find(key);
    if (place == self.places_.end()) {
      if (!self.grows_ || self.columns_.size() == kMostKeys) return;
      place = self.places_.emplace(key, self.columns_.size()).first;
      self.columns_.emplace_back(key);
      self.fields_.emplace_back();
    }
    self.fields_[place->second] = value;
  };
  if (!ObjectReader(key_, plain_, this, take).read(object)) return false;
  if (in_front_.size() > 8) {
    if (const auto stamp = find_stamp(in_front_))
      take(this, kTimeInFront, in_front_.substr(stamp->begin, stamp->end - stamp->begin));
  }
  return true;
}

void JsonLines::look_ahead() {
  constexpr std::size_t kLookedAt = std::size_t{1} << 17;
  first_line_ = 1;
  const bool is_list = is_around_list(lines_.ahead(kLookedAt));
  seeks_list_ = is_list;
  for (const std::string_view line : lines_.ahead(kLookedAt)) {
    text_.erase(0, taken_);
    taken_ = 0;
    text_ += line;
    text_ += '\n';
    while (const auto object = take_object()) {
      if (read(*object)) sample_.emplace_back(fields_.begin(), fields_.end());
    }
  }
  text_.clear();
  taken_ = 0;
  seeks_list_ = is_list;
  width_ = columns_.size();
  grows_ = false;
  for (std::vector<std::string>& row : sample_) row.resize(width_);
}

Result<std::span<const std::string_view>> JsonLines::next_row() {
  while (true) {
    while (const auto object = take_object()) {
      if (read(*object)) return std::span<const std::string_view>(fields_);
      ++left_out_;
    }
    const Result<std::optional<std::string_view>> line = lines_.next();
    if (!line) return line.problems();
    if (!line.value()) return std::span<const std::string_view>();
    const bool goes_on = taken_ < text_.size();
    // If an object is never closed, it is dropped when the next one begins.
    const bool begins = trimmed(*line.value()).starts_with("{\"");
    if (goes_on && (begins || text_.size() - taken_ > LineReader::kLongestLine)) {
      taken_ = text_.size();
      ++left_out_;
    }
    text_.erase(0, taken_);
    taken_ = 0;
    if (text_.empty() && line.value()->find('{') == std::string_view::npos &&
        trimmed(*line.value()).size() > 2)
      ++left_out_;
    text_ += *line.value();
    text_ += '\n';
  }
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
