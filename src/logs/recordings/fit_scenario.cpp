#include "recordings/fit_scenario.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "base/printable.hpp"
#include "base/round_numbers.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "flatline/scenario/scenario.hpp"
#include "recordings/column_options.hpp"
#include "recordings/fit_parts.hpp"
#include "recordings/round_fit.hpp"
#include "scenario/node.hpp"

namespace flatline::study {
namespace {

using random::Distribution;
using random::Family;

// More recorded values than this are thinned to as many, evenly by rank.
constexpr std::size_t kMostRecorded = 200'000;
constexpr int kSenders = 10;

// The law's own object, without `plus`.
std::string bare_law(const Distribution& law) {
  const std::string name(random::name_of(law.family));
  const std::string value = quoted(law.value), shape = format_number(law.shape, 6);
  const auto object = [&](const std::string& keys) { return "\"" + name + "\": {" + keys + "}"; };
  switch (law.family) {
    case Family::uniform:
      return "\"uniform\": [" + value + ", " + quoted(law.second) + "]";
    case Family::exponential:
      return object("\"mean\": " + value);
    case Family::normal:
      return object("\"mean\": " + value + ", \"deviation\": " + quoted(law.second));
    case Family::lognormal:
      return object("\"median\": " + value + ", \"sigma\": " + shape);
    case Family::empirical:
      return "\"empirical\": " + quoted(law.file);
    default:
      return object("\"shape\": " + shape + ", \"scale\": " + value);
  }
}

}  // namespace

std::string quoted(Duration d) {
  return "\"" + format_duration(d) + "\"";
}

std::string quoted(const std::string& text) {
  return scenario::in_quotes(text);
}

std::string law_text(const Distribution& law) {
  if (law.family == Family::constant) return quoted(law.value + law.plus);
  std::string out = "{" + bare_law(law);
  if (law.plus.ns > 0) out += ", \"plus\": " + quoted(law.plus);
  return out + "}";
}

namespace {

std::string column(const std::string& name, const std::vector<std::int64_t>& values) {
  std::string out = name + "\n";
  for (const std::int64_t value : values) out.append(std::to_string(value)).append("\n");
  return values.empty() ? out + "\n" : out;
}

}  // namespace

std::string recorded_file(const std::string& column, const std::vector<std::int64_t>& values) {
  std::string out = column + "\n";
  const std::size_t n = std::min(values.size(), kMostRecorded);
  for (std::size_t i = 0; i < n; ++i) {
    const std::size_t at = n == values.size() ? i : (2 * i + 1) * values.size() / (2 * n);
    out += std::to_string(values[at]) + "\n";
  }
  return out;
}

std::string parameters_text(const std::vector<fit::Parameter>& parameters) {
  std::string out;
  for (const fit::Parameter& p : parameters)
    out += (out.empty() ? "" : ", ") + p.name + " " + with_interval(p);
  return out;
}

namespace {

// So many intervals, as far as a scenario may go.
Duration times(Duration interval, std::int64_t n) {
  return interval > kLongestTime / n ? kLongestTime : interval * n;
}

// Two digits are enough for a setting to start from.
Duration to_few_digits(Duration d, std::int64_t below = 100) {
  std::int64_t step = 1;
  while (d.ns / step >= below) step *= 10;
  return {std::min(kLongestTime.ns, (d.ns + step / 2) / step * step)};
}

// "250 ms", or "1 ms to 2 s".
std::string range_text(std::int64_t from, std::int64_t to) {
  const std::string least = exact_time(static_cast<double>(from) * 1e-9, 3);
  const std::string most = exact_time(static_cast<double>(to) * 1e-9, 3);
  return least == most ? least : least + " to " + most;
}

// Whether another command needs nothing but the path to read the same recording.
bool is_read_by_its_name(const FitRequest& request) {
  std::error_code unknown;
  return request.rotated.empty() && given_options(request.input).empty() &&
         printable(request.input.path) == request.input.path &&
         std::filesystem::is_regular_file(request.input.path, unknown);
}

class Writer {
 public:
  Writer(const FitRequest& request, const fit::TraceFit& fit, const std::string& source,
         const std::vector<FittedLink>& links, Duration longest_silence, const std::string& doubt)
      : request_(request), fit_(fit), links_(links) {
    add("// " + source);
    add("// Numbers in brackets are 95 % intervals. report.html shows how well each part fits.");
    add("{");
    add("  \"name\": " + quoted("fit of " + name_of_fit(request).slug) + ",");
    add(std::string("  \"why\": \"Which settings ") +
        (fit_.delays.empty() ? "bear the pauses that were recorded"
                             : "suit the network that was recorded") +
        "?\",");
    write_size(longest_silence, doubt);
    write_links();
    write_push();
    write_faults();
    out_.text += settings_text(fit_.interval, longest_silence);
    add("}");
  }

  FittedScenario take() { return std::move(out_); }

 private:
  void add(const std::string& line) { out_.text += line + "\n"; }

  [[nodiscard]] int senders() const {
    return links_.empty() ? kSenders : static_cast<int>(links_.size());
  }

  // So long that what is simulated adds nothing to what the record leaves open; at most a week.
  void write_size(Duration longest_silence, const std::string& doubt) {
    const double seconds = std::min(fit_.observed_s * 100 / senders(), 7 * 86400.0);
    const Duration duration{std::max<std::int64_t>(std::llround(seconds * 1e9), fit_.interval.ns)};
    add("  \"duration\": " + quoted(to_few_digits(duration)) + ",");
    const bool pauses = fit_.received == 0;
    add("  // " +
        limits_text(pauses ? "the log" : "heartbeats", fit_.observed_s,
                    pauses ? "pauses" : "silences") +
        " Any figure beyond that is an assumption.");
    const auto time = [](double length_s) {
      return quoted(
          to_few_digits({std::max<std::int64_t>(1, std::llround(length_s * 1e9))}, 10'000));
    };
    std::string evidence = "\"record\": " + time(fit_.observed_s);
    // How much slow times make rates stray is itself known from this one record only. Measured on
    // simulated traces: with half of its length the intervals hold at all timeouts at once.
    if (fit_.law.recorded && fit_.delays_depend) {
      add("  // Slow heartbeats come together: the record tells half as much, intervals are "
          "wider.");
      evidence += ", \"worth\": " + time(fit_.observed_s / 2);
    }
    if (!pauses) evidence += ", \"heartbeats\": " + std::to_string(fit_.received);
    if (longest_silence.ns > 0)
      evidence += ", \"longest_silence\": " + time(longest_silence.seconds());
    if (!doubt.empty()) evidence += ", \"doubt\": " + quoted(doubt);
    if (request_.checks_itself && is_read_by_its_name(request_))
      evidence += ", \"recording\": " + quoted(request_.input.path);
    add("  \"evidence\": {" + evidence + ", \"rarest_per_hour\": " +
        format_number(scenario::rarest_per_hour(fit_.observed_s), 3) + "},");
    add("  \"nodes\": {\"sender\": " + std::to_string(senders()) + ", \"monitor\": 1},");
  }

  void write_links() {
    if (links_.empty()) {
      add("  \"link\": {");
      write_link(fit_, "");
      add("  },");
      return;
    }
    for (std::size_t i = 0; i < links_.size(); ++i) {
      add(i == 0 ? "  \"links\": [{" : "  }, {");
      add("    // The target " + quoted(links_[i].target));
      add("    \"from\": " + node_of(i) + R"(, "to": "monitor", "both_ways": true,)");
      write_link(links_[i].fit, files_of(i));
    }
    add("  }],");
  }

  static std::string node_of(std::size_t link) { return quoted("sender/" + std::to_string(link)); }
  static std::string files_of(std::size_t link) { return "link-" + std::to_string(link) + "-"; }

  // `files`: how the names of its files begin.
  void write_link(const fit::TraceFit& fit, const std::string& files) {
    if (fit.shown != fit::Shown::delay) {
      add("    // The delay is not known: the recording has only times of arrival. Add yours to "
          "this.");
    }
    if (fit.law.recorded) {
      std::vector<std::int64_t> delays = fit.in_order.all;
      const std::string stalls =
          recorded_stalls(files, "sender", fit.in_order.sender_stalls, delays) +
          recorded_stalls(files, "monitor", fit.in_order.monitor_stalls, delays);
      out_.files.push_back({files + "delays.csv", column("delay_ns", delays)});
      add("    // The " + std::to_string(delays.size()) +
          " recorded delays in stretches of their order, so that slow times stay together; no "
          "slower delay is made up.");
      add("    \"delay\": {\"empirical\": " + quoted(files + "delays.csv") + "},");
      add("    \"stretches\": {\"length\": " + quoted(fit.stretch) +
          ", \"spacing\": " + quoted(fit.interval) + stalls + "}" + after_delay(fit));
    } else if (fit.delays.empty()) {
      add("    // The log does not describe the network: put your delay and loss here.");
      add("    \"delay\": " + law_text(fit.law.families.front().law) + after_delay(fit));
    } else {
      const fit::LawFit& best = fit.law.families.front();
      if (fit.shown != fit::Shown::nothing) add("    // " + parameters_text(best.parameters));
      add("    \"delay\": " + law_text(best.law) + after_delay(fit));
    }
    write_loss(fit);
    if (fit.duplicate_ratio > 0) {
      add("    \"duplicate\": " + format_number(fit.duplicate_ratio, 6) + (fit.fifo ? "," : ""));
    }
    if (fit.fifo) add("    \"order\": \"fifo\"");
  }

  // A column of the record that tells what stalls of an end added, which is taken off the delays.
  std::string recorded_stalls(const std::string& files, const std::string& end,
                              const std::vector<std::int64_t>& stalls,
                              std::vector<std::int64_t>& delays) {
    if (stalls.empty()) return "";
    for (std::size_t i = 0; i < stalls.size(); ++i) delays[i] -= stalls[i];
    const std::string file = files + end + "-stalls-in-order.csv";
    out_.files.push_back({file, column("length_ns", stalls)});
    return ",\n      \"" + end + "_stalls\": {\"empirical\": " + quoted(file) + "}";
  }

  static bool has_more(const fit::TraceFit& fit) { return fit.duplicate_ratio > 0 || fit.fifo; }
  static std::string after_delay(const fit::TraceFit& fit) {
    return fit.loss || has_more(fit) ? "," : "";
  }

  void write_loss(const fit::TraceFit& fit) {
    if (!fit.loss) return;
    const fit::LossFit& loss = *fit.loss;
    const std::string end = has_more(fit) ? "," : "";
    if (loss.choose_bursts) {
      const world::GilbertElliott& law = loss.bursts->law;
      add("    // " + parameters_text(loss.bursts->parameters));
      add("    \"loss\": {\"gilbert_elliott\": {\"good_mean\": " + quoted(law.good_mean) +
          ", \"bad_mean\": " + quoted(law.bad_mean) +
          ", \"loss_good\": " + format_number(law.loss_good, 6) +
          ", \"loss_bad\": " + format_number(law.loss_bad, 6) + "}}" + end);
      return;
    }
    add("    // " + std::to_string(loss.lost) + " of " + std::to_string(loss.sent) +
        (fit.outages ? " lost; apart from the outages " : " lost: ") +
        with_interval(loss.probability));
    add("    \"loss\": " + format_number(loss.probability.value, 6) + end);
  }

  void write_push() {
    std::string line =
        "  \"watch\": {\"push\": {\"from\": \"sender\", \"to\": \"monitor\", \"interval\": " +
        quoted(fit_.interval);
    if (fit_.jitter_ratio > 0) {
      line += ", \"jitter\": {\"ratio\": " + format_number(fit_.jitter_ratio, 3) +
              ", \"of\": \"interval\"}";
    }
    add(line + "}},");
  }

  // One random fault, if any was seen.
  void write_fault(std::vector<std::string>& faults, const fit::StallPart& stalls,
                   const std::string& what, const std::string& file, const std::string& head) {
    if (stalls.seen == 0) {
      add("  // No " + what + " longer than " + rough_duration(stalls.threshold) +
          " were seen: 95 % sure that they are at least " +
          exact_time(stalls.mean_time_between.lo, 3) + " apart.");
      return;
    }
    const std::string count = what + " seen: " + std::to_string(stalls.seen);
    if (stalls.in_delays) {
      add("  // " + count + " that made a heartbeat later than " +
          rough_duration(stalls.threshold) +
          ". They are drawn as they came, in the order of the delays.");
      return;
    }
    const std::vector<std::int64_t>& lengths = stalls.lengths_ns;
    const std::string seen = count + ", " + range_text(lengths.front(), lengths.back()) + " long";
    std::string text =
        "    // " + seen + "; between them " + with_interval(stalls.mean_time_between);
    Distribution law;
    // Lengths that differ by nothing that a heartbeat could tell are one.
    const std::int64_t middle = lengths[lengths.size() / 2];
    if (!stalls.length.recorded) {
      law = stalls.length.families.front().law;
      text += "; " + parameters_text(stalls.length.families.front().parameters);
    } else if (lengths.back() - lengths.front() <= middle / 50) {
      law.value = to_few_digits(Duration{middle}, 1000);
    } else {
      law.family = Family::empirical;
      law.file = file;
      out_.files.push_back({file, recorded_file("length_ns", lengths)});
    }
    const Duration between{std::llround(stalls.mean_time_between.value * 1e9)};
    faults.push_back(text + "\n    " + head + ", \"mean_time_between\": " + quoted(between) +
                     ", \"length\": " + law_text(law) + "}}");
  }

  void write_faults() {
    std::vector<std::string> faults;
    const auto write_of = [&](const fit::TraceFit& fit, const std::string& nodes,
                              const std::string& files) {
      const std::string whose = links_.empty() ? "" : " (" + nodes + ")";
      write_fault(faults, fit.sender, "stalls of the sender" + whose, files + "sender-stalls.csv",
                  R"({"stall": {"nodes": )" + nodes);
      if (fit.outages)
        write_fault(faults, *fit.outages, "outages of the link" + whose, files + "outages.csv",
                    R"({"partition": {"a": )" + nodes + R"(, "b": "monitor", "each": true)");
      if (!fit.way) return;
      write_fault(faults, *fit.way, "hold-ups on the way" + whose, files + "hold-ups.csv",
                  R"({"hold_up": {"from": )" + nodes + R"(, "to": "monitor")");
    };
    if (links_.empty()) write_of(fit_, quoted("sender"), "");
    for (std::size_t i = 0; i < links_.size(); ++i)
      write_of(links_[i].fit, node_of(i), files_of(i));
    if (fit_.monitor) {
      write_fault(faults, *fit_.monitor, "stalls of the monitor", "monitor-stalls.csv",
                  "{\"stall\": {\"nodes\": \"monitor\"");
    }
    if (is_of_pings(request_.input)) {
      const std::string stall =
          R"({"stall": {"nodes": "sender", "mean_time_between": "1h", "length": "200ms..2s"}})";
      add("  // A ping sees no pause of your own process, such as a garbage collection. Add yours" +
          std::string(faults.empty() ? ":" : " to the faults:"));
      add("  // " + (faults.empty() ? "\"faults\": [" + stall + "]," : stall + ","));
    }
    if (faults.empty()) return;
    add("  \"faults\": [");
    for (std::size_t i = 0; i < faults.size(); ++i)
      add(faults[i] + (i + 1 < faults.size() ? "," : ""));
    add("  ],");
  }

  const FitRequest& request_;
  const fit::TraceFit& fit_;
  const std::vector<FittedLink>& links_;
  FittedScenario out_;
};

}  // namespace

std::string settings_text(Duration interval, Duration longest_silence) {
  constexpr std::size_t kOnOneLine = 12;
  const auto nearest = [](Duration time) {
    const double wanted = time.seconds();
    const std::vector<double> near = round_times(wanted / 2, wanted * 2);
    const auto best =
        std::ranges::min_element(near, {}, [&](double one) { return std::abs(one - wanted); });
    return quoted(std::min(kLongestTime, Duration{std::llround(*best * 1e9)}));
  };
  std::string timeouts;
  std::size_t count = 0;
  const Duration last = std::max(times(interval, 60), times(longest_silence, 2));
  for (const double time : round_times(1.1 * interval.seconds(), last.seconds())) {
    if (count > 0) timeouts += count % kOnOneLine == 0 ? ",\n                " : ", ";
    timeouts += quoted(Duration{std::llround(time * 1e9)});
    ++count;
  }
  return R"(  "detectors": [{"fixed_timeout": {"timeout": )" + nearest(times(interval, 5)) +
         "}}],\n  \"sweep\": {\n    \"interval\": [" + nearest(interval / 2) + ", " +
         quoted(interval) + ", " + nearest(times(interval, 2)) + "],\n    \"timeout\": [" +
         timeouts + "]\n  }\n";
}

bool is_of_pings(const TraceInput& input) {
  const trace::Format format = input.format();
  return format == trace::Format::ping || format == trace::Format::fping ||
         !input.columns.round_trips.empty();
}

std::string limits_text(const std::string& things, double record_s, const std::string& events) {
  return exact_time(record_s, 3) + " of " + things + " say nothing about " + events +
         " that occur less than once in " +
         exact_time(3600 / scenario::rarest_per_hour(record_s), 2) + ".";
}

std::string readable_value(const fit::Parameter& p, double value) {
  if (p.is_duration) return std::isinf(value) ? "-" : exact_time(value, 3);
  return p.name.starts_with("loss") ? readable_odds(value) : format_number(value, 3);
}

std::string with_interval(const fit::Parameter& p) {
  return readable_value(p, p.value) + " (" + readable_value(p, p.lo) + " to " +
         (std::isinf(p.hi) ? "any" : readable_value(p, p.hi)) + ")";
}

FittedScenario scenario_of(const FitRequest& request, const fit::TraceFit& fit,
                           const std::string& source, const std::vector<FittedLink>& links,
                           Duration longest_silence, const std::string& doubt) {
  if (!request.checks_itself)
    return Writer(request, fit, source, links, longest_silence, doubt).take();
  std::vector<FittedLink> round = links;
  for (FittedLink& link : round) link.fit = with_round_values(std::move(link.fit));
  return Writer(request, with_round_values(fit), source, round, longest_silence, doubt).take();
}

}  // namespace flatline::study
