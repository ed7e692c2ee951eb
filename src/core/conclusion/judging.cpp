#include "conclusion/judging.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "rare/estimate.hpp"
#include "report/input/rows.hpp"
#include "report/text/rates.hpp"
#include "results/store.hpp"
#include "sim/external/programs.hpp"
#include "study/failure.hpp"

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

void add_verdicts(const char* column, Standing TargetJudged::*which, const LotJudge& judge,
                  const Judging& judging, results::Table& table) {
  std::vector<std::optional<Standing>> standings(table.rows.size());
  for (const SettingRows& setting : judge.settings()) {
    for (std::size_t t = 0; t < judging.targets.size(); ++t) {
      const TargetJudged one = judge.judge(setting, t);
      if (!one.row) continue;
      std::optional<Standing>& standing = standings[*one.row];
      standing = std::max(standing.value_or(Standing::met), one.*which);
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
  if (scenario.evidence) out.doubt = scenario.evidence->doubt;
  if (simulated) out.simulated = scenario.duration;
  if (simulated) out.scenario = std::make_shared<const scenario::Scenario>(scenario);
  if (simulated) out.headroom = scenario.headroom;
  out.prefer = scenario.prefer;
  out.replications = scenario.replications;
  out.can_estimate =
      simulated && !sim::has_program(scenario) && rare::obstacle_in(scenario).empty();
  return out;
}

Judging judging_of_replay(const scenario::Scenario& scenario, const std::string& folder) {
  Judging out = judging_of(scenario, false);
  if (const auto doubt = results::read_file(folder + "/" + kDoubtFile)) out.doubt = doubt.value();
  return out;
}

Judging for_rows(Judging judging, const report::GridInput& input) {
  if (input.facts) judging.lost_majority = input.facts->lost_majority;
  if (judging.of_system || !input.facts || !input.facts->entries.is_system) return judging;
  std::map<std::pair<std::string, std::int64_t>, report::Estimate> sums;
  for (const Target& target : judging.targets) {
    if (!target.of_cluster()) continue;
    const report::Grid grid = value_or_fail(read_grid(input, {}, target.state), kInputOutput);
    for (const report::GridPoint& point : grid.points) {
      const auto& [mean, lo, hi] = point.cluster_rate;
      sums[{target.state, point.cell}] = {mean / report::kOnceAWeek, lo / report::kOnceAWeek,
                                          hi / report::kOnceAWeek};
      judging.nodes_of_system = std::fmax(judging.nodes_of_system, point.watched);
    }
  }
  judging.of_system = std::make_shared<const decltype(sums)>(std::move(sums));
  return judging;
}

report::TableLots judged(const report::TableLots& rows, const Judging& judging) {
  return [lots = whole_settings(rows), judging](const report::UseLot& use) {
    return lots([&](const results::Table& lot) {
      const LotJudge judge(lot, judging);
      results::Table out = lot;
      if (lot.index_of("tripped_by"))
        add_verdicts(report::kRecurringTargets, &TargetJudged::recurring, judge, judging, out);
      add_verdicts("targets", &TargetJudged::standing, judge, judging, out);
      return use(out);
    });
  };
}

}  // namespace flatline::study
