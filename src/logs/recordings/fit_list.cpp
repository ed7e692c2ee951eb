// flatline fit of a list of round trips: the delay of one link.

#include <algorithm>
#include <format>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "recordings/fit_parts.hpp"
#include "recordings/round_fit.hpp"
#include "trace/time/durations.hpp"

namespace flatline::study {

std::string delay_scenario(const FitRequest& request, const char* measured,
                           const std::string& network, const char* from, const char* to) {
  const Duration interval = request.interval.ns > 0 ? request.interval : kUsualInterval;
  return std::format(R"({{
  "name": {},
  "why": "Which settings suit the {} that were measured?",
  "duration": {},
{}  "watch": {{"push": {{"from": "{}", "to": "{}", "interval": {}}}}},
{}}}
)",
                     quoted("fit of " + name_of_fit(request).slug), measured,
                     quoted(std::max(hours(1), interval)), network, from, to, quoted(interval),
                     settings_text(interval));
}

Fitted fit_round_trip_list(const FitRequest& request) {
  const trace::RoundTripList list = value_or_fail(
      trace::read_round_trip_list(request.input.path, request.input.columns), kInvalid);
  const std::vector<std::int64_t>& delays = list.sorted_ns;
  const fit::DrawnLaw delay = fit::drawn_law(
      delays.size() >= fit::kLeastValues ? fit::fit_laws(delays) : std::vector<fit::LawFit>{},
      delays, request.options.laws);
  const std::int64_t sent = std::ssize(delays) + list.lost;
  const std::string loss =
      format_number(static_cast<double>(list.lost) / static_cast<double>(sent), 6);
  const Duration median{fit::recorded_quantile(delays, 0.5)}, longest{delays.back()};
  const FitName name = name_of_fit(request);
  FitParts parts;
  parts.size = std::to_string(delays.size()) + " round trips";
  parts.remarks = {"the file measures round trips: delays are there and back"};
  parts.scenario.text = std::format(
      R"(// Fitted by flatline {} from {}: {}.
// The list has no times. The interval is assumed, and the scenario has no pauses and no bursts.
)",
      FLATLINE_VERSION, name.file, parts.size);
  if (list.lost == 0) parts.scenario.text += "// It shows no failed probe: loss 0 is assumed.\n";
  const std::string network = std::format(
      "  \"nodes\": {{\"sender\": 1, \"monitor\": 1}},\n"
      "  \"link\": {{\"delay\": {}, \"loss\": {}}},\n",
      delay.recorded ? R"({"empirical": "delays.csv"})"
                     : law_text(with_round_values(delay).families.front().law),
      loss);
  parts.scenario.text += delay_scenario(request, "round trips", network, "sender", "monitor");
  if (delay.recorded) parts.scenario.files = {{"delays.csv", recorded_file("delay_ns", delays)}};
  parts.page.kind = "flatline fit";
  parts.page.title = name.file;
  parts.page.summary = {
      std::format(
          "{} become the delay of the link: half of them took up to {}, and the longest {}.",
          parts.size, exact_time(median.seconds(), 3), exact_time(longest.seconds(), 3)),
      list.lost > 0 ? std::format("{} of {} probes failed, and count as loss.", list.lost, sent)
                    : "The list shows no failed probe, so the loss is not known.",
      "A list says nothing about silences or pauses.", list.said};
  parts.page.charts = {
      tail_chart("delay_tail.svg", "How slow the slowest are",
                 "Share of round trips longer than a delay." + how_to_read_tails("slowest"),
                 "delay", "share of round trips longer", delays, delay)};
  if (!delay.families.empty()) {
    parts.fitted = {
        {delay.recorded ? "delay (not used)" : "delay", delay.families.front().parameters}};
    parts.page.tables = {numbers_table(parts.fitted)};
  }
  parts.numbers = {
      {"format", "a list of round trips"},
      {"measured", delays.size()},
      {"lost", list.lost > 0 ? nlohmann::ordered_json(list.lost) : nullptr},
      {"delay",
       {{"law", delay.recorded ? "empirical" : random::name_of(delay.families.front().law.family)},
        {"median_s", median.seconds()},
        {"families", json_of(delay.families)}}}};
  return put_together(request, std::move(parts));
}

}  // namespace flatline::study
