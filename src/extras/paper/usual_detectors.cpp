// Chooses the detectors and parameter values that `flatline figure` replays if the user gives none.
#include "paper/usual_detectors.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "base/units.hpp"
#include "paper/usual_grids.hpp"
#include "sweep/dial.hpp"

namespace flatline::study {
namespace {

// What all senders of all traces have in common.
struct CommonTraceFacts {
  Duration interval{};
  bool has_numbers = true, tells_interval = true;
  std::int64_t window = 1000;
};

CommonTraceFacts common_facts_of(const std::vector<TraceInput>& traces) {
  // A detector's window takes at most a tenth of a trace. Intervals within 2 % count as equal.
  constexpr std::int64_t kParts = 10;
  constexpr double kSameInterval = 1.02;
  CommonTraceFacts out;
  std::vector<Duration> intervals;
  for (const TraceInput& trace : traces) {
    for (const TraceInput& sender : senders_of(trace)) {
      const TraceScan found = scan(sender);
      intervals.push_back(found.facts.interval.value_or(found.mean_interval()));
      out.has_numbers = out.has_numbers && found.has_seq;
      out.tells_interval = out.tells_interval && found.facts.interval.has_value();
      out.window = std::clamp(found.arrivals / kParts, std::int64_t{2}, out.window);
    }
  }
  std::sort(intervals.begin(), intervals.end());
  out.interval = std::max(microseconds(1), intervals[intervals.size() / 2]);
  if (!out.tells_interval && intervals.back().seconds() > kSameInterval * intervals[0].seconds())
    out.has_numbers = false;
  return out;
}

std::string in_intervals(std::initializer_list<double> multiples, Duration interval) {
  std::string out;
  for (const double multiple : multiples) {
    const double seconds = in_digits(multiple * interval.seconds(), 3);
    out.append(out.empty() ? "" : ",").append(format_duration({std::llround(seconds * 1e9)}));
  }
  return out;
}

// The values for --axis; empty if the dial has no usual ones.
std::string usual_values(const detect::ParameterInfo& dial, Duration interval) {
  const std::string& name = dial.name;
  if (name == "timeout")
    return in_intervals({1.1, 1.25, 1.5, 2.1, 2.5, 3.1, 4.1, 6.1, 10.1}, interval);
  if (name == "safety_margin" || name == "shift")
    return in_intervals({0.1, 0.25, 0.5, 1.1, 1.5, 2.1, 3.1, 5.1, 9.1}, interval);
  if (name == "threshold")
    return dial.max > 1 ? "0.5,1,2,4,8,16,32,64,256" : "0.5,0.8,0.9,0.99,0.999,0.9999";
  return name == "variation_weight" ? "1,2,4,8,16,32,64" : "";
}

// "threshold" or "LABEL.threshold".
bool is_given(const ReplayRequest& request, const std::string& name,
              const std::string& label = "") {
  const auto names_it = [&](const std::string& text) {
    return text.starts_with(name + "=") || text.starts_with(label + "." + name + "=");
  };
  return std::any_of(request.settings.begin(), request.settings.end(), names_it) ||
         std::any_of(request.axes.begin(), request.axes.end(), names_it);
}

// A detector whose dial has no value yet.
struct OpenDial {
  std::string label;
  const detect::DetectorInfo* info = nullptr;
  const detect::ParameterInfo* dial = nullptr;
};

std::vector<OpenDial> open_dials(const std::vector<std::string>& detectors,
                                 const ReplayRequest& request) {
  std::vector<OpenDial> open;
  for (const std::string& text : detectors) {
    const std::string label = text.substr(0, text.rfind('='));
    const detect::DetectorInfo* const info = detect::find_detector(name_in(text));
    const std::optional<std::size_t> dial = info == nullptr ? std::nullopt : sweep::dial_of(*info);
    if (dial && !is_given(request, info->parameters[*dial].name, label))
      open.push_back({label, info, &info->parameters[*dial]});
  }
  return open;
}

// Adds the window and the interval that suit the traces, where these detectors need them.
void add_surroundings(const std::vector<std::string>& detectors, const CommonTraceFacts& common,
                      ReplayRequest& request) {
  bool has_window = false, needs_interval = false;
  for (const std::string& text : detectors) {
    const detect::DetectorInfo& info = *detect::find_detector(name_in(text));
    for (const detect::ParameterInfo& one : info.parameters) has_window |= one.name == "window";
    needs_interval |= info.needs_interval;
  }
  // It comes first, so that a --set for one detector overrules it.
  if (has_window && !is_given(request, "window"))
    request.settings.insert(request.settings.begin(), "window=" + std::to_string(common.window));
  if (needs_interval && common.has_numbers && !common.tells_interval && request.interval.empty() &&
      !is_given(request, "interval"))
    request.interval = format_duration(common.interval);
}

}  // namespace

bool add_usual_detectors(const std::vector<TraceInput>& traces, ReplayRequest& request) {
  const CommonTraceFacts common = common_facts_of(traces);
  std::vector<std::string> usual{"fixed_timeout", "phi_normal"};
  if (common.has_numbers) usual.insert(usual.end(), {"nfd_e", "bertier"});
  request.detectors.insert(request.detectors.end(), usual.begin(), usual.end());
  for (const OpenDial& open : open_dials(usual, request))
    request.axes.push_back(open.dial->name + "=" + usual_values(*open.dial, common.interval));
  add_surroundings(usual, common, request);
  return common.has_numbers;
}

void add_usual_grids(const std::vector<TraceInput>& traces, ReplayRequest& request) {
  const std::vector<OpenDial> all = open_dials(request.detectors, request);
  const auto is_required = [](const OpenDial& open) {
    return !open.dial->default_value && !open.dial->optional;
  };
  if (std::none_of(all.begin(), all.end(), is_required)) return;
  const CommonTraceFacts common = common_facts_of(traces);
  for (const OpenDial& open : all) {
    const std::string values = usual_values(*open.dial, common.interval);
    if (!values.empty()) request.axes.push_back(open.label + "." + open.dial->name + "=" + values);
  }
  add_surroundings(request.detectors, common, request);
}

}  // namespace flatline::study
