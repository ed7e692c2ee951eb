// Turns the user's targets into the rules by which `tune` judges and ranks settings.

#include "tune/request/question.hpp"

#include <algorithm>
#include <limits>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "loading/costs.hpp"
#include "qos/intervals.hpp"
#include "scenario/target_words.hpp"
#include "tune/settings/space.hpp"

namespace flatline::study {
namespace {

// Adjusts a limit that is rarer than the record behind the scenario can prove.
void ask_within_evidence(Asked& asked, double rarest, bool has_time) {
  // Without an observed alarm, the simulation adds its own uncertainty to that of the record.
  constexpr double kUncertainty = 1 + 1.5 / kRecords;
  asked.rarest = rarest;
  asked.is_beyond = asked.target.most < rarest;
  if (!asked.is_beyond) return;
  // A limit that cannot be proved does not decide. If there is no time limit, the rarest provable
  // rate decides in its place.
  asked.decides = !has_time;
  asked.target.most = rarest * kUncertainty;
}

bool chooses_interval(const TuneRequest& request) {
  return request.search_interval || sweeps_interval(request, sites_of(request));
}

}  // namespace

Question question_of(const TuneRequest& request) {
  const auto evidence = request.evidence();
  Question question;
  std::optional<double> monthly;
  const bool has_time = !std::ranges::all_of(request.targets, &scenario::Target::is_rate);
  bool is_beyond = false;
  for (const scenario::Target& target : request.targets) {
    Asked& asked = question.asked.emplace_back(Asked{target, target.most, {}, false, true});
    if (!target.is_rate()) continue;
    const double unit = monthly_per(target, request.nodes());
    if (evidence && !request.seen)
      ask_within_evidence(asked, evidence->rarest_per_hour * kHoursOfMonth / unit, has_time);
    monthly = std::min(monthly.value_or(asked.target.most * unit), asked.target.most * unit);
    is_beyond = is_beyond || !asked.decides;
  }
  // With costs, the rate of interest is the one that costs as much as detecting each crash ten
  // intervals later.
  if (request.costs) {
    scenario::Costs of_node = *request.costs;
    of_node.is_of_cluster = false;
    question.crashes = loading::costly_crashes(request.base(), of_node) / kOnceAMonth;
    constexpr double kHalfIntervals = 20;
    monthly = monthly.value_or(
        std::max(0.1, kHalfIntervals * loading::negligible_alarms(request.base(), of_node)));
  }
  // No simulation can prove a rate of zero, so the lowest limit is one in a thousand years.
  question.monthly = std::max(monthly.value_or(1), 1.0 / 12'000);
  // Without a limit on false alarms, the fastest setting would be useless.
  const bool limits_only_rates = !has_time && !request.targets.empty();
  const bool has_own = request.prefer.value_or(Preference::safe) != Preference::safe;
  question.prefer = has_own             ? *request.prefer
                    : limits_only_rates ? Preference::fast
                                        : Preference::quiet;
  if (is_beyond) question.prefer = Preference::quiet;
  // With one interval all settings cost the same.
  if (question.prefer == Preference::cheap && !chooses_interval(request))
    question.prefer = Preference::fast;
  // As in a sweep. A record tells nothing of so rare false alarms.
  if (has_time && (monthly || !request.survives.empty() || request.system) && !evidence) {
    const std::string depth = request.base().down_to.value_or("1/year");
    question.negligible = std::min(question.monthly, scenario::parse_down_to(depth).value());
  }
  if (!is_beyond) question.costs = request.costs;
  return question;
}

Verdict Question::standing(const Figures& figures, std::optional<bool> of_rates) const {
  Verdict worst = Verdict::met;
  for (std::size_t t = 0; t < asked.size(); ++t) {
    if (!asked[t].decides || (of_rates && asked[t].target.is_rate() != *of_rates)) continue;
    if (is_tripped(figures, t)) return Verdict::missed;
    worst = std::max(worst, standing_of_target(figures, t));
  }
  return worst;
}

Verdict Question::standing_of_target(const Figures& figures, std::size_t t) const {
  return std::max(conclusion::verdict_of(asked[t].target, figures.asked[t], asked[t].rarest),
                  t < figures.at_best.size() ? figures.at_best[t] : Verdict::met);
}

bool Question::is_tripped(const Figures& figures, std::size_t t) const {
  return counts_one_offs && asked[t].target.is_rate() && !figures.tripped_by.empty();
}

Verdict Question::standing_of_wish(const Figures& figures, std::size_t t) const {
  const Asked& one = asked[t];
  if (!one.is_beyond) return standing_of_target(figures, t);
  // The record refutes a limit only with at least one real silence. A lower rate comes from the
  // model alone.
  constexpr double kRounding = 1e-3;
  const double least = qos::garwood(1, kNoneSeen / *one.rarest).lo * (1 - kRounding);
  const double lo = figures.asked[t].lo.value_or(0);
  return lo >= least && lo > one.wished ? Verdict::missed : Verdict::beyond_evidence;
}

bool Question::is_beyond() const {
  return std::any_of(asked.begin(), asked.end(), [](const Asked& one) { return one.is_beyond; });
}

bool Question::is_refuted(const Figures& figures) const {
  for (std::size_t t = 0; t < asked.size(); ++t) {
    // Without a time limit, a longer timeout would meet the rate.
    const bool has_time = !asked[t].decides;
    if (has_time && standing_of_wish(figures, t) == Verdict::missed) return true;
  }
  return false;
}

bool Question::is_within(const Figures& figures, std::optional<bool> of_rates) const {
  for (std::size_t t = 0; t < asked.size(); ++t) {
    const bool is_rate = asked[t].target.is_rate();
    if (!asked[t].decides || (of_rates && is_rate != *of_rates)) continue;
    const bool holds = is_rate ? figures.asked[t].mean.value_or(0) <= asked[t].target.most
                               : standing_of_target(figures, t) == Verdict::met;
    if (!holds || is_tripped(figures, t)) return false;
  }
  return true;
}

double Question::rank(const Figures& figures) const {
  constexpr double kNever = std::numeric_limits<double>::infinity();
  const double p99 = figures.detection_p99.mean.value_or(kNever);
  if (costs) {
    if (!std::isnan(figures.lost.all())) return figures.lost.all() * kMonth;
    // Only a sweep counts the restarts of a cluster.
    if (costs->is_of_cluster) return kNever;
    // Without an observed false alarm, use the upper bound.
    const double alarms =
        figures.monthly.mean ? *figures.monthly.mean : figures.monthly.hi.value_or(kNever);
    return figures.detection_mean.mean.value_or(kNever) * crashes +
           alarms * costs->false_alarm.seconds();
  }
  const double seen = figures.monthly.mean.value_or(0);
  switch (prefer) {
    case Preference::fast:
      return p99;
    case Preference::safe:
    case Preference::quiet:
      if (is_negligible(figures.monthly)) return -1 / p99;
      // Of settings with equally many false alarms, or without any, the slowest is the quietest.
      return seen > 0 ? seen * (1 - 1e-12 * std::min(p99, 1e9)) : -p99;
    case Preference::cheap:
      break;
  }
  return 1e-9 * p99 - figures.interval.seconds();  // of equal intervals the fastest
}

std::size_t Question::best_of(const std::vector<Rival>& rivals) const {
  if (costs) {
    const auto cost = [&](const Rival& one) { return rank(*one.figures); };
    return static_cast<std::size_t>(std::ranges::min_element(rivals, {}, cost) - rivals.begin());
  }
  conclusion::Grid grid;
  for (const auto& [figures, kind] : rivals) {
    conclusion::MeasuredSetting& point = grid.points.emplace_back();
    point.index = point.detector = static_cast<std::uint32_t>(grid.detectors.size());
    grid.detectors.emplace_back().kind = kind;
    // If each range offers its longest wait, the times differ only by the gaps of its values.
    const bool is_at_limit = prefer == Preference::quiet && !negligible;
    const Figures& timed = is_at_limit ? *rivals.front().figures : *figures;
    point.time.mean = timed.detection_p99.mean.value_or(kAbsent);
    const bool is_none = prefer == Preference::quiet && is_negligible(figures->monthly);
    point.rate.mean = is_none ? 0 : figures->monthly.mean.value_or(0) / kMonth;
    point.messages = 1 / figures->interval.seconds();
  }
  return conclusion::pick(grid, {}, prefer, conclusion::candidates_in(grid.points))->index;
}

conclusion::Question judging_for(const scenario::Scenario& scenario, const Question& question) {
  conclusion::Question judging = conclusion::question_for(scenario, true);
  judging.targets.clear();
  for (const Asked& asked : question.asked) judging.targets.push_back(asked.target);
  judging.prefer = question.prefer;
  return judging;
}

}  // namespace flatline::study
