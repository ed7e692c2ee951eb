// Removes colour codes, and the JSON of log collectors, from a line.

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <vector>

#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kNoPlace = std::string_view::npos;
constexpr std::size_t kLongestNumber = 32, kMostEntries = 200;

// The keys of one line of JSON, at any depth, with their values as they are written.
class Envelope {
 public:
  explicit Envelope(std::string_view line) {
    std::size_t depth = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
      if (line[at] == '{') ++depth;
      if (line[at] == '}' && depth > 0) --depth;
      if (line[at] != '"') continue;
      const std::string_view key = text_at(line, at);
      at += key.size() - 1;
      const std::size_t colon = line.find_first_not_of(' ', at + 1);
      if (colon == kNoPlace || line[colon] != ':') continue;
      const std::size_t begin = line.find_first_not_of(' ', colon + 1);
      if (begin == kNoPlace) break;
      // Only a string, or journald's list of bytes, may be long.
      const std::string_view rest =
          line.substr(begin, key == "\"MESSAGE\"" && depth == 1 && entries_.size() < kMostEntries
                                 ? kNoPlace
                                 : kLongestNumber);
      const std::string_view value = rest[0] == '"'   ? text_at(line, begin)
                                     : rest[0] == '[' ? rest.substr(0, rest.find(']'))
                                                      : rest.substr(0, rest.find_first_of(",}"));
      entries_.push_back({key.substr(1, key.size() - 2), value, depth == 1});
      if (rest[0] == '"') at = begin + value.size() - 1;
    }
  }

  /// The value of the first of these keys that the object has; empty if it has none.
  [[nodiscard]] std::string_view raw(std::initializer_list<std::string_view> keys,
                                     bool at_top = true) const {
    for (const std::string_view key : keys) {
      for (const Entry& entry : entries_) {
        if (entry.key == key && (entry.is_at_top || !at_top)) return entry.value;
      }
    }
    return {};
  }
  /// The same without its quotes.
  [[nodiscard]] std::string_view plain(std::initializer_list<std::string_view> keys,
                                       bool at_top = true) const {
    const std::string_view value = raw(keys, at_top);
    if (value.starts_with('{') || value.starts_with('[') || value == "null") return {};
    return value.size() > 1 && value[0] == '"' ? value.substr(1, value.size() - 2) : value;
  }
  [[nodiscard]] std::size_t size() const { return entries_.size(); }

 private:
  struct Entry {
    std::string_view key, value;
    bool is_at_top = false;
  };

  // The text that begins with the quote at `begin`, with both quotes.
  static std::string_view text_at(std::string_view line, std::size_t begin) {
    std::size_t end = begin + 1;
    while (end < line.size() && line[end] != '"') end += line[end] == '\\' ? 2U : 1U;
    return line.substr(begin, end + 1 - begin);
  }

  std::vector<Entry> entries_;
};

// A line break within the text must not make a second line.
void put_code(unsigned code, std::string& out) {
  if (code < 0x80) {
    out += code == '\n' || code == '\r' ? ' ' : static_cast<char>(code);
    return;
  }
  if (code >= 0x800) out += static_cast<char>(0xe0 | code >> 12);
  out += static_cast<char>(code >= 0x800 ? 0x80 | (code >> 6 & 0x3f) : 0xc0 | code >> 6);
  out += static_cast<char>(0x80 | (code & 0x3f));
}

// journald writes a text with colours as a list of its bytes.
void put_bytes(std::string_view list, std::string& out) {
  for (std::size_t at = 0; (at = list.find_first_of("0123456789", at)) != kNoPlace;) {
    unsigned code = 0;
    const char* const end = std::from_chars(&list[at], list.end(), code).ptr;
    out += code == '\n' || code == '\r' ? ' ' : static_cast<char>(code);
    at = static_cast<std::size_t>(end - list.data());
  }
}

void put_text(std::string_view value, std::string& out) {
  if (value.starts_with('[')) return put_bytes(value, out);
  value = value.substr(1, value.size() - 2);
  for (std::size_t at = value.find('\\'); at < value.size() - 1; at = value.find('\\')) {
    out += value.substr(0, at);
    const char c = value[at + 1];
    value.remove_prefix(at + 2);
    unsigned code = 0;
    if (c == 'u' && value.size() >= 4) {
      std::from_chars(value.data(), value.data() + 4, code, 16);
      value.remove_prefix(4);
      put_code(code, out);
    } else if (c == 'n' || c == 'r') {
      if (!value.empty() && value != "\\n") out += ' ';
    } else {
      out += c == 't' ? '\t' : c;
    }
  }
  out += value;
}

// The text that the object wraps; empty if it is a program's own line.
std::string_view wrapped_text(const Envelope& object) {
  if (const std::string_view text = object.raw({"MESSAGE"});
      text.starts_with('[') || (text.size() > 1 && text[0] == '"'))
    return text;
  std::string_view text = object.raw({"textPayload"});
  const bool is_collected =
      object.size() <= 2 || !object
                                 .raw({"stream", "kubernetes", "file", "source", "date", "tag",
                                       "container_name", "labels", "_p"})
                                 .empty();
  if (text.empty() && is_collected) text = object.raw({"log", "line"});
  return text.size() > 1 && text[0] == '"' ? text : std::string_view();
}

void put_name(std::string_view name, std::string& out) {
  for (const char c : name) out += c == ' ' || c == ':' || c == '@' || c == '|' ? '-' : c;
}

// Writes the prefix that journalctl or kubectl would have written, and the text.
bool unwrap_object(std::string_view line, std::string_view stamp, std::string& out) {
  const auto has = [&](std::string_view key) { return line.find(key) != kNoPlace; };
  if (!has("log\"") && !has("MESSAGE\"") && !has("line\"") && !has("Payload\"")) return false;
  const Envelope object(line);
  const std::string_view text = wrapped_text(object);
  if (text.empty()) return false;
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
  put_text(text, out);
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
