// Judges each block of a configuration by its weakest target. With --against, a miss is excused if
// the earlier version did not meet the target either, and the change made the figure no worse.

#include "check/finding.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "base/months.hpp"
#include "config/word_kinds.hpp"
#include "product_study/load.hpp"
#include "product_study/store_outage.hpp"
#include "scenario/target_words.hpp"
#include "tune/request/logged_cluster.hpp"

namespace flatline::study {
namespace {

using systems::Machines;

// If a change has no effect, simulations with the same seed differ by less than these factors.
constexpr double kSameTime = 1.01, kSameRate = 1.1;

// In place of "survives any length".
constexpr double kAny = 1e300;

// Compares the longest silences that are survived. A missing value stands for "any length".
Change change_of_survival(const std::optional<double>& before, const std::optional<double>& now) {
  constexpr double kClearly = 1.04;
  if (!now || (before && *now * kSameTime >= *before)) return Change::no_worse;
  return before && *now * kClearly >= *before ? Change::unsure : Change::worse;
}

bool is_off(const Setup& setup) {
  return std::ranges::any_of(setup.unknown, &config::Given::is_off);
}

// Why a rate that seems to be met does not count.
Reason objection_to(const Advice& advice) {
  const Candidate& one = advice.choice();
  if (advice.basis == Basis::assumed) {
    const bool is_mild = one.machines().value_or(Machines::rough) != Machines::rough;
    return is_mild && shipping_of(*one.system) == Shipping::below ? Reason::unshipped
                                                                  : Reason::figure;
  }
  if (!advice.given_up_silence || advice.record->kind() != trace::Kind::pauses)
    return Reason::figure;
  // If a time limit is too short to outlast the silence, the user has accepted its alarms, as in
  // `tune`.
  const double lacking_s =
      advice.given_up_silence->length.seconds() - one.detection_mean.mean.value_or(0);
  for (std::size_t t = 0; t < advice.targets.size(); ++t) {
    if (!advice.targets[t].is_rate() &&
        one.targets[t].found.mean.value_or(0) + lacking_s > advice.targets[t].most)
      return Reason::figure;
  }
  return Reason::own_silence;
}

// A shorter wait must keep the rate on all machines on which the old one kept it.
void check_margin(const scenario::Target& target, Finding& finding) {
  const auto &was = finding.before->figures().on_machines, &is = finding.now.figures().on_machines;
  const bool is_of_verdict =
      target.state.empty() || target.state == finding.now.setup->system.dial().state;
  if (!was || !is || !is_of_verdict || !finding.is_shortened()) return;
  const double limit = target.most * monthly_per(target, finding.now.advice->nodes);
  Promise promise = Promise::held;
  for (const Machines kind : systems::kAllMachines) {
    const auto k = static_cast<std::size_t>(kind);
    if (was->at(k) > limit || is->at(k) <= limit) continue;
    // Each of the two rates is known to a tenth.
    const bool is_clear = is->at(k) > was->at(k) * kSameRate * kSameRate;
    if (is_clear || promise != Promise::broken) finding.lost = kind;
    promise = std::max(promise, is_clear ? Promise::broken : Promise::cannot_tell);
  }
  if (promise <= finding.promise) return;
  finding.promise = promise;
  finding.reason = Reason::margin;
  finding.key = nullptr;
  finding.is_excused = false;
}

class Judge {
 public:
  Judge(const CheckRequest& request, const Configuration& now, const RecordSource& records)
      : request_(request), besides_(now.besides), records_(records) {}

  Finding finding_of(const Setup& setup, const Setup* old) {
    Finding out;
    out.is_changed =
        old == nullptr || !differences(setup, *old).empty() ||
        !std::ranges::equal(setup.block.unread, old->block.unread, &config::UnreadKey::is_like);
    const Setup& ran = old != nullptr && old->unknown.empty() ? *old : setup;
    if (old != nullptr && old->unknown.empty()) out.before = standings_of(ran, ran);
    out.now = standings_of(setup, ran);
    if (is_off(setup) && !std::ranges::all_of(request_.targets, &scenario::Target::is_rate)) {
      load(setup.system, {besides_, {}, request_.seed, {}});  // Refuses a wrong --set.
      out.is_excused = old != nullptr && is_off(*old);
      out.promise = out.is_excused ? Promise::held : Promise::broken;
      return out;
    }
    if (out.now.each.empty()) {
      out.is_excused = !out.is_changed && !(request_.targets.empty() && request_.survives.empty());
      out.promise = out.is_excused ? Promise::held : Promise::cannot_tell;
      std::optional<Finding> for_any = for_any_value(setup);
      if (for_any) for_any->is_changed = out.is_changed;
      // Only a comparison could tell whether a miss is the fault of the change.
      return for_any && (old == nullptr || for_any->promise == Promise::held) ? *for_any : out;
    }
    std::vector<Finding> by_target;
    by_target.reserve(out.now.each.size());
    for (std::size_t t = 0; t < out.now.each.size(); ++t) by_target.push_back(judge_target(t, out));
    return weakest_of(by_target);
  }

 private:
  // Judges an unknown setting at both ends of its range. Gives the weaker end if the verdicts
  // agree.
  std::optional<Finding> for_any_value(const Setup& setup) {
    std::vector<Finding> ends;
    ends.reserve(setup.extremes.size());
    for (const Setup& end : setup.extremes) ends.push_back(finding_of(end, nullptr));
    // An end that cannot work at all says nothing about the values between.
    const auto cannot_work = [](const Finding& end) {
      return end.now.advice && end.now.figures().defect == Defect::no_trust;
    };
    if (ends.empty() || std::ranges::any_of(ends, cannot_work) ||
        ends.front().promise != ends.back().promise || ends.front().promise == Promise::cannot_tell)
      return std::nullopt;
    return weakest_of(ends);
  }

  // `ran` is the setting that produced the evidence. It matters only for a log of alarms.
  std::shared_ptr<const Advice> appraised(const systems::System& system,
                                          const systems::System& ran) {
    const std::string own = system.scenario(), theirs = records_.has_alarms ? ran.scenario() : own;
    // Steps after the verdict are not in the scenario.
    std::int64_t later = 0;
    for (const systems::Stage& stage : system.chain()) later += stage.most.ns;
    auto& known = advices_[{own, theirs, system.remarks(), later, outlasts_store(system)}];
    if (known) return known;
    const loading::Overrides besides{besides_, {}, request_.seed, {}};
    TuneRequest asked;
    if (records_.written_by) asked.record = records_.written_by(ran);
    const auto load_sized = [&](const systems::System& one) {
      return load(asked.record ? with_logged_cluster(one, *asked.record) : one, besides);
    };
    const loading::LoadedScenario loaded = load_sized(system);
    asked.plans = {plan_of(loaded, false)};
    asked.system = product_of(loaded);
    asked.set_besides = besides_;
    asked.targets = request_.targets;
    asked.survives = request_.survives;
    asked.execute = request_.execute(asked.plans.front());
    if (advices_.size() == 1 && request_.on_product) request_.on_product(system, asked.nodes());
    if (asked.record) asked.cluster = asked.record->cluster();
    if (theirs != own) {
      const loading::LoadedScenario old = load_sized(ran);
      asked.choices = {{"", "", "now", *product_of(old), plan_of(old, false), false}};
    }
    return known = std::make_shared<const Advice>(appraise(asked, conclusion::Bar::count));
  }

  // Detection times come from the slowest case, and false alarms from the quickest.
  void appraise_cases(const Setup& ran, Standings& out) {
    std::vector<std::shared_ptr<const Advice>> all;
    for (const systems::Case& one : out.setup->cases) {
      const auto before = std::ranges::find(ran.cases, one.name, &systems::Case::name);
      all.push_back(appraised(one.system, before != ran.cases.end() ? before->system : ran.system));
      out.by_case.emplace_back(one.title, all.back()->choice().detection_p99.mean);
    }
    const auto [quick, slow] = std::ranges::minmax(all, {}, [](const auto& advice) {
      return advice->choice().detection_p99.mean.value_or(kAny);
    });
    Advice both = *quick;
    Candidate& one = both.candidates[*both.chosen];
    one.system = slow->choice().system;
    one.detection_mean = slow->choice().detection_mean;
    one.detection_p99 = slow->choice().detection_p99;
    for (std::size_t t = 0; t < request_.targets.size(); ++t) {
      if (!is_rate(t)) one.targets[t] = slow->choice().targets[t];
    }
    out.advice = std::make_shared<const Advice>(std::move(both));
  }

  Standings standings_of(const Setup& setup, const Setup& ran) {
    Standings out{&setup, {}, {}};
    if (!setup.unknown.empty()) return out;
    if (setup.cases.empty()) {
      out.advice = appraised(setup.system, ran.system);
    } else {
      appraise_cases(ran, out);
    }
    for (const JudgedFigure& one : out.figures().targets) {
      const bool is_void = is_rate(out.each.size()) && one.standing != Verdict::missed &&
                           objection_to(*out.advice) != Reason::figure;
      const config::UnreadKey* const key = key_against(setup, out.each.size(), one.standing);
      out.keys.push_back(key);
      const bool is_blind = key != nullptr && key->effect == config::Effect::blind;
      out.each.push_back(is_blind                    ? Verdict::missed
                         : is_void || key != nullptr ? Verdict::beyond_evidence
                                                     : one.standing);
    }
    return out;
  }

  // The key that overrules the standing of a target's figure. A key that can only worsen the
  // figure leaves a miss, and one that can only improve it leaves a pass.
  [[nodiscard]] const config::UnreadKey* key_against(const Setup& setup, std::size_t t,
                                                     Verdict standing) const {
    using config::Effect;
    const bool is_time = t < request_.targets.size() && !is_rate(t);
    const config::UnreadKey* out = nullptr;
    for (const config::UnreadKey& one : setup.block.unread) {
      const auto is_it = [&](const std::string& key) {
        return config::letters_of(key) == config::letters_of(one.key);
      };
      if (std::ranges::any_of(request_.accept, is_it)) continue;
      if (is_time && one.effect == Effect::blind) return &one;
      const bool can_worsen = one.effect == (is_time ? Effect::slower : Effect::sooner);
      const bool can_improve = one.effect == Effect::spare && !is_time;
      const bool counts =
          one.effect == Effect::both || (standing == Verdict::missed ? can_improve : can_worsen);
      if (counts && out == nullptr) out = &one;
    }
    return out;
  }

  // Whether the change brings a key that overrules the target, so that no figure can excuse it.
  [[nodiscard]] bool has_new_key(const Finding& finding) const {
    Setup added = *finding.now.setup;
    std::erase_if(added.block.unread, [&](const config::UnreadKey& key) {
      return std::ranges::any_of(finding.before->setup->block.unread,
                                 [&](const config::UnreadKey& old) { return old.is_like(key); });
    });
    return key_against(added, finding.target, Verdict::met) != nullptr;
  }

  [[nodiscard]] bool is_rate(std::size_t t) const {
    return t < request_.targets.size() && request_.targets[t].is_rate();
  }

  [[nodiscard]] Change change_in(const Finding& finding) const {
    const std::size_t t = finding.target;
    const Candidate &was = finding.before->figures(), &is = finding.now.figures();
    const qos::Estimate &before = was.targets[t].found, &now = is.targets[t].found;
    if (!finding.is_changed) return Change::no_worse;
    if (t >= request_.targets.size()) return change_of_survival(before.mean, now.mean);
    const Change change = change_of(before, now, is_rate(t));
    // A record or a mild assumption may have no silence between the old wait and the new one. The
    // rate then cannot show a difference.
    const bool is_blind = is_rate(t) && (records_.written_by || finding.reason != Reason::figure);
    return is_blind ? std::max(change, change_of_survival(was.survives_s, is.survives_s)) : change;
  }

  [[nodiscard]] Finding judge_target(std::size_t t, Finding finding) const {
    const JudgedFigure& judged = finding.now.figures().targets[t];
    const std::size_t targets = request_.targets.size();
    const Verdict now = finding.now.each[t];
    finding.target = t;
    finding.promise = promise_of(now);
    if (now != judged.standing) finding.reason = objection_to(*finding.now.advice);
    finding.key = finding.now.keys[t];
    if (finding.key != nullptr) finding.reason = Reason::unread;
    if (t < targets) {
      finding.excess = judged.found.mean.value_or(0) / request_.targets[t].most;
    } else if (judged.found.mean) {
      finding.excess = request_.survives[t - targets].length.seconds() / *judged.found.mean;
    }
    if (!finding.before) return finding;
    // A target that was met and is now missed has got worse, however small the change.
    const Verdict before = finding.before->each[t];
    if (now != Verdict::met && before != Verdict::met && !has_new_key(finding)) {
      const Change change = change_in(finding);
      finding.is_excused = change == Change::no_worse;
      if (finding.is_excused) finding.promise = Promise::held;
      if (change == Change::unsure && before == Verdict::missed)
        finding.promise = Promise::cannot_tell;
    }
    if (is_rate(t)) check_margin(request_.targets[t], finding);
    return finding;
  }

  const CheckRequest& request_;
  const std::vector<std::string>& besides_;
  const RecordSource& records_;
  std::map<std::tuple<std::string, std::string, std::vector<std::string>, std::int64_t, bool>,
           std::shared_ptr<const Advice>>
      advices_;
};

// Finds the earlier version of a block: an unchanged block, else one of the same name, else a
// renamed one.
const Setup* earlier_version_of(const Setup& setup, const Configuration& now,
                                const Configuration& before) {
  const auto has_name = [&](const Setup& old) {
    return std::ranges::any_of(now.setups, [&](const Setup& one) {
      return one.block.name == old.block.name && may_become(old.place, one.place, before, now);
    });
  };
  const Setup* best = nullptr;
  std::tuple<bool, bool, std::size_t> least;
  for (const Setup& old : before.setups) {
    const bool is_renamed = old.block.name != setup.block.name;
    if (!may_become(old.place, setup.place, before, now)) continue;
    if (is_renamed && has_name(old)) continue;
    const std::size_t changes = differences(setup, old).size();
    const std::tuple distance{changes > 0, is_renamed, changes};
    if (best != nullptr && distance >= least) continue;
    best = &old;
    least = distance;
  }
  return best;
}

}  // namespace

Change change_of(const qos::Estimate& before, const qos::Estimate& now, bool is_rate) {
  if (!now.mean) return before.mean ? Change::worse : Change::unsure;
  if (!before.mean || *now.mean <= *before.mean * (is_rate ? kSameRate : kSameTime))
    return Change::no_worse;
  return now.lo.value_or(*now.mean) > before.hi.value_or(*before.mean) ? Change::worse
                                                                       : Change::unsure;
}

Promise promise_of(Verdict standing) {
  if (standing == Verdict::met) return Promise::held;
  return standing == Verdict::missed ? Promise::broken : Promise::cannot_tell;
}

bool Finding::is_shortened() const {
  return before && now.advice &&
         now.figures().survives_s.value_or(kAny) < before->figures().survives_s.value_or(kAny);
}

bool Finding::operator<(const Finding& other) const {
  // A record may have no false alarm for either, and then the shorter wait is the weaker.
  const auto weakness = [](const Finding& one) {
    const double survives_s =
        one.now.each.empty() ? 0 : one.now.figures().survives_s.value_or(kAny);
    return std::tuple(one.promise, one.is_excused, one.excess, -survives_s);
  };
  return weakness(*this) < weakness(other);
}

bool may_become(const std::string& old_place, const std::string& place, const Configuration& before,
                const Configuration& now) {
  const auto has = [](const Configuration& all, const std::string& one) {
    return std::ranges::count(all.setups, one, &Setup::place) > 0;
  };
  return old_place == place || (!has(now, old_place) && !has(before, place));
}

bool counts_leaders(const Record& record) {
  return record.kind() == trace::Kind::alarms && record.observed().alarms().leader_changes;
}

std::vector<std::string> differences(const Setup& a, const Setup& b) {
  std::vector<std::string> out;
  const auto add = [&](const std::string& name) {
    if (std::count(out.begin(), out.end(), name) == 0)
      out.insert(name == a.system.dial().name ? out.begin() : out.end(), name);
  };
  const std::vector<systems::Parameter> theirs = b.system.parameters();
  for (const systems::Parameter& one : a.system.parameters()) {
    const auto is_same = [&](const systems::Parameter& other) {
      return other.name == one.name && other.asked == one.asked;
    };
    // Other values only follow from these.
    const bool is_listed = one.is_setting || one.name == a.system.dial().name ||
                           a.block.find(one.name) != nullptr || b.block.find(one.name) != nullptr;
    if (is_listed && std::none_of(theirs.begin(), theirs.end(), is_same)) add(one.name);
  }
  for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
    // Beside an unknown value, the product may not have taken the known ones.
    if (one->unknown.empty()) continue;
    for (const config::Given& given : one->block.settings) {
      const config::Given* const same = other->block.find(given.name);
      if (same == nullptr || same->value != given.value) add(given.name);
    }
    for (const config::Given& given : other->block.settings) {
      if (one->block.find(given.name) == nullptr) add(given.name);
    }
  }
  return out;
}

std::vector<Finding> findings_of(const CheckRequest& request, const Configuration& now,
                                 const std::optional<Configuration>& before,
                                 const RecordSource& records) {
  Judge judge(request, now, records);
  std::vector<Finding> out;
  out.reserve(now.setups.size());
  for (const Setup& setup : now.setups)
    out.push_back(
        judge.finding_of(setup, before ? earlier_version_of(setup, now, *before) : nullptr));
  return out;
}

const Finding& weakest_of(const std::vector<Finding>& findings) {
  return *std::max_element(findings.begin(), findings.end());
}

}  // namespace flatline::study
