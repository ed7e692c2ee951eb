#include "conclusion/search/probes.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "conclusion/choice/safe.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/verdict/judge.hpp"
#include "loading/question_plan.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"
#include "sweep/axes.hpp"
#include "sweep/dial.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

// The ends and the middle of a long axis tell enough. A `where` may need each of its values.
scenario::Document with_fewer_values(const loading::LoadedScenario& loaded) {
  constexpr std::size_t kMostValues = 4;
  scenario::Document out = loaded.document;
  for (const scenario::Axis& axis : loaded.scenario.sweep.axes) {
    if (axis.values.size() <= kMostValues || scenario::is_axis_of_ways(axis.name) ||
        !loaded.scenario.sweep.where.empty())
      continue;
    scenario::Node list = scenario::list_node();
    for (const std::size_t v : evenly(axis.values.size(), kMostValues))
      add(list, "", scenario::setting_node(axis.values[v]));
    out = out.with(scenario::child("/sweep", axis.name), json_of(list), "").value();
  }
  return out;
}

bool is_of_way(const sweep::Plan& plan, const sweep::World& world, std::size_t way) {
  const auto at = std::ranges::find_if(plan.world_axes, scenario::is_axis_of_ways);
  const scenario::Axis& ways = *std::ranges::find(plan.base.sweep.axes, *at, &scenario::Axis::name);
  return world.values[static_cast<std::size_t>(at - plan.world_axes.begin())] == ways.values[way];
}

double wait_of_detector(const TunedKey& wait, const sim::JudgedSetting& judged) {
  return wait.place.ends_with("/dead_after")
             ? judged.dead_after.value().seconds()
             : sweep::size_of(judged.setting[sweep::dial_of(*judged.info).value()].value());
}

// Where rates are estimated, the run only has to give detection times.
void shorten(sweep::World& world, double silence_s) {
  constexpr double kFewestSilences = 4;
  scenario::Scenario& own = world.scenario;
  if (!own.down_to || rare::last_set_time(own).ns > 0) return;
  const bool is_dear = own.team || own.push.asks || own.push.gossips;
  const double heartbeats = sweep::planned_heartbeats(sweep::plan_of({{{}, own, {}, world.cells}}));
  const double part = (is_dear || is_memoryless_in(world) ? budget::kRerunTimingHeartbeats
                                                          : budget::kProbeHeartbeats) /
                      heartbeats;
  const double enough_s =
      std::max(part * own.duration.seconds(),
               kFewestSilences * std::max(silence_s, own.push.interval.seconds()));
  if (enough_s < own.duration.seconds()) own.duration = duration_of(enough_s);
}

Noise noise_of(const Judgement& judged) {
  if (judged.verdict == Verdict::met) return Noise::quiet;
  const bool seems_noisy = judged.measured.mean && judged.excess > 1;
  return judged.verdict == Verdict::missed || seems_noisy ? Noise::noisy : Noise::open;
}

void distrust_wide_bounds(SearchLine& line) {
  std::map<std::string, double> narrowest;
  for (Wait& step : line.steps | std::views::reverse) {
    for (auto& [others, one] : step.probed) {
      double& least = narrowest.try_emplace(others, HUGE_VAL).first->second;
      if (one.noise != Noise::quiet && one.bound > kFarWider * least) one.noise = Noise::noisy;
      if (one.noise == Noise::unseen) least = std::fmin(least, one.bound);
    }
  }
}

// The table measures again, with other luck. So a time at the very limit does not count, and one
// that is not proved counts as longer.
void note_time(const Judgement& judged, Probed& out) {
  constexpr double kIfProved = 0.995, kIfOpen = 0.9;
  out.time_share = judged.excess * (judged.verdict == Verdict::undecided ? kIfProved / kIfOpen : 1);
  out.is_in_time = judged.verdict != Verdict::missed && out.time_share <= kIfProved;
}

}  // namespace

Question with_limits_on(Question question, bool rates) {
  std::erase_if(question.targets,
                [&](const scenario::Target& one) { return one.is_rate() != rates; });
  return question;
}

Probes::Probes(const loading::LoadedScenario& loaded, double budget_ns,
               const sweep::Control& control)
    : loaded_(loaded), budget_(budget_ns), control_(control) {
  loaded_.document = with_fewer_values(loaded);
}

std::vector<Probes::Trial> Probes::trials(const SearchLine& line,
                                          const std::vector<std::size_t>& steps,
                                          const Question& question) const {
  if (budget_.is_spent()) return {};
  const Tunable& of = *line.tunable;
  const scenario::Document document = with_steps(loaded_.document, line, steps);
  const auto base = scenario::read_scenario(document, loaded_.folder, loaded_.options);
  auto made = base ? sweep::make_plan(document, base.value(), loaded_.folder, loaded_.options, true)
                   : base.problems();
  if (!made) return {};
  sweep::Plan plan = std::move(made).value();
  if (!plan.base.down_to && !declines_estimate(plan))
    plan = with_estimate(plan, loading::depth_for(plan, question.targets));
  std::vector<Trial> out;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    Trial one{plan.world(w), {}};
    if (of.way && !is_of_way(plan, one.world, *of.way)) continue;
    std::erase_if(one.world.cells, [&](const sweep::Cell& cell) {
      return one.world.scenario.detectors[cell.detector].label != of.entry().label;
    });
    std::map<std::pair<std::size_t, std::string>, int>
        seen;  // Further axes of the detector repeat a step.
    for (const sweep::Cell& cell : one.world.cells) {
      const std::vector<std::string>& values = cell.values.empty() ? one.world.values : cell.values;
      const bool is_of_detector = of.wait && of.wait->place.starts_with("/detectors/");
      std::string wait =
                      is_of_detector ? of.wait->text(wait_of_detector(*of.wait, cell.judged)) : "",
                  others;
      for (std::size_t a = 0; a < values.size(); ++a) {
        if (plan.settings[a])
          (of.wait && plan.world_axes[a] == of.wait->axis ? wait : others) += values[a];
      }
      const auto step = std::ranges::find_if(steps, [&](std::size_t s) {
        return !of.wait || of.wait->text(line.steps[s].value) == wait;
      });
      FLATLINE_CHECK(step != steps.end(), "each cell of a probe has one of its steps");
      one.places.push_back({*step, others + "#" + std::to_string(seen[{*step, others}]++)});
    }
    if (!one.places.empty()) out.push_back(std::move(one));
  }
  return out;
}

sweep::Evaluated Probes::measure(const sweep::World& whole, const Question& question,
                                 rare::Precision precision) {
  constexpr double kShareOfRest = 0.2;  // The rule takes about eight probes for one detector.
  const sweep::World world = with_few_nodes(whole, question);
  if (budget_.is_spent() || count_ns(world) > budget::kRerunCountNs)
    return std::unexpected(sweep::Skipped::too_costly);
  const bool has_rates = question.limits_rate();
  sweep::Want want{
      .times = question.limits_time(),
      .one_offs = has_rates,
      .rates = has_rates,
      .groups = has_rates && !for_each_node(with_limits_on(question, true)).targets.empty(),
      .states = wanted_for(question, world.scenario),
      .worlds = 4,
      .is_one_of_many = true,
      .most_ns = budget::kRerunEstimateNs / 2,
      .give_up_ns = budget::kRerunEstimateNs};
  for (sweep::WantedRate& one : want.states) one.precision = precision;
  if (precision >= rare::Precision::side)
    want.knows_times = [&](const auto& settings) { return knows_times(settings, question, false); };
  const double before_ns = budget_.used_ns();
  sweep::Evaluated out = evaluate(world, std::move(want), budget_, control_.silent());
  dearest_ns_ = std::max(dearest_ns_, budget_.used_ns() - before_ns);
  if (control_.is_stopped()) fail(kInterrupted, "interrupted; nothing was saved");
  control_.report(done_ += kShareOfRest * (part_end_ - done_));
  return out;
}

std::optional<Probes::Results> Probes::judge_all(const std::vector<Trial>& trials,
                                                 const Question& question,
                                                 rare::Precision precision) {
  if (trials.empty()) return std::nullopt;
  Results out;
  for (const Trial& one : trials) {
    const sweep::Evaluated settings = measure(one.world, question, precision);
    if (!settings) return std::nullopt;
    for (const auto& [place, rows] : std::views::zip(one.places, *settings)) {
      Judgement own = judge(rows, question);
      // A wait that suspects all the time is too short, and not too slow.
      if (!question.limits_rate() && own.row && rows[*own.row].always_suspects()) own = {};
      const auto [known, is_new] = out.try_emplace({place.step, place.others}, own);
      known->second = worse_of(known->second, own);
    }
  }
  return out;
}

bool Probes::time(SearchLine& line, const std::vector<std::size_t>& steps,
                  const Question& question) {
  std::vector<Trial> all = trials(line, steps, question);
  for (Trial& one : all) {
    shorten(one.world, line.steps[steps.back()].silence_s);
    // A team that is only counted gets fewer crash experiments, which is enough to guide the
    // search.
    if (one.world.scenario.team) one.world.scenario.down_to.reset();
  }
  const auto results =
      judge_all(all, with_limits_on(question, false), rare::Precision::side_unseen);
  for (const auto& [place, judged] : results.value_or(Results()))
    note_time(judged, line.steps[place.first].probed[place.second]);
  return results.has_value();
}

bool Probes::count(SearchLine& line, const std::vector<std::size_t>& steps,
                   const Question& question) {
  return count(line, steps, question, rare::Precision::side_unseen);
}

bool Probes::count(SearchLine& line, const std::vector<std::size_t>& steps,
                   const Question& question, rare::Precision precision) {
  std::vector<Trial> all = trials(line, steps, question);
  // A rate that the rule only aims at need not outlast a fault that happens once.
  const bool is_aim = std::ranges::none_of(loaded_.scenario.targets, &scenario::Target::is_rate);
  for (Trial& one : all) {
    if (is_aim) one.world.scenario = rare::without_one_offs(std::move(one.world.scenario));
    shorten(one.world, line.steps[steps.back()].silence_s);
  }
  const Question limits = with_limits_on(question, true);
  const auto results = judge_all(all, limits, precision);
  line.is_vague = line.is_vague || (!results && !all.empty());
  if (!results) return false;
  const scenario::Scenario& own = all.front().world.scenario;
  const bool only_counts = !own.down_to || rare::only_counts_loss(own);
  for (const auto& [place, judged] : *results) {
    Probed& probed = line.steps[place.first].probed[place.second];
    probed.noise = noise_of(judged);
    probed.rate_share = judged.measured.mean.value_or(kAbsent) / limits.targets[judged.target].most;
    probed.bound = judged.measured.mean > 0
                       ? kAbsent
                       : judged.measured.hi.value_or(HUGE_VAL) / limits.targets[judged.target].most;
    if (probed.noise == Noise::open && only_counts && !(judged.measured.mean > 0))
      probed.noise = Noise::unseen;
  }
  distrust_wide_bounds(line);
  // Far more than a close rate hides behind an upper bound alone.
  const auto is_vague = [](const auto& one) {
    return one.second.noise == Noise::open && one.second.bound > 0;
  };
  for (const std::size_t s : steps) {
    if (precision == rare::Precision::side_unseen && rare::is_coupled(own) && !line.is_vague &&
        !is_dear() && std::ranges::any_of(line.steps[s].probed, is_vague))
      count(line, {s}, question, rare::Precision::side);
  }
  return true;
}

void Probes::prove(SearchLine& line, std::size_t step, const Question& question) {
  constexpr double kFarAbove = 4;
  // The estimate of pairs has already done all that it can.
  if (line.steps[step].noise() != Noise::open || line.is_vague ||
      !rare::is_coupled(*line.tunable->scenario) ||
      !count(line, {step}, question, rare::Precision::side_at_length))
    return;
  line.is_vague = line.steps[step].noise() == Noise::open &&
                  std::ranges::none_of(line.steps[step].probed, [](const auto& one) {
                    return one.second.noise == Noise::open && !(one.second.bound > kFarAbove);
                  });
}

bool Probes::has_headroom(const SearchLine& line, std::size_t step, const Question& question) {
  std::map<std::string, std::vector<sweep::World>> by_others;
  for (const Trial& one : trials(line, {step}, question)) {
    for (const auto& [place, cell] : std::views::zip(one.places, one.world.cells))
      by_others[place.others].emplace_back(one.world).cells = {cell};
  }
  return std::ranges::any_of(by_others, [&](const auto& setting) {
    const Contest alone{.settings = {Contest::Setting{}},
                        .worlds_of = [&](const auto&) { return setting.second; },
                        .best_of = std::identity(),
                        .decides_close_rates = false};
    return !those_with_headroom(alone, *question.headroom, question, budget_, control_.silent())
                .empty();
  });
}

std::vector<sweep::SettingRows> Probes::rows(const SearchLine& line, std::size_t step,
                                             const Question& question) {
  std::vector<sweep::SettingRows> out;
  for (Trial& one : trials(line, {step}, question)) {
    if (one.world.scenario.team || is_memoryless_in(one.world))
      shorten(one.world, line.steps[step].silence_s);
    const sweep::Evaluated settings = measure(one.world, question, rare::Precision::tight_if_cheap);
    if (!settings) return {};
    out.append_range(*settings);
  }
  return out;
}

}  // namespace flatline::conclusion
