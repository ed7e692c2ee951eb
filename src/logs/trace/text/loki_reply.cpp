// Turns a JSON reply of Loki's API into timestamped log lines, the oldest first.

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <vector>

#include "trace/text/labels.hpp"
#include "trace/text/text_reader.hpp"
#include "trace/time/instants.hpp"

namespace flatline::trace {
namespace {

using nlohmann::json;

struct StreamLine {
  std::int64_t at_ns = 0;
  std::size_t stream = 0;
  std::string_view text;
};

// "2026-12-01T23:54:40.004352000Z". in_utc() alone has only milliseconds.
std::string exact_utc(std::int64_t ns) {
  std::string out = in_utc(ns);
  std::string finer = std::to_string(ns % 1'000'000);
  finer.insert(0, 6 - finer.size(), '0');
  out.insert(out.size() - 1, finer);
  return out;
}

std::string text_of(const json& labels) {
  std::string out = "{";
  for (const auto& [name, value] : labels.items()) {
    if (!value.is_string()) continue;
    if (out.size() > 1) out += ", ";
    out += name + "=\"" + value.get_ref<const std::string&>() + "\"";
  }
  return out + "}";
}

// Makes a name valid as a container's name, which stands before the "|" in a log of docker compose.
std::string as_container(std::string_view name) {
  std::string out(name);
  for (char& c : out) {
    const bool fits = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                      c == '-' || c == '_' || c == '.' || c == '/';
    if (!fits) c = '-';
  }
  return out;
}

std::vector<std::string> names_of(const std::vector<std::string>& sets) {
  std::vector<std::string_view> texts(sets.begin(), sets.end());
  std::sort(texts.begin(), texts.end());
  texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
  std::vector<std::string> out(sets.size());
  if (texts.size() < 2) return out;
  const std::string label = telling_label(texts);
  for (std::size_t i = 0; i < sets.size(); ++i)
    out[i] = as_container(label.empty() ? std::string_view(sets[i]) : label_in(sets[i], label));
  return out;
}

}  // namespace

bool is_answer_of_loki(std::string_view beginning) {
  constexpr std::size_t kFront = 4096;
  const std::size_t first = beginning.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || beginning[first] != '{') return false;
  beginning = beginning.substr(0, kFront);
  std::size_t at = beginning.find("\"resultType\"");
  if (at == std::string_view::npos) return false;
  at = beginning.find_first_not_of(" :\t\r\n", at + 12);
  return at != std::string_view::npos && beginning.substr(at).starts_with("\"streams\"");
}

std::optional<std::string> lines_of_loki(std::string_view document) {
  const json answer = json::parse(document, nullptr, false);
  const json::json_pointer place("/data/result");
  if (answer.is_discarded() || !answer.contains(place) || !answer[place].is_array())
    return std::nullopt;
  std::vector<StreamLine> lines;
  std::vector<std::string> sets;
  for (const json& stream : answer[place]) {
    if (!stream.is_object() || !stream.contains("values") || !stream["values"].is_array()) continue;
    for (const json& pair : stream["values"]) {
      if (!pair.is_array() || pair.size() < 2 || !pair[0].is_string() || !pair[1].is_string())
        continue;
      const auto& stamp = pair[0].get_ref<const std::string&>();
      if (stamp.size() != 19 || stamp.find_first_not_of("0123456789") != std::string::npos ||
          stamp.front() > '8')
        continue;
      lines.push_back({std::stoll(stamp), sets.size(), pair[1].get_ref<const std::string&>()});
    }
    sets.push_back(text_of(stream.value("stream", json::object())));
  }
  // Loki gives the newest line first, and one stream after the other.
  if (lines.size() > 1 && lines.front().at_ns > lines.back().at_ns)
    std::reverse(lines.begin(), lines.end());
  std::ranges::stable_sort(lines, {}, &StreamLine::at_ns);
  const std::vector<std::string> names = names_of(sets);
  std::string out;
  out.reserve(document.size());
  for (const StreamLine& line : lines) {
    if (!names[line.stream].empty()) (out += names[line.stream]) += "  | ";
    (out += exact_utc(line.at_ns)) += ' ';
    const std::size_t begin = out.size();
    out += line.text;
    while (out.size() > begin && (out.back() == '\n' || out.back() == '\r')) out.pop_back();
    std::replace(out.begin() + static_cast<std::ptrdiff_t>(begin), out.end(), '\n', ' ');
    out += '\n';
  }
  return out;
}

}  // namespace flatline::trace
