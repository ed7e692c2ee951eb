// Removes colour codes, and the JSON of log collectors, from a line.

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <vector>

#include "trace/text/json_object.hpp"
#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kNoPlace = std::string_view::npos;

// The members of a collector's object, at any depth.
class Envelope {
 public:
  using Keys = std::initializer_list<std::string_view>;

  bool read(std::string_view line) {
    members_.clear();
    bytes_.clear();
    const auto take = [this](const JsonValue& value) {
      if (!value.is_in_list) {
        members_.push_back(value);
      } else if (value.path == "MESSAGE") {
        add_byte(value.text);
      }
    };
    return read_json_object(line, store_, take).error == nullptr;
  }

  /// The text of the first of these keys that the object has; empty if it has none.
  [[nodiscard]] std::string_view plain(Keys keys, bool at_top = true) const {
    const JsonValue* const found = find(keys, at_top);
    return found == nullptr ? std::string_view() : found->text;
  }

  /// Nothing if the object is a program's own line.
  [[nodiscard]] std::optional<std::string_view> wrapped_text() const {
    if (!bytes_.empty()) return bytes_;
    const JsonValue* text = find({"MESSAGE", "textPayload"}, true);
    const bool is_collected =
        members_.size() <= 2 || find({"stream", "kubernetes", "file", "source", "date", "tag",
                                      "container_name", "labels", "_p"},
                                     true) != nullptr;
    if (text == nullptr && is_collected) text = find({"log", "line"}, true);
    if (text == nullptr || text->kind != JsonValue::Kind::string) return std::nullopt;
    return text->text;
  }

 private:
  [[nodiscard]] const JsonValue* find(Keys keys, bool at_top) const {
    for (const std::string_view key : keys) {
      for (const JsonValue& member : members_) {
        if (member.key == key && (member.is_at_top || !at_top)) return &member;
      }
    }
    return nullptr;
  }

  // journald writes a text with colours as a list of its bytes.
  void add_byte(std::string_view number) {
    unsigned code = 0;
    if (std::from_chars(number.data(), number.data() + number.size(), code).ec == std::errc())
      bytes_ += code == '\n' || code == '\r' ? ' ' : static_cast<char>(code);
  }

  std::vector<JsonValue> members_;
  std::string store_, bytes_;
};

void put_name(std::string_view name, std::string& out) {
  for (const char c : name) out += c == ' ' || c == ':' || c == '@' || c == '|' ? '-' : c;
}

// Writes the prefix that journalctl or kubectl would have written, and the text.
bool unwrap_object(std::string_view line, std::string_view stamp, std::string& out) {
  const auto has = [&](std::string_view key) { return line.find(key) != kNoPlace; };
  if (!has("log\"") && !has("MESSAGE\"") && !has("line\"") && !has("Payload\"")) return false;
  thread_local Envelope object;  // It keeps its memory from line to line.
  const std::optional<std::string_view> text =
      object.read(line) ? object.wrapped_text() : std::nullopt;
  if (!text) return false;
  const std::string_view container = object.plain(
      {"pod_name", "pod", "container_name", "CONTAINER_NAME", "instance", "host"}, false);
  const std::string_view host = object.plain({"_HOSTNAME"});
  if (stamp.empty())
    stamp = object.plain({"__REALTIME_TIMESTAMP", "time", "timestamp", "@timestamp", "date"});
  if (!container.empty()) {
    put_name(container, out);
    out += "  | ";
  }
  if (!stamp.empty() && !host.empty()) {
    const std::string_view program = object.plain({"SYSLOG_IDENTIFIER", "_COMM"});
    ((out += stamp) += ' ').append(host) += ' ';
    put_name(program.empty() ? "-" : program, out);
    out += "[0]: ";
  } else if (!stamp.empty()) {
    (out += stamp) += " stdout F ";
  }
  out += *text;
  return true;
}

// The object may stand alone, or as fluent-bit writes it to a file: "tag: [1796169280.004, {...}]".
bool unwrap_record(std::string_view line, std::string& out) {
  constexpr std::size_t kLongestTag = 250;
  if (line.starts_with("{\"") || line.starts_with("{ \""))
    return trimmed(line).ends_with('}') && unwrap_object(line, {}, out);
  if (!line.ends_with("}]")) return false;
  const std::size_t list = line.substr(0, kLongestTag).find(": [");
  if (list == kNoPlace || line.find(' ') < list) return false;
  line.remove_prefix(list + 3);
  const std::size_t comma = line.find_first_not_of("0123456789.");
  return line.substr(comma).starts_with(", {\"") &&
         unwrap_object(line.substr(comma + 2), line.substr(0, comma), out);
}

// Removes "\x1b[32m", and "#033[32m" as rsyslog writes it.
void remove_colours(std::string& text) {
  std::size_t kept = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view rest = std::string_view(text).substr(at);
    if (!rest.starts_with("\x1b[") && !rest.starts_with("#033[")) {
      text[kept++] = rest[0];
      continue;
    }
    const auto is_letter = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); };
    at += static_cast<std::size_t>(std::ranges::find_if(rest, is_letter) - rest.begin());
  }
  text.resize(kept);
}

bool has_colours(std::string_view text) {
  return text.find("\x1b[") != kNoPlace || text.find("#033[") != kNoPlace;
}

}  // namespace

bool unwrap_line(std::string_view line, std::string& out) {
  out.clear();
  // A log that was truncated while its writer had it open begins with zero bytes.
  const std::size_t zeros = std::min(line.find_first_not_of('\0'), line.size());
  line.remove_prefix(zeros);
  const bool is_wrapped = unwrap_record(line, out);
  if (zeros == 0 && !has_colours(is_wrapped ? out : line)) return is_wrapped;
  if (!is_wrapped) out = line;
  remove_colours(out);
  return true;
}

}  // namespace flatline::trace
