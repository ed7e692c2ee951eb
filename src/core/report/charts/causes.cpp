// What makes the false alarms: words for causes, and a bar for each setting that a reader looks at.

#include <algorithm>
#include <array>

#include "base/rates.hpp"
#include "flatline/qos/cause.hpp"
#include "report/drawing/bar_chart.hpp"
#include "report/html/page.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/scope_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

constexpr double kWorthNaming = 0.1;  // of the false alarms
constexpr std::size_t kMostNamedCauses = 2;

struct CauseWords {
  std::string_view cause;  ///< As in the column mistakes_by_*.
  std::string_view words;
};
constexpr std::array<CauseWords, 11> kWords{{{"partition", "partitions"},
                                             {"sender_stall", "stalls of the watched node"},
                                             {"monitor_stall", "stalls of the monitor"},
                                             {"host_stall", "stalls of a whole host, rack or zone"},
                                             {"restart", "crashes and restarts"},
                                             {"hold_up", "messages held up on the way"},
                                             {"overload", "overload"},
                                             {"clock", "clocks that were set"},
                                             {"loss", "lost messages"},
                                             {"delay", "late messages"},
                                             {"combination", "several of these at once"}}};
static_assert(kWords.size() == qos::kCauses, "each cause needs its words");

// Causes by their shares in all of these, the most frequent first.
std::vector<std::size_t> causes_by_share(const std::vector<std::vector<double>>& shares) {
  std::vector<double> sums(shares.front().size(), 0);
  for (const std::vector<double>& one : shares) {
    for (std::size_t c = 0; c < sums.size(); ++c) sums[c] += one[c];
  }
  std::vector<std::size_t> order;
  for (std::size_t c = 0; c < sums.size(); ++c) {
    if (sums[c] > 0) order.push_back(c);
  }
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return sums[a] > sums[b]; });
  return order;
}

// The shares are those of all nodes, so the rate of the worst group would not belong to them.
std::string rate_of_bar(const Grid& grid, const MeasuredSetting& point) {
  const std::string state = state_lead(grid, point.rate);
  if (point.rate.group().empty()) return state + rate_figure(grid.period, point.rate);
  return state + rate_figure(grid.period, {point.average}) + " for an average node";
}

// Each bar has its whole name above it, in as many lines as that takes.
Svg draw_causes(const Grid& grid, const std::vector<CausesOf>& bars, const Chart& chart,
                double width) {
  constexpr double kLine = 17, kSample = 18, kBar = 18, kEdge = 2;
  std::vector<std::vector<double>> shares;
  shares.reserve(bars.size());
  for (const CausesOf& bar : bars) shares.push_back(bar.shares);
  const std::vector<std::size_t> order = causes_by_share(shares);
  Svg svg(width, 0, chart.heading, chart.caption);
  Pixel at{kEdge, kLine};
  for (std::size_t k = 0; k < order.size(); ++k) {
    const std::string name = cause_in_words(grid.table.causes[order[k]]);
    if (at.x > kEdge && at.x + kSample + label_width(name) > width) at = {kEdge, at.y + kLine};
    svg.rect({at.x, at.y - 10}, 12, 12, bar_css(k));
    svg.text({at.x + kSample, at.y}, name, "entry");
    at.x += kSample + label_width(name) + 12;
  }
  double y = at.y;
  for (const CausesOf& bar : bars) {
    const std::string& condition = grid.conditions[bar.point.condition];
    const std::string name =
        setting_name(grid, bar.point) + (condition.empty() ? "" : ", with " + condition);
    y += 10;
    for (const std::string& line :
         label_lines(name + ": " + rate_of_bar(grid, bar.point), width - 2 * kEdge))
      svg.text({kEdge, y += kLine}, line, "entry");
    y += 5;
    double x = kEdge;
    for (std::size_t k = 0; k < order.size(); ++k) {
      const double share = bar.shares[order[k]], length = share * (width - 2 * kEdge);
      if (!(share > 0)) continue;
      const std::string percent = readable_percent(share);
      svg.rect({x, y}, length, kBar, bar_css(k), {},
               name + "\n" + cause_in_words(grid.table.causes[order[k]]) + ": " + percent);
      if (label_width(percent) + 8 < length)
        svg.text({x + length / 2, y + 13.5}, percent, "inside", Anchor::middle);
      x += length;
    }
    y += kBar;
  }
  svg.text({width / 2, y + kLine + 2}, "share of the " + alarm_word(grid) + "s", "tick",
           Anchor::middle);
  svg.set_height(y + kLine + 8);
  return svg;
}

}  // namespace

std::string cause_in_words(std::string_view cause) {
  for (const CauseWords& known : kWords) {
    if (known.cause == cause) return std::string(known.words);
  }
  return std::string(cause);
}

std::string causes_in_words(const Rows& rows, std::size_t row) {
  const std::vector<double> shares = rows.rows[row].cause_shares();
  std::string out;
  std::size_t named = 0;
  for (const std::size_t c : causes_by_share({shares})) {
    if (named == kMostNamedCauses || (named > 0 && shares[c] < kWorthNaming)) break;
    out += (named++ == 0 ? "" : ", ") + readable_percent(shares[c]) + " by " +
           cause_in_words(rows.causes[c]);
  }
  return out;
}

Chart causes_chart(const Grid& grid, const std::vector<CausesOf>& settings) {
  Chart chart{"causes.svg", "What makes the " + alarm_word(grid) + "s", "", {}};
  std::vector<CausesOf> bars = settings;
  std::erase_if(bars, [](const CausesOf& bar) {
    return std::none_of(bar.shares.begin(), bar.shares.end(),
                        [](double share) { return share > 0; });
  });
  if (bars.empty()) {
    chart.caption = grid.table.causes.empty()
                        ? "The results do not say what makes the " + alarm_word(grid) + "s."
                        : "There is no chart of causes: the best settings made no " +
                              alarm_word(grid) + " that has a rate.";
    return chart;
  }
  chart.caption =
      "Each bar is a setting; its parts say what had held up or lost the heartbeats that the "
      "monitor missed. The command flatline explain causes also tells what would remain without "
      "each kind of fault and loss.";
  constexpr double kCausesWidth = 720;
  chart.svg = draw_causes(grid, bars, chart, kCausesWidth);
  chart.phone = draw_causes(grid, bars, chart, kPhoneWidth);
  return chart;
}

}  // namespace flatline::report
