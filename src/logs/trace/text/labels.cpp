// Parses the label sets of Prometheus, Loki and Grafana: {app="hb", host="worker-17"}.

#include "trace/text/labels.hpp"

#include <algorithm>
#include <set>

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {
namespace {

// Takes "..." or ""..."" off the front, and returns it without the quotes. Text without quotes ends
// at one of `marks`.
std::string_view take_quoted(std::string_view& text, std::string_view marks) {
  text = trimmed(text);
  const std::size_t quotes = text.starts_with("\"\"") && !text.starts_with("\"\",") ? 2
                             : text.starts_with('"')                                ? 1
                                                                                    : 0;
  text.remove_prefix(quotes);
  const std::size_t end =
      std::min(quotes == 0 ? text.find_first_of(marks) : text.find('"'), text.size());
  const std::string_view out = quotes == 0 ? trimmed(text.substr(0, end)) : text.substr(0, end);
  text.remove_prefix(std::min(end + quotes, text.size()));
  text = trimmed(text);
  return out;
}

}  // namespace

std::vector<Label> labels_in(std::string_view text) {
  std::vector<Label> out;
  text = trimmed(text);
  const std::size_t open = text.find('{');
  if (open == std::string_view::npos || !text.ends_with('}')) return out;
  text = trimmed(text.substr(open + 1, text.size() - open - 2));
  while (!text.empty()) {
    const std::string_view name = take_quoted(text, "=:");
    if (name.empty() || text.empty() || (text.front() != '=' && text.front() != ':')) return {};
    text.remove_prefix(1);
    out.push_back({name, take_quoted(text, ",")});
    if (text.empty()) break;
    if (text.front() != ',') return {};
    text = trimmed(text.substr(1));
  }
  return out;
}

std::string_view label_in(std::string_view text, std::string_view name) {
  for (const Label& label : labels_in(text)) {
    if (label.name == name) return label.value;
  }
  return {};
}

std::string telling_label(std::span<const std::string_view> sets) {
  std::string best;
  std::size_t least = std::string::npos;
  if (sets.empty()) return best;
  for (const Label& label : labels_in(sets.front())) {
    std::set<std::string_view> values;
    std::size_t length = 0;
    for (const std::string_view one : sets) {
      const std::string_view value = label_in(one, label.name);
      length += value.size();
      if (!value.empty()) values.insert(value);
    }
    if (values.size() != sets.size() || length >= least) continue;
    best = label.name;
    least = length;
  }
  return best;
}

}  // namespace flatline::trace
