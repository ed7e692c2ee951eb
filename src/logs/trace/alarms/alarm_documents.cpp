// Streams large JSON files of Kubernetes and Prometheus. Each object goes to a callback as soon as
// it closes, and lists of samples are packed as plain numbers to save memory.

#include "trace/alarms/alarm_documents.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "base/text.hpp"
#include "base/utf8.hpp"

namespace flatline::trace {
namespace {

using nlohmann::json;

constexpr double kNoNumber = std::numeric_limits<double>::quiet_NaN();

// The bytes of a file, one at a time.
class DocumentBytes {
 public:
  explicit DocumentBytes(LineReader& lines) : lines_(lines), line_(lines.line() + 1) {}

  // Moves to the beginning of the next document; false if there is none. The error text of a proxy
  // has no line end, so the next reply may begin in the middle of a line.
  bool next_document(std::int64_t& left_out) {
    bool is_front = true;  // only blanks precede this place in its line
    while (has_more()) {
      const char c = front();
      if (is_front && (c == '{' || c == '[')) return true;
      step();
      token_ends();
      const bool begins = c == '{' && has_more() && front() == '"';
      if (!is_front && (begins || c == '\n')) ++left_out;
      if (begins) return owes_brace_ = true;
      is_front = c == '\n' || (is_front && (static_cast<unsigned char>(c) >= 0x80 ||
                                            std::string_view(" \t\r,]").find(c) != kNowhere));
    }
    if (!is_front) ++left_out;
    return false;
  }

  [[nodiscard]] bool has_more() { return !piece_.empty() || fill(); }
  [[nodiscard]] char front() const { return owes_brace_ ? '{' : piece_.front(); }
  void step() {
    if (std::exchange(owes_brace_, false)) return;
    ++at_;
    if (piece_.front() == '\n') {
      ++line_;
      line_begin_ = at_;
    }
    piece_.remove_prefix(1);
  }
  void token_ends() { token_begin_ = at_; }

  [[nodiscard]] std::int64_t line() const { return line_; }
  // The current line, or 0 if this place lies too far into the line for a person to find.
  [[nodiscard]] std::int64_t visible_line() const { return at_ - line_begin_ < 1000 ? line_ : 0; }
  [[nodiscard]] const std::optional<Problem>& error() const { return error_; }

 private:
  static constexpr std::size_t kNowhere = std::string_view::npos;

  // Holds back the last character, which the next piece may go on with.
  std::string whole_characters(std::string_view piece) {
    std::string all = std::exchange(held_, {}).append(piece);
    std::size_t end = all.size();
    while (end > 0 && all.size() - end < 3 && is_inside_character(all[end - 1])) --end;
    if (end < 2 || static_cast<unsigned char>(all[end - 1]) < 0xc0) return all;
    held_ = all.substr(end - 1);
    all.resize(end - 1);
    return all;
  }

  bool fill() {
    constexpr std::int64_t kLongestToken = std::int64_t{8} << 20;
    if (!error_ && at_ - token_begin_ > kLongestToken)
      error_ = document_problem(lines_.path(), line_, "a text is longer than 8 MiB",
                                "an answer of Kubernetes or Prometheus");
    if (error_) return false;
    const Result<std::string_view> piece = lines_.piece();
    if (piece) {
      piece_ = text_ = masked(whole_characters(piece.value()));
    } else {
      error_ = document_problem(lines_.path(), line_, piece.problems().front().message, "");
    }
    return !piece_.empty();
  }

  LineReader& lines_;
  std::string_view piece_;
  std::int64_t line_;
  std::int64_t at_ = 0, line_begin_ = 0, token_begin_ = 0;
  std::string text_, held_;
  bool owes_brace_ = false;
  std::optional<Problem> error_;
};

// The input iterator for the JSON parser.
class DocumentIterator {
 public:
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;

  explicit DocumentIterator(DocumentBytes& bytes) : bytes_(&bytes) {}
  char operator*() const { return bytes_->front(); }
  DocumentIterator& operator++() {
    bytes_->step();
    return *this;
  }
  // The parser compares only with the end.
  bool operator==(const DocumentIterator& /*end*/) const { return !bytes_->has_more(); }

 private:
  DocumentBytes* bytes_;
};

// Builds the objects of one document from the parser's events, and passes them to `take`.
class DocumentBuilder {
 public:
  DocumentBuilder(DocumentBytes& bytes, const TakeObject& take) : bytes_(bytes), take_(take) {}

  bool null() { return rows_ != nullptr ? pack(kNoNumber) : put(nullptr); }
  bool boolean(bool value) { return rows_ != nullptr ? pack(value ? 1 : 0) : put(value); }
  bool number_integer(std::int64_t value) { return number(value); }
  bool number_unsigned(std::uint64_t value) { return number(value); }
  bool number_float(double value, const std::string& /*text*/) { return number(value); }
  bool string(std::string& text) {
    text = unmasked(std::move(text));
    if (rows_ != nullptr) return pack(sample_value(text));
    held_ += text.size();
    return put(text);
  }
  static bool binary(json::binary_t& /*bytes*/) { return false; }
  static bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                          const json::exception& /*error*/) {
    return false;
  }

  bool key(std::string& name) {
    if (rows_ != nullptr) return true;
    if (name == "message" || name == "note") open_.back().line = bytes_.visible_line();
    held_ += name.size();
    open_.back().key = name;
    return true;
  }
  bool start_object(std::size_t /*size*/) {
    // What began like a list of samples is a list of objects.
    if (rows_ != nullptr && depth_ == 1 && rows_->all.empty()) {
      rows_ = nullptr;
      if (!open(json::array())) return false;
    }
    if (rows_ == nullptr) return open(json::object());
    rows_->is_even = false;
    return deeper();
  }
  bool end_object() {
    if (rows_ != nullptr) return --depth_ > 0;
    const Open& last = open_.back();
    if (!take_({last.value, last.line, &values_, &timestamps_})) return close();
    has_taken_ = true;
    held_ = last.held;
    open_.pop_back();
    return true;
  }
  bool start_array(std::size_t /*size*/) {
    if (rows_ != nullptr) return deeper();
    const std::string_view name = open_.empty() ? std::string_view() : open_.back().key;
    if (name != "values" && name != "value" && name != "timestamps") return open(json::array());
    rows_ = name == "timestamps" ? &timestamps_ : &values_;
    *rows_ = {};
    depth_ = 1;
    return true;
  }
  bool end_array() {
    if (rows_ == nullptr) return close();
    if (--depth_ == 0) {
      rows_ = nullptr;
      return put(nullptr);
    }
    if (++rows_->rows == 1) width_ = rows_->all.size();
    rows_->is_even = rows_->is_even && rows_->all.size() == rows_->rows * width_;
    return true;
  }

  [[nodiscard]] bool is_full() const { return is_full_; }
  [[nodiscard]] bool has_taken() const { return has_taken_; }

 private:
  static constexpr std::size_t kDeepest = 200, kBytesOfValue = 128;
  static constexpr std::size_t kMostNumbers = std::size_t{1} << 24;

  struct Open {
    json value;
    std::string key;
    std::int64_t line = 0;
    std::size_t held = 0;  // `held_` when this value was opened
  };

  template <typename Number>
  bool number(Number value) {
    return rows_ != nullptr ? pack(static_cast<double>(value)) : put(value);
  }
  bool pack(double value) {
    bytes_.token_ends();
    is_full_ = values_.all.size() + timestamps_.all.size() >= kMostNumbers;
    if (!is_full_) rows_->all.push_back(value);
    return !is_full_;
  }
  bool deeper() { return ++depth_ < kDeepest; }
  bool put(json value) {
    bytes_.token_ends();
    if (open_.empty()) return true;
    Open& around = open_.back();
    if (around.value.is_array()) {
      around.value.push_back(std::move(value));
    } else {
      around.value[around.key] = std::move(value);
    }
    held_ += kBytesOfValue;
    is_full_ = held_ > kMostDocumentBytes;
    return !is_full_;
  }
  bool open(json empty) {
    bytes_.token_ends();
    open_.push_back({std::move(empty), "", bytes_.visible_line(), held_});
    return open_.size() < kDeepest;
  }
  bool close() {
    json value = std::move(open_.back().value);
    open_.pop_back();
    return put(std::move(value));
  }

  DocumentBytes& bytes_;
  const TakeObject& take_;
  std::vector<Open> open_;
  NumberRows values_, timestamps_;
  NumberRows* rows_ = nullptr;  // the list of samples that is being read, if any
  std::size_t depth_ = 0, width_ = 0, held_ = 0;
  bool is_full_ = false, has_taken_ = false;
};

}  // namespace

Result<DocumentsRead> read_documents(LineReader lines, const TakeObject& take) {
  DocumentBytes bytes(lines);
  DocumentsRead out;
  bool has_taken = false;
  while (bytes.next_document(out.left_out)) {
    const std::int64_t line = bytes.line();
    DocumentBuilder builder(bytes, take);
    const bool is_whole = json::sax_parse(DocumentIterator(bytes), DocumentIterator(bytes),
                                          &builder, json::input_format_t::json, false);
    has_taken = has_taken || builder.has_taken();
    if (is_whole) continue;
    if (builder.is_full()) return too_large(lines.path(), bytes.line());
    if (bytes.has_more())
      return document_problem(lines.path(), bytes.line(),
                              "this is no JSON, though the document begins like it",
                              "the answer as it came");
    if (!has_taken && !bytes.error())
      return document_problem(
          lines.path(), bytes.line(),
          "the JSON that begins in line " + std::to_string(line) + " has no end",
          "the answer as it came");
    out.is_cut = true;
  }
  if (bytes.error()) return *bytes.error();
  return out;
}

double sample_value(std::string_view text) {
  if (text == "0" || text == "1") return text == "1" ? 1 : 0;
  const Result<double> read = parse_number(text);
  return read ? read.value() : kNoNumber;
}

std::string_view text_in(const json& object, std::string_view name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string()
             ? std::string_view(found->get_ref<const std::string&>())
             : std::string_view();
}

Problem document_problem(const std::string& path, std::int64_t line, std::string message,
                         std::string expected) {
  Problem out = file_problem(path, std::move(message), std::move(expected));
  out.line = static_cast<int>(std::min<std::int64_t>(line, std::numeric_limits<int>::max()));
  return out;
}

Problem too_large(const std::string& path, std::int64_t line) {
  return document_problem(path, line, "what it holds needs more than 200 MiB of memory",
                          "fewer days or fewer nodes at a time");
}

}  // namespace flatline::trace
