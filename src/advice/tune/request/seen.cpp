#include <array>

#include "base/text.hpp"
#include "tune/tune.hpp"

namespace flatline::study {
namespace {

// "40s", "30s to 2m", "30s-2m" or "30s..2m".
Result<Lengths> lengths_of(const std::string& text) {
  constexpr std::array<std::string_view, 6> kBetween{
      " to ", "..", "-", "\xe2\x80\x93", "\xe2\x80\x94", "\xe2\x80\xa6"};
  std::size_t end = text.size(), next = text.size();
  for (const std::string_view between : kBetween) {
    const std::size_t at = text.find(between);
    if (at == std::string::npos) continue;
    end = at;
    next = at + between.size();
    break;
  }
  std::string first = text.substr(0, end);
  // "30-60s": the unit of both stands behind the second.
  if (next < text.size() && parse_number(plain_blanks(first))) {
    const std::size_t unit = text.find_first_not_of(" 0123456789.,", next);
    if (unit != std::string::npos) first += text.substr(unit);
  }
  const Result<Duration> from = parse_duration(first);
  if (!from) return from.problems();
  const Result<Duration> to = next < text.size() ? parse_duration(text.substr(next)) : from;
  if (!to) return to.problems();
  if (to.value() < from.value() || to.value().ns == 0)
    return Problem{{}, 0, {}, "\"" + text + "\" is no range of lengths", "the shorter one first",
                   {}};
  return Lengths{from.value(), to.value()};
}

// "30s, 2m and 5m" as three. A comma between digits belongs to a number: "1,5 s".
std::vector<std::string> listed_lengths(const std::string& text) {
  constexpr std::string_view kAnd = " and ";
  const auto is_digit = [&](std::size_t at) {
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
  };
  std::vector<std::string> parts(1);
  for (std::size_t at = 0; at < text.size();) {
    const bool is_and = std::string_view(text).substr(at).starts_with(kAnd);
    const bool is_comma =
        text[at] == ';' || (text[at] == ',' && !(at > 0 && is_digit(at - 1) && is_digit(at + 1)));
    if (is_and || is_comma) {
      parts.emplace_back();
    } else {
      parts.back() += text[at];
    }
    at += is_and ? kAnd.size() : 1;
  }
  return parts;
}

}  // namespace

Result<Seen> parse_seen(const std::string& text, const std::string& now) {
  const std::size_t colon = text.find(':');
  const std::string count = text.substr(0, colon);
  Result<scenario::Target> rate = scenario::parse_at_most(count);
  if (!rate) return rate.problems();
  const double events = rate.value().count;
  Seen out{std::move(rate).value(), events, count, now};
  if (colon == std::string::npos) return out;
  for (const std::string& part : listed_lengths(plain_blanks(text.substr(colon + 1)))) {
    const Result<Lengths> one = lengths_of(part);
    if (!one) return one.problems();
    out.lengths.push_back(one.value());
  }
  return out;
}

}  // namespace flatline::study
