// Offers --crash-after, and counts what a setting of the answer would do with it.

#include "tune/products/outage_offer.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::study {
namespace {

std::optional<Duration> shortest_time_limit(const std::vector<scenario::Target>& targets) {
  std::optional<Duration> out;
  for (const scenario::Target& target : targets) {
    if (target.is_rate()) continue;
    const Duration limit{std::llround(std::min(target.most, kLongestTime.seconds()) * 1e9)};
    out = std::min(out.value_or(limit), limit);
  }
  return out;
}

}  // namespace

std::optional<OutageOffer> offer_outages(const Advice& advice, SettingEvaluator& evaluator,
                                         const std::vector<SettingEvaluator::Id>& ids,
                                         bool is_search) {
  if (!advice.chosen || !evaluator.is_counted_in_record()) return std::nullopt;
  // Without a limit on false alarms, a few long alarms of a log do not move the choice.
  if (advice.basis == Basis::alarms && !advice.judges_alarms()) return std::nullopt;
  const std::optional<Duration> time_limit = shortest_time_limit(advice.targets);
  std::optional<PossibleOutages> outages = advice.record->possible_outages(time_limit);
  if (!outages) return std::nullopt;
  OutageOffer out{*std::move(outages)};
  const Duration crash_after = out.outages.crash_after;
  const auto is_counted = [&](std::size_t i) {
    const std::optional<conclusion::Count>& count = advice.candidates[i].count;
    return count && !count->may_be_more;
  };
  if (time_limit || !is_search) {
    if (!is_counted(*advice.chosen)) return out;
    out.candidate = advice.chosen;
    out.false_alarms = evaluator.alarms_apart_from(crash_after, ids[*advice.chosen]);
    return out;
  }
  // The choice has waited for the outages, so a quicker row would take its place.
  for (std::size_t i = 0; i < ids.size() && !out.candidate; ++i) {
    const std::optional<double> survives_s = advice.candidates[i].survives_s;
    if (is_counted(i) && survives_s && *survives_s < crash_after.seconds() &&
        is_hardly_any(evaluator.alarms_apart_from(crash_after, ids[i])))
      out.candidate = i;
  }
  return out;
}

bool leads_with_causes(const Advice& advice) {
  if (advice.basis != Basis::recording || advice.form != Advice::Form::verdict || !advice.chosen)
    return true;
  if (advice.outage_offer) return advice.outage_offer->outages.are_all_shared();
  const std::optional<conclusion::Count>& count = advice.choice().count;
  return !shortest_time_limit(advice.targets) || !count || !is_hardly_any(count->expected);
}

}  // namespace flatline::study
