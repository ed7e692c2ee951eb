// The table of `kubectl get events`, and the events of `kubectl describe node`.

#include <algorithm>
#include <optional>
#include <vector>

#include "trace/alarms/alarm_kubernetes.hpp"
#include "trace/alarms/alarm_rows.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

struct Age {
  std::int64_t ns = 0;
  std::int64_t step_ns = 0;  // the smallest unit in the text
};

// "5m12s", "3d4h"; nothing for anything else.
std::optional<Age> age_of(std::string_view text) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  Age out;
  while (!text.empty()) {
    std::int64_t number = 0;
    std::size_t digits = 0;
    while (digits < text.size() && digits < 9 && is_digit(text[digits]))
      number = number * 10 + (text[digits++] - '0');
    if (digits == 0 || digits == text.size()) return std::nullopt;
    const char unit = text[digits];
    out.step_ns = kSecond * (unit == 's'   ? 1
                             : unit == 'm' ? 60
                             : unit == 'h' ? 3600
                             : unit == 'd' ? 86400
                             : unit == 'y' ? 31'536'000
                                           : 0);
    if (out.step_ns == 0 || number > 100'000) return std::nullopt;
    out.ns += number * out.step_ns;
    text.remove_prefix(digits + 1);
  }
  return out.step_ns > 0 ? std::optional(out) : std::nullopt;
}

struct EventRow {
  std::string_view reason, node, message, component;
  Age last, first;
  std::int64_t count = 1;
  bool is_of_node = false;
};

bool is_type(std::string_view word) {
  return word == "Normal" || word == "Warning";
}

// Blanks separate the columns, and the columns differ by version and options. So each column is
// recognised by its content.
std::optional<EventRow> event_row(std::string_view line) {
  constexpr std::size_t kMostWords = 40;
  std::vector<std::string_view> words;
  for (std::string_view rest = trimmed(line); !rest.empty() && words.size() < kMostWords;
       rest = trimmed(rest)) {
    words.push_back(rest.substr(0, rest.find_first_of(" \t")));
    rest.remove_prefix(words.back().size());
  }
  const auto type = std::ranges::find_if(words, is_type);
  if (type == words.end() || words.end() - type < 4 || type - words.begin() > 6)
    return std::nullopt;
  EventRow out;
  out.reason = *(type + 1);
  // The age stands before the type, or behind the reason in `kubectl describe`.
  const auto age = std::find_if(words.begin(), std::min(type + 3, words.end()),
                                [](std::string_view word) { return age_of(word).has_value(); });
  if (age == std::min(type + 3, words.end())) return std::nullopt;
  out.last = out.first = *age_of(*age);
  // "12m (x5 over 40m)"
  if (words.end() - age > 3 && (age + 1)->starts_with("(x") && *(age + 2) == "over") {
    std::string_view count = (age + 1)->substr(2);
    out.count = read_decimal(count, Unit{}).ns;
    std::string_view over = *(age + 3);
    if (over.ends_with(')')) over.remove_suffix(1);
    if (const auto first = age_of(over)) out.first = *first;
  }
  for (const std::string_view word : words) {
    if (word.starts_with("node/") || word.starts_with("Node/")) {
      out.node = word.substr(5);
      out.is_of_node = true;
      break;
    }
  }
  constexpr std::string_view kBefore = "Node ", kBehind = " status is now";
  const std::size_t end = line.find(kBehind);
  const std::size_t begin = end == std::string_view::npos ? end : line.rfind(kBefore, end);
  if (out.node.empty() && begin != std::string_view::npos) {
    out.node = line.substr(begin + kBefore.size(), end - begin - kBefore.size());
    out.is_of_node = true;
  }
  out.message = line;
  for (const std::string_view who : {"kubelet", "kube-proxy"}) {
    if (std::ranges::any_of(words, [&](std::string_view word) {
          if (word.starts_with('{')) word.remove_prefix(1);  // "{kubelet pool-4}"
          return word == who || (word.starts_with(who) && word.substr(who.size()).starts_with(','));
        }))
      out.component = who;
  }
  return out;
}

}  // namespace

bool is_event_row(std::string_view line) {
  return line.find("LAST SEEN") != std::string_view::npos || event_row(line).has_value();
}

std::optional<Problem> read_event_rows(LineReader lines, SignsRead& out) {
  KubernetesReader events;
  constexpr std::int64_t kHour = 3600 * std::int64_t{1'000'000'000};
  std::int64_t rows = 0, coarse = 0;
  while (true) {
    const Result<std::optional<std::string_view>> next = lines.next();
    if (!next) return next.problems().front();
    if (!next.value()) break;
    const std::string_view line = *next.value();
    const auto row = event_row(line);
    if (!row || !row->is_of_node) {
      if (!trimmed(line).empty() && line.find("LAST SEEN") == std::string_view::npos)
        ++out.log.left_out;
      continue;
    }
    out.log.step = std::max(out.log.step, Duration{row->last.step_ns});
    ++rows;
    coarse += row->last.step_ns >= kHour ? 1 : 0;
    events.take_event(row->reason, row->node, row->message, row->component,
                      -std::max(row->first.ns, row->last.ns), -row->last.ns, row->count);
  }
  if (coarse * 2 > rows)
    return lines.problem("",
                         "most ages are told in whole hours or days, which is too rough to say how "
                         "long a node was away",
                         "the same with their times: kubectl get events -A -o json");
  out.log.left_out += events.left_out();
  out.signs = events.finish();
  return std::nullopt;
}

}  // namespace flatline::trace
