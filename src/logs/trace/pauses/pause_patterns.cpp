// Matches log lines against embedded/pause_lines.txt, and extracts the length of the logged pause.

#include "trace/pauses/pause_patterns.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "flatline/base/check.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/text/text_finder.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/local_decimal.hpp"

namespace flatline::trace {
namespace {

void set_pause_field(std::string_view key, std::string_view value, PausePattern& entry) {
  if (key == "logged") {
    entry.logged = value;
  } else if (key == "unless") {
    entry.unless = value;
  } else if (key == "unit") {
    const std::optional<Duration> unit = unit_word(value);
    FLATLINE_CHECK(unit.has_value(), "each unit in pause_lines.txt is one of time");
    entry.default_unit = *unit;
  } else {
    FLATLINE_CHECK(key == "kind", "pause_lines.txt has only the keys that its head lists");
    FLATLINE_CHECK(value == "repeated" || value == "approximate" || value == "stall",
                   "pause_lines.txt has only the kinds that its head lists");
    entry.reporting = value == "repeated" ? PauseReporting::repeated
                      : value == "stall"  ? PauseReporting::stall
                                          : PauseReporting::approximate;
  }
}

// The entries of embedded/pause_lines.txt, whose head describes the format.
std::vector<PausePattern> parse_pause_entries(std::string_view text) {
  std::vector<PausePattern> entries;
  std::string_view heading;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find('\n'), text.size());
    const std::string_view line = trimmed(text.substr(0, length));
    text.remove_prefix(std::min(length + 1, text.size()));
    if (line.empty() || line.starts_with('#')) continue;
    if (line.starts_with('[') && line.ends_with(']')) {
      heading = line.substr(1, line.size() - 2);
      continue;
    }
    const std::string_view key = line.substr(0, line.find(':'));
    const std::string_view value = trimmed(line.substr(std::min(key.size() + 1, line.size())));
    FLATLINE_CHECK(!heading.empty() && (key == "line" || !entries.empty()),
                   "pause_lines.txt begins with a heading and a line");
    if (key == "line") {
      entries.push_back({heading, value, {}});
    } else if (key == "starts" || key == "stops") {
      entries.push_back(
          {heading, value, {}, key == "starts" ? PauseReporting::start : PauseReporting::stop});
    } else {
      set_pause_field(key, value, entries.back());
    }
  }
  return entries;
}

constexpr std::array<std::string_view, 4> kPausePlaceholders{"{*}", "{length}", "{plus}",
                                                             "{minus}"};

// The fixed text of a pattern before its first placeholder.
std::string_view leading_text(std::string_view pattern) {
  std::size_t end = pattern.size();
  for (const std::string_view hole : kPausePlaceholders) end = std::min(end, pattern.find(hole));
  return pattern.substr(0, end);
}

// The length of the pause. `text` begins with the first words of the pattern.
std::optional<std::int64_t> length_by(const PausePattern& entry, std::string_view text) {
  std::int64_t length = 0;
  bool may_skip = false;
  for (std::string_view pattern = entry.pattern; !pattern.empty();) {
    const std::string_view plain = leading_text(pattern);
    if (may_skip) text.remove_prefix(std::min(text.find(plain), text.size()));
    if (!text.starts_with(plain)) return std::nullopt;
    text.remove_prefix(plain.size());
    pattern.remove_prefix(plain.size());
    const std::string_view hole = pattern.substr(0, pattern.find('}') + 1);
    pattern.remove_prefix(hole.size());
    may_skip = hole == "{*}";
    if (may_skip || hole.empty()) continue;
    text.remove_prefix(std::min(text.find_first_not_of(" \""), text.size()));
    const std::optional<std::int64_t> part = take_length(text, entry.default_unit);
    if (!part) return std::nullopt;
    length += hole == "{minus}" ? -*part : *part;
  }
  return length < 0 ? std::nullopt : std::optional(length);
}

// Finds the leading text of all entries in one pass over a line.
TextFinder finder_of_pauses(const std::vector<PausePattern>& entries) {
  std::vector<std::string_view> texts;
  texts.reserve(entries.size());
  for (const PausePattern& entry : entries) {
    texts.push_back(leading_text(entry.pattern));
    FLATLINE_CHECK(!texts.back().empty(), "each line in pause_lines.txt begins with fixed text");
    if (!entry.is_pause()) continue;
    FLATLINE_CHECK(!entry.logged.empty() && entry.pattern.find("{length}") != std::string::npos,
                   "each pause in pause_lines.txt has a {length}, and says what is logged");
  }
  return TextFinder(texts);
}

}  // namespace

std::optional<PauseMatch> match_pause_line(std::string_view line) {
  static const std::vector<PausePattern> entries =
      parse_pause_entries(built_in_bytes(embedded_files(), "pause_lines.txt"));
  static const TextFinder finder = finder_of_pauses(entries);
  std::vector<std::size_t> rows;
  finder.find(line, rows);
  std::sort(rows.begin(), rows.end());
  rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
  for (const std::size_t row : rows) {
    const PausePattern& entry = entries[row];
    if (!entry.unless.empty() && line.find(entry.unless) != std::string_view::npos) continue;
    const std::size_t at = line.find(leading_text(entry.pattern));
    if (const auto length = length_by(entry, line.substr(at)))
      return PauseMatch{&entry, at, *length};
  }
  return std::nullopt;
}

}  // namespace flatline::trace
