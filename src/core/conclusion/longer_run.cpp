// How much longer a run must be to decide a target.

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "conclusion/conclusion_world.hpp"
#include "conclusion/lot_judge.hpp"
#include "report/text/units.hpp"
#include "sim/uncertainty/knowledge.hpp"

namespace flatline::study {
namespace {

using report::plain_number;

constexpr double kMuchLonger = 1000;

// How many times as long the run must be until the confidence interval excludes the limit. The
// interval narrows with the square root of that factor.
double times_as_long(const Judging& judging, std::size_t t, const qos::Estimate& e) {
  const scenario::Target& target = judging.targets[t];
  if (!target.is_rate() && e.mean && !e.hi) return times_to_bound(judging.scenario.get(), target);
  if (!e.mean) return e.hi ? *e.hi / target.most : kMuchLonger;
  const bool is_below = *e.mean < target.most;
  const double reach = is_below ? e.hi.value_or(*e.mean) - *e.mean : *e.mean - e.lo.value_or(0);
  const double room = std::fabs(target.most - *e.mean);
  return room > 0 ? std::pow(reach / room, 2) : kMuchLonger;
}

}  // namespace

std::string to_decide(const Judging& judging, std::size_t target, const qos::Estimate& measured) {
  if (!judging.doubt.empty() && judging.targets[target].is_rate())
    return "settle the doubt about the record to know";
  const bool lacks_crashes = judging.scenario && judging.scenario->team &&
                             !judging.targets[target].is_rate() && !measured.hi;
  const std::string what = lacks_crashes       ? "too few crashes were simulated; simulate "
                           : judging.simulated ? "simulate "
                                               : "take a trace ";
  const double times = std::max(2.0, std::ceil(times_as_long(judging, target, measured)));
  // More replications would repeat a run that ends too soon for its faults.
  const Duration fair = judging.scenario ? sim::fair_duration(*judging.scenario) : Duration{};
  if (judging.targets[target].is_rate() && judging.simulated && fair > *judging.simulated * 2 &&
      fair.seconds() >= times * judging.simulated->seconds() && !judging.rarest_per_hour)
    return "simulate a whole period of the faults to know (--set duration=" +
           format_duration(fair) + ")";
  // No simulation narrows what the record leaves open.
  if (judging.rarest_per_hour && !lacks_crashes) return "record the network for longer to know";
  if (times >= kMuchLonger) return what + "much longer to know";
  std::string out = what + plain_number(times) + " times as long to know";
  if (judging.simulated && judging.replications > 1)
    return out + " (--set replications=" + format_number(times * judging.replications) + ")";
  const bool fits =
      judging.simulated && judging.simulated->seconds() * times < (kLongestTime / 2).seconds();
  if (!fits) return out;
  const Duration duration = *judging.simulated * static_cast<std::int64_t>(times);
  return out + " (--set duration=" + format_duration(duration) + ")";
}

Result<double> times_to_decide(const report::TableLots& rows, const Judging& judging) {
  double times = 1;
  const auto done = whole_settings(rows)([&](const results::Table& lot) {
    const LotJudge judge(lot, judging);
    for (const SettingRows& setting : judge.settings()) {
      for (std::size_t t = 0; t < judging.targets.size(); ++t) {
        const TargetJudged judged = judge.judge(setting, t);
        const bool can_tell = judging.missing.empty() || judging.targets[t].is_rate();
        if (judged.standing == Standing::undecided && can_tell)
          times = std::max(times, times_as_long(judging, t, judged.measured));
      }
    }
    return Result<std::monostate>(std::monostate{});
  });
  if (!done) return done.problems();
  return times;
}

}  // namespace flatline::study
