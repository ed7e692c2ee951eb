#include "base/typed_number.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "base/text.hpp"
#include "base/words.hpp"

namespace flatline {
namespace {

constexpr std::size_t kMostDigits = 18;
constexpr std::size_t kGroup = 3;

std::size_t digits_of(std::string_view text) {
  std::size_t count = 0;
  while (count < text.size() && is_digit(text[count])) ++count;
  return count;
}

// The length of a leading mark that can only separate thousands: 10 000, 10'000, 10_000.
std::size_t group_mark_length(std::string_view text) {
  if (text.starts_with('\'') || text.starts_with('_')) return 1;
  constexpr std::string_view kApostrophe = "\xe2\x80\x99";
  return text.starts_with(kApostrophe) ? kApostrophe.size() : blank_length(text);
}

// A run of digits and the mark before it: '.', ',', or '_' for any mark that only separates
// thousands.
struct Run {
  char mark;
  std::string_view digits;
};

// Splits the number at the start of `text` into runs of digits, and sets `length` to its size.
std::vector<Run> runs_of(std::string_view text, std::size_t& length) {
  std::vector<Run> runs{{'\0', text.substr(0, digits_of(text))}};
  length = runs.back().digits.size();
  while (length < text.size()) {
    const std::string_view rest = text.substr(length);
    const bool is_point = rest.front() == '.' || rest.front() == ',';
    const std::size_t mark = is_point ? 1 : group_mark_length(rest);
    const std::size_t digits = mark == 0 ? 0 : digits_of(rest.substr(mark));
    if (digits == 0 || (!is_point && digits != kGroup)) break;
    runs.push_back({is_point ? rest.front() : '_', rest.substr(mark, digits)});
    length += mark + digits;
  }
  // "1.s": a point without digits behind it.
  if (runs.size() == 1 && length > 0 && text.substr(length).starts_with('.')) ++length;
  return runs;
}

// The run that is the fraction; runs.size() if there is none.
std::size_t fraction_of(const std::vector<Run>& runs) {
  const char last = runs.back().mark;
  const auto count =
      std::count_if(runs.begin(), runs.end(), [last](const Run& run) { return run.mark == last; });
  return last != '\0' && last != '_' && count == 1 ? runs.size() - 1 : runs.size();
}

// Whether the runs before the fraction are thousands, with one mark between them.
bool are_groups(const std::vector<Run>& runs, std::size_t end) {
  if (end < 2) return true;
  if (runs[0].digits.empty() || runs[0].digits.size() > kGroup) return false;
  return std::all_of(
      runs.begin() + 1, runs.begin() + static_cast<std::ptrdiff_t>(end),
      [&](const Run& run) { return run.mark == runs[1].mark && run.digits.size() == kGroup; });
}

// "1,500", but not "0,500" or "1500,250".
bool has_two_readings(const std::vector<Run>& runs) {
  if (runs.size() != 2 || runs[1].mark != ',' || runs[1].digits.size() != kGroup) return false;
  const std::string_view whole = runs[0].digits;
  return !whole.empty() && whole.size() <= kGroup && whole.front() != '0';
}

}  // namespace

std::size_t blank_length(std::string_view text) {
  // After space and tab: the no-break, narrow no-break, thin, figure, en, four-per-em and hair
  // spaces.
  constexpr std::array<std::string_view, 9> kBlanks{" ",
                                                    "\t",
                                                    "\xc2\xa0",
                                                    "\xe2\x80\xaf",
                                                    "\xe2\x80\x89",
                                                    "\xe2\x80\x87",
                                                    "\xe2\x80\x82",
                                                    "\xe2\x80\x85",
                                                    "\xe2\x80\x8a"};
  for (const std::string_view blank : kBlanks) {
    if (text.starts_with(blank)) return blank.size();
  }
  return 0;
}

TypedNumber typed_number(std::string_view text, Comma comma) {
  TypedNumber out;
  const std::vector<Run> runs = runs_of(text, out.length);
  std::size_t fraction = fraction_of(runs);
  if (has_two_readings(runs)) {
    if (comma == Comma::may_be_decimal) out.flaw = TypedNumber::Flaw::two_readings;
    fraction = runs.size();
  }
  const bool begins_with_comma = runs.front().digits.empty() && text.starts_with(',');
  if (out.length == 0 || begins_with_comma || !are_groups(runs, fraction))
    out.flaw = TypedNumber::Flaw::not_a_number;
  std::size_t digits = 0;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    digits += runs[i].digits.size();
    if (digits > kMostDigits) {
      if (out.flaw == TypedNumber::Flaw::none) out.flaw = TypedNumber::Flaw::too_long;
      return out;
    }
    for (const char c : runs[i].digits) {
      out.units = out.units * 10 + (c - '0');
      if (i >= fraction) out.scale *= 10;
    }
  }
  return out;
}

std::string plain_blanks(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t blank = blank_length(text);
    if (blank == 0) out += text.front();
    if (blank > 0 && !out.empty() && out.back() != ' ') out += ' ';
    text.remove_prefix(std::max<std::size_t>(1, blank));
  }
  if (out.ends_with(' ')) out.pop_back();
  return out;
}

Result<double> parse_typed_number(std::string_view text) {
  const std::string plain = plain_blanks(text);
  if (auto number = parse_number(plain)) return number;
  const TypedNumber typed = typed_number(plain, Comma::groups);
  if (typed.flaw == TypedNumber::Flaw::none && typed.length == plain.size())
    return static_cast<double>(typed.units) / static_cast<double>(typed.scale);
  return parse_number(text);
}

Result<std::int64_t> parse_typed_count(std::string_view text) {
  const std::string plain = plain_blanks(text);
  const TypedNumber typed = typed_number(plain, Comma::groups);
  if (typed.flaw == TypedNumber::Flaw::none && typed.length == plain.size() && typed.scale == 1)
    return static_cast<std::int64_t>(typed.units);
  return parse_count(text);
}

Result<double> parse_share(std::string_view text) {
  struct Part {
    std::string_view name;
    double size;
  };
  std::string plain = plain_blanks(text);
  for (const Part part : {Part{"%", 100}, Part{"percent", 100}, Part{"ppm", 1e6}}) {
    if (!plain.ends_with(part.name)) continue;
    plain = plain_blanks(std::string_view(plain).substr(0, plain.size() - part.name.size()));
    const TypedNumber typed = typed_number(plain);
    // One division, so that 0.1 % is the same double as 0.001.
    if (typed.flaw == TypedNumber::Flaw::none && typed.length == plain.size())
      return static_cast<double>(typed.units) / (static_cast<double>(typed.scale) * part.size);
    plain.clear();
  }
  auto number = parse_number(plain);
  if (number) return number;
  Problem problem = parse_number(text).problems().front();
  problem.expected = "a number such as 0.05, or 5%";
  return problem;
}

}  // namespace flatline
