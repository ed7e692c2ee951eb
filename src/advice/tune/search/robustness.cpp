#include "tune/search/robustness.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "conclusion/caveats/incidents.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "rare/scripted.hpp"
#include "sweep/axes.hpp"
#include "tune/request/prepared.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

// One for each condition.
std::vector<sweep::World> worlds_at(const TuneRequest& request, const ClusterSetup& setup,
                                    const std::vector<scenario::JudgedSetting>& settings,
                                    const TrialOptions& options) {
  std::vector<sweep::World> worlds;
  for (const WeightedWorld& weighted : setup.worlds) {
    sweep::World world{{}, weighted.world.scenario, {}, {}};
    world.scenario.down_to = is_estimated(request) ? std::optional(options.down_to) : std::nullopt;
    for (const scenario::JudgedSetting& judged : settings) world.cells.push_back({0, judged});
    world.warm_up = warm_up_for_cells(world);
    worlds.push_back(std::move(world));
  }
  return worlds;
}

// "partition_every from 1w to 1y"
std::string conditions_of(const sweep::Plan& plan) {
  std::vector<std::string> axes;
  for (const sweep::PlacedAxis& one : sweep::axes_of(plan)) {
    const std::vector<std::string>& values = one.axis.values;
    if (!one.is_setting && values.size() > 1)
      axes.push_back(scenario::is_axis_of_ways(one.axis.name)
                         ? "the groups of nodes in watch"
                         : one.axis.name + " from " + values.front() + " to " + values.back());
  }
  return joined(axes, " and ");
}

}  // namespace

std::string why_no_headroom(const TuneRequest& request, Verdict standing) {
  if (request.targets.empty() && !request.costs) return "it needs --within or --at-most";
  if (standing != Verdict::met) return "it needs a setting that surely meets the targets";
  if (request.seen || !request.survives.empty()) return "--seen and --survives choose without it";
  return "a fitted model has no faults to make worse";
}

void add_robustness(const TuneRequest& request, const TrialOptions& options, const Shown& chosen,
                    const Selection& searched, Advice& out) {
  const Verdict standing = out.standing;
  std::tie(out.headroom, out.groups, out.incident) =
      std::tie(searched.headroom, searched.groups, searched.incident);
  if (request.base().headroom && !out.headroom && searched.on_costs.empty())
    out.headroom = {*request.base().headroom, why_no_headroom(request, standing)};
  out.conditions = conditions_of(request.plans.front());
  // The user's count has changed the faults, and the hosts of a recording are no conditions.
  if (request.seen || request.evidence() || request.base().team) return;
  const Figures& figures = chosen.figures;
  const conclusion::Question judging = judging_for(request.base(), question_of(request));
  const sweep::Control control = request.execute.silent();
  const std::vector<sweep::World> worlds =
      worlds_at(request, *chosen.setting.setup, {chosen.setting.range->judged}, options);
  if (!searched.is_swept)
    out.groups = group_rates(worlds, judging, figures.rate_state, "", control);
  if (!searched.is_swept && figures.monthly.mean && figures.detection_p99.mean &&
      worlds.size() == 1)
    out.incident = conclusion::incident_in(worlds.front(), figures.rate_state,
                                           *figures.detection_p99.mean, figures.average);
  if (!out.headroom && standing == Verdict::met && searched.all.size() > 1 &&
      is_estimated(request) && std::ranges::any_of(judging.targets, &scenario::Target::is_rate))
    out.is_fragile = is_fragile(worlds, judging, control);
  if (control.is_stopped()) fail(kInterrupted, "interrupted; nothing was saved");
}

}  // namespace flatline::study
