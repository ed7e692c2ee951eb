#include "recordings/fit.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "recordings/crashes.hpp"
#include "recordings/fit_page.hpp"
#include "recordings/fit_parts.hpp"
#include "recordings/fit_record.hpp"
#include "recordings/left_out.hpp"

namespace flatline::study {

namespace {

constexpr std::int64_t kMostBeats = 5'000'000;
constexpr std::size_t kMostTargets = 100;

// Each sender's heartbeats, with what one look through them tells.
std::vector<Scanned> scanned_senders(const FitRequest& request) {
  std::vector<Scanned> out;
  std::int64_t beats = 0;
  for (const TraceInput& sender : senders_of(request.input)) {
    out.push_back({sender, scan(sender)});
    if (has_crash(sender, out.back().scan)) {
      const TraceInput alive = without_crashes(sender);
      out.back() = {alive, scan(alive)};
    }
    expect_silences(sender.path, out.back().scan.facts);
    beats += out.back().scan.arrivals;
  }
  if (beats > kMostBeats) {
    fail(kInvalid, request.input.path + ": " + std::to_string(beats) +
                       " heartbeats are more than a fit holds in memory; expected at most " +
                       std::to_string(kMostBeats) + ", a part of the trace");
  }
  return out;
}

nlohmann::ordered_json stalls_json(const fit::StallPart& stalls) {
  nlohmann::ordered_json out{{"threshold_s", stalls.threshold.seconds()},
                             {"seen", stalls.seen},
                             {"drawn", stalls.in_delays ? "with the delays" : "as a fault"},
                             {"parameters", json_of(std::vector{stalls.mean_time_between})},
                             {"dispersion_p_value", number(stalls.dispersion_p_value)}};
  if (stalls.seen == 0) return out;
  for (const auto& [name, share] :
       {std::pair("min", 0.0), {"p50", 0.5}, {"p90", 0.9}, {"max", 1.0}})
    out["length_s"][name] =
        static_cast<double>(fit::recorded_quantile(stalls.lengths_ns, share)) * 1e-9;
  return out;
}

nlohmann::ordered_json loss_json(const fit::LossFit& loss) {
  nlohmann::ordered_json out{{"sent", loss.sent},
                             {"lost", loss.lost},
                             {"law", loss.choose_bursts ? "gilbert_elliott" : "bernoulli"},
                             {"parameters", json_of(std::vector{loss.probability})},
                             {"burst_p_value", number(loss.burst_p_value)},
                             {"gap_p_value", number(loss.gap_p_value)}};
  if (loss.bursts) out["gilbert_elliott"] = json_of(loss.bursts->parameters);
  return out;
}

// Everything that was found, for scripts.
nlohmann::ordered_json numbers_of(const fit::TraceFit& fit) {
  nlohmann::ordered_json out{
      {"heartbeats", fit.received},           {"duplicates", fit.duplicates},
      {"reordered", fit.reordered},           {"observed_s", number(fit.observed_s)},
      {"interval_s", fit.interval.seconds()}, {"free_running", fit.free_running}};
  out["evidence"] = evidence_json(fit.observed_s, fit.received);
  for (const fit::Leap& leap : fit.leaps) {
    out["leaps"].push_back({{"of", name_of(leap.of)},
                            {"size_s", static_cast<double>(leap.size_ns) * 1e-9},
                            {"after_s", leap.after.seconds()}});
  }
  if (fit.loss) out["loss"] = loss_json(*fit.loss);
  out["delay"] = {
      {"law", fit.law.recorded ? "empirical"
                               : std::string(random::name_of(fit.law.families.front().law.family))},
      {"farthest_tail", fit.law.farthest_tail}};
  out["delay"]["known"] = fit.shown == fit::Shown::delay;
  out["delay"]["families"] = fit.shown == fit::Shown::nothing ? nlohmann::ordered_json::array()
                                                              : json_of(fit.law.families);
  out["sender_stalls"] = stalls_json(fit.sender);
  if (fit.outages) out["outages"] = stalls_json(*fit.outages);
  if (fit.way) out["hold_ups"] = stalls_json(*fit.way);
  if (fit.monitor) out["monitor_stalls"] = stalls_json(*fit.monitor);
  for (const double value : fit.correlation.lags) out["delay_correlation"].push_back(number(value));
  out["features"] = json_of(fit.features);
  return out;
}

/// The fit of all heartbeats, and of each link if there are several.
struct Model {
  fit::TraceFit all;
  std::vector<FittedLink> links = {};
};

// The fit of all heartbeats, with what the fits of the links know better.
fit::TraceFit with_parts_of_links(const Model& model) {
  fit::TraceFit out = model.all;
  // What was tested on the records end to end tells of their seams.
  out.features.clear();
  out.leaps.clear();
  out.jitter_ratio = 0;
  out.delays_depend = false;
  out.free_running = false;
  bool is_recorded = false;
  std::int64_t most = 0;
  for (const FittedLink& link : model.links) {
    const fit::TraceFit& own = link.fit;
    if (own.received > most) {
      most = own.received;
      out.interval = own.interval;
      out.nominal = own.nominal;
      out.law = own.law;
      out.sender = own.sender;
      out.way = own.way;
    }
    out.law.recorded = is_recorded = is_recorded || own.law.recorded;
    out.free_running = out.free_running || own.free_running;
    out.jitter_ratio = std::max(out.jitter_ratio, own.jitter_ratio);
    out.delays_depend = out.delays_depend || own.delays_depend;
    for (fit::Feature feature : own.features) {
      feature.found.insert(0, link.target + ": ");
      std::vector<fit::Feature>& all = out.features;
      const auto same = std::find_if(all.begin(), all.end(), [&](const fit::Feature& known) {
        return known.name == feature.name;
      });
      if (same == all.end()) {
        all.push_back(std::move(feature));
      } else if (same->holds && !feature.holds) {
        *same = std::move(feature);
      }
    }
  }
  return out;
}

// Senders with delays of their own are links of their own.
Model model_of(const std::vector<Scanned>& senders, Duration interval,
               const fit::TraceFitOptions& options) {
  if (senders.size() == 1) return {fit::fit_trace(record_of(senders.front(), interval), options)};
  Model out{fit::fit_trace(joined_record(senders, interval), options)};
  if (out.all.shown != fit::Shown::delay || senders.size() > kMostTargets) return out;
  for (const Scanned& one : senders)
    out.links.push_back({name_of(one.input), fit::fit_trace(record_of(one, interval), options)});
  return out;
}

Model as_recorded(Model model, const fit::TraceFitOptions& options) {
  model.all = fit::as_recorded(std::move(model.all), options);
  for (FittedLink& link : model.links) link.fit = fit::as_recorded(std::move(link.fit), options);
  return model;
}

FitParts parts_of(const FitRequest& request, const std::vector<Scanned>& senders,
                  const Model& model) {
  const fit::TraceFit joined = model.links.empty() ? fit::TraceFit{} : with_parts_of_links(model);
  const fit::TraceFit& fitted = model.links.empty() ? model.all : joined;
  const auto lacks_interval = [](const FittedLink& link) { return link.fit.interval.ns <= 1; };
  if (fitted.interval.ns <= 1 || std::ranges::any_of(model.links, lacks_interval)) {
    fail(kInvalid, request.input.path +
                       ": most heartbeats share their time with another one, so they show no "
                       "interval; expected finer times and one name for each sender, or --rtt "
                       "1:ms for a list of round trips");
  }
  const std::string every = exact_time(fitted.interval.seconds(), 3);
  if (fitted.received < request.fewest_beats) {
    // The file may have been misread.
    const trace::TraceFacts& facts = senders.front().scan.facts;
    std::string reading = facts.guess.empty() ? "" : "\n" + facts.guess;
    for (const trace::Doubt& doubt : facts.doubts) reading += "\nDoubt: " + doubt.text;
    fail(kInvalid, request.input.path + ": " + std::to_string(fitted.received) +
                       " heartbeats are too few for a fit; expected at least " +
                       std::to_string(kFewestBeats) + ", which take " +
                       exact_time(fitted.interval.seconds() * kFewestBeats, 3) +
                       " at one every " + every + reading);
  }
  const FitName name = name_of_fit(request);
  FitParts parts;
  parts.size = readable_count(static_cast<double>(fitted.received)) + " heartbeats over " +
               exact_time(fitted.observed_s, 3);
  parts.remarks = remarks_on(senders.front().scan);
  if (!model.links.empty()) {
    parts.remarks.insert(
        parts.remarks.begin(),
        std::to_string(senders.size()) +
            " targets are as many links, each with its own delay and loss (--target takes one)");
  } else if (senders.size() > 1) {
    parts.remarks.insert(parts.remarks.begin(),
                         std::to_string(senders.size()) +
                             " senders count as hosts of one network: the scenario is of one of "
                             "them, fitted to all (--target takes one)");
  }
  if (request.interval.ns > 0 && !fitted.nominal) {
    parts.remarks.push_back("--interval " + format_duration(request.interval) +
                            " is not used: the heartbeats were sent every " + every);
  }
  Duration silence{};
  std::string doubt;
  for (const Scanned& one : senders) {
    silence = std::max(silence, one.scan.longest_silence);
    if (doubt.empty()) doubt = one.scan.facts.doubt_on_rates();
  }
  parts.scenario = scenario_of(
      request, fitted,
      "Fitted by flatline " FLATLINE_VERSION " from " + name.file + ": " + parts.size + ".",
      model.links, silence, doubt);
  parts.fitted = numbers_by_part(fitted, model.links);
  parts.page = page_of(fitted, name.file, senders.front().scan.facts.round_trip,
                       silence, model.links);
  if (is_of_pings(request.input))
    parts.page.summary.emplace_back(
        "A ping sees no pause of your own process. The scenario has a line for adding yours.");
  parts.features = fitted.features;
  parts.numbers = numbers_of(fitted);
  for (const FittedLink& link : model.links) {
    parts.numbers["links"].push_back({{"target", link.target}});
    parts.numbers["links"].back().update(numbers_of(link.fit));
  }
  parts.size += ", every " + every;
  return parts;
}

FitCheck replayed_curves(const FitRequest& request, const Model& model) {
  if (model.links.empty()) return study::replayed_curves(request, model.all);
  return study::replayed_curves(request, with_parts_of_links(model));
}

// If the formulas do not give the false alarms of the recording, the recorded values may.
Fitted fit_trace(const FitRequest& request) {
  const std::vector<Scanned> senders = scanned_senders(request);
  Model model = model_of(senders, request.interval, request.options);
  FitParts parts = parts_of(request, senders, model);
  if (!request.checks_itself) return put_together(request, std::move(parts));
  const FitCheck replayed = replayed_curves(request, model);
  parts.comparison = compared(replayed, parts.scenario);
  if (parts.comparison.differs() && request.options.laws != fit::LawChoice::family) {
    FitParts other = parts_of(request, senders, as_recorded(std::move(model), request.options));
    other.comparison = compared(replayed, other.scenario);
    other.remarks.emplace_back(
        "the scenario draws delays and stalls as they were recorded: formulas came less close to "
        "the replay");
    if (is_much_closer(other.comparison, parts.comparison)) parts = std::move(other);
  }
  return put_together(request, std::move(parts));
}

}  // namespace

bool fit_disagrees(const TraceInput& input) try {
  FitRequest request;
  request.input = input;
  const std::vector<Scanned> senders = scanned_senders(request);
  const Model model = model_of(senders, {}, {});
  const FitCheck found =
      compared(replayed_curves(request, model), parts_of(request, senders, model).scenario);
  return found.differs_widely() || found.detection_differs();
} catch (const Failure&) {
  return false;
}

// One of the three kinds of files, by its first lines; a table of numbers is one if a column is
// named.
Fitted fit_file(const FitRequest& request) {
  const trace::Format format = request.input.format();
  const trace::ArrivalOptions& columns = request.input.columns;
  const bool named = !columns.column.empty() || !columns.send_column.empty();
  if (format == trace::Format::matrix && !named) return fit_matrix(request);
  const bool lacks_times = format == trace::Format::table && !columns.round_trips.empty() &&
                           !request.input.heartbeats &&
                           !trace::ArrivalReader::open(request.input.path, columns);
  if ((format == trace::Format::round_trip_list || lacks_times) && !named)
    return fit_round_trip_list(request);
  if (trace::is_pause_log(format)) return fit_pause_log(request);
  if (request.resolution.ns > 0)
    fail(kUsage, "--resolution is for logs of histograms; this is not one");
  return fit_trace(request);
}

}  // namespace flatline::study
