// Finds the prefix that docker, kubectl, syslog or Grafana has put before a program's log line.

#include "trace/text/wrappers.hpp"

#include <algorithm>

#include "trace/time/decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kNotThere = std::string_view::npos;

bool is_small(char c) {
  return c >= 'a' && c <= 'z';
}

bool is_in_name(char c) {
  return is_digit(c) || is_small(c) || (c >= 'A' && c <= 'Z') || c == '-' || c == '_' || c == '.' ||
         c == '/' || c == '@';
}

std::string_view name_in_front(std::string_view text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_in_name);
  return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

// "INFO" is a level. It names no host and no container.
bool is_level(std::string_view name) {
  return std::all_of(name.begin(), name.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

// Takes "db-1  | " or "[pod/db-1/db] " off the front.
std::string_view take_container(std::string_view& text) {
  if (text.starts_with("[pod/")) {
    const std::size_t end = text.find("] ");
    if (end == kNotThere) return {};
    const std::string_view name = text.substr(1, end - 1);
    text.remove_prefix(end + 2);
    return name;
  }
  const std::string_view name = name_in_front(text);
  const std::size_t bar = text.find_first_not_of(' ', name.size());
  if (name.empty() || bar == name.size() || bar == kNotThere || text[bar] != '|') return {};
  text.remove_prefix(bar + 1);
  if (text.starts_with(' ')) text.remove_prefix(1);
  return is_level(name) ? std::string_view() : name;
}

// Takes "node-1/system.log:" off the front.
std::string_view take_file(std::string_view& text) {
  const std::string_view name = name_in_front(text);
  if (!text.substr(name.size()).starts_with(':') || name.find(".log") == kNotThere) return {};
  text.remove_prefix(name.size() + 1);
  return name;
}

// Takes "node-1 java[812]: " off the front, and gives "node-1 java".
std::string_view take_process(std::string_view& text, bool needs_number) {
  const std::size_t host = text.find(' ');
  if (host == 0 || host == kNotThere) return {};
  const std::size_t end = text.find(' ', host + 1);
  if (end == kNotThere || end < host + 3 || text[end - 1] != ':') return {};
  std::string_view who = text.substr(0, end - 1);
  if (who.ends_with(']')) {
    const std::size_t open = who.rfind('[');
    if (open == kNotThere || open <= host + 1 || open + 2 == who.size() ||
        !std::all_of(who.begin() + open + 1, who.end() - 1, is_digit))
      return {};
    who = who.substr(0, open);
  } else if (needs_number || is_level(who.substr(0, host)) || name_in_front(who).size() != host) {
    return {};
  }
  text.remove_prefix(end + 1);
  return is_level(who.substr(0, host)) ? who.substr(host + 1) : who;
}

// Takes {pod="db-0"} and the blanks behind it off the front.
std::string_view take_label_set(std::string_view& text) {
  if (!text.starts_with('{')) return {};
  const std::size_t end = text.starts_with("{}") ? 0 : text.find("\"}");
  const std::string_view key = name_in_front(text.substr(1));
  if (end == kNotThere || (end > 0 && !text.substr(key.size() + 1).starts_with("=\""))) return {};
  const std::string_view labels = text.substr(0, end + 2);
  text.remove_prefix(std::min(text.find_first_not_of(' ', labels.size()), text.size()));
  return labels;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
  const auto first = text.find_first_not_of(" \t");
  if (first == kNotThere) return {};
  return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

std::string_view container_of(std::string_view line) {
  return take_container(line);
}

Wrapping wrapping_of(std::string_view line) {
  Wrapping out;
  std::string_view text = line;
  out.writer = take_file(text);
  out.container = take_container(text);
  // 1796169280004,"[0.005s][info][gc] ...": a line of a log in a table.
  const std::string_view front = text.substr(text.starts_with("\"1") ? 1 : 0);
  std::string_view rest = front;
  const auto stamp = take_stamp(rest);
  const std::size_t length = front.size() - rest.size();
  if (stamp && (rest.starts_with(",\"") || rest.starts_with("\",\""))) {
    out.stamp = front.substr(0, length);
    out.is_cell = out.is_sure = true;
    text = rest.substr(rest.find(',') + 2);
  } else if (std::string_view third = rest.substr(std::min<std::size_t>(1, rest.size()));
             stamp && rest.starts_with('\t') && take_stamp(third) && third.starts_with('\t')) {
    // Grafana exports each line behind two stamps.
    out.stamp = front.substr(0, length);
    out.is_sure = true;
    text = third.substr(1);
  } else if (stamp && rest.starts_with(' ')) {
    out.stamp = front.substr(0, length);
    text = rest.substr(1);
    const std::size_t behind_stamp = text.size();
    for (const std::string_view stream : {"stdout F ", "stderr F ", "stdout P ", "stderr P "}) {
      if (text.starts_with(stream)) text.remove_prefix(stream.size());
    }
    if (text.size() == behind_stamp) {
      std::string_view who = take_label_set(text);
      if (who.empty()) who = take_process(text, stamp->has_year || !stamp->has_date);
      if (!who.empty()) out.writer = who;
    }
    out.is_sure = text.size() != behind_stamp;
  }
  if (!out.container.empty()) out.writer = out.container;
  out.own = line.size() - text.size();
  return out;
}

std::size_t behind_prefix(std::string_view line) {
  return wrapping_of(line).own;
}

bool is_note_of_journal(std::string_view line) {
  return line.starts_with("-- ") && line.ends_with(" --");
}

}  // namespace flatline::trace
