#pragma once
// Elementary functions built only from + - * / and exact scaling. They give the same bits on every
// IEEE machine, unlike libm, whose results change with FMA. They are about ten times as fast as
// those of plain_math.hpp, which stay because the detectors depend on their last bits.

#include <cmath>
#include <compare>
#include <limits>
#include <type_traits>

namespace flatline::portable {

double log(double x);
double exp(double x);
/// ln(1 + x) and e^x - 1, which keep the digits of a small x.
double log1p(double x);
double expm1(double x);
/// The relative error is that of a rounding times |y ln x|. REQUIRES: x >= 0.
double pow(double x, double y);
/// Exact for whole numbers.
double exp2(double x);

/// A double that uses the functions above. Third-party templates that are instantiated with it give
/// the same result on every machine.
class Real {
 public:
  constexpr Real() = default;
  template <typename Number, typename = std::enable_if_t<std::is_arithmetic_v<Number>>>
  constexpr Real(Number value) : value_(static_cast<double>(value)) {}  // NOLINT: as numbers do
  [[nodiscard]] constexpr double value() const { return value_; }
  template <typename Number, typename = std::enable_if_t<std::is_arithmetic_v<Number>>>
  constexpr explicit operator Number() const {
    return static_cast<Number>(value_);
  }

  constexpr Real operator-() const { return Real(-value_); }
  constexpr Real operator+() const { return *this; }
  constexpr Real& operator+=(Real x) { return value_ += x.value_, *this; }
  constexpr Real& operator-=(Real x) { return value_ -= x.value_, *this; }
  constexpr Real& operator*=(Real x) { return value_ *= x.value_, *this; }
  constexpr Real& operator/=(Real x) { return value_ /= x.value_, *this; }
  friend constexpr Real operator+(Real x, Real y) { return x += y; }
  friend constexpr Real operator-(Real x, Real y) { return x -= y; }
  friend constexpr Real operator*(Real x, Real y) { return x *= y; }
  friend constexpr Real operator/(Real x, Real y) { return x /= y; }
  friend constexpr bool operator==(Real x, Real y) { return x.value_ == y.value_; }
  friend constexpr auto operator<=>(Real x, Real y) { return x.value_ <=> y.value_; }

  friend Real log(Real x) { return portable::log(x.value_); }
  friend Real exp(Real x) { return portable::exp(x.value_); }
  friend Real log1p(Real x) { return portable::log1p(x.value_); }
  friend Real expm1(Real x) { return portable::expm1(x.value_); }
  friend Real pow(Real x, Real y) { return portable::pow(x.value_, y.value_); }
  // These are exact, or rounded correctly, everywhere.
  friend Real sqrt(Real x) { return std::sqrt(x.value_); }
  friend Real fabs(Real x) { return std::fabs(x.value_); }
  friend Real abs(Real x) { return std::fabs(x.value_); }
  friend Real floor(Real x) { return std::floor(x.value_); }
  friend Real ceil(Real x) { return std::ceil(x.value_); }
  friend Real fmod(Real x, Real y) { return std::fmod(x.value_, y.value_); }
  friend Real ldexp(Real x, int exponent) { return std::ldexp(x.value_, exponent); }
  friend Real frexp(Real x, int* exponent) { return std::frexp(x.value_, exponent); }
  // Boost calls sin() only for a gamma function of a negative argument, which no distribution here
  // needs.
  friend Real sin(Real) { return std::numeric_limits<double>::quiet_NaN(); }
  // For error messages.
  template <typename Stream>
  friend Stream& operator<<(Stream& out, Real x) {
    out << x.value_;
    return out;
  }

 private:
  double value_ = 0;
};

}  // namespace flatline::portable

template <>
class std::numeric_limits<flatline::portable::Real> : public std::numeric_limits<double> {
  using Real = flatline::portable::Real;

 public:
  static constexpr Real min() noexcept { return std::numeric_limits<double>::min(); }
  static constexpr Real max() noexcept { return std::numeric_limits<double>::max(); }
  static constexpr Real lowest() noexcept { return std::numeric_limits<double>::lowest(); }
  static constexpr Real epsilon() noexcept { return std::numeric_limits<double>::epsilon(); }
  static constexpr Real round_error() noexcept { return 0.5; }
  static constexpr Real infinity() noexcept { return std::numeric_limits<double>::infinity(); }
  static constexpr Real quiet_NaN() noexcept { return std::numeric_limits<double>::quiet_NaN(); }
  static constexpr Real signaling_NaN() noexcept {
    return std::numeric_limits<double>::signaling_NaN();
  }
  static constexpr Real denorm_min() noexcept { return std::numeric_limits<double>::denorm_min(); }
};
