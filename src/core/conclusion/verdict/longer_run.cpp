#include "conclusion/verdict/longer_run.hpp"

#include <algorithm>
#include <cmath>

#include "conclusion/verdict/judge.hpp"
#include "qos/troubles.hpp"
#include "scenario/target_words.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sim/uncertainty/team_crashes.hpp"

namespace flatline::conclusion {
namespace {

constexpr double kMuchLonger = 1000;

// How many times as long the run must be until the confidence interval excludes the limit. The
// interval narrows with the square root of that factor.
double times_as_long(const Question& question, std::size_t t, const qos::Estimate& e) {
  const scenario::Target& target = question.targets[t];
  if (!target.is_rate() && e.mean && !e.hi) return times_to_bound(question.scenario.get(), target);
  if (!e.mean) return e.hi ? *e.hi / target.most : kMuchLonger;
  const bool is_below = *e.mean < target.most;
  const double reach = is_below ? e.hi.value_or(*e.mean) - *e.mean : *e.mean - e.lo.value_or(0);
  const double room = std::fabs(target.most - *e.mean);
  return room > 0 ? std::pow(reach / room, 2) : kMuchLonger;
}

}  // namespace

WayToDecide way_to_decide(const Judgement& open, const Question& question) {
  using Kind = WayToDecide::Kind;
  const bool is_rate = question.targets[open.target].is_rate();
  if (is_rate && !question.doubt.empty()) return {.kind = Kind::settle_doubt};
  const std::optional<Duration>& run = question.simulated;
  const bool lacks_crashes =
      question.scenario && question.scenario->team && !is_rate && !open.measured.hi;
  if (question.rarest_per_hour && !lacks_crashes) return {.kind = Kind::longer_record};
  const double times =
      std::max(2.0, std::ceil(times_as_long(question, open.target, open.measured)));
  // More replications would repeat a run that ends too soon for its faults.
  const Duration fair = question.scenario ? sim::fair_duration(*question.scenario) : Duration{};
  if (is_rate && run && fair > *run * 2 && fair.seconds() >= times * run->seconds())
    return {.kind = Kind::whole_period, .duration = fair};

  WayToDecide out{.kind = lacks_crashes ? Kind::more_crashes
                          : run         ? Kind::longer_run
                                        : Kind::longer_trace};
  if (times >= kMuchLonger) return out;
  out.times = times;
  if (run && question.replications > 1) {
    out.replications = times * question.replications;
  } else if (run && run->seconds() * times < (kLongestTime / 2).seconds()) {
    out.duration = *run * static_cast<std::int64_t>(times);
  }
  return out;
}

double times_to_decide(const results::Rows& rows, const Question& question) {
  double times = 1;
  for (const std::span<const results::Row> setting : by_setting(rows.rows)) {
    for (std::size_t t = 0; t < question.targets.size(); ++t) {
      const Judgement one = judge(setting, question, t);
      if (one.verdict == Verdict::undecided)
        times = std::max(times, times_as_long(question, t, one.measured));
    }
  }
  return times;
}

double times_to_bound(const scenario::Scenario* scenario, const scenario::Target& target) {
  constexpr double kForMoreBatches = 10, kFarLonger = 1000;
  if (scenario == nullptr) return kForMoreBatches;
  if (scenario->team) return sim::times_for_enough_crashes(*scenario, target);
  const qos::Knowledge knowledge =
      sim::knowledge_of(*scenario, {scenario->detectors.begin(), scenario->detectors.end()});
  double window_s = 0, watched_s = 0;
  for (const double one : knowledge.windows_s) window_s = std::max(window_s, one);
  for (std::size_t sender = 0; sender < scenario->push.from.size(); ++sender)
    watched_s += scenario->duration.seconds() * scenario->replications *
                 static_cast<double>(scenario->push.monitors_of(sender).size());
  const std::string digits = quantile_digits(target);
  const double rest = digits == "50" ? 0.5 : digits == "90" ? 0.1 : digits == "99" ? 0.01 : 0.001;
  for (double times = 1; times < kFarLonger; times = std::ceil(1.2 * times)) {
    std::vector<qos::Trouble> troubles = knowledge.troubles;
    for (qos::Trouble& trouble : troubles) trouble.times *= times;
    const qos::Outlook outlook(troubles, {}, qos::Quorum::pair);
    if (std::isfinite(outlook.longer_than_seen(rest, times * watched_s, window_s)))
      return times > 1 ? times : kForMoreBatches;
  }
  return kFarLonger;
}

}  // namespace flatline::conclusion
