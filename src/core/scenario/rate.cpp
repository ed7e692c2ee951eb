#include "scenario/rate.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "base/words.hpp"

namespace flatline::scenario {
namespace {

using Words = std::vector<std::string>;

constexpr std::array<std::string_view, 7> kBetween{"/", "per", "a", "an", "every", "each", "in"};
// "3 false alarms a week", "at most 2 times a month".
constexpr std::array<std::string_view, 12> kCounted{"false", "alarm", "alarms",  "time",
                                                    "times", "crash", "crashes", "at",
                                                    "most",  "less",  "than",    "x"};
constexpr std::array<std::string_view, 10> kLinks{"/",  "per",  "and",   "the", "a",
                                                  "an", "each", "every", "in",  "for"};

struct NumberWord {
  std::string_view name;
  double value;
};
constexpr std::array kNumberWords{NumberWord{"once", 1}, NumberWord{"one", 1},
                                  NumberWord{"twice", 2}, NumberWord{"two", 2},
                                  NumberWord{"three", 3}};

bool is_letter(char c) {
  return std::isalpha(static_cast<unsigned char>(c)) != 0;
}

// Splits "20/node-week" into "20", "/", "node", "week". Words become lower case unless they end in
// "M", which may mean a month or a minute.
Words words_of_rate(std::string_view text) {
  std::string apart;
  for (const char c : text) {
    const bool is_exponent = apart.size() > 1 && (apart.back() == 'e' || apart.back() == 'E') &&
                             is_digit(apart[apart.size() - 2]);
    const bool is_dash = c == '-' && !apart.empty() && is_letter(apart.back()) && !is_exponent;
    apart += c == '/' ? " / " : std::string(1, is_dash ? ' ' : c);
  }
  Words words;
  const std::string plain = plain_blanks(apart);
  for (std::size_t at = 0; at < plain.size();) {
    const std::size_t end = std::min(plain.find(' ', at), plain.size());
    std::string word = plain.substr(at, end - at);
    if (word != "M" && !word.ends_with("M"))
      std::transform(word.begin(), word.end(), word.begin(),
                     [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    words.push_back(std::move(word));
    at = end + 1;
  }
  return words;
}

std::string joined_words(const Words& words) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : " ") + word;
  return out;
}

Problem bad_rate(const std::string& found, const std::string& why, std::string expected,
                 std::string nearest = {}) {
  return {{}, 0, {}, "\"" + found + "\" " + why, std::move(expected), std::move(nearest)};
}

std::optional<double> count_of(Words words) {
  std::erase_if(words,
                [](const std::string& word) { return std::ranges::contains(kCounted, word); });
  const std::string text = joined_words(words);
  for (const NumberWord& known : kNumberWords) {
    if (known.name == text) return known.value;
  }
  // "1 % per hour" are 0.01 false alarms of a node in an hour.
  const bool is_share = text.ends_with('%') || text.ends_with("percent");
  const auto number = is_share ? parse_share(text) : parse_typed_number(text);
  return number.ok() && number.value() >= 0 ? std::optional(number.value()) : std::nullopt;
}

Result<double> days_of(const Words& words) {
  static const Words kPeriods{"hour", "day", "week", "month", "quarter", "year"};
  const std::string text = joined_words(words);
  constexpr double kQuarter = 90;  // three months of 30 days
  if (text.ends_with("quarter") || text.ends_with("quarters")) {
    const auto count = words.size() == 1 ? 1.0 : count_of({words.begin(), words.end() - 1});
    if (count > 0.0 && words.back().starts_with('q')) return *count * kQuarter;
  }
  if (const auto unit = unit_named(text)) return unit->seconds() / 86400;
  const auto time = parse_duration(text);
  if (time.ok() && time.value().ns > 0) return time.value().seconds() / 86400;
  if (text == "M") return bad_rate(text, "may mean a minute or a month", "min or month");
  if (!time.ok() && !text.empty() && !is_letter(text.front())) return time.problems();
  // As in "nod month": the first word is neither "node" nor "cluster".
  if (words.size() == 2 && unit_named(words.back()) && is_letter(words.front().front()))
    return Problem{{},
                   0,
                   {},
                   "false alarms are not counted per \"" + words.front() + "\"",
                   "node or cluster",
                   nearest_name(words.front(), Words{"node", "cluster"})};
  return bad_rate(text, "is no time to count false alarms in",
                  "hour, day, week, month, year or a duration such as 90d",
                  nearest_name(text, kPeriods));
}

}  // namespace

Result<Rate> parse_rate(std::string_view text) {
  const Words words = words_of_rate(text);
  const auto between = std::find_if(words.begin(), words.end(), [](const std::string& word) {
    return std::ranges::contains(kBetween, word);
  });
  const bool is_every = between == words.begin() && between != words.end() &&
                        (*between == "every" || *between == "each");
  if (between == words.end() || (between == words.begin() && !is_every))
    return bad_rate(plain_blanks(text), "is no rate", "one such as 1/month or 20/week");
  const Words counted(words.begin(), between);
  const auto count = is_every ? std::optional(1.0) : count_of(counted);
  if (!count)
    return bad_rate(joined_words(counted), "is no number of false alarms", "a number from 0 on");
  Rate rate{*count, 0, std::nullopt};
  Words period;
  for (auto word = between; word != words.end(); ++word) {
    const bool is_cluster = *word == "cluster";
    if (is_cluster || *word == "node") {
      if (rate.of_cluster)
        return bad_rate(plain_blanks(text), "says twice whose false alarms are counted",
                        "\"per node\" or \"per cluster\"");
      rate.of_cluster = is_cluster;
    } else if (!std::ranges::contains(kLinks, *word)) {
      period.push_back(*word);
    }
  }
  const auto days = days_of(period);
  if (!days) return days.problems();
  rate.days = days.value();
  return rate;
}

}  // namespace flatline::scenario
