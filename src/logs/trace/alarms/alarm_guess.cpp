// Guesses the lines in which an unknown program declares a node dead or alive. Each word near a
// state word such as "down" is tried as the node's name, which gives candidate patterns. The pair
// of a down and an up pattern wins whose lines alternate most often for the same nodes.

#include "trace/alarms/alarm_guess.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "trace/alarms/line_states.hpp"
#include "trace/alarms/nameless_guess.hpp"
#include "trace/alarms/whole_names.hpp"
#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/heartbeats/phrase.hpp"
#include "trace/text/predicates.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/log_stamps.hpp"

namespace flatline::trace {
namespace {

const WordList kSurelyDown("log surely down"), kCalendar("log calendar");

// Turns the text from `begin` to `end` into a pattern. A token with a digit becomes {*}.
std::string pattern_between(std::string_view line, const std::vector<Token>& tokens,
                            std::size_t begin, std::size_t end) {
  std::string out;
  for (const Token& token : tokens) {
    if (token.begin < begin || token.end > end || !has_digit(token.lower)) continue;
    out += line.substr(begin, token.begin - begin);
    out += "{*}";
    begin = token.end;
  }
  return out + std::string(line.substr(begin, end - begin));
}

// A candidate pattern for lines that name a node and its state.
struct Sentence {
  // By the text in the place of {node}.
  std::map<std::string, std::vector<std::size_t>, std::less<>> lines;
  std::size_t count = 0, apart = 0;
};
using Sentences = std::map<std::string, Sentence>;

void add_sentences(std::string_view line, std::size_t number, const std::vector<Token>& tokens,
                   const State& state, Sentences& out) {
  constexpr std::size_t kFarthest = 9;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (i >= state.first && i <= state.last) continue;
    const bool before = i < state.first;
    const std::size_t apart = before ? state.first - i : i - state.last;
    if (apart > kFarthest) continue;
    std::string pattern =
        before
            ? "{node}" + pattern_between(line, tokens, tokens[i].end, tokens[state.last].end)
            : pattern_between(line, tokens, tokens[state.first].begin, tokens[i].begin) + "{node}";
    // "{node} {*}" would match any word, so the preceding word is added as an anchor.
    if (pattern.starts_with("{node} {*}")) {
      if (i == 0 || has_digit(tokens[i - 1].lower)) continue;
      pattern.insert(0, line.substr(tokens[i - 1].begin, tokens[i].begin - tokens[i - 1].begin));
    }
    const auto add = [&](const std::string& text, std::size_t end) {
      const auto whole = text.starts_with("{node} ") ? whole_name(line, 0, end) : std::nullopt;
      const std::string_view word = line.substr(tokens[i].begin, tokens[i].end - tokens[i].begin);
      Sentence& sentence = out[text];
      std::vector<std::size_t>& lines = sentence.lines[whole ? whole->text : std::string(word)];
      if (!lines.empty() && lines.back() == number) return;
      lines.push_back(number);
      ++sentence.count;
      sentence.apart = apart;
    };
    add(pattern, tokens[i].end);
    // An address in brackets belongs to the name before it.
    if (pattern.starts_with("{node}) ") || pattern.starts_with("{node}] "))
      add(pattern.erase(pattern.find('}') + 1, 1), tokens[i].end + 1);
  }
}

// The valid patterns that match the most lines.
std::vector<Sentences::const_iterator> frequent(const Sentences& all) {
  constexpr std::size_t kKept = 40;
  std::vector<Sentences::const_iterator> out;
  for (auto at = all.begin(); at != all.end(); ++at) {
    if (at->second.count >= 2 && !problem_of_pattern({Sign::down, at->first})) out.push_back(at);
  }
  std::ranges::stable_sort(out, [](auto a, auto b) { return a->second.count > b->second.count; });
  out.resize(std::min(out.size(), kKept));
  return out;
}

// How well a down pattern and an up pattern alternate. `kept`: downs that an up of the same node
// followed before the next down. `names`: nodes that both patterns name. `apart`: the distances in
// tokens between the name and the state, added up.
struct Alternation {
  std::size_t kept = 0, names = 0, apart = 0;
};

std::optional<Alternation> alternation_of(const Sentence& down, const Sentence& up) {
  Alternation out{0, 0, down.apart + up.apart};
  std::size_t broken = 0;
  bool has_name = false;
  for (const auto& [node, downs] : down.lines) {
    const auto ups = up.lines.find(node);
    if (ups == up.lines.end()) continue;
    ++out.names;
    has_name = has_name || node.find_first_of("0123456789-_.") != std::string::npos;
    for (std::size_t i = 0; i < downs.size(); ++i) {
      const auto back = std::upper_bound(ups->second.begin(), ups->second.end(), downs[i]);
      const bool is_last = i + 1 == downs.size();
      if (back != ups->second.end() && (is_last || *back < downs[i + 1])) {
        ++out.kept;
      } else if (!is_last) {
        ++broken;
      }
    }
  }
  // Most downs must be followed by an up. A single word that never changes is no node's name,
  // unless it looks like one.
  if (out.kept < 2 || out.kept * 2 < down.count || broken * 5 > out.kept ||
      (out.names == 1 && !has_name))
    return std::nullopt;
  return out;
}

// Whether the times of the lines fit outages. A node that is down does not report as usual, and no
// node is down nearly all the time. `times`: by line, and never falling.
bool is_borne_out(const Sentence& down, const Sentence& up, const std::vector<double>& times) {
  constexpr double kLongerGap = 1.5, kMostAway = 0.75;
  double away = 0, nodes = 0;
  std::size_t outages = 0, unnoticed = 0;
  for (const auto& [node, downs] : down.lines) {
    const auto found = up.lines.find(node);
    if (found == up.lines.end()) continue;
    ++nodes;
    const std::vector<std::size_t>& ups = found->second;
    std::vector<double> usual, around;  // gaps between two ups, without and with a down in between
    for (std::size_t i = 0; i < ups.size(); ++i) {
      const auto first = i == 0 ? downs.begin() : std::ranges::upper_bound(downs, ups[i - 1]);
      const bool ends_one = first != downs.end() && *first < ups[i];
      if (ends_one) away += times[ups[i]] - times[*first];
      if (i > 0) (ends_one ? around : usual).push_back(times[ups[i]] - times[ups[i - 1]]);
    }
    outages += around.size();
    if (usual.size() <= 2 * around.size()) continue;
    std::ranges::sort(usual);
    for (const double gap : around)
      unnoticed += gap < kLongerGap * usual[usual.size() / 2] ? 1U : 0U;
  }
  return 2 * unnoticed <= outages && away <= kMostAway * nodes * (times.back() - times.front());
}

// A log may tell only of alarms. Nothing then bears the guess out, so half of its lines have to say
// "NAME is down" in so many words.
std::optional<LogWords> words_without_returns(const Sentences& downs, std::size_t lines) {
  for (const auto down : frequent(downs)) {
    const std::string& text = down->first;
    if (down->second.count * 2 >= lines && text.starts_with("{node} is ") &&
        kSurelyDown.has(text.substr(text.rfind(' ') + 1)))
      return LogWords{"", {{{Sign::down, text, Author::guess}}}};
  }
  return std::nullopt;
}

// The lines in reverse order if the newest comes first; else empty.
std::vector<std::string_view> oldest_first(std::span<const std::string_view> lines) {
  std::size_t up = 0, down = 0;
  std::optional<std::int64_t> last;
  constexpr std::size_t kLooked = 50;
  for (const std::string_view line : lines.first(std::min(lines.size(), kLooked))) {
    const auto found = find_log_stamp(line);
    if (!found || !found->stamp.has_date) continue;
    if (last && *last != found->stamp.ns) ++(*last < found->stamp.ns ? up : down);
    last = found->stamp.ns;
  }
  if (down <= 3 * up) return {};
  return {lines.rbegin(), lines.rend()};
}

}  // namespace

bool says_down(std::string_view text) {
  const auto state = state_in(tokens_of(text, 0));
  return state && state->sign == Sign::down;
}

std::optional<LogWords> guessed_words(std::span<const std::string_view> lines) {
  constexpr std::size_t kMostLines = 5000;
  const std::vector<std::string_view> turned = oldest_first(lines);
  if (!turned.empty()) lines = turned;
  Sentences downs, ups;
  std::size_t state_lines = 0, up_lines = 0, heartbeats = 0;
  std::vector<double> times;
  std::optional<double> last;
  for (std::size_t i = 0; i < lines.size() && state_lines < kMostLines; ++i) {
    const std::string_view line = lines[i];
    auto stamp = find_log_stamp(line);
    if (!stamp && line.find(' ') != line.rfind(' ')) stamp = stamp_of_event(line);
    const std::optional<double> now = stamp ? static_cast<double>(stamp->stamp.ns) : last;
    times.push_back(last ? times.back() + std::max(0.0, *now - *last) : 0);
    last = now;
    std::vector<Token> tokens = tokens_of(line, stamp ? stamp->end : 0);
    // The time may follow the sentence. Rows of a table and JSON have readers of their own.
    // A stamp takes any word before its digits for a weekday.
    if (stamp && !state_in(tokens) && line.find(' ') < stamp->begin && !line.starts_with('{')) {
      tokens = tokens_of(line.substr(0, line.find_first_of("0123456789", stamp->begin)), 0);
      while (!tokens.empty() && kCalendar.has(tokens.back().lower)) tokens.pop_back();
    }
    const auto state = state_in(tokens);
    if (!state) {
      heartbeats += tells_of_heartbeat(line) ? 1U : 0U;
      continue;
    }
    ++state_lines;
    up_lines += state->sign == Sign::up ? 1U : 0U;
    add_sentences(line, i, tokens, *state, state->sign == Sign::down ? downs : ups);
  }
  if (heartbeats > state_lines) return std::nullopt;
  if (state_lines < 4) return nameless_words(lines);
  std::optional<Alternation> best;
  LogWords out;
  const auto all_ups = frequent(ups);
  for (const auto down : frequent(downs)) {
    for (const auto up : all_ups) {
      const auto turns = alternation_of(down->second, up->second);
      const auto worth = [](const Alternation& one) {
        return std::tuple(one.kept, one.names, -static_cast<std::int64_t>(one.apart));
      };
      if (!turns || (best && worth(*turns) <= worth(*best)) ||
          !is_borne_out(down->second, up->second, times))
        continue;
      best = turns;
      out.tellings = {
          {{Sign::down, down->first, Author::guess}, {Sign::up, up->first, Author::guess}}};
    }
  }
  if (best) return out;
  if (auto nameless = nameless_words(lines)) return nameless;
  return up_lines * 3 < state_lines ? words_without_returns(downs, times.size()) : std::nullopt;
}

}  // namespace flatline::trace
