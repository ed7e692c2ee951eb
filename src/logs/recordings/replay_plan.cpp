// Turns the detectors, settings and axes of a replay into a plan with one world.

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <set>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"
#include "recordings/given_detector.hpp"
#include "recordings/replay.hpp"
#include "sim/external/programs.hpp"

namespace flatline::study {
namespace {

using Texts = std::vector<std::string>;

constexpr const char* kSource = "settings";  // how error messages name the command line
constexpr const char* kInterval = "/watch/push/interval";

std::string label_in(const std::string& detector) {
  return detector.substr(0, detector.rfind('='));
}

// One sender and one monitor, with the requested detectors. The interval and the duration are
// placeholders for the values of the trace.
scenario::Document document_of(const Texts& detectors) {
  std::string entries;
  for (const std::string& text : detectors) {
    nlohmann::ordered_json entry{{name_in(text), nlohmann::ordered_json::object()}};
    if (label_in(text) != name_in(text)) entry["label"] = label_in(text);
    entries.append(entries.empty() ? "" : ",")
        .append(entry.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  return value_or_fail(
      scenario::Document::parse(
          R"({"name":"replay","nodes":{"sender":1,"monitor":1},"watch":{"push":{"from":"sender",)"
          R"("to":"monitor","interval":"1s","on_monitor_wake":"drain"}},"detectors":[)" +
              entries + R"(],"duration":"1h"})",
          kSource),
      kUsage);
}

// The document while settings are written into it.
struct Written {
  scenario::Document document;
  Texts names;  // the names that can be set
  std::set<std::string> places;
};

Texts names_of(const Texts& detectors) {
  Texts names{"interval", "dead_after", "trust_after", "check_every", "pause", "hold"};
  for (const std::string& text : detectors) {
    for (const auto& parameter : detect::find_detector(name_in(text))->parameters) {
      names.push_back(parameter.name);
      names.push_back(label_in(text) + "." + parameter.name);
    }
  }
  return names;
}

bool can_be_set(const std::string& place) {
  return place.starts_with("/detectors/") || place == kInterval;
}

// Whether a duration stands at a place that can be set.
bool takes_duration(const std::string& place) {
  const std::size_t slash = place.find_last_of('/');
  const std::size_t before = place.find_last_of('/', slash - 1);
  const std::string name = place.substr(slash + 1);
  const auto* info = detect::find_detector(place.substr(before + 1, slash - before - 1));
  if (info == nullptr) {
    const Texts durations{"interval", "dead_after", "check_every", "pause", "hold"};
    return std::ranges::find(durations, name) != durations.end();
  }
  return std::ranges::any_of(info->parameters, [&](const auto& known) {
    return known.name == name && known.type == detect::ParameterType::duration;
  });
}

// Appends `unit` to the bare numbers of an axis over durations.
std::string axis_in_unit(const std::string& text, const std::string& unit,
                         const scenario::Document& document) {
  const std::size_t equals = text.find('=');
  if (unit.empty() || equals == std::string::npos) return text;
  const auto places = document.places(text.substr(0, equals));
  if (!places.ok() || !std::ranges::all_of(places.value(), takes_duration)) return text;
  // The last of four parts, log:from:to:points, is a number of points.
  const bool has_points = std::ranges::count(text, ':') == 3;
  std::string out = text.substr(0, equals + 1);
  for (std::size_t at = equals + 1; at <= text.size();) {
    const std::size_t end = std::min(text.find_first_of(",:", at), text.size());
    const std::string value = text.substr(at, end - at);
    out += value;
    if (parse_number(value).ok() && !(has_points && end == text.size())) out += unit;
    if (end < text.size()) out += text[end];
    at = end + 1;
  }
  return out;
}

// Writes `value` wherever `key` stands. Only detectors and the nominal interval can be set, because
// the trace determines the rest. A bare number for a duration gets `unit`, if there is one.
void write(Written& written, const std::string& key, const std::string& value,
           const std::string& unit, const std::string& source) {
  const auto places = written.document.places(key);
  const bool is_known = std::ranges::find(written.names, key) != written.names.end();
  if (!places.ok() && is_known) fail(kUsage, source + ": " + places.problems().front().text());
  if (!places.ok() || !std::ranges::all_of(places.value(), can_be_set)) {
    std::string nearest = places.ok() ? "" : places.problems().front().suggestion;
    if (std::ranges::find(written.names, nearest) == written.names.end())
      nearest = nearest_name(key, written.names);
    fail(kUsage, source + ": no detector has a parameter \"" + key + "\"" +
                     (nearest.empty() ? "; expected one, or interval"
                                      : "; did you mean \"" + nearest + "\"?"));
  }
  for (const std::string& place : places.value()) {
    const bool bare = !unit.empty() && takes_duration(place) && parse_number(value).ok();
    written.document =
        value_or_fail(written.document.with(place, bare ? value + unit : value, source), kUsage);
    written.places.insert(place);
  }
}

// Fails with a list of all required parameters that are missing.
void require_parameters(const Written& written, const Texts& detectors) {
  Problems missing;
  for (std::size_t i = 0; i < detectors.size(); ++i) {
    const std::string name = name_in(detectors[i]);
    for (const auto& parameter : detect::find_detector(name)->parameters) {
      if (parameter.default_value || parameter.optional) continue;
      const std::string place =
          "/detectors/" + std::to_string(i) + "/" + name + "/" + parameter.name;
      if (written.places.contains(place)) continue;
      missing.push_back({{},
                         0,
                         {},
                         label_in(detectors[i]) + " needs --set " + parameter.name + "=VALUE (" +
                             parameter.help + ") or --axis",
                         {},
                         {}});
    }
  }
  if (!missing.empty()) fail(kUsage, missing);
}

Duration interval_of(const std::string& value, const std::string& unit, const std::string& source) {
  const bool bare = !unit.empty() && parse_number(value).ok();
  const auto interval = parse_duration(bare ? value + unit : value);
  if (!interval.ok()) fail(kUsage, source + ": " + interval.problems().front().text());
  if (interval.value().ns == 0) fail(kUsage, source + ": the interval must be above 0s");
  return interval.value();
}

ReplayRequest with_named_programs(ReplayRequest request) {
  for (const detect::DetectorInfo* program : sim::named_programs()) {
    const std::string detector = detect::label_of(*program) + "=" + program->name;
    if (!std::ranges::contains(request.detectors, detector)) request.detectors.push_back(detector);
  }
  return request;
}

bool needs(const std::vector<sim::JudgedSetting>& settings, bool detect::DetectorInfo::* what) {
  return std::ranges::any_of(settings,
                             [&](const sim::JudgedSetting& one) { return one.info->*what; });
}

}  // namespace

Duration interval_for(const std::vector<sim::JudgedSetting>& settings, Duration given,
                      const trace::TraceFacts& facts) {
  const Duration interval = given.ns > 0 ? given : facts.interval.value_or(Duration{});
  if (needs(settings, &detect::DetectorInfo::needs_interval) && interval.ns == 0)
    fail(kUsage, "a detector needs --interval DURATION: the sender's heartbeat interval");
  return interval;
}

void refuse_send_times(const std::vector<sim::JudgedSetting>& settings) {
  if (needs(settings, &detect::DetectorInfo::needs_sent_at))
    fail(kUsage, "a detector needs the sender's time stamps: give --sent-column");
}

std::string name_in(const std::string& detector) {
  return detector.substr(detector.rfind('=') + 1);
}

Judged judged_of(const ReplayRequest& asked) {
  Judged judged;
  ReplayRequest request = judged.request = with_named_programs(asked);
  for (const LabelledFile& file : asked.deadlines)
    judged.given.push_back(add_deadlines(file, request));
  loading::require_different_axes(request.axes);
  Written written{document_of(request.detectors), names_of(request.detectors), {}};
  for (const std::string& given : request.axes) {
    const std::string text = axis_in_unit(given, request.unit, written.document);
    const auto axis = value_or_fail(scenario::parse_axis(text), kUsage);
    // Write the first value, so that an axis can supply a required parameter.
    write(written, axis.name, axis.values.front(), "", "--axis " + text);
    written.document = value_or_fail(scenario::with_axis(written.document, text, "--axis"), kUsage);
  }
  for (const std::string& text : request.settings) {
    const auto [key, value] = loading::key_value(text, "--set");
    if (key == "interval" || key == kInterval) {
      judged.interval = interval_of(value, request.unit, "--set " + text);
    }
    write(written, key, value, request.unit, "--set " + text);
  }
  if (!request.interval.empty()) {
    const std::string source = "--interval " + request.interval;
    if (judged.interval.ns > 0) fail(kUsage, source + ": the interval is given twice");
    judged.interval = interval_of(request.interval, request.unit, source);
    write(written, kInterval, request.interval, request.unit, source);
  }
  require_parameters(written, request.detectors);
  const auto with_place = [](auto result) {
    if (result.ok()) return std::move(result).value();
    Problems problems = result.problems();
    for (Problem& problem : problems) problem.line = 0;  // there is no file to look into
    fail(kUsage, problems);
  };
  const scenario::Scenario base = with_place(scenario::read_scenario(written.document, "", {}));
  // All settings see the same pass over the trace.
  judged.plan = with_place(sweep::make_plan(written.document, base, "", {}, true,
                                            std::numeric_limits<std::size_t>::max()));
  if (!judged.plan.world_axes.empty())
    fail(kUsage, "--axis " + judged.plan.world_axes.front() + ": a trace has one interval");
  judged.world = judged.plan.world(0);
  for (auto& program : programs_of(judged.world)) judged.given.push_back(std::move(program));
  return judged;
}

}  // namespace flatline::study
