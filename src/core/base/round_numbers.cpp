#include "base/round_numbers.hpp"

#include <algorithm>
#include <array>

namespace flatline {

std::vector<double> round_numbers(double from, double to) {
  constexpr std::array kTenths{10, 12, 15, 20, 25, 30, 35, 40, 45, 50, 60, 70, 80, 90};
  constexpr double kRounding = 1e-9, kSmallest = 1e10, kLargest = 1e22;
  std::vector<double> out;
  // Powers of ten are exact up to kLargest, so each number is rounded only once.
  double power = 1;
  while (power <= kLargest) {
    for (const int tenths : kTenths) {
      const double number =
          power < kSmallest ? tenths / (kSmallest / power) : tenths * (power / kSmallest);
      if (number >= from * (1 - kRounding) && number <= to * (1 + kRounding)) out.push_back(number);
    }
    power *= 10;
  }
  return out;
}

std::vector<double> round_times(double from_s, double to_s) {
  constexpr double kMinute = 60;
  std::vector<double> out = round_numbers(from_s, std::min(to_s, 2 * kMinute - 1));
  for (const double minutes : round_numbers(std::max(2.0, from_s / kMinute), to_s / kMinute))
    out.push_back(minutes * kMinute);
  return out;
}

}  // namespace flatline
