// Tells the fix for what people write in JSON out of habit.

#include "scenario/not_json.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "base/words.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {
namespace {

constexpr std::size_t kLongest = 60;
constexpr std::string_view kBlanks = " \t\r";

// The end of a value without quotes that begins at `front`.
std::size_t end_of_bare(std::string_view text, std::size_t front) {
  const std::size_t end = std::min(text.size(), text.find_first_of(":]},#\n", front));
  return std::min(end, text.substr(0, end).find("//", front));
}

// A number as it is, and all else as a text.
std::string as_json(const std::string& bare) {
  const auto number = parse_number(bare);
  return number ? format_number(number.value()) : in_quotes(bare);
}

// "0,02" or "1,5s" as the value of a key, where `at` is the first digit behind a comma.
std::optional<Slip> comma_in_number(std::string_view text, std::size_t at) {
  if (at < 2 || !is_digit(text[at]) || text[at - 1] != ',' || !is_digit(text[at - 2]))
    return std::nullopt;
  const std::size_t front = text.find_last_not_of("0123456789", at - 2) + 1;
  const std::size_t colon = text.substr(0, front).find_last_not_of(kBlanks);
  std::size_t end = end_of_bare(text, at);
  while (end + 1 < text.size() && text[end] == ',' && is_digit(text[end + 1]))
    end = end_of_bare(text, end + 1);
  if (colon == std::string_view::npos || text[colon] != ':' || end - front > kLongest)
    return std::nullopt;
  const std::string written = plain_blanks(text.substr(front, end - front));
  std::string with_point = written, without = written;
  with_point[at - 1 - front] = '.';
  std::erase(without, ',');
  const bool has_groups = std::ranges::count(written, ',') > 1;
  const bool may_have_groups =
      text[front] != '0' && std::min(end, text.find_first_not_of("0123456789", at)) == at + 3;
  return Slip{written + " has a comma",
              has_groups
                  ? as_json(without)
                  : (may_have_groups ? as_json(without) + " or " : "") + as_json(with_point)};
}

std::optional<Slip> without_quotes(std::string_view text, std::size_t at) {
  const std::size_t front = text.find_last_of(":[{,\n", at) + 1;
  if (front > at) return std::nullopt;
  const std::size_t end = end_of_bare(text, front);
  const std::string bare = plain_blanks(text.substr(front, end - front)), small = lower_case(bare);
  if (bare.size() > kLongest ||
      small.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789 .%/-_") != std::string::npos)
    return std::nullopt;
  if (parse_number(bare)) {
    if (!bare.starts_with('.') && !bare.ends_with('.')) return std::nullopt;
    return Slip{"JSON does not write a number as " + bare, as_json(bare)};
  }
  if (small.find_first_not_of("0123456789 ./-_") == std::string::npos) return std::nullopt;
  if (text.substr(end).starts_with(':'))
    return Slip{"the key " + bare + " stands without quotes", in_quotes(bare)};
  if (small == "true" || small == "yes") return Slip{bare + " is not JSON", "true"};
  if (small == "false" || small == "no") return Slip{bare + " is not JSON", "false"};
  return Slip{bare + " stands without quotes", in_quotes(bare)};
}

}  // namespace

std::optional<Slip> slip_at(std::string_view text, std::size_t at) {
  if (at >= text.size()) return std::nullopt;
  if (text[at] == '#') return Slip{"a comment begins with #", "// in its place"};
  if (text[at] == '\'') {
    const std::size_t end = text.find_first_of("'\n", at + 1);
    const bool is_closed = end < text.size() && text[end] == '\'' && end - at < kLongest;
    return Slip{
        "a text stands in single quotes",
        "double quotes" + (is_closed ? ": " + in_quotes(text.substr(at + 1, end - at - 1)) : "")};
  }
  if (const std::optional<Slip> slip = comma_in_number(text, at)) return slip;
  return without_quotes(text, at);
}

}  // namespace flatline::scenario
