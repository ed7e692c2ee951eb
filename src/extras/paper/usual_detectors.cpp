#include "flatline/paper/usual_detectors.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/text.hpp"
#include "flatline/report/units.hpp"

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

}  // namespace

bool add_usual_detectors(const std::vector<TraceInput>& traces, ReplayRequest& request) {
  const CommonTraceFacts common = common_facts_of(traces);
  const auto is_given = [&](const std::string& name) {
    const auto names_it = [&](const std::string& text) { return text.starts_with(name + "="); };
    return std::any_of(request.settings.begin(), request.settings.end(), names_it) ||
           std::any_of(request.axes.begin(), request.axes.end(), names_it);
  };
  const auto add = [&](const char* detector, const std::string& dial, const std::string& values) {
    request.detectors.emplace_back(detector);
    if (!is_given(dial)) request.axes.push_back(dial + "=" + values);
  };
  const auto in_intervals = [&](std::initializer_list<double> multiples) {
    std::string out;
    for (const double multiple : multiples) {
      const double seconds = report::in_digits(multiple * common.interval.seconds(), 3);
      out.append(out.empty() ? "" : ",").append(format_duration({std::llround(seconds * 1e9)}));
    }
    return out;
  };
  add("fixed_timeout", "timeout", in_intervals({1.1, 1.25, 1.5, 2.1, 2.5, 3.1, 4.1, 6.1, 10.1}));
  add("phi_normal", "threshold", "0.5,1,2,4,8,16,32,64,256");
  if (!is_given("window")) request.settings.push_back("window=" + std::to_string(common.window));
  if (!common.has_numbers) return false;
  add("nfd_e", "safety_margin", in_intervals({0.1, 0.25, 0.5, 1.1, 1.5, 2.1, 3.1, 5.1, 9.1}));
  add("bertier", "variation_weight", "1,2,4,8,16,32,64");
  if (!common.tells_interval && request.interval.empty() && !is_given("interval"))
    request.interval = format_duration(common.interval);
  return true;
}

}  // namespace flatline::study
