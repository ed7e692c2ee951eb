#include "report/text/verdict_words.hpp"

#include <cmath>

#include "base/months.hpp"
#include "base/units.hpp"

namespace flatline::report {

std::string rounded(double value) {
  constexpr int kDigits = 2;
  return plain_number(in_digits(value, kDigits));
}

std::string rounded_up(double value) {
  if (value <= 0) return "0";
  const double step = std::pow(10, std::floor(std::log10(value)) - 1);
  // What is whole but for the last digits stays as it is.
  return rounded(std::ceil(value / step * (1 - 1e-9)) * step);
}

std::string said(const detect::Value& value) {
  if (const auto* duration = std::get_if<Duration>(&value)) return exact_time(duration->seconds());
  return detect::format_value(value);
}

double low_end(double lo, double mean) {
  return lo < 0.01 * mean ? 0 : lo;
}

std::string watched_for(double nodes, double seconds) {
  const auto [unit, name] = seconds >= 2 * kDay ? std::pair(kDay, " day")
                            : seconds >= kHour  ? std::pair(kHour, " hour")
                                                : std::pair(60.0, " minute");
  const std::string count = rounded_up(seconds / unit);
  return readable_count(nodes) + (nodes == 1 ? " node for " : " nodes for ") + count + name +
         (count == "1" ? "" : "s");
}

std::string capital(std::string sentence) {
  if (!sentence.empty() && sentence.front() >= 'a' && sentence.front() <= 'z')
    sentence.front() = static_cast<char>(sentence.front() - 'a' + 'A');
  return sentence;
}

}  // namespace flatline::report
