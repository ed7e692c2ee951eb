// flatline fit of a log that tells of pauses: garbage collections, safepoints, hiccups.

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "fit/pauses.hpp"
#include "recordings/fit_charts.hpp"
#include "recordings/fit_parts.hpp"
#include "recordings/left_out.hpp"

namespace flatline::study {
namespace {

using report::ChartSeries;
using report::LineChart;
using report::LineStyle;

// Over a quick network: the log does not know it.
constexpr Duration kUsualDelay = milliseconds(1);
constexpr double kShares[] = {0.5, 0.9, 0.99, 0.999, 1};
constexpr const char* kShareNames[] = {"p50", "p90", "p99", "p99.9", "max"};

double share_of(const std::vector<std::int64_t>& sorted, double share) {
  return seconds_of(fit::recorded_quantile(sorted, share));
}

trace::PauseOptions options_of(const FitRequest& request) {
  const trace::ArrivalOptions& columns = request.input.columns;
  if (!columns.column.empty() || !columns.seq_column.empty() || !columns.send_column.empty())
    fail(kUsage, "a column is named, but " + request.input.path + " is a log of pauses");
  trace::PauseOptions out;
  out.threshold = request.options.stall;
  out.resolution = request.resolution;
  out.unit = columns.unit;
  out.tag = columns.target;
  return out;
}

// The files are read again only for a threshold or a resolution, or to say why they are too short.
trace::PauseLog pauses_to_fit(const FitRequest& request) {
  const trace::PauseOptions options = options_of(request);
  const auto& read = request.input.pauses;
  if (read && options.threshold.ns == 0 && options.resolution.ns == 0 &&
      read->log.pauses.size() >= options.fewest &&
      std::any_of(read->log.pauses.begin(), read->log.pauses.end(),
                  [](const trace::Pause& pause) { return pause.length_ns > 0; }))
    return read->log;
  std::vector<std::string> files = read ? read->paths : std::vector{request.input.path};
  for (const std::string& part : request.rotated) {
    if (std::ranges::count(files, part) == 0) files.push_back(part);
  }
  return value_or_fail(trace::read_pauses(files, options), kInvalid);
}

// Moves the runs of a process together, so that the time between them is no gap between pauses.
trace::PauseLog in_one_run(trace::PauseLog log) {
  std::int64_t shift = 0;
  auto gap = log.unwatched.begin();
  for (trace::Pause& pause : log.pauses) {
    for (; gap != log.unwatched.end() && gap->at_ns < pause.at_ns; ++gap) shift += gap->length_ns;
    pause.at_ns -= shift;
  }
  return log;
}

std::vector<std::string> remarks_on(const trace::PauseLog& log) {
  std::vector<std::string> out{"this is " + log.format};
  const auto say = [&](const std::string& text) { out.push_back(text); };
  if (log.safepoints > 0) {
    say("all " + std::to_string(log.safepoints) + " stops at safepoints are used; the " +
        std::to_string(log.collections) + " pauses of collections are among them");
  }
  if (log.stalls > 0)
    say(std::to_string(log.stalls) + " times threads waited for memory, which counts as a pause");
  if (log.threshold.ns > 0)
    say("only pauses longer than " + format_duration(log.threshold) + " are used (--stall)");
  if (log.resolution.ns > 0) {
    say("one value each " + format_duration(log.resolution) +
        " was made up by the recorder during a pause; these values are removed (--resolution)");
  }
  if (!log.exact_times) say("the log shows only the interval in which a pause began");
  if (log.passed_over > 0)
    say(std::to_string(log.passed_over) + " lines without a pause were skipped");
  for (const std::string& remark : remarks_on_reading(log)) say(remark);
  return out;
}

nlohmann::ordered_json numbers_of(const trace::PauseLog& log, const fit::PauseFit& fit) {
  const fit::StallPart& stalls = fit.stalls;
  nlohmann::ordered_json out{{"format", log.format},
                             {"pauses", stalls.seen},
                             {"threshold_s", log.threshold.seconds()},
                             {"watched_s", log.watched.seconds()},
                             {"stalled_share", number(fit.stalled_share)}};
  out["evidence"] = evidence_json(std::max(log.watched.seconds(), 1e-6), 0);
  for (const trace::PauseKind& kind : log.kinds) out["kinds"][kind.name] = kind.count;
  for (std::size_t i = 0; i < std::size(kShares); ++i)
    out["quantiles_s"][kShareNames[i]] = share_of(stalls.lengths_ns, kShares[i]);
  out["law"] = stalls.length.recorded ? "empirical" : "fitted";
  out["parameters"] = json_of(std::vector{stalls.mean_time_between});
  out["families"] = json_of(stalls.length.families);
  out["farthest_tail"] = stalls.length.farthest_tail;
  out["dispersion_p_value"] = number(stalls.dispersion_p_value);
  for (const double value : fit.correlation) out["length_correlation"].push_back(number(value));
  out["features"] = json_of(fit.features);
  return out;
}

// The stalls within a model of everything else.
FittedScenario scenario(const FitRequest& request, const fit::PauseFit& fit,
                        const std::string& source) {
  fit::TraceFit model;
  model.observed_s = std::max(fit.stalls.observed_s, 1e-6);
  model.interval = request.interval.ns > 0 ? request.interval : kUsualInterval;
  model.sender = fit.stalls;
  fit::LawFit delay;
  delay.law.value = kUsualDelay;
  model.law.families.push_back(delay);
  model.law.recorded = false;
  return scenario_of(request, model, source);
}

LineChart over_time(const fit::PauseFit& fit) {
  LineChart chart = chart_of("pause_times.svg", "Pauses over time",
                             "Each pause at its beginning: this shows quiet and busy times.");
  chart.x = {"time since the first", false, true};
  chart.y = {"length", true, true};
  ChartSeries series{"measured", LineStyle::points, {}, {}};
  for (std::size_t i = 0; i < fit.in_order.size(); ++i) {
    series.x.push_back(seconds_of(fit.begins_ns[i]));
    series.y.push_back(seconds_of(fit.in_order[i]));
  }
  chart.series.push_back(std::move(series));
  return chart;
}

LineChart gaps(const fit::PauseFit& fit) {
  fit::LawFit drawn;
  drawn.law.family = random::Family::exponential;
  drawn.law.value =
      Duration{std::max<std::int64_t>(1, std::llround(fit.stalls.mean_time_between.value * 1e9))};
  return tail_chart("pause_gaps.svg", "Time between pauses",
                    "Share of the gaps longer than a time. The simulation draws them from the "
                    "line, which has their mean.",
                    "time to the next pause", "share of gaps longer", fit.gaps_ns,
                    {{drawn}, false, false, fit.stalls.length.farthest_tail});
}

report::PageTable lengths_table(const fit::PauseFit& fit) {
  report::PageTable table;
  table.heading = "Lengths";
  table.columns = {"", "p50", "p90", "p99", "p99.9", "longest"};
  std::vector<std::string> row{"measured"};
  for (const double share : kShares)
    row.push_back(exact_time(share_of(fit.stalls.lengths_ns, share), 3));
  table.rows.push_back(std::move(row));
  const std::vector<fit::LawFit>& families = fit.stalls.length.families;
  for (std::size_t i = 0; i < std::min<std::size_t>(families.size(), 2); ++i) {
    const random::Distribution& law = families[i].law;
    std::vector<std::string> by_law{std::string(random::name_of(law.family))};
    for (const double share : kShares)
      by_law.push_back(share < 1 ? exact_time(fit::quantile(law, share) * 1e-9, 3) : "");
    table.rows.push_back(std::move(by_law));
  }
  return table;
}

report::PageTable kinds_table(const trace::PauseLog& log) {
  report::PageTable table;
  table.heading = "What the log calls them";
  table.columns = {"kind", "count"};
  for (const trace::PauseKind& kind : log.kinds)
    table.rows.push_back({kind.name, std::to_string(kind.count)});
  return table;
}

std::vector<PartNumbers> numbers_by_part(const fit::PauseFit& fit) {
  std::vector<PartNumbers> out{{"rate", {fit.stalls.mean_time_between}}};
  const fit::DrawnLaw& law = fit.stalls.length;
  if (!law.families.empty()) {
    out.push_back({law.recorded ? "length (distribution not used)" : "length",
                   law.families.front().parameters});
  }
  return out;
}

report::ChartPage page_of(const trace::PauseLog& log, const fit::PauseFit& fit,
                          const std::string& file) {
  report::ChartPage page;
  page.kind = "flatline fit";
  page.title = file;
  page.facts = {readable_count(static_cast<double>(fit.stalls.seen)) + " pauses",
                "over " + exact_time(fit.stalls.observed_s, 3),
                format_number(100 * fit.stalled_share, 3) + " % of the time"};
  const auto length = [&](double share) {
    return exact_time(share_of(fit.stalls.lengths_ns, share), 3);
  };
  page.summary = {"Pauses as " + log.format.substr(log.format.find(' ') + 1) +
                      " shows them, as stalls of a scenario. The log does not describe the "
                      "network: fill in its delay and loss yourself.",
                  "Half of the pauses take up to " + length(0.5) + ", 99 % up to " + length(0.99) +
                      ", and the longest " + length(1) + ".",
                  limits_text("the log", fit.stalls.observed_s, "pauses") +
                      " Any figure beyond that is an assumption."};
  const fit::DrawnLaw& law = fit.stalls.length;
  const LineChart tail =
      tail_chart("pause_tail.svg", "How long the longest are",
                 "Share of pauses longer than a length." + how_to_read_tails("longest pause"),
                 "length", "share of pauses longer", fit.stalls.lengths_ns, law);
  page.charts = {
      tail,
      shares_of(tail, "pause_share.svg", "Lengths",
                "Share of pauses of at most a length, measured and by the fitted distributions.",
                "share of pauses"),
      over_time(fit)};
  if (!fit.correlation.empty()) {
    page.charts.push_back(correlation_chart("pause_correlation.svg",
                                            "Do long pauses come together?", "pauses", "lengths",
                                            fit.correlation, fit.correlation_bound));
  }
  if (fit.gaps_ns.size() > 1 && fit.gaps_ns.back() > 0) page.charts.push_back(gaps(fit));
  page.tables = {lengths_table(fit), numbers_table(numbers_by_part(fit))};
  if (!law.families.empty())
    page.tables.push_back(families_table("Distributions tried for the length", law.families));
  if (!log.kinds.empty()) page.tables.push_back(kinds_table(log));
  return page;
}

}  // namespace

std::vector<FitRequest> one_for_each_host(const std::vector<FitRequest>& requests) {
  // Files that are read already are sorted by host.
  const auto is_read = [](const FitRequest& one) {
    return one.input.pauses || one.input.heartbeats;
  };
  if (std::all_of(requests.begin(), requests.end(), is_read)) return requests;
  std::vector<std::string> paths;
  for (const FitRequest& request : requests) paths.push_back(request.input.path);
  std::vector<FitRequest> out;
  for (const auto& places : value_or_fail(trace::files_by_host(paths), kInvalid)) {
    out.push_back(requests[places.front()]);
    for (std::size_t i = 1; i < places.size(); ++i) out.back().rotated.push_back(paths[places[i]]);
  }
  return out;
}

Fitted fit_pause_log(const FitRequest& request) {
  const trace::PauseLog log = in_one_run(pauses_to_fit(request));
  const fit::PauseFit fitted = fit::fit_pauses(log, request.options.laws);
  const std::string file = name_of_fit(request).file;
  FitParts parts;
  parts.size = readable_count(static_cast<double>(fitted.stalls.seen)) + " pauses over " +
               exact_time(fitted.stalls.observed_s, 3);
  parts.remarks = remarks_on(log);
  parts.scenario = scenario(request, fitted,
                            "Fitted by flatline " FLATLINE_VERSION " from " + file + ": " +
                                parts.size + ", as " + log.format + " shows them.");
  parts.fitted = numbers_by_part(fitted);
  parts.page = page_of(log, fitted, file);
  parts.numbers = numbers_of(log, fitted);
  parts.size +=
      ", the longest " + exact_time(seconds_of(fitted.stalls.lengths_ns.back()), 3);
  parts.features = fitted.features;
  Fitted out = put_together(request, std::move(parts));
  for (const std::int64_t length : fitted.stalls.lengths_ns) out.pauses.push_back({length});
  return out;
}

}  // namespace flatline::study
