#include "flatline/tune/judging.hpp"

#include <algorithm>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/results/judged_state.hpp"
#include "flatline/study/failure.hpp"
#include "report/input/recurring.hpp"
#include "results/one_off_columns.hpp"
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

void add_verdicts(const char* column, const LotJudge& judge, const Judging& judging,
                  results::Table& table) {
  std::vector<std::optional<Standing>> standings(table.rows.size());
  for (const SettingRows& setting : judge.settings()) {
    for (std::size_t t = 0; t < judging.targets.size(); ++t) {
      const TargetJudged one = judge.judge(setting, t);
      if (!one.row) continue;
      std::optional<Standing>& standing = standings[*one.row];
      standing = std::max(standing.value_or(Standing::met), one.standing);
    }
  }
  table.columns.emplace_back(column);
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    table.rows[r].emplace_back();
    if (standings[r]) table.rows[r].back() = std::string(name_of(*standings[r]));
  }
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
  return "No node crashes in this scenario, so it cannot tell the detection time: add a "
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
  if (simulated) out.headroom = scenario.headroom;
  out.prefer = scenario.prefer;
  out.replications = scenario.replications;
  out.can_estimate =
      simulated && !sim::has_program(scenario) && rare::obstacle_in(scenario).empty();
  return out;
}

report::TableLots judged(const report::TableLots& rows, const Judging& judging) {
  return [lots = whole_settings(rows), judging](const report::UseLot& use) {
    return lots([&](const results::Table& lot) {
      std::vector<report::Row> own = value_or_fail(report::read_rows(lot), kInvalid).rows;
      const LotJudge with_one_offs(own, judging);
      results::Table out = lot;
      if (lot.index_of(results::kRecurringRate)) {
        for (report::Row& row : own) row = report::without_one_offs(std::move(row));
        add_verdicts(report::kRecurringTargets, LotJudge(own, judging), judging, out);
      }
      add_verdicts("targets", with_one_offs, judging, out);
      return use(out);
    });
  };
}

}  // namespace flatline::study
