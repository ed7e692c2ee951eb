// How the figures of a setting stand to the targets, and whether the setting is broken.

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "base/months.hpp"
#include "product_study/store_outage.hpp"
#include "qos/scaled.hpp"
#include "rare/scripted.hpp"
#include "scenario/target_words.hpp"
#include "tune/settings/setting_rules.hpp"
#include "tune/trials/setting_evaluator.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

// Nearly all crashes strike a node that is suspected already, or some nodes are never trusted.
bool has_no_time(const Figures& figures) {
  return figures.detection_p99.mean == 0.0 || figures.never_trusts;
}

}  // namespace

bool SettingEvaluator::judges_alarms() const {
  return request_.costs || std::ranges::any_of(request_.targets, &scenario::Target::is_rate);
}

Defect SettingEvaluator::defect(Id id) {
  if (never_trusts(id)) return Defect::no_trust;
  // Its false alarms come together, and the lost time tells what they cost.
  if (request_.costs && request_.costs->is_of_cluster) return Defect::none;
  const qos::Estimate rate = monthly(id);
  const double hourly = kHoursOfMonth / static_cast<double>(request_.nodes());
  if (node_months_) {
    // One or two alarms in a short record may be chance.
    constexpr double kEnough = 3;
    const bool is_sure = count(id).expected >= kEnough || rate.lo > hourly;
    return is_sure && rate.mean > hourly ? Defect::hourly : Defect::none;
  }
  if ((basis_ == Basis::scenario ? figures(id).average : rate.mean) > hourly) return Defect::hourly;
  if (rate.mean > kMonth / kDay && !judges_alarms()) return Defect::daily;
  return counts_pauses_apart_ && tolerance(id).survives_s() == 0.0 ? Defect::no_pause
                                                                   : Defect::none;
}

double SettingEvaluator::time_lost(Id id) {
  Figures found = figures(id);
  found.monthly = monthly(id);
  // A record without a false alarm does not prove that there are none.
  if (basis_ == Basis::recording && found.monthly.hi) found.monthly.mean.reset();
  return question_.rank(found);
}

JudgedFigure SettingEvaluator::judged_time(Id id, std::size_t t) {
  if (has_no_time(figures(id))) return {{}, Verdict::undecided};
  return {figures(id).asked[t], question_.standing_of_target(figures(id), t)};
}

// A product's trials leave its pauses out, so one-off faults get their own.
const std::string& SettingEvaluator::tripped_by(Id id) {
  if (!counts_pauses_apart_) return figures(id).tripped_by;
  std::optional<std::string>& known = entries_[id].tripped_by;
  if (known) return *known;
  if (!rare::has_one_offs(setting(id).setup->scenario())) return known.emplace();
  const auto [setup, range] = setting(id).setup_and_range();
  return known.emplace(
      tripping_one_offs(setup, {{0, range.setting(0)}}, figures(id).rate_state, false).front());
}

JudgedFigure SettingEvaluator::judged_rate(Id id, std::size_t t) {
  const scenario::Target& target = request_.targets[t];
  if (basis_ == Basis::scenario) {
    const Verdict standing = question_.standing_of_wish(figures(id), t);
    // A doubt about the files can overturn a rate that seems to be met.
    const auto& evidence = request_.base().evidence;
    const bool is_doubted = standing == Verdict::met && (may_be_more(request_.origin.doubts) ||
                                                         (evidence && !evidence->doubt.empty()));
    return {figures(id).asked[t], is_doubted ? Verdict::undecided : standing};
  }
  if (basis_ == Basis::assumed) {
    const bool is_usual = target.state.empty() || target.state == options_.state;
    const qos::Estimate found =
        times(is_usual ? monthly(id) : assumed_rate(id, target.state, scenario(id)),
              1 / monthly_per(target, request_.nodes()));
    return {found, conclusion::verdict_of(target, found, std::nullopt)};
  }
  JudgedFigure out{times(monthly(id), *node_months_ * target.most / allowed(target)),
                   hold(count(id), allowed(target), bar_)};
  const Verdict as_read = out.standing;
  if (request_.record && !request_.seen)
    out.standing = request_.record->standing(count(id), target, bar_);
  if (out.standing == Verdict::met || out.standing == Verdict::missed) return out;
  // If a recording leaves the target open, it is too short, unless a doubt is the cause.
  const bool is_short =
      (basis_ == Basis::recording && out.standing == as_read) || bar_ == conclusion::Bar::count;
  out.standing = is_short ? Verdict::beyond_evidence : Verdict::undecided;
  return out;
}

JudgedFigure SettingEvaluator::judged_silence(Id id, const systems::Silence& silence) {
  if (silence.is_of_timers && only_answers(request_)) return {{}, Verdict::met};
  const auto survived =
      silence.is_cut
          ? tolerance(id, Interruption::cut).survives_s()
          : with_store_outage(tolerance(id),
                              survived_outage_s(scenario(id), setting(id).candidate.system))
                .survives_s();
  const bool holds = !survived || *survived >= silence.length.seconds();
  return {{survived, {}, {}}, holds ? Verdict::met : Verdict::missed};
}

bool SettingEvaluator::is_quick(Id id) {
  for (std::size_t t = 0; t < request_.targets.size(); ++t) {
    const scenario::Target& target = request_.targets[t];
    if (target.is_rate()) continue;
    // One split vote among a few hundred crashes can put the bound far above the 99 % time.
    constexpr double kFarAbove = 1.2;
    if (const qos::Estimate first = figures(id).asked[t];
        first.mean && *first.mean <= target.most &&
        first.hi > std::max(target.most, kFarAbove * *first.mean))
      time_longer(id);
    if (question_.standing_of_target(figures(id), t) == Verdict::met) continue;
    // A large team may have too few crashes for any upper bound, whatever its setting is.
    const qos::Estimate& time = figures(id).asked[t];
    if (time.hi || !time.mean || *time.mean > target.most) return false;
  }
  return true;
}

// A search asks this of many settings, so it spares the simulation where a record or a calm link
// rules the case out.
bool SettingEvaluator::never_trusts(Id id) {
  return basis_ != Basis::recording && needs_network(id) && figures(id).never_trusts;
}

bool SettingEvaluator::is_too_noisy(Id id) {
  for (std::size_t t = 0; t < request_.targets.size(); ++t) {
    if (request_.targets[t].is_rate() && judged_rate(id, t).standing == Verdict::missed)
      return true;
  }
  return false;
}

std::optional<LostHeartbeats> SettingEvaluator::lost_heartbeats(Id id) {
  return lost_heartbeats_in(scenario(over_network(id)));
}

bool SettingEvaluator::survives_enough(Id id) {
  return std::ranges::all_of(request_.survives, [&](const systems::Silence& silence) {
    return judged_silence(id, silence).standing == Verdict::met;
  });
}

bool SettingEvaluator::is_quiet(Id id) {
  if (!judges_alarms()) return !is_broken(id);
  if (never_trusts(id)) return false;
  for (std::size_t t = 0; t < request_.targets.size(); ++t) {
    const scenario::Target& target = request_.targets[t];
    if (!target.is_rate()) continue;
    if (!tripped_by(id).empty()) return false;
    bool holds = false;
    if (basis_ == Basis::scenario) {
      holds = question_.standing(figures(id), true) == Verdict::met;
    } else if (basis_ == Basis::assumed) {
      const JudgedFigure first = judged_rate(id, t);
      const bool is_likely =
          first.standing == Verdict::undecided && first.found.mean <= target.most;
      if (is_likely) estimate_network_longer(id);
      holds = judged_rate(id, t).standing == Verdict::met ||
              (is_likely && has_only_counted_bound(id, t));
    } else if (basis_ == Basis::count) {
      // Use the upper bound of the count, because the count may have been low by chance.
      const conclusion::Count today = count(today_);
      // The user's lengths scale only those faults of a scenario that last about as long.
      const bool is_apart = !counts_pauses_apart_ && has_lengths();
      const double share = is_apart ? share_by_lengths(id) : count(id).expected / today.most;
      holds = share * today.bounds.hi <= allowed(target) &&
              (!is_apart || question_.standing_of_target(figures(id), t) == Verdict::met);
    } else {
      holds = hold(count(id), allowed(target), bar_) == Verdict::met;
    }
    if (!holds) return false;
  }
  return true;
}

bool SettingEvaluator::seems_quiet(Id id) {
  const double alarms = estimate(id).value_or(0);
  return std::ranges::all_of(request_.targets, [&](const scenario::Target& target) {
    return !target.is_rate() || alarms <= allowed(target);
  });
}

Candidate SettingEvaluator::candidate(Id id, int rank) {
  Candidate out = setting(id).candidate;
  out.rank = rank;

  const Figures& found = figures(id);
  out.interval = found.interval;
  if (!has_no_time(found)) {
    out.detection_mean = found.detection_mean;
    out.detection_p99 = found.detection_p99;
  }
  out.always_suspects = found.always_suspects || has_no_time(found);
  if (rank < Candidate::kOnPageOnly) out.lost = lost_heartbeats(id);
  // The slider of a scenario has too many positions to simulate a tolerance for each.
  if (counts_pauses_apart_ || rank < Candidate::kOnPageOnly)
    out.survives_s = tolerance(id).survives_s();
  if (out.survives_s)
    out.survives_outage_s = survived_outage_s(scenario(id), setting(id).candidate.system);

  out.monthly = monthly(id);
  if (!counts_pauses_apart_) out.by_cause = found.by_cause;
  if (basis_ == Basis::assumed) {
    out.on_machines = on_machines(id);
    out.unseen = unseen_rate(id);
  }
  if (node_months_) out.count = count(id);
  if (const auto alarms = can_prove() ? std::nullopt : estimate(id))
    out.estimate = *alarms / *node_months_;
  out.tripped_by = tripped_by(id);
  if (basis_ == Basis::scenario)
    std::tie(out.worst_group, out.average) = std::tie(found.worst_group, found.average);
  for (std::size_t t = 0; t < request_.targets.size(); ++t) {
    const bool is_rate = request_.targets[t].is_rate();
    JudgedFigure& one = out.targets.emplace_back(is_rate ? judged_rate(id, t) : judged_time(id, t));
    if (is_rate && !out.tripped_by.empty())
      one.is_by_one_off = std::exchange(one.standing, Verdict::missed) == Verdict::met;
  }
  for (const systems::Silence& silence : request_.survives)
    out.targets.push_back(judged_silence(id, silence));
  for (JudgedFigure& one : out.targets) {
    if (found.distrusts) one.standing = Verdict::missed;
    if (found.never_trusts) one.found = {};
    out.standing = std::max(out.standing, one.standing);
  }
  if (found.never_trusts) {
    out.standing = Verdict::missed;
    out.on_machines.reset();
    out.survives_s.reset();
    if (!node_months_) out.monthly = {};
  }
  out.defect = found.never_trusts ? Defect::no_trust : defect(id);
  if (question_.costs && std::isfinite(time_lost(id))) out.time_lost_s = time_lost(id);
  return out;
}

}  // namespace flatline::study
