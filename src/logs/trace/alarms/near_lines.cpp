// Finds the lines that nearly fit a pattern for alarms, for a doubt or for an error.

#include "trace/alarms/near_lines.hpp"

#include <algorithm>

#include "base/words.hpp"
#include "trace/alarms/alarm_guess.hpp"
#include "trace/forms.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

bool is_of_word(char c) {
  return is_letter_byte(c) || is_digit(c);
}

// The words outside of the placeholders.
std::vector<std::string> words_of_pattern(std::string_view pattern) {
  std::vector<std::string> out(1);
  bool is_inside = false;
  for (const char c : pattern) {
    is_inside = c == '{' || (is_inside && c != '}');
    if (!is_inside && is_of_word(c)) {
      out.back() += small_letter(c);
    } else if (!out.back().empty()) {
      out.emplace_back();
    }
  }
  std::erase(out, "");
  return out;
}

bool has_whole_word(std::string_view line, std::string_view lower) {
  for (std::size_t at = 0; at + lower.size() <= line.size(); ++at) {
    if (small_letter(line[at]) == lower.front() &&
        std::ranges::equal(line.substr(at, lower.size()), lower, {}, small_letter) &&
        stands_alone(line, at, at + lower.size()))
      return true;
  }
  return false;
}

struct NearestLine {
  std::string path, quoted;
  std::int64_t number = 0;
  std::size_t worth = 0;
};

void look_for_nearest(const std::string& path, const NearLines& near, NearestLine& out) {
  constexpr std::int64_t kMostLines = 200'000;
  Result<Opened> opened = open_trace(path);
  while (opened && opened.value().lines.line() < kMostLines) {
    const Result<std::optional<std::string_view>> next = opened.value().lines.next();
    const std::optional<std::string_view> line = next ? next.value() : std::nullopt;
    if (!line) return;
    if (trimmed(*line).empty()) continue;
    // A line that tells of a failure counts for more than one with a word such as "is".
    const std::size_t worth = 2 * near.words_in(*line) + (says_down(*line) ? 3 : 0);
    if (out.number == 0 || worth > out.worth)
      out = {path, quoted_line(*line, KeptPart::end), opened.value().lines.line(), worth};
  }
}

}  // namespace

bool stands_alone(std::string_view line, std::size_t begin, std::size_t end) {
  const auto is_joined = [&](std::size_t at) {
    return at > 0 && at < line.size() && is_of_word(line[at - 1]) && is_of_word(line[at]);
  };
  return !is_joined(begin) && !is_joined(end);
}

NearLines::NearLines(const std::vector<LogWords>& products) {
  for (const LogWords& product : products) {
    if (product.tellings.empty()) continue;
    for (const SignPattern& pattern : product.tellings.front()) {
      if (pattern.sign != Sign::down || pattern.author == Author::product) continue;
      Words words{words_of_pattern(pattern.text), pattern.author == Author::guess};
      // Nobody has chosen the other words of a guess.
      if (const auto state = std::ranges::find_if(words.all, says_down);
          words.are_guessed && state != words.all.end())
        words.all = std::vector{*state};
      if (!words.all.empty()) patterns_.push_back(std::move(words));
    }
  }
}

bool NearLines::is_near(std::string_view line) const {
  return std::ranges::any_of(patterns_, [&](const Words& words) {
    return std::ranges::all_of(
               words.all, [&](const std::string& word) { return has_whole_word(line, word); }) &&
           (!words.are_guessed || says_down(line));
  });
}

std::size_t NearLines::words_in(std::string_view line) const {
  std::ptrdiff_t most = 0;
  for (const Words& words : patterns_)
    most = std::max(most, std::ranges::count_if(words.all, [&](const std::string& word) {
                      return has_whole_word(line, word);
                    }));
  return static_cast<std::size_t>(most);
}

Problem no_line_fits(const std::vector<std::string>& paths, const AlarmWords& words) {
  const NearLines near(words.products);
  NearestLine nearest{paths.front(), ""};
  for (const std::string& path : paths) look_for_nearest(path, near, nearest);
  std::string_view pattern = words.products.front().tellings.front().front().text;
  if (pattern.starts_with(kSelfMark)) pattern.remove_prefix(kSelfMark.size());
  std::string message = "no line fits --down \"" + std::string(pattern) + "\"";
  if (nearest.number > 0)
    message += (nearest.worth > 0 ? "; the nearest is " : "; the first is ") + nearest.quoted;
  Problem out = file_problem(nearest.path, message,
                             "the exact text of a line on an alarm, with {node} for the name and "
                             "{*} for anything else that varies");
  out.line = static_cast<int>(nearest.number);
  return out;
}

}  // namespace flatline::trace
