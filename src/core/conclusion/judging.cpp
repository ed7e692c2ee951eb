#include "flatline/tune/judging.hpp"

#include <algorithm>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/results/judged_state.hpp"
#include "flatline/study/failure.hpp"
#include "sim/external/programs.hpp"

namespace flatline::study {
namespace {

using scenario::Target;

void take(std::vector<Target>& targets, Result<Target> given, const std::string& source) {
  if (!given.ok()) fail(kUsage, source + ": " + given.problems().front().text());
  Target target = std::move(given).value();
  if (target.most <= 0) {
    fail(kUsage, source +
                     ": nothing can prove that there is never a false alarm; expected a rate above "
                     "0, such as 1/year");
  }
  const auto same = [&](const Target& other) { return other.measure == target.measure; };
  if (std::any_of(targets.begin(), targets.end(), same))
    fail(kUsage, source + ": this bounds the same as another target; expected one of them");
  targets.push_back(std::move(target));
}

}  // namespace

std::vector<Target> given_targets(const std::vector<std::string>& within,
                                  const std::vector<std::string>& at_most) {
  std::vector<Target> targets;
  for (const std::string& text : within)
    take(targets, scenario::parse_within(text), "--within " + text);
  for (const std::string& text : at_most)
    take(targets, scenario::parse_at_most(text), "--at-most " + text);
  return targets;
}

std::vector<Target> with_given(std::vector<Target> of_scenario, const std::vector<Target>& given) {
  std::vector<Target> targets = std::move(of_scenario);
  for (const Target& target : given)
    std::erase_if(targets, [&](const Target& other) { return other.measure == target.measure; });
  targets.insert(targets.end(), given.begin(), given.end());
  return targets;
}

std::optional<std::size_t> judged_state(const Target& target,
                                        const std::vector<std::string>& states) {
  return results::judged_state(states, target.state);
}

std::string missing_crashes(const scenario::Scenario& scenario) {
  const world::Faults& faults = scenario.world.faults;
  if (!scenario.team || !faults.random_crashes.empty() || !faults.scheduled_crashes.empty())
    return "";
  const std::string member = scenario.world.cluster.name(scenario.team->members.front());
  return "No node crashes in this scenario, so it cannot tell how soon a crash is noticed: add a "
         "\"crash\" to \"faults\", such as {\"crash\": {\"nodes\": \"" +
         member.substr(0, member.find('/')) +
         "\", \"mean_time_between\": \"6h\", \"down\": \"2m\"}}.";
}

Judging judging_of(const scenario::Scenario& scenario, bool simulated) {
  Judging out;
  out.targets = scenario.targets;
  if (scenario.evidence) out.rarest_per_hour = scenario.evidence->rarest_per_hour;
  if (simulated) out.simulated = scenario.duration;
  if (simulated) out.scenario = std::make_shared<const scenario::Scenario>(scenario);
  out.missing = missing_crashes(scenario);
  out.replications = scenario.replications;
  out.can_estimate =
      simulated && !sim::has_program(scenario) && rare::obstacle_in(scenario).empty();
  return out;
}

report::TableLots judged(const report::TableLots& rows, const Judging& judging) {
  return [lots = whole_settings(rows), judging](const report::UseLot& use) {
    return lots([&](const results::Table& lot) {
      std::vector<std::optional<Standing>> standings(lot.rows.size());
      const LotJudge judge(lot, judging);
      for (const SettingRows& setting : judge.settings()) {
        for (std::size_t t = 0; t < judging.targets.size(); ++t) {
          const TargetJudged one = judge.judge(setting, t);
          if (!one.row) continue;
          std::optional<Standing>& standing = standings[*one.row];
          standing = std::max(standing.value_or(Standing::met), one.standing);
        }
      }
      results::Table out = lot;
      out.columns.emplace_back("targets");
      for (std::size_t r = 0; r < out.rows.size(); ++r) {
        out.rows[r].emplace_back();
        if (standings[r]) out.rows[r].back() = std::string(name_of(*standings[r]));
      }
      return use(out);
    });
  };
}

}  // namespace flatline::study
