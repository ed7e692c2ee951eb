#include "fit/correlation.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/text.hpp"
#include "fit/law_functions.hpp"
#include "fit/trace_fit.hpp"
#include "random/order.hpp"

namespace flatline::fit {
namespace {

constexpr std::size_t kLags = 20;
constexpr std::size_t kTestedLags = 10;
constexpr std::size_t kLeastForCorrelation = 100;
constexpr double kSlight = 0.02;  // root mean square of the tested lags
constexpr std::size_t kBatches = 20;

// Ranks from -1 to 1, ties sharing the middle one.
std::vector<double> ranks_of(const std::vector<std::int64_t>& values) {
  const std::vector<std::uint32_t> order = random::order_of(values);
  std::vector<double> ranks(values.size());
  const double n = static_cast<double>(values.size());
  for (std::size_t i = 0; i < order.size();) {
    std::size_t j = i;
    while (j < order.size() && values[order[j]] == values[order[i]]) ++j;
    const double middle = (static_cast<double>(i + j) - 1) / 2;
    for (; i < j; ++i) ranks[order[i]] = n > 1 ? 2 * middle / (n - 1) - 1 : 0;
  }
  return ranks;
}

std::vector<double> lags_of(const std::vector<double>& ranks) {
  double variance = 0;
  for (const double r : ranks) variance += r * r;
  std::vector<double> out;
  if (variance <= 0) return out;
  std::array<double, kLags> sums{};
  for (std::size_t i = 1; i < ranks.size(); ++i) {
    for (std::size_t k = 0; k < std::min(i, kLags); ++k) sums[k] += ranks[i] * ranks[i - 1 - k];
  }
  for (std::size_t k = 0; k < std::min(ranks.size() - 1, kLags); ++k)
    out.push_back(sums[k] / variance);
  return out;
}

// Variance of a mean of independent values over that of the means of batches, which overlap by all
// but one value (Meketon and Schmeiser 1984).
double information_of(const std::vector<double>& ranks) {
  const std::size_t length = ranks.size() / kBatches;
  double variance = 0, sum = 0, squares = 0;
  for (std::size_t i = 0; i < ranks.size(); ++i) {
    variance += ranks[i] * ranks[i];
    sum += ranks[i] - (i >= length ? ranks[i - length] : 0);
    if (i + 1 >= length) squares += sum * sum;
  }
  const auto n = static_cast<double>(ranks.size()), b = static_cast<double>(length);
  // The sums are taken from the mean of all, which costs them 1 - b / n of their variance.
  const double of_sums = squares / (n - b + 1) / (1 - b / n);
  // 28 degrees of freedom: an interval needs Student's 2.05 in place of 1.96.
  return std::min(1.0, b * (variance / n) / of_sums / (1.045 * 1.045));
}

}  // namespace

bool RankCorrelation::matters() const {
  if (!p_value || *p_value >= kLeastPValue) return false;
  double squares = 0;
  for (std::size_t k = 0; k < kTestedLags; ++k) squares += lags[k] * lags[k];
  return squares >= kSlight * kSlight * static_cast<double>(kTestedLags);
}

std::string RankCorrelation::text() const {
  return "rank correlation " + format_number(lags.front(), 2) + " with the next, " +
         format_number(lags[kTestedLags - 1], 2) + " with the tenth";
}

RankCorrelation rank_correlation(const std::vector<std::int64_t>& values) {
  RankCorrelation out;
  const std::vector<double> ranks = ranks_of(values);
  out.lags = lags_of(ranks);
  const auto n = static_cast<double>(values.size());
  out.bound = 1.959964 / std::sqrt(n);
  if (values.size() < kLeastForCorrelation || out.lags.size() < kTestedLags) return out;
  double sum = 0;
  for (std::size_t k = 0; k < kTestedLags; ++k)
    sum += out.lags[k] * out.lags[k] / (n - static_cast<double>(k) - 1);
  out.p_value = chi_squared_tail(n * (n + 2) * sum, static_cast<double>(kTestedLags));
  if (*out.p_value < kLeastPValue) out.information = information_of(ranks);
  return out;
}

double dispersion_p_value(std::span<const std::int64_t> at_ns, std::int64_t begin,
                          std::int64_t end) {
  constexpr std::size_t kParts = 20;
  constexpr std::size_t kLeastInParts = 40;
  if (at_ns.size() < kLeastInParts) return 1;
  std::vector<double> counts(kParts, 0);
  for (const std::int64_t at : at_ns) {
    const double place = static_cast<double>(at - begin) / static_cast<double>(end - begin);
    ++counts[std::min(kParts - 1, static_cast<std::size_t>(std::max(place, 0.0) * kParts))];
  }
  const double mean = static_cast<double>(at_ns.size()) / kParts;
  double x2 = 0;
  for (const double count : counts) x2 += (count - mean) * (count - mean) / mean;
  const double above = chi_squared_tail(x2, static_cast<double>(kParts - 1));
  return std::min(1.0, 2 * std::min(above, 1 - above));
}

double chi_squared_tail(double x, double freedom) {
  return tails_of({random::Family::gamma, 2, freedom / 2, 0}, x).upper;
}

}  // namespace flatline::fit
