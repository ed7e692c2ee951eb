#include "recordings/fit_charts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include "base/text.hpp"
#include "base/units.hpp"
#include "recordings/fit_scenario.hpp"

namespace flatline::study {
namespace {

using report::ChartSeries;
using report::LineChart;
using report::LineStyle;

constexpr double kModelPoints = 400;
// Steps that change a share, or what is left of it, by less than one in so many are left out.
constexpr std::size_t kFinestShare = 1000;

/// Share of the values above each, as steps; the last, which none exceeds, is left to be seen as
/// 1/n.
ChartSeries tail_of(const std::vector<std::int64_t>& sorted) {
  ChartSeries out{"measured", LineStyle::steps, {}, {}};
  const auto n = static_cast<double>(sorted.size());
  for (std::size_t i = 0; i < sorted.size();
       i += 1 + std::min(i, sorted.size() - i) / kFinestShare) {
    out.x.push_back(seconds_of(sorted[i]));
    out.y.push_back((n - static_cast<double>(i)) / n);
  }
  return out;
}

/// Pr(longer) of a law, from near the least of what was measured to as far as its tail may be asked
/// for.
ChartSeries tail_of(const random::Distribution& law, std::int64_t least, double farthest) {
  ChartSeries out{std::string(random::name_of(law.family)), LineStyle::line, {}, {}};
  for (double i = 0; i <= kModelPoints; ++i) {
    const double tail = std::pow(farthest, i / kModelPoints);
    const double p = std::min(1 - tail, 1 - 1e-16);
    const double ns = fit::quantile(law, std::max(p, 1e-6));
    if (ns < 0.5 * static_cast<double>(least)) continue;
    out.x.push_back(ns * 1e-9);
    out.y.push_back(fit::survival(law, ns));
  }
  return out;
}

}  // namespace

double seconds_of(std::int64_t ns) {
  return static_cast<double>(ns) * 1e-9;
}

LineChart chart_of(const std::string& file, const std::string& heading,
                   const std::string& caption) {
  LineChart chart;
  chart.file = file;
  chart.heading = heading;
  chart.caption = caption;
  return chart;
}

LineChart tail_chart(const std::string& file, const std::string& heading,
                     const std::string& caption, const std::string& x, const std::string& y,
                     const std::vector<std::int64_t>& sorted, const fit::DrawnLaw& law) {
  LineChart chart = chart_of(file, heading, caption);
  chart.x = {x, true, true};
  chart.y = {y, true, false};
  chart.series.push_back(tail_of(sorted));
  for (std::size_t i = 0; i < std::min<std::size_t>(law.families.size(), 2); ++i)
    chart.series.push_back(tail_of(law.families[i].law, sorted.front(), law.farthest_tail));
  chart.beyond = seconds_of(sorted.back());
  chart.beyond_text = "nothing measured";
  return chart;
}

std::string how_to_read_tails(const std::string& largest) {
  return " Where the steps leave the line, the distribution is wrong by that much. A distribution "
         "is drawn no farther than two decades beyond the " +
         largest + ".";
}

LineChart shares_of(const LineChart& tails, const std::string& file, const std::string& heading,
                    const std::string& caption, const std::string& y) {
  LineChart chart = chart_of(file, heading, caption);
  chart.x = tails.x;
  chart.y = {y, false, false};
  for (const ChartSeries& tail : tails.series) {
    ChartSeries share = tail;
    for (double& value : share.y) value = 1 - value;
    chart.series.push_back(std::move(share));
  }
  return chart;
}

LineChart correlation_chart(const std::string& file, const std::string& heading,
                            const std::string& things, const std::string& what,
                            const std::vector<double>& lags, double bound) {
  LineChart chart = chart_of(file, heading,
                             "Rank correlation of the " + what + " of " + things +
                                 " at this distance. Independent " + what +
                                 " stay between the lines 19 times in 20.");
  chart.x = {things + " apart", false, false};
  chart.y = {"rank correlation", false, false};
  ChartSeries values{"measured", LineStyle::points, {}, {}};
  ChartSeries upper{"if independent", LineStyle::line, {}, {}}, lower{"", LineStyle::line, {}, {}};
  for (std::size_t k = 0; k < lags.size(); ++k) {
    const auto lag = static_cast<double>(k + 1);
    values.x.push_back(lag);
    values.y.push_back(lags[k]);
    upper.x.push_back(lag);
    upper.y.push_back(bound);
    lower.x.push_back(lag);
    lower.y.push_back(-bound);
  }
  chart.series = {values, upper, lower};
  return chart;
}

namespace {

// What the parameters of a fit say; those of a law go by the names that the law gives them.
std::string in_words(const std::string& parameter) {
  constexpr std::array<std::array<std::string_view, 2>, 6> kWords{
      {{"mean_time_between", "time between them, mean"},
       {"loss", "lost"},
       {"good_mean", "time between bursts, mean"},
       {"bad_mean", "length of a burst, mean"},
       {"loss_good", "lost between bursts"},
       {"loss_bad", "lost in a burst"}}};
  for (const auto& [name, words] : kWords) {
    if (parameter == name) return std::string(words);
  }
  return parameter;
}

}  // namespace

report::PageTable numbers_table(const std::vector<PartNumbers>& parts) {
  report::PageTable table;
  table.heading = "Fitted numbers";
  table.columns = {"part", "parameter", "value", "95 % from", "to"};
  for (const PartNumbers& part : parts) {
    for (const fit::Parameter& p : part.parameters) {
      table.rows.push_back({part.part, in_words(p.name), readable_value(p, p.value),
                            readable_value(p, p.lo), readable_value(p, p.hi)});
    }
  }
  return table;
}

results::Table numbers_rows(const std::vector<PartNumbers>& parts) {
  results::Table table{{"part", "parameter", "value", "lo", "hi"}, {}};
  const auto cell = [](double value) {
    return std::isfinite(value) ? results::Cell(value) : results::Cell();
  };
  for (const PartNumbers& part : parts) {
    for (const fit::Parameter& p : part.parameters) {
      table.rows.push_back(
          {part.part, p.name + (p.is_duration ? "_s" : ""), cell(p.value), cell(p.lo), cell(p.hi)});
    }
  }
  return table;
}

report::PageTable families_table(const std::string& heading,
                                 const std::vector<fit::LawFit>& families) {
  report::PageTable table;
  table.heading = heading;
  table.note =
      "BIC: Schwarz's criterion: by how much a distribution is worse than the best one; less is "
      "better. D: largest difference of the shares. Error of the tail: the factor by which the "
      "quantiles of a "
      "distribution are wrong, up to the tenth slowest.";
  table.columns = {"distribution", "BIC", "p", "D", "error of the tail"};
  for (const fit::LawFit& law : families) {
    table.rows.push_back(
        {std::string(random::name_of(law.law.family)),
         "+" + plain_number(law.bic - families.front().bic),
         law.goodness.p_value < 1e-4 ? "< 0.0001" : format_number(law.goodness.p_value, 2),
         format_number(law.goodness.distance, 2),
         plain_number(std::exp2(law.goodness.tail_octaves))});
  }
  return table;
}

std::vector<report::Check> checks_of(const std::vector<fit::Feature>& features) {
  std::vector<report::Check> out;
  for (const fit::Feature& feature : features) {
    const auto verdict = !feature.p_value && feature.holds ? report::Tone::neutral
                         : feature.holds                   ? report::Tone::good
                                                           : report::Tone::bad;
    // Scripts know a feature by its name in fit.json, so only people get the plainer word.
    std::string name = feature.name;
    if (name.ends_with(" a law")) name.replace(name.rfind(' ') + 1, name.size(), "distribution");
    const bool is_harmless = !feature.holds && feature.is_made_up_for;
    out.push_back({verdict, std::move(name),
                   feature.found + (is_harmless ? ". The scenario makes up for this." : "")});
  }
  return out;
}

}  // namespace flatline::study
