#include "tune/request/recorded.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "product_study/product.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/node.hpp"
#include "tune/request/set_values.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

struct Kind {
  std::string one;     // "ping to one host"
  std::string many;    // "pings to %d hosts"
  std::string source;  // "ping"
};

Kind kind_of(trace::Format format) {
  if (format == trace::Format::ping || format == trace::Format::fping)
    return {"ping to one host", "pings to", "ping"};
  if (trace::is_pause_log(format)) {
    return format == trace::Format::histogram_log
               ? Kind{"a node's hiccup log", "the hiccup logs of", "the log"}
               : Kind{"a node's GC log", "the GC logs of", "the log"};
  }
  return {"one sender's heartbeats", "the heartbeats of", "heartbeats"};
}

constexpr std::size_t kRemarked = 3;  // so many traces tell of themselves one by one

constexpr std::size_t kMostSilences = 10'000;  // shorter ones need no check: the model knows them

void keep_longest(std::vector<Duration>& silences) {
  std::sort(silences.begin(), silences.end(), std::greater<>());
  silences.resize(std::min(silences.size(), kMostSilences));
}

// How heartbeats of another interval would have told of what a record shows.
struct Retold {
  Duration shortest{};  // gap that surely holds one of them; shorter ones are left to the model
  Duration longer{};    // than the gap is the silence, on average
};

void add_silences(const TraceInput& input, const Retold& retold, std::vector<Duration>& out) {
  std::optional<LocalInstant> last;
  for_each_arrival(input, [&](const trace::Arrival& arrival, std::int64_t) {
    if (last && arrival.at - *last > retold.shortest)
      out.push_back(arrival.at - *last + retold.longer);
    last = std::max(last.value_or(arrival.at), arrival.at);
    if (out.size() > 4 * kMostSilences) keep_longest(out);
  });
}

std::string known_text(const Kind& kind, const std::vector<Duration>& records) {
  const auto [least, most] = std::minmax_element(records.begin(), records.end());
  const std::string time = long_time(most->seconds());
  if (records.size() == 1) return time + " of " + kind.one;
  const bool is_even = least->seconds() > 0.9 * most->seconds();
  return kind.many + " " + std::to_string(records.size()) + " hosts, " +
         (is_even ? time + " each" : "up to " + time + " each");
}

// The detectors as a scenario has them. Their dials are searched: any value will do.
std::string detectors_json(const std::vector<std::string>& names) {
  std::string out;
  for (const std::string& name : names) {
    std::string parameters;
    for (const detect::ParameterInfo& parameter : detect::find_detector(name)->parameters) {
      if (parameter.default_value || parameter.optional) continue;
      if (!parameter.dial) {
        fail(kUsage, name + " needs " + parameter.name +
                         " as well; expected a scenario that sets it (flatline fit writes one)");
      }
      const bool is_time = parameter.type == detect::ParameterType::duration;
      const bool is_share = parameter.max > 0 && parameter.max <= 1;
      parameters = "\"" + parameter.name + "\":" + (is_time ? "\"10s\"" : is_share ? "0.9" : "8");
    }
    out += (out.empty() ? "{\"" : ",{\"") + name + "\":{" + parameters + "}}";
  }
  return "[" + out + "]";
}

// --set nodes=60: so many has the cluster, whoever was recorded.
std::optional<std::size_t> cluster_in(const std::vector<std::string>& set) {
  std::optional<std::size_t> cluster;
  for (const std::string& value : values_set_for("nodes", set)) {
    const auto count = parse_count(value);
    if (!count.ok() || count.value() < 1)
      fail(kUsage, "--set nodes=" + value + ": expected the number of nodes in your cluster");
    cluster = static_cast<std::size_t>(count.value());
  }
  return cluster;
}

std::string value_at(const scenario::Document& document, const char* key) {
  const scenario::Node* found = document.root().find("watch")->members.front().value.find(key);
  return found == nullptr ? "" : scenario::setting_of(*found);
}

// The detectors of a product, as JSON. One that pings names none, and has the counter of pull.
std::string detectors_in(const scenario::Document& product) {
  if (const scenario::Node* named = product.root().find("detectors"))
    return scenario::json_of(*named);
  const std::string fall = value_at(product, "fall");
  return R"([{"health_check": {"interval": ")" + value_at(product, "interval") +
         R"(", "timeout": ")" + value_at(product, "timeout") +
         (fall.empty() ? "\"" : R"(", "fall": )" + fall) + "}}]";
}

// The scenario of a record with the heartbeats, the transport and the detector of a product.
std::string watched_by(const systems::System& system, const std::string& scenario,
                       const std::string& name) {
  const auto own =
      value_or_fail(scenario::Document::parse(system.scenario(), system.name()), kInvalid);
  auto document = value_or_fail(scenario::Document::parse(scenario, name), kInvalid);
  const std::string jitter = value_at(own, "jitter");
  for (const auto& [place, value] :
       {std::pair<std::string, std::string>{"/watch/push/interval", value_at(own, "interval")},
        {"/watch/push/jitter", jitter.empty() ? R"({"ratio": 0})" : jitter},
        {"/detectors", detectors_in(own)}}) {
    document = value_or_fail(document.with(place, value, system.name()), kInvalid);
  }
  const scenario::Node* link = own.root().find("link");
  for (const std::string key : {"transport", "tcp"}) {
    const scenario::Node* value = link == nullptr ? nullptr : link->find(key);
    if (value == nullptr || value->text == "udp") continue;
    // TCP delivers nothing twice.
    document = value_or_fail(document.without("/link/duplicate")
                                 .with("/link/" + key, scenario::setting_of(*value), system.name()),
                             kInvalid);
  }
  if (const scenario::Node* reconnect = own.root().find("reconnect")) {
    document = value_or_fail(
        document.with("/reconnect", scenario::json_of(*reconnect), system.name()), kInvalid);
  }
  return scenario::json_of(document.root());
}

// Clocks differ, and workers sleep after their work: measured intervals this near each other are
// one. Gives the plainest time within what may be meant, which is that of the slowest sender if
// more than clocks differ. Nothing if all are equal anyway, or too far apart.
std::optional<Duration> common_interval(const std::vector<Duration>& measured) {
  constexpr std::int64_t kMeant = 1000;  // a thousandth
  constexpr std::int64_t kSame = 5;      // a fifth
  const auto [shortest, longest] = std::minmax_element(measured.begin(), measured.end());
  if (*shortest == *longest || *longest - *shortest > *longest / kSame) return std::nullopt;
  const Duration from = *longest - *shortest > *longest / 100 ? *longest : *shortest;
  const std::int64_t least = from.ns - from.ns / kMeant;
  const std::int64_t most = longest->ns + longest->ns / kMeant;
  std::int64_t step = 1;
  while (most / step >= 10) step *= 10;
  while (most / step * step < least) step /= 10;
  return Duration{most / step * step};
}

Duration recorded_interval(const Fitted& fitted, const std::string& name) {
  const auto document = value_or_fail(scenario::Document::parse(fitted.scenario, name), kInvalid);
  return value_or_fail(parse_duration(value_at(document, "interval")), kInvalid);
}

// A sender that was hardly heard is taken out of `traces`, with a remark, if others are left. If
// none has enough heartbeats by itself, they need enough together.
std::vector<Fitted> fits_of(std::vector<FitRequest>& traces, std::vector<std::string>& remarks) {
  constexpr std::int64_t kFewestOfMany = 10;
  const auto beats_of = [](const FitRequest& trace) {
    return trace.input.heard ? trace.input.heard->arrivals.size() : kFewestBeats;
  };
  std::int64_t most = 0, together = 0;
  for (const FitRequest& trace : traces) {
    most = std::max(most, beats_of(trace));
    together += beats_of(trace) >= kFewestOfMany ? beats_of(trace) : 0;
  }
  if (together < kFewestBeats && traces.size() > 1)
    fail(kInvalid, traces.front().input.path + ": the heartbeats of " +
                       std::to_string(traces.size()) + " senders are too few; expected at least " +
                       std::to_string(kFewestBeats) + " in all, and " +
                       std::to_string(kFewestOfMany) + " of each");
  const std::int64_t fewest =
      most < kFewestBeats && traces.size() > 1 ? kFewestOfMany : kFewestBeats;
  for (FitRequest& trace : traces) trace.fewest_beats = fewest;
  const auto is_hardly_heard = [&](const FitRequest& trace) { return beats_of(trace) < fewest; };
  const auto few = std::count_if(traces.begin(), traces.end(), is_hardly_heard);
  if (few > 0 && few < std::ssize(traces)) {
    const auto first = std::find_if(traces.begin(), traces.end(), is_hardly_heard);
    remarks.push_back("senders with fewer than " + std::to_string(fewest) +
                      " heartbeats are left out of the model: " + name_of(first->input) +
                      (few > 1 ? " and " + std::to_string(few - 1) + " more" : ""));
    std::erase_if(traces, is_hardly_heard);
  }
  std::vector<Fitted> out;
  for (const FitRequest& trace : traces) {
    if (trace.input.format() == trace::Format::matrix)
      fail(kInvalid, trace.input.path +
                         ": a matrix of round trips does not show how heartbeats behave over time; "
                         "expected heartbeats, a ping or a log of pauses");
    out.push_back(fit_file(trace));
  }
  return out;
}

// Delays that are replayed in their recorded order cannot be replaced.
void require_recorded_delays(const Fitted& fitted, const std::string& name,
                             const std::vector<std::string>& set) {
  const auto replaces = std::find_if(set.begin(), set.end(), [](const std::string& text) {
    const std::string key = text.substr(0, text.find('='));
    return key == loading::kRoundTrip || key == "delay" || key == "/link/delay";
  });
  if (replaces == set.end()) return;
  const auto document = value_or_fail(scenario::Document::parse(fitted.scenario, name), kInvalid);
  if (document.root().find("link")->find("stretches") != nullptr)
    fail(kUsage, "--set " + *replaces +
                     ": the recording already tells the delays; expected either " + name +
                     " or this --set");
}

// The interval of hosts that were watched in the same way, as a setting.
std::vector<std::string> common_setting(const std::vector<FitRequest>& traces,
                                        const std::vector<Fitted>& fits) {
  std::vector<Duration> intervals;
  for (std::size_t i = 0; i < fits.size(); ++i)
    intervals.push_back(recorded_interval(fits[i], traces[i].input.path));
  const auto interval = common_interval(intervals);
  if (!interval) return {};
  return {"/watch/push/interval=" + format_duration(*interval)};
}

// A remark on all senders of a file is made once. Any other remark names its sender.
void add_remarks_of(std::size_t which, const std::vector<FitRequest>& traces,
                    const std::vector<Fitted>& fits, std::vector<std::string>& out) {
  const TraceInput& input = traces[which].input;
  for (const std::string& remark : fits[which].answer.remarks) {
    std::string text = input.path;
    for (std::size_t i = 0; i < traces.size() && text == input.path; ++i) {
      const bool lacks_it = std::ranges::count(fits[i].answer.remarks, remark) == 0;
      if (traces[i].input.path == input.path && lacks_it) text.append(", ").append(name_of(input));
    }
    text.append(": ").append(remark);
    if (std::ranges::count(out, text) == 0) out.push_back(std::move(text));
  }
}

}  // namespace

Recorded recorded(const std::vector<FitRequest>& files, const std::vector<std::string>& detectors,
                  const loading::Overrides& given, const std::optional<systems::System>& system) {
  if (system) {
    require_own_settings(*system, "--set", given.set);
    require_own_settings(*system, "--axis", given.axes);
  }
  std::vector<FitRequest> traces = one_for_each_host(files);
  Recorded out;
  std::vector<TraceInput> senders;
  for (const FitRequest& trace : traces) {
    if (trace.input.heard) senders.push_back(trace.input);
  }
  out.origin.crashes = crashes_in(senders);
  loading::Overrides overrides = given;
  out.cluster = cluster_in(overrides.set);
  if (system) {
    if (system->dial().judge->of_team()) {
      fail(kUsage, "members of " + system->name() +
                       " judge each other by their messages, which a trace does not contain; "
                       "expected flatline tune " +
                       system->name() + " without traces");
    }
    for (const std::string& text : overrides.set) {
      const bool is_hang = !system->hang().empty() && text.starts_with(system->hang() + "=");
      if (is_hang || (text.starts_with("pause_") && system->has(text.substr(0, text.find('=')))))
        fail(kUsage, "--set " + text + ": the recording already tells how long faults last");
    }
    out.system = with_settings(*system, overrides.set);
    for (std::string& axis : overrides.axes) {
      if (!axis.starts_with(system->dial().name + "=") || !system->dial().moves_heartbeats) {
        axis = scenario_axis(*out.system, axis);
        continue;
      }
      for (const auto& [value, one] : along(*out.system, axis))
        out.dial_values.push_back(one.dial_value());
      axis.clear();
    }
    std::erase(overrides.axes, "");
  } else {
    std::erase_if(overrides.set, [](const auto& text) { return text.starts_with("nodes="); });
    overrides.set.insert(overrides.set.begin(), "/detectors=" + detectors_json(detectors));
  }
  Duration longest{};  // pause
  std::string longest_in;
  std::vector<Duration> records;
  std::map<Duration, std::string> intervals;  // with one sender each
  Kind kind;
  const std::vector<Fitted> fits = fits_of(traces, out.origin.remarks);
  loading::Overrides all = overrides;
  // A product brings its own interval.
  const std::vector<std::string> common =
      system ? std::vector<std::string>{} : common_setting(traces, fits);
  all.set.insert(all.set.begin(), common.begin(), common.end());
  all.set.insert(all.set.begin(), {"/sweep={}", "/nodes/sender=1"});
  for (std::size_t i = 0; i < traces.size(); ++i) {
    const FitRequest& trace = traces[i];
    const Fitted& fitted = fits[i];
    const trace::Format format = trace.input.format();
    const std::string& name = trace.input.path;
    require_recorded_delays(fitted, name, overrides.set);
    const loading::LoadedScenario loaded =
        load_text(system ? watched_by(*out.system, fitted.scenario, name) : fitted.scenario, name,
                  fitted.answer.files, all, out.system);
    out.plans.push_back(plan_of(loaded, true));
    out.origin.files.push_back(fitted.answer.files);
    if (!fitted.pauses.empty() && fitted.pauses.back() > longest) {
      longest = fitted.pauses.back();
      longest_in = trace.input.path;
    }
    if (traces.size() <= kRemarked) add_remarks_of(i, traces, fits, out.origin.remarks);
    const bool is_log = trace::is_pause_log(format);
    kind = kind_of(format);
    records.push_back(loaded.scenario.evidence->record);
    const std::string sender = name_of(trace.input);
    intervals.emplace(loaded.scenario.push.interval,
                      sender == name ? name : sender + " in " + name);
    if (is_log) {
      // Who stops is silent for as long, and for what was left of the interval.
      for (const Duration& pause : fitted.pauses)
        out.origin.silences.push_back(pause + loaded.scenario.push.interval / 2);
    } else {
      // An outage of some length is silence until the next heartbeat, half an interval later.
      const Duration interval = loaded.scenario.push.interval;
      const Duration own = system ? recorded_interval(fitted, trace.input.path) : Duration{};
      add_silences(trace.input, system ? Retold{own + interval, interval / 2 - own} : Retold{},
                   out.origin.silences);
    }
  }
  if (intervals.size() > 1) {
    const auto &first = *intervals.begin(), &last = *intervals.rbegin();
    fail(kInvalid, first.second + " sends every " + rough_duration(first.first) + ", and " +
                       last.second + " every " + rough_duration(last.first) +
                       "; expected hosts that are watched in the same way, or --set interval=TIME "
                       "with the interval that all of them will have");
  }
  if (traces.size() > kRemarked && longest.ns > 0) {
    out.origin.remarks.push_back(
        std::to_string(traces.size()) + " logs; the longest pause of all, " +
        readable_time(longest.seconds()) + ", is in " + longest_in);
  }
  out.origin.known = known_text(kind, records);
  out.origin.source = kind.source;
  keep_longest(out.origin.silences);
  return out;
}

}  // namespace flatline::study
