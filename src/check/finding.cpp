#include "check/finding.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "flatline/study/load.hpp"

namespace flatline::study {
namespace {

enum class Change { no_worse, unsure, worse };

// Simulations of one seed differ by less than this where the change has no effect.
Change change_of(const qos::Estimate& before, const qos::Estimate& now, bool is_rate) {
  constexpr double kSameTime = 1.01, kSameRate = 1.1;
  if (!is_rate && !now.mean) return before.mean ? Change::worse : Change::unsure;
  if (!is_rate && !before.mean) return Change::no_worse;
  const double was = before.mean.value_or(0), is = now.mean.value_or(0);
  if (is <= was * (is_rate ? kSameRate : kSameTime)) return Change::no_worse;
  return now.lo.value_or(is) > before.hi.value_or(was) ? Change::worse : Change::unsure;
}

Promise promise_of(Standing standing) {
  if (standing == Standing::met) return Promise::held;
  return standing == Standing::missed ? Promise::broken : Promise::cannot_tell;
}

class Judge {
 public:
  Judge(const CheckRequest& request, const Configuration& now, const std::optional<Record>& record)
      : request_(request), besides_(now.besides), record_(record) {}

  Finding finding_of(const Setup& setup, const Setup* old) {
    Finding out;
    out.is_changed = old == nullptr || !differences(setup, *old).empty();
    if (old != nullptr && old->unknown.empty()) out.before = standings_of(*old, *old);
    out.now = standings_of(setup, out.before ? *old : setup);
    if (!setup.unknown.empty() || request_.targets.empty()) {
      out.is_excused = !out.is_changed && !request_.targets.empty();
      out.promise = out.is_excused ? Promise::held : Promise::cannot_tell;
      return out;
    }
    std::vector<Finding> by_target;
    for (std::size_t t = 0; t < request_.targets.size(); ++t)
      by_target.push_back(judged_by(t, out));
    return weakest_of(by_target);
  }

 private:
  const Assessment& simulated(const systems::System& system) {
    const auto [known, is_new] = simulated_.try_emplace(system.scenario());
    if (!is_new) return known->second;
    const Loaded loaded = load(system, {besides_, {}, request_.seed, {}});
    TuneRequest asked;
    asked.plans = {plan_of(loaded, false)};
    asked.system = loaded.system;
    asked.targets = request_.targets;
    asked.execute = request_.execute(asked.plans.front());
    if (simulated_.size() == 1 && request_.on_product) request_.on_product(system, asked.nodes());
    return known->second = assess(asked);
  }

  Tried tried(const systems::System& system) {
    const bool needs_tolerance = record_ && record_->kind() != trace::Kind::alarms;
    return {load(system, {besides_, {}, request_.seed, {}}).scenario,
            needs_tolerance ? tolerance_of(system, Interruption::stop) : Tolerance{},
            simulated(system).detection_mean.mean, system.back_after()};
  }

  // `running`: the setup that wrote the evidence.
  Standings standings_of(const Setup& setup, const Setup& running) {
    Standings out{&setup, {}, {}, {}};
    if (!setup.unknown.empty()) return out;
    out.simulated = simulated(setup.system);
    out.each = out.simulated.standings;
    if (!record_) return out;
    const Count counted = record_->count(tried(setup.system), tried(running.system));
    out.counted = counted;
    for (std::size_t t = 0; t < out.each.size(); ++t) {
      if (!request_.targets[t].is_rate()) continue;
      const Standing standing = record_->standing(counted, request_.targets[t], Bar::count);
      out.each[t] = standing == Standing::undecided ? Standing::beyond_evidence : standing;
    }
    return out;
  }

  [[nodiscard]] Finding judged_by(std::size_t t, Finding finding) const {
    const scenario::Target& target = request_.targets[t];
    const Standings& now = finding.now;
    finding.target = t;
    finding.excess = now.simulated.asked[t].mean.value_or(0) / target.most;
    finding.promise = promise_of(now.each[t]);
    if (!finding.before || finding.promise == Promise::held) return finding;
    const Standings& before = *finding.before;
    // What was met and is missed has got worse, by however little.
    if (before.each[t] == Standing::met && now.each[t] == Standing::missed) return finding;
    const Change change = finding.is_changed ? change_of(before.simulated.asked[t],
                                                         now.simulated.asked[t], target.is_rate())
                                             : Change::no_worse;
    finding.is_excused = change == Change::no_worse && before.each[t] != Standing::met;
    if (finding.is_excused) finding.promise = Promise::held;
    if (change == Change::unsure && before.each[t] == Standing::missed)
      finding.promise = Promise::cannot_tell;
    return finding;
  }

  const CheckRequest& request_;
  const std::vector<std::string>& besides_;
  const std::optional<Record>& record_;
  std::map<std::string, Assessment> simulated_;  // by scenario
};

// What a block was before: itself unchanged, else the block of its name, else one that was renamed.
const Setup* former_of(const Setup& setup, const Configuration& now, const Configuration& before) {
  const auto has_name = [](const Configuration& all, const std::string& name) {
    return std::any_of(all.setups.begin(), all.setups.end(),
                       [&](const Setup& one) { return one.block.name == name; });
  };
  const Setup* best = nullptr;
  std::tuple<bool, bool, std::size_t> least;
  for (const Setup& old : before.setups) {
    const bool is_renamed = old.block.name != setup.block.name;
    if (is_renamed && has_name(now, old.block.name)) continue;
    const std::size_t changes = differences(setup, old).size();
    const std::tuple distance{changes > 0, is_renamed, changes};
    if (best != nullptr && distance >= least) continue;
    best = &old;
    least = distance;
  }
  return best;
}

}  // namespace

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
    if (std::none_of(theirs.begin(), theirs.end(), is_same)) add(one.name);
  }
  for (const auto& [one, other] : {std::pair(&a, &b), std::pair(&b, &a)}) {
    for (const config::Given& given : one->unknown) {
      const config::Given* const same = other->block.find(given.name);
      if (same == nullptr || same->value != given.value) add(given.name);
    }
  }
  return out;
}

std::vector<Finding> findings_of(const CheckRequest& request, const Configuration& now,
                                 const std::optional<Configuration>& before,
                                 const std::optional<Record>& record) {
  Judge judge(request, now, record);
  std::vector<Finding> out;
  out.reserve(now.setups.size());
  for (const Setup& setup : now.setups)
    out.push_back(judge.finding_of(setup, before ? former_of(setup, now, *before) : nullptr));
  return out;
}

const Finding& weakest_of(const std::vector<Finding>& findings) {
  return *std::max_element(findings.begin(), findings.end(),
                           [](const Finding& a, const Finding& b) {
                             return std::tie(a.promise, a.is_excused, a.excess) <
                                    std::tie(b.promise, b.is_excused, b.excess);
                           });
}

}  // namespace flatline::study
