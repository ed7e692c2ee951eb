// Validates a fit: the same detectors run on the recording and on the fitted scenario. A setting
// agrees if its two counts of false alarms differ by at most kFactor, or only by chance.

#include "recordings/fit_check.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <format>
#include <functional>
#include <numeric>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/round_numbers.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "product_study/load.hpp"
#include "qos/measures.hpp"
#include "random/order.hpp"
#include "recordings/crashes.hpp"
#include "recordings/replay.hpp"
#include "results/rows.hpp"

namespace flatline::study {
namespace {

constexpr double kFactor = 2;    // by which counts may differ and still agree
constexpr double kLater = 1.04;  // the same for detection times
// The scenario runs a hundred times as long as the recording. A long recording gets less, down to
// twice its length, so that the run stays within its budget.
constexpr double kMostTimes = 100, kFewestTimes = 2;

// What exceeds the interval grows by a fifth from one timeout to the next. Timeouts that people
// would choose come on top. So do both sides of the recorded gaps (descending), where the count of
// the recording leaps: between two timeouts it then changes by no more than a fifth.
std::vector<ComparedPoint> timeouts_of(double interval, double least,
                                       const std::vector<std::int64_t>& gaps) {
  const double from = std::max(1.01 * least, 1e-6);
  const double to = std::min(std::max(4 * Duration{gaps.front()}.seconds(), 10 * from),
                             kLongestTime.seconds() / 100);
  std::vector<double> all = round_times(from, to);
  for (double excess = from - interval; interval + excess < to; excess *= 1.2)
    all.push_back(in_digits(interval + excess, 4));
  for (int n = 2; n <= 10 && n * interval < to; ++n) all.push_back(n * interval);
  for (std::size_t rank = 0; rank < gaps.size(); rank += 1 + rank / 5) {
    for (const double side : {0.997, 1.003}) {
      const double time = in_digits(Duration{gaps[rank]}.seconds() * side, 4);
      if (from < time && time < to) all.push_back(time);
    }
  }
  for (double& time : all) time = std::round(time * 1e9) / 1e9;
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  std::vector<ComparedPoint> out;
  out.reserve(all.size());
  for (const double time : all) out.push_back({time});
  return out;
}

/// False alarms of each cell, batch by batch.
struct Counted {
  std::vector<std::int64_t> alarms;
  std::vector<double> hours;

  [[nodiscard]] std::int64_t sum() const {
    return std::accumulate(alarms.begin(), alarms.end(), std::int64_t{0});
  }
  [[nodiscard]] double all_hours() const {
    return std::accumulate(hours.begin(), hours.end(), 0.0);
  }
};

std::vector<Counted> counted(const sweep::World& world, const qos::Tally& tally) {
  std::vector<Counted> out;
  const qos::Measurer measurer(tally);
  for (const sim::JudgedRow& row : sweep::judged_rows(world)) {
    qos::OverTime one = measurer.over_time(row.tallied);
    for (double& time : one.watched_s) time /= 3600;
    out.push_back({std::move(one.mistakes), std::move(one.watched_s)});
  }
  return out;
}

qos::Estimate detection_time(const sweep::World& world, const qos::Tally& tally, std::size_t cell) {
  return qos::measure(tally, sweep::judged_rows(world)[cell].tallied, world.scenario.duration, 1)
      .at(qos::measure_index("detection_time_p99_s"));
}

// Gives the reason if the recording cannot be replayed, and then leaves no points.
std::string replay_curve(const TraceInput& input, ComparedCurve& curve) try {
  Judged judged = judged_of({{curve.detector}, curve.settings, {axis_of(curve)}, "", ""});
  sweep::World world = judged.world;
  Replay replay(std::move(judged), input);
  replay.run(curve.detection.has_value());
  world.scenario.duration = replay.plan().base.duration;
  const std::vector<Counted> cells = counted(world, replay.tally());
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const qos::Estimate rate = qos::rate_of_events(cells[i].alarms, cells[i].hours);
    curve.points[i].recorded = cells[i].sum();
    curve.points[i].hourly = results::figure_of(rate);
  }
  curve.hours = cells.front().all_hours();
  if (curve.detection) {
    const qos::Estimate time = detection_time(world, replay.tally(), curve.detection->point);
    curve.detection->recorded_s = time.mean.value_or(kAbsent);
    if (!std::isfinite(curve.detection->recorded_s)) curve.detection.reset();
  }
  return "";
} catch (const Failure& failure) {
  curve.points.clear();
  return "the replay fails (" + failure.message + ")";
}

// Assumes independent false alarms. Allowing for clusters would let larger differences agree.
bool within_chance(std::int64_t recorded, std::int64_t simulated, double times) {
  const auto n = static_cast<double>(recorded);
  const qos::Bounds share = qos::clopper_pearson(n, n + static_cast<double>(simulated));
  return share.lo <= 1 / (1 + times) && 1 / (1 + times) <= share.hi;
}

void simulate_curve(const FittedScenario& fitted, ComparedCurve& curve) {
  if (curve.points.empty()) return;
  loading::Overrides overrides;
  const char* parameter = is_phi(curve) ? R"("threshold": 1)" : R"("timeout": "1s")";
  overrides.set = {"/sweep={}",
                   std::format(R"(/detectors=[{{"{}": {{{}}}}}])", curve.detector, parameter)};
  overrides.set.insert(overrides.set.end(), curve.settings.begin(), curve.settings.end());
  overrides.axes = {axis_of(curve)};
  sweep::World world =
      plan_of(load_text(fitted.text, "the fitted scenario", fitted.files, overrides), true)
          .world(0);
  const protocol::PushSettings& push = world.scenario.push;
  const double beats = curve.hours * 3600 / push.interval.seconds();
  if (beats > budget::kLongestFitCheckHeartbeats)
    fail(kInvalid, "the recording lasts more than ten million intervals");
  const double work =
      std::min(std::clamp(budget::kFitCheckHeartbeats, kFewestTimes * beats, kMostTimes * beats),
               budget::kLongestFitCheckHeartbeats);
  const double each_s = work * push.interval.seconds() / static_cast<double>(push.from.size());
  world.scenario.duration = {
      std::llround(std::clamp(each_s, 1e-6, kLongestTime.seconds() / 2) * 1e9)};
  world.times_detection = curve.detection.has_value();
  const std::array plans{sweep::plan_of({std::move(world)})};
  std::vector<Counted> cells;
  const auto use = [&](std::size_t, const sweep::World& done, const qos::Tally& tally) {
    cells = counted(done, tally);
    if (!curve.detection) return;
    curve.detection->expected_s =
        detection_time(done, tally, curve.detection->point).mean.value_or(kAbsent);
    if (std::isnan(curve.detection->expected_s)) curve.detection.reset();
  };
  sweep::execute_in_memory(plans, use, {{}, sweep::suitable_engine(plans[0])});
  for (std::size_t i = 0; i < cells.size(); ++i) {
    ComparedPoint& point = curve.points[i];
    const double times = cells[i].all_hours() / curve.hours;
    const auto recorded = static_cast<double>(point.recorded);
    point.expected = times > 0 ? static_cast<double>(cells[i].sum()) / times : 0;
    point.agrees = (point.expected <= kFactor * recorded && recorded <= kFactor * point.expected) ||
                   within_chance(point.recorded, cells[i].sum(), times);
  }
}

}  // namespace

bool is_phi(const ComparedCurve& curve) {
  return curve.parameter == "threshold";
}

std::string axis_of(const ComparedCurve& curve) {
  std::vector<std::string> values;
  values.reserve(curve.points.size());
  for (const ComparedPoint& point : curve.points) {
    values.push_back(is_phi(curve) ? format_number(point.value, 6)
                                   : format_duration({std::llround(point.value * 1e9)}));
  }
  return std::format("{}={}", curve.parameter, joined_by(values, ","));
}

std::vector<ComparedPoint> differing(const ComparedCurve& curve) {
  std::vector<ComparedPoint> out = curve.points;
  std::erase_if(out, [](const ComparedPoint& point) { return point.agrees; });
  return out;
}

std::vector<ComparedPoint> widely_differing(const ComparedCurve& curve) {
  constexpr double kWide = 1.05;
  const std::vector<ComparedPoint>& all = curve.points;
  std::vector<ComparedPoint> out;
  for (auto first = all.begin(); first != all.end();) {
    const auto end = std::find_if(first, all.end(), std::mem_fn(&ComparedPoint::agrees));
    if (end == all.end() || end->value > kWide * first->value) out.insert(out.end(), first, end);
    first = std::find_if_not(end, all.end(), std::mem_fn(&ComparedPoint::agrees));
  }
  return out;
}

bool FitCheck::differs_widely() const {
  return !widely_differing(timeouts).empty() || !widely_differing(phi).empty();
}

bool ComparedDetection::agrees() const {
  const double own = expected_s - added_s;
  return own <= kLater * recorded_s + step_s && recorded_s <= kLater * own + step_s;
}

bool FitCheck::detection_differs() const {
  return timeouts.detection && !timeouts.detection->agrees();
}

bool FitCheck::differs() const {
  return !differing(timeouts).empty() || !differing(phi).empty();
}

FitCheck replayed_curves(const FitRequest& request, const fit::TraceFit& fit) {
  constexpr std::int64_t kWindow = 100;
  const TraceInput& input = request.input;
  FitCheck out;
  std::int64_t most_beats = 0;
  std::vector<std::int64_t> gaps;
  const std::vector<TraceInput> senders = senders_of(input);
  for (const TraceInput& sender : senders) {
    std::int64_t beats = 0;
    LocalInstant last{};
    for_each_arrival(without_crashes(sender), [&](const trace::Arrival& arrival, std::int64_t) {
      if (beats++ > 0) gaps.push_back((arrival.at - last).ns);
      last = arrival.at;
    });
    most_beats = std::max(most_beats, beats);
  }
  random::sort_values(gaps);
  std::ranges::reverse(gaps);
  out.longest_silence = {gaps.front()};
  // In whole seconds, the usual gap of 20.7 s is 21 s long.
  const Duration usual = usual_gap_of(senders.front());
  const Duration least = std::clamp(usual, fit.interval, fit.interval + fit.rounding);
  if (fit.rounding.ns > 0 && fit.shown != fit::Shown::delay)
    out.rounded_up_to = least + fit.rounding;
  out.timeouts.points = timeouts_of(fit.interval.seconds(), least.seconds(), gaps);
  if (out.timeouts.points.empty()) return {.why_not = "the interval is too long to simulate"};
  // A difference in detection time is much the same at every timeout, so it weighs most at the
  // shortest one that a user may choose.
  const double shortest = std::max(out.longest_silence / 2, least * 2).seconds();
  const auto chosen =
      std::ranges::lower_bound(out.timeouts.points, shortest, {}, &ComparedPoint::value);
  if (chosen != out.timeouts.points.end())
    out.timeouts.detection = {
        .point = static_cast<std::size_t>(chosen - out.timeouts.points.begin()),
        .added_s = request.options.least_delay.seconds(),
        .step_s = fit.rounding.seconds()};
  out.why_not = replay_curve(input, out.timeouts);
  if (!out.why_not.empty()) return out;
  out.phi.settings = {
      std::format("window={}", std::clamp<std::int64_t>(most_beats / 10, 2, kWindow)),
      "min_deviation=" + rough_duration(fit.interval / 10)};
  for (const double threshold : {1, 2, 3, 4, 6, 8, 12, 16}) out.phi.points.push_back({threshold});
  replay_curve(input, out.phi);
  return out;
}

FitCheck compared(FitCheck replayed, const FittedScenario& scenario) try {
  simulate_curve(scenario, replayed.timeouts);
  simulate_curve(scenario, replayed.phi);
  return replayed;
} catch (const Failure& failure) {
  return {.why_not = "it was not simulated (" + failure.message + ")"};
}

bool is_much_closer(const FitCheck& one, const FitCheck& other) {
  const std::size_t own = differing(one.timeouts).size(), others = differing(other.timeouts).size();
  if (!one.why_not.empty()) return false;
  return others > 0 ? 2 * own <= others : !one.differs();
}

}  // namespace flatline::study
