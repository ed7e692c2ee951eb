#pragma once
// Numbers as people read them: "1.23 s [1.20, 1.26]", "0.012 [0.0094, 0.016]", "none seen, < 0.12".

#include <limits>
#include <string>
#include <string_view>

namespace flatline {

inline constexpr double kAbsent = std::numeric_limits<double>::quiet_NaN();

/// A measure with its 95 % interval; NaN where the results hold nothing.
struct Estimate {
  double mean = kAbsent;
  double lo = kAbsent;
  double hi = kAbsent;

  [[nodiscard]] bool has_mean() const { return mean == mean; }
  [[nodiscard]] bool has_lo() const { return lo == lo; }
  [[nodiscard]] bool has_hi() const { return hi == hi; }
  /// Whether only the ends of a rate are known. Its mean then stands at the upper end, because a
  /// rate without a mean is one that is too low to be seen.
  [[nodiscard]] bool is_range() const { return mean == hi && lo < mean; }
};

/// A unit of time and how many seconds it holds.
struct TimeUnit {
  std::string_view name;
  double seconds;
};

/// The unit in which `seconds` reads best: the largest that leaves at least 1 (at least 2 from
/// minutes up).
TimeUnit time_unit(double seconds);

/// The nearest number of so many significant digits.
double in_digits(double value, int digits);
/// The nearest number of two digits on that side of a positive value.
double rounded_up(double value);
double rounded_down(double value);

/// `value` with `decimals` digits after the point.
std::string fixed(double value, int decimals);

/// Plain number with three significant digits, trailing zeros kept only where they carry meaning:
/// "0.0301", "12.5", "1,234", "1.2e-7".
std::string plain_number(double value);

/// As plain_number with two digits, an exponent from a hundredth down: "0.12", "1.7e-3".
std::string short_number(double value);

/// "1.23 s", "250 ms", "2.5 min"; "-" for NaN.
std::string readable_time(double seconds);

/// A time with two digits in its unit: "5 s", "2.3 min".
std::string round_time(double seconds);

/// A value that was set, not measured, in the best unit: "3 s", "1.25 s", "100 ms". Ten digits, or
/// as many as asked.
std::string exact_time(double seconds, int digits = 10);

/// "1.23 s [1.20, 1.26]": one unit and as many digits as the interval supports. Without a mean: ">
/// 3 s",
/// "< 3 s", or "-".
std::string readable_time(const Estimate& estimate);

/// "0.012 [0.0094, 0.016]"; without a mean "< 0.12", "> 3" or "-".
std::string readable_number(const Estimate& estimate);

/// A rate of events of which `count` were seen: as readable_number, but "none seen, < 0.12" for
/// none.
std::string readable_rate(const Estimate& rate, double count);

/// A share of time near 1, with as many nines as it has: "0.999923".
std::string readable_share(double share);

/// A part of a whole: "87 %", "< 1 %".
std::string readable_percent(double share);

/// How often something happens, to few of many: "1 in 800"; "12 %" from a tenth on, "none", "all".
std::string readable_odds(double share);

/// "12,345".
std::string readable_count(double count);

}  // namespace flatline
