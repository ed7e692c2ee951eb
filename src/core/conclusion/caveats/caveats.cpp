#include "conclusion/caveats/caveats.hpp"

#include <algorithm>
#include <cmath>

#include "conclusion/caveats/examples.hpp"
#include "conclusion/caveats/incidents.hpp"
#include "conclusion/caveats/worse_worlds.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/steps/next_step.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "conclusion/trials/worsening.hpp"
#include "detect/program.hpp"
#include "loading/add_ons.hpp"
#include "random/kept_laws.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/gray_failures.hpp"
#include "scenario/lost_majority.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

// Where members act on what they find, only crashes that happen tell how soon one is noticed.
std::string never_crashing(const scenario::Scenario& scenario) {
  const world::Faults& faults = scenario.world.faults;
  if (!scenario.team || !faults.random_crashes.empty() || !faults.scheduled_crashes.empty())
    return "";
  const std::string member = scenario.world.cluster.name(scenario.team->members.front());
  return member.substr(0, member.find('/'));
}

// Whether the false alarms of restarts come from a window that is empty. A node that returns late
// makes others, but only if its crash was too short to be detected.
bool has_empty_window(const sweep::World& world, const MeasuredSetting& best) {
  const sim::JudgedSetting& judged = world.cells.front().judged;
  if (world.scenario.team || detect::samples_wanted(*judged.info, judged.setting) == 0)
    return false;
  const double share = best.cause_percents[static_cast<std::size_t>(qos::Cause::restart)] / 100.0;
  return 2 * rare::late_returns_per_second(world.scenario, best.time.mean) <
         share * best.node_rate.mean;
}

// The worst group keeps the figure that was judged.
std::vector<GroupRate> with_judged_first(std::vector<GroupRate> groups, const Figure& rate) {
  const auto judged = std::ranges::find_if(groups, [&](const GroupRate& one) {
    return sweep::name_of_group(one.names) == rate.group();
  });
  if (judged == groups.end()) return groups;
  judged->monthly = {rate.mean / kOnceAMonth, rate.lo / kOnceAMonth, rate.hi / kOnceAMonth};
  std::rotate(groups.begin(), judged, judged + 1);
  return groups;
}

// The caveats that need the choice's world to be today's. `worst` is that of its worst condition.
Caveats tried_caveats(const Decision& d, const sweep::World& worst, const Question& question,
                      Findings& findings, const sweep::Control& control) {
  constexpr std::size_t kMostWorlds = 4;
  const random::KeptLaws kept;
  const MeasuredSetting& best = *d.chosen();
  const std::string& state = d.grid.state;
  const std::vector<qos::Trouble> faults = sim::knowledge_of(worst.scenario).troubles;
  Caveats out{.counts_loss = worst.scenario.down_to && rare::only_counts_loss(worst.scenario),
              .has_forgetful_monitor = !worst.scenario.push.asks &&
                                       std::ranges::any_of(faults, &qos::Trouble::ends_waits),
              .has_empty_window = has_empty_window(worst, best)};
  std::vector<sweep::World> worlds;
  std::vector<std::optional<std::int64_t>> lost;
  for (sweep::World& world : worlds_of(d, best)) {
    lost.push_back(lost_in_a_row(world, state));
    add_unchangeable(world.scenario, out.without_margin);
    if (d.grid.conditions.size() <= kMostWorlds) worlds.push_back(std::move(world));
  }
  out.lost_in_a_row = std::ranges::min(lost);

  const auto find_groups = [&] {
    return group_rates(worlds, question, state, std::string(best.node_rate.group()), control);
  };
  const auto find_incident = [&] {
    return incident_in(worst, state, best.time.mean, best.average / kOnceAMonth);
  };
  // An incident takes one thread, so the groups run beside it.
  sweep::Cores(std::min(1U, control.further_jobs())).for_each(2, [&](std::size_t job) {
    if (job == 0)
      out.groups = with_judged_first(find_once(findings.groups, find_groups), best.node_rate);
    if (job == 1 && !std::isnan(best.average))
      out.incident = find_once(findings.incident, find_incident);
  });
  return out;
}

// Real nodes pause, so a scenario without pauses is optimistic.
std::optional<double> pause_survived(const Decision& d, const sweep::World& world,
                                     const sweep::Control& control) {
  scenario::Scenario own = world.scenario;
  const auto is_pause = [](const auto& fault) { return fault.kind == world::FaultKind::stall; };
  if (!recommends(d) || d.input.survives || own.evidence ||
      std::ranges::any_of(list_of(own.world.faults), is_pause))
    return std::nullopt;
  scenario::DetectorEntry entry = own.detectors[world.cells.front().detector];
  static_cast<scenario::JudgedSetting&>(entry) = world.cells.front().judged;
  own.detectors = {entry};
  return loading::add_on::pause_survived(own, d.grid.state_of_rate_limit, control.silent());
}

// A fault that an axis varies is no longer an example.
void add_examples(const std::vector<sweep::World>& worlds, Assumptions& out) {
  out.examples = examples_in(worlds.front().scenario);
  for (std::size_t w = 1; w < worlds.size(); ++w) {
    const std::vector<std::string> own = examples_in(worlds[w].scenario);
    std::erase_if(out.examples,
                  [&](const std::string& name) { return !std::ranges::contains(own, name); });
  }
  constexpr std::size_t kAllExamples = 3;
  const std::vector<Worsening> all = worsenings_of(worlds.front().scenario);
  const auto is_example = [&](const Worsening& one) {
    // Every scenario has crashes, so they are no sign of the user's own faults.
    return one.aspect != Margin::Aspect::rate || std::ranges::contains(out.examples, one.name) ||
           std::ranges::contains(one.causes, qos::Cause::restart);
  };
  out.has_only_examples =
      out.examples.size() == kAllExamples && std::ranges::all_of(all, is_example);
}

}  // namespace

Caveats caveats_of(const Decision& d, const Question& question, Findings& findings,
                   const sweep::Control& control) {
  if (d.plan == nullptr) return {};
  const auto world_of = [&](std::int64_t cell) {
    return world_of_cell(*d.plan, static_cast<std::size_t>(cell));
  };
  const sweep::World world = d.keeps_unlisted ? worlds_of(d, *d.chosen()).front()
                                              : world_of(d.choice.best ? d.choice.best->cell : 0);
  const bool is_tried = d.chosen() && question.depth >= Depth::choice && d.can_be_rerun() &&

                        !detect::is_program(*world.cells.front().judged.info);
  Caveats out = is_tried ? tried_caveats(d, world, question, findings, control) : Caveats{};
  if (is_tried && question.depth == Depth::page) out.survives_s = pause_survived(d, world, control);
  out.never_crashing = never_crashing(world.scenario);
  if (const auto deaf = std::ranges::find_if(d.grid.points, &MeasuredSetting::never_trusts);
      deaf != d.grid.points.end())
    out.never_trusted = never_trusted_names(world_of(deaf->cell), d.grid.state);
  if (!d.choice.best) return out;
  out.lost_majority = scenario::lost_majority(world.scenario);
  out.misses_gray_failures = scenario::misses_gray_failures(world.scenario);
  return out;
}

Assumptions assumptions_of(const Decision& d, const Question& question) {
  if (!d.choice.best || d.input.source.replayed) return {};
  Assumptions out;
  if (const auto worlds = worlds_of_choice(d); !worlds.empty()) add_examples(worlds, out);
  if (const auto& evidence = d.input.plan->base.evidence) {
    out.tune_arguments = {evidence->recording};
    for (const scenario::Target& target : question.targets)
      out.tune_arguments.append_range(option_for(target));
  }
  return out;
}

}  // namespace flatline::conclusion
