// Derives the verdict of `tune` from that of its chosen setting and from doubts about the input.

#include "tune/output/answer_standing.hpp"

#include <algorithm>
#include <format>

#include "recordings/regular_alarms.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/views.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

bool misses_only_rates(const Advice& advice) {
  const std::vector<JudgedFigure>& judged = advice.choice().targets;
  for (std::size_t t = 0; t < judged.size(); ++t) {
    const bool is_rate = t < advice.targets.size() && advice.targets[t].is_rate();
    if (!is_rate && judged[t].standing == Verdict::missed) return false;
  }
  return true;
}

}  // namespace

Verdict standing_of_answer(const TuneRequest& request, const Advice& advice, bool is_concluded) {
  const Candidate& one = advice.choice();
  if (one.defect == Defect::no_trust) return Verdict::missed;
  // A setting that suspects healthy nodes all the time detects nothing, however quick it is.
  if (!is_concluded && one.is_broken() && one.survives_s == 0.0 && !advice.judges_alarms())
    return Verdict::missed;
  // A log without lengths cannot tell whether a longer wait would outlast its regular alarms.
  if (one.standing == Verdict::missed && advice.basis == Basis::count && advice.keeps() &&
      has_regular_alarms(advice.record.get()) && misses_only_rates(advice))
    return Verdict::undecided;
  // Without a limit, the choice rests on the count alone.
  const bool rests_on_count = request.costs || (has_alarm_log(advice) && request.targets.empty() &&
                                                request.survives.empty());
  const bool is_doubted = (rests_on_count && may_be_more(request.origin.doubts)) ||
                          (request.has_wish() && one.system && fails_check(*one.system));
  return is_doubted ? std::max(one.standing, Verdict::undecided) : one.standing;
}

void add_outlasting(SettingEvaluator& evaluator, SettingEvaluator::Id id, Advice& advice) {
  const Candidate one = evaluator.candidate(id, 0);
  if (advice.standing == Verdict::missed && one.standing != Verdict::missed)
    advice.standing = Verdict::undecided;
  const double left = evaluator.not_outlasted(id);
  advice.reasons.push_back(
      std::format("If the nodes were just silent, {} would outlast {}these silences{}.",
                  name_of(one, &advice.candidates[advice.base.value_or(*advice.chosen)]),
                  is_hardly_any(left) ? "" : "all but " + count_text(left) + " of ",
                  evaluator.is_quick(id) ? "" : ", but it is too slow"));
}

}  // namespace flatline::study
