// Takes the detection times and the survived pauses of a setting from recorded heartbeats.

#include "tune/trials/replayed_figures.hpp"

#include <algorithm>

#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

// Nothing where the record does not count by a replay either, or where a state has to be chosen.
const std::optional<ReplayedCrashes::Times>& SettingEvaluator::replayed(Id id) {
  auto& known = entries_[id].replayed;
  if (known) return *known;
  const auto names_state = [](const scenario::Target& target) { return !target.state.empty(); };
  if (basis_ != Basis::recording || std::ranges::any_of(request_.targets, names_state) ||
      !request_.record->replays({scenario(id), {}, {}}) || scenario(id).detectors[0].dead_after)
    return known.emplace();
  if (!crashes_) crashes_.emplace(request_.record->observed());
  return known.emplace(crashes_->of(scenario(id).detectors[0], scenario(id).push.interval));
}

Figures figures_of(const ReplayedCrashes::Times& times, const scenario::Scenario& scenario,
                   const std::vector<scenario::Target>& targets) {
  const auto of = [&](std::string_view name) { return times.measures[qos::measure_index(name)]; };
  Figures out;
  out.interval = scenario.push.interval;
  out.detection_mean = of("detection_time_mean_s");
  out.detection_p99 = of("detection_time_p99_s");
  out.always_suspects = of("mistakes_per_heartbeat").mean > kUseless;
  for (const scenario::Target& target : targets)
    out.asked.push_back(target.is_rate() ? qos::Estimate{} : of(target.measure));
  return out;
}

// A pause makes a false alarm if a crash at its beginning would have been detected before the next
// heartbeat arrives, which is one delay after its end.
Tolerance held_against(const ReplayedCrashes::Times& times, double delay_s, Duration interval,
                       const Tolerance& simulated) {
  Tolerance out{{Tolerance::Point{}}};
  // The silences that make a false alarm by themselves say nothing about pauses. Their crashes have
  // a time of 0 during the alarm, and evenly spread times before it.
  const auto of = [&](std::string_view name) {
    return times.measures[qos::measure_index(name)].mean.value_or(0);
  };
  const double during = of("already_suspected"), per_second = of("mistake_rate_per_hour") / 3600;
  double most = 0;
  for (const qos::DetectionPoint& point : times.distribution) {
    const double time_s = Duration{point.detection_time_ns}.seconds();
    const double all =
        static_cast<double>(point.cumulative_ns) / static_cast<double>(point.total_ns);
    most = std::max(most, all - during - per_second * time_s);
    out.points.push_back({std::max(0.0, time_s - delay_s), most, most});
  }
  const std::optional<double> survives_s = simulated.survives_s();
  if (!survives_s || most <= 0) return simulated;
  for (Tolerance::Point& point : out.points)
    point = {point.length_s, point.chance / most, point.chance / most};
  const bool is_refuted = out.survives_s() > *survives_s + interval.seconds() ||
                          *survives_s > out.points.back().length_s;
  return is_refuted ? out : simulated;
}

}  // namespace flatline::study
