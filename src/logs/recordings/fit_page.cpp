#include "recordings/fit_page.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <format>

#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "recordings/alarm_log.hpp"

namespace flatline::study {
namespace {

using report::ChartSeries;
using report::LineChart;
using report::LineStyle;

constexpr double kFewestRuns = 0.01;  // a law that expects fewer is drawn no farther

LineChart run_lengths(const fit::RunLengths& runs, const std::string& file,
                      const std::string& heading, const std::string& what) {
  LineChart chart =
      chart_of(file, heading,
               "Runs of " + what +
                   " of at least this length: counted, and expected with both models of loss.");
  chart.x = {"heartbeats in a row", true, false};
  chart.y = {"runs at least as long", true, false};
  const auto at_least = [&](const std::string& name, LineStyle style, const auto& counts) {
    ChartSeries out{name, style, {}, {}};
    double sum = 0;
    for (std::size_t i = counts.size(); i-- > 0;) {
      sum += static_cast<double>(counts[i]);
      if (sum < kFewestRuns) continue;
      out.x.insert(out.x.begin(), static_cast<double>(runs.length[i]));
      out.y.insert(out.y.begin(), sum);
    }
    return out;
  };
  chart.series.push_back(at_least("measured", LineStyle::points, runs.observed));
  chart.series.push_back(at_least("independent", LineStyle::line, runs.bernoulli));
  if (!runs.gilbert.empty())
    chart.series.push_back(at_least("Gilbert-Elliott", LineStyle::line, runs.gilbert));
  return chart;
}

// Of very many times, this keeps one in each cell of a grid that is finer than the chart's pixels.
ChartSeries dots_in_order(const std::vector<std::int64_t>& ns) {
  constexpr std::size_t kFew = 100'000, kColumns = 1000, kRows = 500;
  const std::size_t in_column = ns.size() > kFew ? ns.size() / kColumns : 1;
  // The bits of a positive double grow like its logarithm, as the axis does.
  const auto height = [](std::int64_t time) {
    return std::bit_cast<std::uint64_t>(static_cast<double>(time));
  };
  std::uint64_t lowest = UINT64_MAX, highest = 0;
  for (const std::int64_t time : ns) {
    if (time > 0) lowest = std::min(lowest, height(time));
    highest = std::max(highest, height(time));
  }
  const std::uint64_t in_row = (highest - std::min(lowest, highest)) / kRows + 1;
  std::vector<std::size_t> free_from(kRows + 1, 0);  // The last row is that of 0.
  ChartSeries out{"measured", LineStyle::points, {}, {}};
  for (std::size_t i = 0; i < ns.size(); ++i) {
    std::size_t& next = free_from[ns[i] > 0 ? (height(ns[i]) - lowest) / in_row : kRows];
    if (i < next) continue;
    next = i + in_column;
    out.x.push_back(static_cast<double>(i));
    out.y.push_back(seconds_of(ns[i]));
  }
  return out;
}

LineChart over_time(const fit::TraceFit& fit) {
  LineChart chart =
      chart_of("delay_order.svg", "Delays in order",
               "The delay of each heartbeat, without stalls: this shows quiet and busy times.");
  chart.x = {"heartbeat", false, false};
  chart.y = {"delay", true, true};
  chart.series.push_back(dots_in_order(fit.in_order.all));
  return chart;
}

report::PageTable parts(const fit::TraceFit& fit) {
  report::PageTable table;
  table.heading = "Where the time goes";
  table.columns = {"part", "least", "median", "p90", "p99", "p99.9", "most"};
  for (const fit::PartQuantiles& part : fit.parts) {
    std::vector<std::string> row{part.name};
    for (const double ns : part.quantiles) row.push_back(exact_time(ns * 1e-9, 3));
    table.rows.push_back(std::move(row));
  }
  return table;
}

// Unlike the fitted loss, this includes the outages.
std::string lost_share(const fit::LossFit& loss) {
  return readable_odds(static_cast<double>(loss.lost) / static_cast<double>(loss.sent));
}

// What the network is like.
std::string summary(const fit::TraceFit& fit, bool is_round_trip) {
  const auto time = [](std::int64_t ns) { return exact_time(seconds_of(ns), 3); };
  std::vector<std::string> out;
  const bool has_delays = fit.shown == fit::Shown::delay && fit.parts.size() > 1;
  if (has_delays) {
    const std::vector<double>& way = fit.parts[1].quantiles;  // at kPartShares
    out.push_back(std::format("Half of the {} take up to {}, 99 % up to {}, and the slowest {}.",
                              is_round_trip ? "round trips" : "heartbeats",
                              time(std::llround(way[1])), time(std::llround(way[3])),
                              time(std::llround(way.back()))));
  }
  if (fit.loss && fit.loss->lost == 0) out.emplace_back("No heartbeat was lost.");
  if (fit.outages)
    out.push_back(std::format("The link had {} of up to {}, which the scenario repeats at that rate.",
                              so_many(fit.outages->seen, "outage"), time(fit.outages->lengths_ns.back())));
  if (fit.loss && fit.loss->probability.value > 0)
    out.push_back(std::format("The {}loss is {}{}.", fit.outages ? "other " : "",
                              readable_odds(fit.loss->probability.value),
                              fit.loss->choose_bursts ? ", and comes in bursts" : ""));
  const auto add = [&](const char* what, const fit::StallPart& stalls) {
    if (has_delays && stalls.seen > 0 && !stalls.lengths_ns.empty())
      out.push_back(std::format("{} {}, for up to {}.", what, so_many(stalls.seen, "time"),
                                time(stalls.lengths_ns.back())));
  };
  add("The sender stalled", fit.sender);
  if (fit.way) add("The network held heartbeats up", *fit.way);
  if (fit.monitor) add("The monitor stalled", *fit.monitor);
  return joined_by(out, " ");
}

// Each link has a row and a curve of its own.
void add_links(const std::vector<FittedLink>& links, report::ChartPage& page) {
  constexpr std::size_t kMostCurves = 8;
  report::PageTable table;
  table.heading = "Links";
  table.note =
      "Each assumption above names the first target that fails it, or else the first target.";
  table.columns = {"target", "node", "heartbeats", "lost", "median", "p99", "most"};
  for (const auto& [target, fit] : links) {
    const auto delay = [&delays = fit.delays](double share) {
      return exact_time(seconds_of(fit::recorded_quantile(delays, share)), 3);
    };
    table.rows.push_back({target, "sender/" + std::to_string(table.rows.size()),
                          readable_count(static_cast<double>(fit.received)),
                          fit.loss ? lost_share(*fit.loss) : "-",
                          delay(0.5), delay(0.99), delay(1)});
    if (table.rows.size() > kMostCurves) continue;
    LineChart one =
        tail_chart("delay_tail.svg", "How slow the slowest are",
                   "Share of heartbeats slower than a delay, for each of the first links.", "delay",
                   "share of heartbeats slower", fit.delays, {});
    one.series.front().name = target;
    one.beyond = kAbsent;
    if (page.charts.empty()) {
      page.charts.push_back(std::move(one));
    } else {
      page.charts.front().series.push_back(std::move(one.series.front()));
    }
  }
  page.tables = {std::move(table)};
}

}  // namespace

std::vector<PartNumbers> numbers_by_part(const fit::TraceFit& fit,
                                         const std::vector<FittedLink>& links) {
  std::vector<PartNumbers> out;
  for (const FittedLink& link : links) {
    for (PartNumbers& one : numbers_by_part(link.fit))
      out.push_back({link.target + ": " + one.part, std::move(one.parameters)});
  }
  if (!links.empty()) return out;
  if (!fit.law.families.empty() && fit.shown != fit::Shown::nothing) {
    out.push_back(
        {fit.law.recorded ? "delay (not used)" : "delay", fit.law.families.front().parameters});
  }
  if (fit.loss) {
    out.push_back({"loss", {fit.loss->probability}});
    if (fit.loss->bursts) {
      out.push_back({fit.loss->choose_bursts ? "loss in bursts" : "loss in bursts (not used)",
                     fit.loss->bursts->parameters});
    }
  }
  if (fit.outages) out.push_back({"outages of the link", {fit.outages->mean_time_between}});
  out.push_back({"stalls of the sender", {fit.sender.mean_time_between}});
  if (fit.way) out.push_back({"hold-ups on the way", {fit.way->mean_time_between}});
  if (fit.monitor) out.push_back({"stalls of the monitor", {fit.monitor->mean_time_between}});
  return out;
}

report::ChartPage page_of(const fit::TraceFit& fit, const std::string& file, bool is_round_trip,
                          Duration longest_silence, const std::vector<FittedLink>& links) {
  report::ChartPage page;
  page.kind = "flatline fit";
  page.title = file;
  page.facts = {readable_count(static_cast<double>(fit.received)) + " heartbeats",
                "over " + exact_time(fit.observed_s, 3),
                "every " + exact_time(fit.interval.seconds(), 3)};
  if (fit.loss) page.facts.push_back(lost_share(*fit.loss) + " lost");
  if (fit.duplicates > 0) page.facts.push_back(std::to_string(fit.duplicates) + " twice");
  page.summary = {summary(fit, is_round_trip),
                  "The longest silence took " + exact_time(longest_silence.seconds(), 3) +
                      ". " + limits_text("heartbeats", fit.observed_s, "silences") +
                      " Any figure beyond that is an assumption."};
  std::erase(page.summary, "");
  if (fit.shown != fit::Shown::delay) {
    page.summary.emplace_back(
        "The delay is not known, because the recording has only times of arrival. --least-delay "
        "adds the delay of your network.");
  }
  if (!links.empty()) {
    add_links(links, page);
    return page;
  }
  const bool has_delays = !fit.delays.empty() && fit.shown != fit::Shown::nothing;
  if (has_delays) {
    const LineChart tails = tail_chart(
        "delay_tail.svg", "How slow the slowest are",
        "Share of heartbeats slower than a delay." + how_to_read_tails("slowest heartbeat"),
        "delay", "share of heartbeats slower", fit.delays, fit.law);
    page.charts = {tails,
                   shares_of(tails, "delay_share.svg", "Delays",
                             "Share of heartbeats that took at most a delay, measured and by the "
                             "fitted distributions.",
                             "share of heartbeats"),
                   over_time(fit)};
    if (!fit.correlation.lags.empty())
      page.charts.push_back(
          correlation_chart("delay_correlation.svg", "Do slow heartbeats come together?",
                            "heartbeats", "delays", fit.correlation.lags, fit.correlation.bound));
  }
  if (fit.loss && fit.loss->probability.value > 0) {
    page.charts.push_back(run_lengths(fit.loss->burst_lengths, "loss_bursts.svg", "Bursts of loss",
                                      "lost heartbeats"));
    page.charts.push_back(run_lengths(fit.loss->gap_lengths, "loss_gaps.svg", "Gaps between losses",
                                      "heartbeats delivered between two losses"));
  }
  const auto add = [&](const fit::StallPart& stalls, const char* chart, const char* what) {
    if (stalls.seen <= 1 || stalls.lengths_ns.front() == stalls.lengths_ns.back()) return;
    page.charts.push_back(tail_chart(
        chart, std::string("Lengths of ") + what,
        "Share of them longer than a time. Each begins at a random moment between two heartbeats, "
        "so it is longer than the delay that it causes: these lengths explain all delays best.",
        "length", "share longer", stalls.lengths_ns, {}));
  };
  add(fit.sender, "sender_stalls.svg", "stalls of the sender");
  if (fit.way) add(*fit.way, "hold_ups.svg", "hold-ups on the way");
  if (fit.monitor) add(*fit.monitor, "monitor_stalls.svg", "stalls of the monitor");
  page.tables = {parts(fit), numbers_table(numbers_by_part(fit))};
  if (has_delays && !fit.law.families.empty())
    page.tables.push_back(families_table("Distributions tried for the delay", fit.law.families));
  return page;
}

}  // namespace flatline::study
