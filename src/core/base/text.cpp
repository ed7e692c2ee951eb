#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>

#include "base/digits.hpp"
#include "base/read_double.hpp"
#include "base/words.hpp"

namespace flatline {
namespace {

constexpr int kPlainDigits = 10;  // a number with more before the point has an exponent

// A positive number in so many digits: `all` of them, of which the first counts 10^exponent.
struct Rounded {
  std::int64_t all = 0;
  int exponent = 0;
};

// One product with an exact power of ten is off by less than 2^-13 in twelve digits. That decides
// how to round, unless it ends near a half. Then, and without such a power, this gives nothing.
std::optional<Rounded> rounded(double value, int digits) {
  static constexpr std::array kTens{1e0,  1e1,  1e2,  1e3,  1e4,  1e5,  1e6,  1e7,
                                    1e8,  1e9,  1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
                                    1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22};
  constexpr int kMostDigits = 12, kMostShift = 21;
  constexpr double kNear = 1e-3;
  if (digits < 1 || digits > kMostDigits) return std::nullopt;
  const auto ten_to = [](int power) { return kTens[static_cast<std::size_t>(power)]; };
  const auto moved = [&](int by) { return by >= 0 ? value * ten_to(by) : value / ten_to(-by); };
  // 78913 / 2^18 is log10(2). The exponent is right, or one too small.
  const int binary = static_cast<int>(std::bit_cast<std::uint64_t>(value) >> 52) - 1023;
  int exponent = (binary * 78913) >> 18;
  if (std::abs(digits - 1 - exponent) > kMostShift) return std::nullopt;
  double scaled = moved(digits - 1 - exponent);
  if (scaled >= ten_to(digits)) scaled = moved(digits - 1 - ++exponent);
  auto all = static_cast<std::int64_t>(scaled);
  const double rest = scaled - static_cast<double>(all);
  if (std::fabs(rest - 0.5) < kNear) return std::nullopt;
  all += rest > 0.5 ? 1 : 0;
  if (static_cast<double>(all) == ten_to(digits)) return Rounded{all / 10, exponent + 1};
  return Rounded{all, exponent};
}

// As "%g" writes it. Gives the end of the text.
char* write_rounded(char* out, const Rounded& number, int digits) {
  constexpr int kLeastPlain = -4;
  const bool is_plain =
      number.exponent >= kLeastPlain && number.exponent < std::max(digits, kPlainDigits);
  const int before = is_plain ? number.exponent + 1 : 1;  // digits before the point
  if (before >= digits) {
    out = std::fill_n(write_whole(out, number.all), before - digits, '0');
  } else {
    if (before <= 0) {
      std::copy_n("0.000", 5, out);
      out = write_whole(out + 2 - before, number.all);
    } else {
      write_whole(out + 1, number.all);
      for (int i = 0; i < before; ++i) out[i] = out[i + 1];
      out[before] = '.';
      out += digits + 1;
    }
    while (out[-1] == '0') --out;
    if (out[-1] == '.') --out;
  }
  if (is_plain) return out;
  const int size = std::abs(number.exponent);
  const std::array exponent{'e', number.exponent < 0 ? '-' : '+',
                            static_cast<char>('0' + size / 10), static_cast<char>('0' + size % 10)};
  return std::copy(exponent.begin(), exponent.end(), out);
}

}  // namespace

Result<double> parse_number(std::string_view text) {
  double value = 0;
  const auto [end, error] = platform::read_double(text.data(), text.data() + text.size(), value);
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
  if (std::isnan(value)) return "nan";
  if (std::isinf(value)) return value > 0 ? "inf" : "-inf";
  if (value == 0) return "0";
  std::array<char, 64> buffer{};
  if (const std::optional<Rounded> number = rounded(std::fabs(value), digits)) {
    buffer[0] = '-';
    return {buffer.data(), write_rounded(buffer.data() + (value < 0 ? 1 : 0), *number, digits)};
  }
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
