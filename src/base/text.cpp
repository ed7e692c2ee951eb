#include "flatline/base/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "flatline/base/words.hpp"

namespace flatline {

Result<double> parse_number(std::string_view text) {
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(value)) {
    Problem problem;
    problem.message = "\"" + std::string(text) + "\" is not a finite number";
    problem.expected = "a number such as 0.05";
    return problem;
  }
  return value;
}

Result<std::int64_t> parse_count(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || value < 0) {
    Problem problem;
    problem.message = "\"" + std::string(text) + "\" is not a whole number";
    problem.expected = "a whole number from 0 on";
    return problem;
  }
  return value;
}

std::string nearest_name(std::string_view name, std::span<const std::string> known) {
  // Who writes a part of a long name means that: "phi" is phi_convict_threshold.
  constexpr std::size_t kTelling = 3;
  std::string whole;
  for (const std::string& candidate : known) {
    const bool is_part = name.size() >= kTelling && candidate.size() > name.size() &&
                         candidate.find(name) != std::string::npos;
    if (is_part && (whole.empty() || candidate.size() < whole.size())) whole = candidate;
  }
  std::string best;
  std::size_t best_distance = std::max<std::size_t>(2, name.size() / 3) + 1;
  for (const std::string& candidate : known) {
    if (const std::size_t distance = edit_distance(name, candidate); distance < best_distance) {
      best_distance = distance;
      best = candidate;
    }
  }
  // One letter off is a slip; more than that is less likely than a part.
  return whole.empty() || best_distance <= 1 ? best : whole;
}

std::string format_number(double value, int digits) {
  constexpr int kPlainDigits = 10;  // a number with more before the point has an exponent
  if (std::isnan(value)) return "nan";
  if (std::isinf(value)) return value > 0 ? "inf" : "-inf";
  if (value == 0) return "0";
  std::array<char, 64> buffer{};
  const auto written = [&](double number, int precision) {
    const auto [end, error] = std::to_chars(buffer.data(), buffer.data() + buffer.size(), number,
                                            std::chars_format::general, precision);
    FLATLINE_CHECK(error == std::errc(), "a number fits in 64 characters");
    return std::string(buffer.data(), end);
  };
  const std::string text = written(value, digits);
  // Few digits of a large number: 2400 rather than 2.4e+03.
  if (digits >= kPlainDigits || text.find("e+") == std::string::npos) return text;
  return written(parse_number(text).value(), kPlainDigits);
}

}  // namespace flatline
