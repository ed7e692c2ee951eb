// Scales the faults of a scenario until today's setting makes the false alarms that the user
// counts.

#include "tune/trials/frequency.hpp"

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/units.hpp"
#include "conclusion/trials/worsening.hpp"
#include "random/part.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// The share of a fault's occurrences that make a false alarm of one of these lengths, if a node is
// suspected after `silence_s`.
double share_of_lengths(const random::Distribution& fault, const std::vector<Lengths>& alarms,
                        double silence_s, Duration interval) {
  constexpr double kRounded = 1.5;  // one length stands for those near it
  double share = 0;
  for (const auto& part : random::plain_parts(fault)) {
    const random::Sampler length = random::compile(part.of).value();
    // The silence is the wait plus the alarm. The fault may be up to one interval shorter.
    const auto above = [&](double alarm_s) {
      const double ns = std::max(0.0, silence_s + alarm_s) * 1e9;
      return random::share_above(length, Duration{static_cast<std::int64_t>(ns)});
    };
    for (const Lengths& alarm : alarms) {
      const double wider = alarm.from == alarm.to ? kRounded : 1;
      share +=
          part.weight * std::max(0.0, above(alarm.from.seconds() / wider - interval.seconds()) -
                                          above(alarm.to.seconds() * wider));
    }
  }
  return share;
}

// Selects the faults that make a notable part of the false alarms that last as long as the user's.
void select_by_lengths(const Seen& seen, const scenario::Scenario& scenario, const Figures& now,
                       Frequency& out) {
  constexpr double kNotable = 0.1;
  const Duration interval = scenario.push.interval;
  const double silence_s = now.detection_mean.mean.value_or(0) + interval.seconds() / 2;
  const std::vector<conclusion::Worsening> faults = conclusion::random_silences_of(scenario);
  std::vector<double> monthly;
  double most = 0;
  for (const conclusion::Worsening& fault : faults) {
    monthly.push_back(fault.monthly *
                      share_of_lengths(*fault.silence, seen.lengths, silence_s, interval));
    most = std::max(most, monthly.back());
  }
  const Duration first = seen.lengths.front().from;
  if (most == 0)
    fail(kInvalid, "no fault of the scenario makes a node silent for " +
                       round_time(first.seconds() + silence_s) + ", as a false alarm of " +
                       round_time(first.seconds()) + " with " + seen.now +
                       " does; expected a scenario with pauses or partitions of that length");
  for (std::size_t f = 0; f < faults.size(); ++f) {
    out.more_often.push_back(monthly[f] >= kNotable * most);
    for (const qos::Cause cause : faults[f].causes) {
      if (out.more_often.back() && !std::ranges::contains(out.causes, cause))
        out.causes.push_back(cause);
    }
  }
}

}  // namespace

Frequency frequency_of(const TuneRequest& request, const TrialOptions& given) {
  constexpr int kLooks = 4;
  constexpr double kClose = 0.1;  // to the user's count: what is left is a factor
  constexpr std::uint64_t kNumber = 2000;
  const scenario::Target& count = request.seen->count;
  const double counted = count.most * monthly_per(count, request.nodes());
  TrialOptions options = given;
  options.monthly = 0;
  TuneRequest scaled = request;
  Frequency out;
  double last_times = 0, last_monthly = 0;
  for (int look = 0; look < kLooks; ++look) {
    const auto [setup, range] = todays_setting(scaled).setup_and_range();
    if (request.on_look) request.on_look("simulating your current setting");
    const Figures now = try_out({setup}, {range}, kNumber, options).front().front();
    const double monthly = now.monthly.mean.value_or(0);
    if (monthly == 0) break;
    if (look == 0 && !request.seen->lengths.empty())
      select_by_lengths(*request.seen, setup.scenario(), now, out);
    scaled.more_often = out.more_often;
    if (look == 0) out.counted_over_simulated = counted / monthly;
    // The count is a measurement, like the simulation: 20 may as well have been 12 or 31.
    const double events = std::max(1.0, request.seen->events);
    const qos::Bounds bounds = qos::garwood(std::llround(events), events);
    out.times = scaled.times;
    out.mean = counted / monthly;
    out.lo = counted / now.monthly.hi.value_or(monthly) * bounds.lo;
    out.hi = counted / std::max(now.monthly.lo.value_or(monthly), monthly / 10) * bounds.hi;
    if (std::fabs(std::log(out.mean)) < kClose) return out;
    // Twice as many losses make more than twice as many false alarms: the last two looks tell.
    const double steepness =
        last_monthly > 0 ? std::log(monthly / last_monthly) / std::log(scaled.times / last_times)
                         : 1;
    last_times = scaled.times;
    last_monthly = monthly;
    scaled.times *= std::pow(out.mean, 1 / std::clamp(steepness, 0.5, 8.0));
  }
  // A record may simply lack the long silences that the user has counted. Its model then stays.
  if (out.times == 0 && request.evidence()) out.times = 1;
  if (out.times > 0) return out;
  fail(kInvalid, "with " + request.seen->now +
                     " the scenario makes no false alarm, so its faults do not cause yours; "
                     "expected a scenario with the pauses or partitions that your nodes have");
}

}  // namespace flatline::study
