// flatline fit of a matrix of round trips: links between nodes.

#include <algorithm>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "build_info.hpp"
#include "fit/round_trips.hpp"
#include "recordings/fit_charts.hpp"
#include "recordings/fit_parts.hpp"

namespace flatline::study {
namespace {

/// With more nodes there are too many links to write one by one.
constexpr std::int64_t kMostLinks = 32;

std::string node(std::int64_t index) {
  return quoted("node/" + std::to_string(index));
}

// An entry of `links` for each ordered pair that was measured.
std::string links_of(const trace::RttMatrix& matrix) {
  std::string out;
  for (std::int64_t i = 0; i < matrix.nodes; ++i) {
    for (std::int64_t j = 0; j < matrix.nodes; ++j) {
      if (i == j || matrix.at(i, j) <= 0) continue;
      out += (out.empty() ? "" : ",\n") + ("    {\"from\": " + node(i)) + ", \"to\": " + node(j) +
             ", \"delay\": " + quoted(Duration{matrix.at(i, j) / 2}) + "}";
    }
  }
  return "  \"links\": [\n" + out + "\n  ],\n";
}

FittedScenario scenario(const FitRequest& request, const trace::RttMatrix& matrix,
                        const fit::RoundTripFit& fit, const std::string& source) {
  FittedScenario out;
  std::string text = "  \"nodes\": {\"node\": " + std::to_string(matrix.nodes) + "},\n";
  text += "  \"link\": {\n";
  if (fit.law.recorded) {
    text += "    // The " + std::to_string(fit.one_way_ns.size()) +
            " measured delays, each equally likely, drawn again for each message.\n";
    text += "    \"delay\": {\"empirical\": \"delays.csv\"}\n";
    out.files.push_back({"delays.csv", recorded_file("delay_ns", fit.one_way_ns)});
  } else {
    text += "    // Of all pairs: " + parameters_text(fit.law.families.front().parameters) +
            "; drawn again for each message.\n";
    text += "    \"delay\": " + law_text(fit.law.families.front().law) + "\n";
  }
  text += "  },\n";
  if (matrix.nodes <= kMostLinks) text += links_of(matrix);
  out.text = "// " + source + "\n// One-way delays are halves of round trips.\n" +
             delay_scenario(request, "distances", text, "node", "node/0");
  return out;
}

std::vector<std::string> remarks_on(const trace::RttMatrix& matrix, const fit::RoundTripFit& fit) {
  std::vector<std::string> out{
      "one-way delays are halves of round trips: the two directions of a path may differ"};
  if (fit.missing > 0) {
    out.push_back(std::to_string(fit.missing) +
                  " round trips are missing; such pairs use the distribution of all pairs");
  }
  if (matrix.nodes > kMostLinks) {
    out.push_back("more than " + std::to_string(kMostLinks) +
                  " nodes: no links of their own; every message draws its delay from the "
                  "distribution of all pairs, so distance becomes jitter");
  }
  return out;
}

nlohmann::ordered_json numbers_of(const fit::RoundTripFit& fit) {
  const auto at = [&](double share) {
    return seconds_of(fit::recorded_quantile(fit.one_way_ns, share));
  };
  nlohmann::ordered_json out{
      {"format", "a matrix of round trips"},
      {"nodes", fit.nodes},
      {"measured", fit.measured},
      {"missing", fit.missing},
      {"zeros", fit.zeros},
      {"symmetric", fit.asymmetric == 0},
      {"asymmetric_pairs", fit.asymmetric},
      {"pairs", fit.pairs},
      {"triangle_violations", fit.detours},
      {"one_way_quantiles_s",
       {{"min", at(0)}, {"p50", at(0.5)}, {"p90", at(0.9)}, {"p99", at(0.99)}, {"max", at(1)}}},
      {"law", fit.law.recorded ? "empirical" : "fitted"},
      {"farthest_tail", fit.law.farthest_tail}};
  out["families"] = json_of(fit.law.families);
  out["features"] = json_of(fit.features);
  return out;
}

std::vector<PartNumbers> numbers_by_part(const fit::RoundTripFit& fit) {
  if (fit.law.families.empty()) return {};
  return {{fit.law.recorded ? "one-way delay (not used)" : "one-way delay",
           fit.law.families.front().parameters}};
}

report::ChartPage page_of(const fit::RoundTripFit& fit, const std::string& file) {
  report::ChartPage page;
  page.kind = "flatline fit";
  page.title = file;
  page.facts = {std::to_string(fit.nodes) + " nodes",
                std::to_string(fit.measured) + " round trips"};
  page.summary = {
      "Half of each round trip, as one-way delays between nodes.",
      "The matrix carries statements down to a share of " +
          format_number(fit.law.farthest_tail, 2) +
          " of the pairs, two decades beyond their number; it says nothing about rarer cases."};
  const report::LineChart tail = tail_chart(
      "one_way_tail.svg", "How far the farthest are",
      "Share of pairs farther apart than a one-way delay." + how_to_read_tails("farthest"),
      "one-way delay", "share of pairs farther", fit.one_way_ns, fit.law);
  page.charts = {tail,
                 shares_of(tail, "one_way_share.svg", "One-way delays",
                           "Share of pairs that are at most so far apart.", "share of pairs")};
  if (!fit.law.families.empty()) {
    page.tables = {numbers_table(numbers_by_part(fit)),
                   families_table("Distributions tried for the one-way delay", fit.law.families)};
  }
  return page;
}

}  // namespace

Fitted fit_matrix(const FitRequest& request) {
  const trace::ArrivalOptions& columns = request.input.columns;
  if (!columns.seq_column.empty() || !columns.target.empty()) {
    fail(kUsage, request.input.path +
                     " looks like a matrix of round trips; for a table name the column of the "
                     "arrivals (--column)");
  }
  const trace::RttMatrix matrix =
      value_or_fail(trace::read_rtt_matrix(request.input.path, columns.unit), kInvalid);
  if (matrix.missing + matrix.zeros == matrix.nodes * (matrix.nodes - 1)) {
    fail(kInvalid, request.input.path +
                       ": no round trip above 0 was measured; expected a number off the diagonal");
  }
  const fit::RoundTripFit fitted = fit::fit_round_trips(matrix, request.options.laws);
  const std::string file = name_of_fit(request).file;
  FitParts parts;
  parts.size = std::to_string(fitted.measured) + " round trips between " +
               std::to_string(fitted.nodes) + " nodes";
  parts.remarks = remarks_on(matrix, fitted);
  parts.scenario =
      scenario(request, matrix, fitted,
               "Fitted by flatline " FLATLINE_VERSION " from " + file + ": " + parts.size + ".");
  parts.fitted = numbers_by_part(fitted);
  parts.page = page_of(fitted, file);
  parts.numbers = numbers_of(fitted);
  parts.features = fitted.features;
  return put_together(request, std::move(parts));
}

}  // namespace flatline::study
