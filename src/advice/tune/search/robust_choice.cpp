// Tests the choice of `tune` against worse faults (headroom), and for each group of nodes.

#include "tune/search/robust_choice.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "conclusion/caveats/incidents.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "rare/scripted.hpp"
#include "sweep/axes.hpp"
#include "tune/request/prepared.hpp"
#include "tune/trials/cell_figures.hpp"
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
  if (request.targets.empty()) return "it needs --within or --at-most";
  if (standing != Verdict::met) return "it needs a setting that surely meets the targets";
  if (request.seen || !request.survives.empty()) return "--seen and --survives choose without it";
  return "this scenario needs a grid for it, and flatline sweep";
}

Place proved_by_run(const TuneRequest& request, const Question& question,
                    const TrialOptions& options, const Narrower& narrower, Place chosen) {
  constexpr double kClose = 0.75;
  constexpr std::size_t kMostSteps = 8;
  const SettingRange& range = narrower.found().ranges[chosen.line];
  const ClusterSetup& setup = narrower.setup_of(chosen.line);
  for (std::size_t i = chosen.value; i < std::min(range.size(), chosen.value + kMostSteps); ++i) {
    const Figures& own = narrower.found().at({chosen.line, i});
    if (question.standing(own) != Verdict::met) continue;
    bool is_close = false;
    for (std::size_t t = 0; t < own.asked.size(); ++t)
      is_close |=
          request.targets[t].is_rate() && own.asked[t].hi > kClose * request.targets[t].most;
    if (!is_close || own.is_swept) return {chosen.line, i};
    std::vector<sweep::World> worlds = worlds_at(request, setup, {range.setting(i)}, options);
    for (sweep::World& world : worlds) world.scenario = rare::without_one_offs(world.scenario);
    const Figures run =
        under_all_conditions(setup, estimated_figures(worlds, options, {}), options);
    if (question.standing(run, true) == Verdict::met) return {chosen.line, i};
  }
  return chosen;
}

conclusion::Headroom move_to_headroom(const TuneRequest& request, const Question& question,
                                      const TrialOptions& options, const Narrower& narrower,
                                      Place& chosen) {
  if (request.on_look) request.on_look("looking for headroom");
  const Found& found = narrower.found();
  conclusion::Contest contest;
  std::vector<Place> places;
  const auto add = [&](Place place) {
    const Figures& own = found.at(place);
    places.push_back(place);
    contest.settings.push_back({place.line, detection_p99_s(own), 1 / own.interval.seconds(),
                                own.monthly.mean.value_or(0)});
  };
  add(chosen);
  for (std::size_t l = 0; l < found.ranges.size(); ++l) {
    for (std::size_t i = 0; i < found.figures[l].size(); ++i) {
      const Figures& own = found.at({l, i});
      if (&own != &found.at(chosen) && narrower.is_coarse({l, i}) && !own.always_suspects &&
          question.standing(own) == Verdict::met)
        add({l, i});
    }
  }
  contest.worlds_of = [&](const conclusion::Contest::Numbers& some) {
    std::vector<scenario::JudgedSetting> settings;
    settings.reserve(some.size());
    for (const std::size_t s : some)
      settings.push_back(found.ranges[places[s].line].setting(places[s].value));
    return worlds_at(request, narrower.setup_of(places[some.front()].line), settings, options);
  };
  contest.best_of = [&](const conclusion::Contest::Numbers& some) {
    if (std::ranges::contains(some, std::size_t{0})) return conclusion::Contest::Numbers{0};
    std::vector<Question::Rival> rivals;
    rivals.reserve(some.size());
    for (const std::size_t s : some) rivals.push_back(found.rival(places[s]));
    return conclusion::Contest::Numbers{some[question.best_of(rivals)]};
  };
  const conclusion::HeadroomChoice choice =
      choose_with_headroom(contest, *request.base().headroom, judging_for(request.base(), question),
                           request.execute.silent());
  chosen = places[choice.setting];
  return choice.headroom;
}

void add_robustness(const TuneRequest& request, const TrialOptions& options, const Shown& chosen,
                    const Selection& searched, Advice& out) {
  const Verdict standing = out.standing;
  std::tie(out.headroom, out.groups, out.incident) =
      std::tie(searched.told.headroom, searched.told.groups, searched.told.incident);
  if (request.base().headroom && !out.headroom)
    out.headroom = {*request.base().headroom, why_no_headroom(request, standing)};
  out.conditions = conditions_of(request.plans.front());
  // The user's count has changed the faults, and the hosts of a recording are no conditions.
  if (request.seen || request.evidence() || request.base().team) return;
  const Figures& figures = chosen.figures;
  const conclusion::Question judging = judging_for(request.base(), question_of(request));
  const sweep::Control control = request.execute.silent();
  const std::vector<sweep::World> worlds =
      worlds_at(request, *chosen.setting.setup, {chosen.setting.range->judged}, options);
  if (!searched.is_swept) out.groups = group_rates(worlds, judging, figures.rate_state, control);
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
