// Streams the output of `kubectl -o yaml` through libyaml, and passes on each mapping as JSON.

#include <yaml.h>

#include <algorithm>
#include <charconv>
#include <new>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/utf8.hpp"
#include "trace/alarms/alarm_documents.hpp"

namespace flatline::trace {
namespace {

constexpr const char* kYamlExpected = "the output of kubectl -o yaml";

bool is_indented(std::string_view line) {
  return line.starts_with(' ') || line.starts_with('\t');
}

// Whether a line is a shell prompt, a date or an error message between the outputs of kubectl.
// kubectl indents every line except punctuation and top-level keys, which begin in lower case.
bool is_outside_yaml(std::string_view line) {
  if (line.empty() || is_indented(line) ||
      std::string_view("#{}]").find(line.front()) != std::string_view::npos)
    return false;
  const std::string_view word = line.substr(0, line.find(' '));
  const std::string_view rest = line.substr(std::min(line.size(), word.size() + 1));
  if (word == "-") return false;
  if (word == "---") return !rest.empty() && rest.find_first_of("#{") != 0;
  if (!word.ends_with(':') || word.front() < 'a' || word.front() > 'z' || word == "error:")
    return true;
  // "bash: foo: command not found". A value with a colon would have quotes or brackets.
  return rest.find_first_of("\"'{[") != 0 && rest.find(": ") != std::string_view::npos;
}

// The events that libyaml finds in the lines of a file.
class YamlEventReader {
 public:
  explicit YamlEventReader(LineReader& lines) : lines_(lines) {
    if (yaml_parser_initialize(&parser_) == 0) throw std::bad_alloc();
    yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
    yaml_parser_set_input(&parser_, supply, this);
  }
  YamlEventReader(const YamlEventReader&) = delete;
  YamlEventReader& operator=(const YamlEventReader&) = delete;
  ~YamlEventReader() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }

  // The event is valid until the next call. Null after an error.
  const yaml_event_t* next() {
    yaml_event_delete(&event_);
    bytes_since_event_ = 0;
    return yaml_parser_parse(&parser_, &event_) != 0 ? &event_ : nullptr;
  }

  // Whether the error only comes from a file that is cut off.
  [[nodiscard]] bool is_cut_off() const {
    if (problem_) return false;
    // A quote that is never closed also fails only at the end, but has swallowed later objects.
    if (parser_.error == YAML_SCANNER_ERROR &&
        static_cast<std::int64_t>(parser_.context_mark.line) + 1 < last_object_line_)
      return false;
    if (!lines_.ended() && error_line() >= lines_.line()) return true;
    return is_at_end_ && error_line() > lines_.line();
  }

  [[nodiscard]] Problem problem() const {
    if (problem_) return *problem_;
    const std::string cause = parser_.problem != nullptr ? parser_.problem : "it is too large";
    const bool is_unclosed = parser_.error == YAML_SCANNER_ERROR && error_line() > lines_.line();
    const auto opened = static_cast<std::int64_t>(parser_.context_mark.line) + 1;
    return document_problem(lines_.path(),
                            std::min(is_unclosed ? opened : error_line(), lines_.line()),
                            "this is no valid YAML: " + cause, kYamlExpected);
  }

 private:
  [[nodiscard]] std::int64_t error_line() const {
    // libyaml gives no line for a forbidden character, but checks each line as it gets the line.
    if (parser_.error == YAML_READER_ERROR) return lines_.line();
    return static_cast<std::int64_t>(parser_.problem_mark.line) + 1;
  }

  // libyaml's read handler. Supplies at most one line, and returns 0 on an error.
  static int supply(void* reader, unsigned char* buffer, std::size_t room, std::size_t* count) {
    auto& self = *static_cast<YamlEventReader*>(reader);
    if (self.supplied_ == self.line_.size()) self.read_line();
    *count = self.line_.copy(reinterpret_cast<char*>(buffer), room, self.supplied_);
    self.supplied_ += *count;
    return self.problem_ ? 0 : 1;
  }

  void read_line() {
    constexpr std::size_t kLongestScalar = std::size_t{8} << 20;
    line_.clear();
    supplied_ = 0;
    const Result<std::optional<std::string_view>> line = lines_.next();
    if (!line) {
      problem_ = line.problems().front();
      return;
    }
    is_at_end_ = !line.value();
    if (is_at_end_) return;
    const std::string_view text = *line.value();
    // An empty line takes the place of foreign text, so that the line numbers stay right.
    if (!is_outside_yaml(text) &&
        (has_begun_ || !is_indented(text) || text.find(": ") != std::string::npos))
      line_ = valid_utf8(masked(text), is_unfit_for_yaml);  // Messages quote other programs.
    has_begun_ = has_begun_ || (!line_.empty() && !line_.starts_with('#'));
    if (line_.find("apiVersion:") != std::string::npos) last_object_line_ = lines_.line();
    line_ += '\n';
    bytes_since_event_ += line_.size();
    if (bytes_since_event_ > kLongestScalar)
      problem_ = lines_.problem("", "a text is longer than 8 MiB", kYamlExpected);
  }

  LineReader& lines_;
  yaml_parser_t parser_{};
  yaml_event_t event_{};
  std::string line_;
  std::size_t supplied_ = 0;  // bytes of `line_` that libyaml has got
  std::size_t bytes_since_event_ = 0;
  std::int64_t last_object_line_ = 0;
  bool has_begun_ = false;  // Before that, an indented line without a key is foreign text.
  bool is_at_end_ = false;
  std::optional<Problem> problem_;  // of the file, as opposed to its syntax
};

// The value of a scalar without quotes.
nlohmann::json plain_yaml_value(std::string_view text) {
  if (text.empty() || text == "null" || text == "~") return nullptr;
  if (text == "true" || text == "false") return text == "true";
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, number);
  if (parsed.ec == std::errc() && parsed.ptr == end) return number;
  return text;
}

// Builds objects from libyaml's events. An object that `take` consumes is freed at once, so a list
// of any length needs only the memory of one item.
class YamlObjectBuilder {
 public:
  explicit YamlObjectBuilder(const TakeObject& take) : take_(take) {}

  // Returns why the file is refused at this event, or null.
  const char* add(const yaml_event_t& event) {
    const auto line = static_cast<std::int64_t>(event.start_mark.line) + 1;
    // kubectl writes no aliases, and a few nested ones can stand for gigabytes.
    if (event.type == YAML_ALIAS_EVENT) return "an alias (*name) stands in place of a value";
    if (event.type == YAML_SCALAR_EVENT) add_scalar(event, line);
    if (event.type == YAML_MAPPING_START_EVENT) open(nlohmann::json::object(), line);
    if (event.type == YAML_SEQUENCE_START_EVENT) open(nlohmann::json::array(), line);
    if (event.type == YAML_MAPPING_END_EVENT || event.type == YAML_SEQUENCE_END_EVENT) close();
    if (open_.size() > kDeepest) return "the YAML is nested more than 200 levels deep";
    return bytes_ > kMostBytes ? "an object needs more than 32 MiB of memory" : nullptr;
  }

  void close_all() {
    while (!open_.empty()) close();
  }

 private:
  // Kubernetes stores no object of more than a few MiB.
  static constexpr std::size_t kDeepest = 200, kMostBytes = std::size_t{32} << 20;
  static constexpr std::size_t kBytesOfValue = 128;

  // A mapping or sequence whose end has not come yet.
  struct Collection {
    nlohmann::json value;
    std::int64_t line = 0;
    std::size_t bytes_before = 0;
    std::optional<std::string> key;  // that waits for its value
  };

  void add_scalar(const yaml_event_t& event, std::int64_t line) {
    if (open_.empty()) return;
    const auto& scalar = event.data.scalar;
    const std::string text = unmasked({reinterpret_cast<const char*>(scalar.value), scalar.length});
    if (open_.back().value.is_object() && !open_.back().key) {
      add_key(text, line);
    } else {
      put(scalar.style == YAML_PLAIN_SCALAR_STYLE ? plain_yaml_value(text) : nlohmann::json(text));
    }
    bytes_ += text.size();
  }

  void add_key(std::string_view key, std::int64_t line) {
    // `kubectl ... >> file` appends objects without "---". The next one repeats the first key.
    if (open_.size() == 1 && key == "apiVersion" && open_.back().value.contains(key)) {
      close();
      open(nlohmann::json::object(), line);
    }
    if (key == "message" || key == "note") open_.back().line = line;
    open_.back().key = key;
  }

  void open(nlohmann::json empty, std::int64_t line) {
    open_.push_back({std::move(empty), line, bytes_, std::nullopt});
  }

  void close() {
    Collection last = std::move(open_.back());
    open_.pop_back();
    const bool is_consumed = last.value.is_object() && take_({last.value, last.line});
    if (is_consumed || open_.empty()) bytes_ = last.bytes_before;
    if (open_.empty()) return;
    if (!is_consumed) {
      put(std::move(last.value));
    } else if (open_.back().value.is_object()) {
      put(nullptr);  // keys and values must go on alternating
    }
  }

  void put(nlohmann::json value) {
    Collection& parent = open_.back();
    bytes_ += kBytesOfValue;
    if (parent.value.is_array()) {
      parent.value.push_back(std::move(value));
    } else if (parent.key) {
      parent.value[*std::move(parent.key)] = std::move(value);
      parent.key.reset();
    } else {
      parent.key.emplace();  // a collection is used as a key, and no reader asks for such a field
    }
  }

  const TakeObject& take_;
  std::vector<Collection> open_;
  std::size_t bytes_ = 0;  // an estimate of the memory that `open_` holds
};

}  // namespace

Result<DocumentsRead> read_yaml(LineReader lines, const TakeObject& take) {
  YamlEventReader events(lines);
  YamlObjectBuilder builder(take);
  while (const yaml_event_t* const event = events.next()) {
    if (event->type == YAML_STREAM_END_EVENT) return DocumentsRead{};
    if (const char* const refusal = builder.add(*event))
      return document_problem(lines.path(), static_cast<std::int64_t>(event->start_mark.line) + 1,
                              refusal, kYamlExpected);
  }
  if (!events.is_cut_off()) return events.problem();
  builder.close_all();
  return DocumentsRead{.is_cut = true};
}

}  // namespace flatline::trace
