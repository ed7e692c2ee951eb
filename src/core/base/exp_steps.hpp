#pragma once
// The steps of plain_exp(): e^x = 2^multiple e^rest. A loop that applies one step to many x can be
// vectorised, and gives the same bits.

#include <cmath>

namespace flatline::exp_steps {

// ln 2 in two parts: the first has trailing zeros, so a small multiple of it is exact.
inline constexpr double kLn2High = 6.93147180369123816490e-01;
inline constexpr double kLn2Low = 1.90821492927058770002e-10;

inline double multiple_of(double x) {
  return std::floor(x / (kLn2High + kLn2Low) + 0.5);
}
inline double rest_of(double x, double multiple) {
  return (x - multiple * kLn2High) - multiple * kLn2Low;
}

/// To sum the series of e^rest, start with 1 and call with_term() for k = kTerms down to 1.
inline constexpr int kTerms = 18;
inline double with_term(double sum, double rest, int k) {
  return 1 + sum * rest / k;
}

}  // namespace flatline::exp_steps
