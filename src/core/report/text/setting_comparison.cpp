#include "report/text/setting_comparison.hpp"

#include <cmath>

#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

// "half the messages", "a quarter of the messages".
std::string share_of_messages(double share) {
  constexpr double kNear = 0.04;
  if (share > 1) {
    const std::string times = plain_number(in_digits(share, 2));
    return (times == "2" ? "twice" : times + " times") + " the messages";
  }
  for (const auto& [parts, words] : {std::pair{2, "half"},
                                     {3, "a third of"},
                                     {4, "a quarter of"},
                                     {5, "a fifth of"},
                                     {8, "an eighth of"},
                                     {10, "a tenth of"}}) {
    if (std::fabs(share * parts - 1) < kNear) return std::string(words) + " the messages";
  }
  return readable_percent(share) + " of the messages";
}

// "has fewer false alarms (3 a year)", or "seems to have" if the confidence intervals overlap.
std::string compare_rates(const Grid& grid, const GridPoint& next, const GridPoint& best) {
  const bool is_less = is_quieter(next, best);
  const bool is_sure = is_less ? next.rate.hi < best.rate.lo : next.rate.lo > best.rate.hi;
  return std::string(is_sure ? "has " : "seems to have ") + (is_less ? "fewer " : "more ") +
         alarm_word(grid) + "s (" + rate_cell(grid, next) + ")";
}

}  // namespace

std::string gain_and_price(const Conclusion& conclusion, const GridPoint& next,
                           const GridPoint& best) {
  std::vector<std::string> gains, prices;
  const std::string time = time_cell(conclusion, next);
  if (is_faster(next, best)) gains.push_back("takes only " + time);
  if (is_faster(best, next))
    prices.push_back(std::isfinite(next.time.mean) ? "takes " + time : "may never detect a crash");
  if (std::isfinite(measured_rate(next)) && std::isfinite(measured_rate(best)) &&
      (is_quieter(next, best) || is_quieter(best, next)))
    (is_quieter(next, best) ? gains : prices).push_back(compare_rates(conclusion.grid, next, best));
  if (best.messages > 0 && (is_cheaper(next, best) || is_cheaper(best, next)))
    (is_cheaper(next, best) ? gains : prices)
        .push_back("needs " + share_of_messages(next.messages / best.messages));
  if (next.outlasts && !best.outlasts) gains.emplace_back("outlasts one-off faults");
  if (gains.empty())
    return prices.empty() ? "Its figures are about the same."
                          : "It gains nothing, and " + joined(prices, " and ") + ".";
  return "It " + joined(gains, " and ") +
         (prices.empty() ? "" : ", but " + joined(prices, " and ")) + ".";
}

std::string format_tie(const Conclusion& conclusion) {
  const Choice& choice = conclusion.choice;
  const Grid& grid = conclusion.grid;
  if (!choice.best || !choice.faster || choice.is_simpler) return "";
  const GridPoint &best = *choice.best, &faster = *choice.faster;
  const bool has_fewer = measured_rate(best) < measured_rate(faster);
  return std::string("within 3 % of the fastest") +
         (is_cheaper(best, faster) ? ", with fewer messages"
          : has_fewer              ? ", with fewer " + alarm_word(grid) + "s"
                                   : "");
}

}  // namespace flatline::report
