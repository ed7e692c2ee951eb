// Guesses the lines of a log that watches one thing, and does not name it.

#include "trace/alarms/nameless_guess.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "trace/alarms/line_states.hpp"
#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

struct StateLine {
  std::string_view text;
  Sign sign = Sign::down;
  std::string_view state, with_word_before;
  std::int64_t at_ns = 0;
  std::string wording;  // what does not count as time or number
};

std::optional<StateLine> state_line_of(std::string_view line) {
  const std::vector<Token> tokens = tokens_of(line, 0);
  const std::optional<State> state = state_in(tokens);
  const std::optional<StampAt> stamp = state ? stamp_of_event(line) : std::nullopt;
  if (!state || !stamp) return std::nullopt;
  const auto from = [&](std::size_t first) {
    return line.substr(tokens[first].begin, tokens[state->last].end - tokens[first].begin);
  };
  StateLine out{line,
                state->sign,
                from(state->first),
                from(std::max<std::size_t>(state->first, 1) - 1),
                stamp->stamp.ns,
                ""};
  for (const Token& token : tokens) {
    const bool is_time = token.end > stamp->begin && token.begin < stamp->end;
    const bool is_address = std::ranges::count(token.lower, '.') > 2;
    if (!is_time && (is_address || !is_digit(token.lower.front())))
      out.wording += token.lower + ' ';
  }
  return out;
}

// Whether each "up" ends an outage, and all of them say much the same.
bool take_turns(const std::vector<StateLine>& lines) {
  constexpr std::size_t kFewestOutages = 2, kOutagesForOneWording = 10;
  std::size_t outages = 0, ups = 0;
  std::set<std::string_view> wordings;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].sign != Sign::up) continue;
    ++ups;
    if (i == 0 || lines[i - 1].sign != Sign::down) continue;
    ++outages;
    wordings.insert(lines[i].wording);
  }
  return outages >= kFewestOutages && 2 * ups <= 3 * outages + 2 &&
         lines.size() - ups <= 2 * outages &&
         wordings.size() <= std::min<std::size_t>(3, 1 + outages / kOutagesForOneWording);
}

// Short visits, such as those of a client, are no returns from outages.
bool is_mostly_up(const std::vector<StateLine>& lines) {
  double down = 0, up = 0;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    const double time =
        static_cast<double>(lines[i].at_ns) - static_cast<double>(lines[i - 1].at_ns);
    (lines[i - 1].sign == Sign::down ? down : up) += std::max(0.0, time);
  }
  return down <= 3 * up;
}

// A pattern for each text that gives a state. Those of the sign `first` are tried first.
std::optional<LogWords> words_from(const std::vector<StateLine>& lines,
                                   std::string_view StateLine::* text, Sign first) {
  constexpr std::size_t kMostPatterns = 6;
  Telling telling;
  for (const StateLine& line : lines) {
    SignPattern pattern{line.sign, std::string(kSelfMark).append(line.*text), Author::guess};
    if (std::ranges::contains(telling, pattern.text, &SignPattern::text)) continue;
    if (telling.size() == kMostPatterns || problem_of_pattern(pattern)) return std::nullopt;
    telling.insert(line.sign == first ? telling.begin() : telling.end(), std::move(pattern));
  }
  LogWords out{"", {std::move(telling)}};
  SignFinder finder({out});
  const auto is_read_rightly = [&](const StateLine& line) {
    const std::vector<SignFinder::Found>& found = finder.find(line.text);
    return !found.empty() && found.front().seen.front().sign == line.sign;
  };
  if (!std::ranges::all_of(lines, is_read_rightly)) return std::nullopt;
  return out;
}

}  // namespace

std::optional<LogWords> nameless_words(std::span<const std::string_view> lines) {
  constexpr std::size_t kMostLines = 2000, kLeastShare = 3;
  lines = lines.first(std::min(lines.size(), kMostLines));
  std::vector<StateLine> states;
  std::size_t texts = 0;
  for (const std::string_view line : lines) {
    texts += trimmed(line).empty() ? 0U : 1U;
    if (auto state = state_line_of(line)) states.push_back(*std::move(state));
  }
  if (states.size() * kLeastShare < texts || !take_turns(states) || !is_mostly_up(states))
    return std::nullopt;
  // A line may have both words: "Up, was Down for 20 s", "from Up to Down".
  for (const auto text : {&StateLine::state, &StateLine::with_word_before}) {
    for (const Sign first : {Sign::down, Sign::up}) {
      if (auto words = words_from(states, text, first)) return words;
    }
  }
  return std::nullopt;
}

}  // namespace flatline::trace
