// Values of settings as products, users and scenarios write them.

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "base/words.hpp"
#include "systems/beyond_simulation.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

constexpr double kMs = 1e6;
constexpr double kS = 1e9;

Problem refusal(std::string_view text, std::string expected) {
  Problem problem;
  problem.message = "\"" + std::string(text) + "\" is no value for it";
  problem.expected = std::move(expected);
  return problem;
}

std::string whole(double value) {
  return std::to_string(std::llround(value));
}

// In the product's own unit, or with any.
Result<double> parse_time(const Fact& fact, std::string_view text) {
  const bool is_in_seconds = fact.unit == Unit::s;
  const std::string expected = fact.has_fractions      ? "seconds, such as 30 or 0.5"
                               : is_in_seconds         ? "whole seconds, such as 30 or 30s"
                               : fact.unit == Unit::ms ? "whole milliseconds, such as 30000, or 30s"
                               : fact.bare_is_ms
                                   ? "a time in whole milliseconds, such as 2s or 2000"
                                   : "a time with its unit, in whole milliseconds, such as 50s";
  const double step = is_in_seconds ? kS : kMs;
  double ns = 0;
  if (const auto number = parse_number(text); number.ok()) {
    if (fact.unit == Unit::time && !fact.bare_is_ms) return refusal(text, expected);
    ns = fact.has_fractions ? std::round(number.value() * step) : number.value() * step;
  } else {
    const auto time = parse_duration(text);
    if (!time.ok()) {
      Problem problem = time.problems().front();
      problem.expected = expected;
      return problem;
    }
    ns = static_cast<double>(time.value().ns);
  }
  constexpr double kLongest = 366 * 86400e9;
  if (ns > kLongest) return beyond_simulation(text, "a time of at most a year");
  const double finest = fact.has_fractions ? kMs : step;
  if (ns >= 0 && std::fmod(ns, finest) == 0) return ns;
  if (!lower_case(text).ends_with("hz")) return refusal(text, expected);
  const double nearest = std::max(1.0, std::round(ns / finest)) * finest;
  return refusal(text, expected + ". Its period is " + format_number(ns / kMs, 4) +
                           " ms, and the nearest such time is " +
                           format_duration({std::llround(nearest)}));
}

}  // namespace

Result<double> parse_amount(const Fact& fact, std::string_view text) {
  if (is_time(fact.unit)) return parse_time(fact, text);
  if (fact.unit == Unit::count) {
    const std::string_view prefix = fact.sets.empty() ? std::string_view() : fact.sets[0].prefix;
    const auto count = parse_typed_count(text.substr(text.starts_with(prefix) ? prefix.size() : 0));
    if (!count.ok() || count.value() > INT32_MAX) return refusal(text, "a whole number");
    return static_cast<double>(count.value());
  }
  if (fact.unit == Unit::word) {
    auto found = std::ranges::find(fact.words, text);
    if (found == fact.words.end()) found = std::ranges::find(fact.words, lower_case(text));
    if (found == fact.words.end()) return refusal(text, joined(fact.words, " or "));
    return static_cast<double>(found - fact.words.begin());
  }
  const auto number = parse_share(text);
  if (!number.ok()) return refusal(text, "a number");
  return number.value();
}

std::string format_amount(const Fact& fact, double amount) {
  const Unit unit = fact.unit;
  if (unit == Unit::word) return fact.words[static_cast<std::size_t>(amount)];
  if (unit == Unit::number) return format_number(amount);
  if (unit == Unit::count) return whole(amount);
  if (unit == Unit::ms) return whole(amount / kMs);
  if (unit == Unit::s) return fact.has_fractions ? format_number(amount / kS) : whole(amount / kS);
  constexpr double kHour = 3600 * kS;
  if (amount > 0 && std::fmod(amount, kHour) == 0) return whole(amount / kHour) + "h";
  return std::fmod(amount, kS) == 0 ? whole(amount / kS) + "s" : whole(amount / kMs) + "ms";
}

std::string scenario_text(const Fact& fact, double amount) {
  if (!is_time(fact.unit)) return format_amount(fact, amount);
  // A third of something is no whole number of nanoseconds.
  constexpr double kUs = 1e3;
  return format_duration({std::llround(amount / kUs) * 1000});
}

double step_of(Unit unit) {
  constexpr double kHundredth = 0.01;
  return unit == Unit::s ? kS : is_time(unit) ? kMs : unit == Unit::number ? kHundredth : 1;
}

double rounded(Unit unit, double amount) {
  const double step = step_of(unit);
  return unit == Unit::number ? std::round(amount / step) / std::round(1 / step)
                              : std::round(amount / step) * step;
}

}  // namespace flatline::systems
