// Removes one-off faults from trials, because they have no rate, and names those that cause alarms.

#include "tune/trials/one_offs.hpp"

#include <utility>
#include <vector>

#include "flatline/base/holds.hpp"
#include "flatline/base/words.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/tune/judging.hpp"
#include "rare/scripted.hpp"
#include "report/adapter/one_offs.hpp"
#include "sim/external/programs.hpp"

namespace flatline::study {

bool keeps_one_offs(const scenario::Scenario& scenario) {
  return rare::has_one_offs(scenario) &&
         (scenario.evidence || sim::has_program(scenario) ||
          (missing_crashes(scenario).empty() &&
           !missing_crashes(rare::without_one_offs(scenario)).empty()));
}

Site without_one_offs(Site site) {
  for (Met& met : site.worlds) {
    scenario::Scenario& scenario = met.world.scenario;
    if (rare::has_one_offs(scenario) && !keeps_one_offs(scenario))
      scenario = rare::without_one_offs(std::move(scenario));
  }
  return site;
}

std::string tripping_one_offs(const Site& site, const scenario::JudgedSetting& judged,
                              const std::string& state) {
  std::vector<std::string> names;
  for (const Met& met : site.worlds) {
    const scenario::Scenario& scenario = met.world.scenario;
    if (keeps_one_offs(scenario)) continue;
    const auto tripped = rare::tripped_in_trials(scenario, {judged}, met.world.warm_up);
    for (const sim::JudgedRow& row :
         sim::rows_of({judged}, sim::has_several_monitors(scenario.push))) {
      for (const std::string& name : tripped[row.tallied]) {
        if (name_of(row.state) == state && !holds(names, name)) names.push_back(name);
      }
    }
  }
  for (std::string& name : names) name = report::format_triggering_fault(name);
  return joined(names, " and ");
}

}  // namespace flatline::study
