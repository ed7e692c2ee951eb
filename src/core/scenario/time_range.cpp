#include "scenario/time_range.hpp"

#include <string>
#include <utility>

#include "base/text.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {
namespace {

constexpr std::string_view kDots = "..";

Problem wrong_range(std::string_view text, const std::string& why, std::string expected) {
  return {{}, 0, {}, "the range " + in_quotes(text) + " " + why, std::move(expected), {}};
}

}  // namespace

bool is_time_range(std::string_view text) {
  return text.find(kDots) != std::string_view::npos &&
         text.find_first_of("{[") == std::string_view::npos;
}

Result<TimeRange> parse_time_range(std::string_view text) {
  constexpr const char* kExpected = "two durations, each with its unit, such as 10s..60s";
  const std::size_t dots = text.find(kDots);
  const std::string_view first = text.substr(0, dots), second = text.substr(dots + kDots.size());
  if (first.empty() || second.empty())
    return wrong_range(text, first.empty() ? "has no beginning" : "has no end", kExpected);
  // "10s...60s" must not pass for a range up to ".60s".
  if (second.starts_with('.') || is_time_range(second))
    return wrong_range(text, "has too many dots", kExpected);
  const Result<Duration> shortest = parse_duration(first), longest = parse_duration(second);
  for (const Result<Duration>* end : {&shortest, &longest}) {
    if (!end->ok())
      return wrong_range(text, "has a wrong end: " + end->problems().front().message, kExpected);
  }
  if (shortest.value() > longest.value()) {
    return wrong_range(
        text, "is reversed",
        "the shorter time first: " + std::string(second) + ".." + std::string(first));
  }
  return TimeRange{shortest.value(), longest.value()};
}

std::string_view length_around(std::string_view pointer) {
  if (!pointer.starts_with("/faults/")) return {};
  if (pointer.ends_with("/median") || pointer.ends_with("/mean")) {
    for (int steps = 0; steps < 2; ++steps) pointer = pointer.substr(0, pointer.rfind('/'));
  }
  const bool is_length = pointer.ends_with("/length") || pointer.ends_with("/down") ||
                         pointer.ends_with("/slow_start");
  return is_length ? pointer : std::string_view();
}

}  // namespace flatline::scenario
