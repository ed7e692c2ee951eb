#include "conclusion/choice/decide.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/safe.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "conclusion/costs/weigh.hpp"
#include "conclusion/trials/current_plan.hpp"
#include "conclusion/trials/headroom.hpp"
#include "loading/question_plan.hpp"
#include "random/kept_laws.hpp"
#include "rare/scripted.hpp"
#include "scenario/fault_facts.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

// REQUIRES: the decision, `meeting` and `all` outlive the result.
Contest::Rule rule_for(const Decision& d, Preference prefer, const Candidates& meeting,
                       const Candidates& all) {
  Asked asked = d.asked;
  asked.prefer = prefer;
  return [&d, &meeting, &all, asked](const Contest::Numbers& some) {
    Candidates left;
    left.reserve(some.size());
    for (const std::size_t s : some) left.push_back(meeting[s]);
    const Choice choice = choose(d.grid, asked, left, {}, &all);
    Contest::Numbers best;
    for (const std::size_t s : some) {
      if (meeting[s]->cell == choice.best->cell) best.insert(best.begin(), s);
      if (choice.faster && meeting[s]->cell == choice.faster->cell) best.push_back(s);
    }
    return best;
  };
}

void choose_for_headroom(Decision& d, const sweep::Plan& plan, const Question& question,
                         Findings& findings, const sweep::Control& control) {
  const std::deque<MeasuredSetting> settings = settings_of(d.grid);
  Candidates all, meeting;
  std::vector<std::vector<std::size_t>> cells;
  std::map<std::vector<std::size_t>, std::size_t> families;
  Contest contest;
  contest.is_proved = !d.input.source.understates;
  contest.has_details = question.depth == Depth::page;
  for (const MeasuredSetting& point : settings) {
    all.push_back(&point);
    if (!is_met(point) || (d.asked.limits.empty() && !surely_keeps(point, kOnceAMonth))) continue;
    meeting.push_back(&point);
    std::vector<std::size_t> family;
    for (const std::size_t cell : cells.emplace_back(cells_of_setting(d.grid, point)))
      family.push_back(sweep::outline_of_cell(plan, cell).first_cell);
    contest.settings.push_back({families.emplace(family, families.size()).first->second,
                                point.time.mean, point.messages, measured_rate(point),
                                point.detector});
  }
  contest.worlds_of = [&](const Contest::Numbers& some) {
    std::vector<sweep::World> worlds;
    for (std::size_t condition = 0; condition < d.grid.conditions.size(); ++condition) {
      std::vector<std::size_t> own;
      own.reserve(some.size());
      for (const std::size_t s : some) own.push_back(cells[s][condition]);
      worlds.push_back(sweep::world_of_cells(plan, own));
    }
    return worlds;
  };
  contest.best_of = rule_for(d, kRules.front(), meeting, all);
  for (const Preference prefer : std::span(kRules).subspan(1)) {
    contest.further_rules.push_back(rule_for(d, prefer, meeting, all));
    if (prefer == d.asked.prefer) contest.chosen_rule = contest.further_rules.size();
  }
  // The answer also says whether today's setting may stay.
  contest.further_rules.emplace_back([&](const Contest::Numbers& some) {
    const auto now =
        std::ranges::find_if(some, [&](auto s) { return is_current(d.grid, *meeting[s]); });
    return now == some.end() ? contest.best_of(some) : Contest::Numbers{*now};
  });
  const HeadroomChoice& found = find_once(findings.headroom, [&] {
    return choose_with_headroom(contest, *question.headroom, with_usual_limit(question), control);
  });
  d.robustness.headroom = found.headroom;
  if (!found.headroom.obstacle.empty()) return;
  for (const auto& [setting, headroom] : found.rivals)
    d.robustness.rivals[meeting[setting]->cell] = headroom;
  for (const auto& [setting, holds] : found.tried)
    d.robustness.has_headroom[meeting[setting]->cell] = holds;
  for (std::size_t rule = 0; rule < kRules.size(); ++rule)
    d.robustness.picks[kRules[rule]] =
        meeting[rule < found.picks.size() ? found.picks[rule] : found.setting]->cell;
  d.robustness.chosen = meeting[found.setting]->cell;
  if (d.choice.best->cell != d.robustness.chosen) d.robustness.without_headroom = d.choice.best;
  d.choice = choose(d.grid, d.asked, all, d.robustness.chosen);
}

// Where an older table understates rates, only a setting that holds in today's simulation is met.
void confirm_older(Decision& d, const sweep::Plan& plan, Question question, Findings& findings,
                   const sweep::Control& control) {
  const bool wants_headroom = question.headroom.has_value();
  question.headroom = question.headroom.value_or(1);
  choose_for_headroom(d, loading::with_needed_estimate(plan), question, findings, control);
  const bool has_none = !d.robustness.headroom->factor;
  if (wants_headroom && !has_none) return;
  const auto reopen = [&](MeasuredSetting& point) {
    if (is_met(point) && (has_none || d.robustness.lacks_headroom(point.cell)))
      point.judged.verdict = point.judged.recurring = Verdict::undecided;
  };
  for (MeasuredSetting& point : d.grid.points) reopen(point);
  reopen(*d.choice.best);
  if (has_none) d.choice.ground = Ground::open;
  d.robustness.has_headroom.clear();
  d.robustness.headroom.reset();
  d.robustness.without_headroom.reset();
}

void move_to_headroom(Decision& d, const Question& question, Findings& findings,
                      const sweep::Control& control) {
  // Without limits, the lost times have all the headroom.
  if (d.weighing && d.asked.limits.empty()) return;
  const random::KeptLaws kept;
  std::string obstacle = obstacle_to_trials(d);
  if (obstacle.empty() && !is_proved(d.choice))
    obstacle = "it needs a setting that surely meets the targets";
  if (!obstacle.empty()) {
    if (question.headroom) d.robustness.headroom = {*question.headroom, obstacle};
  } else if (d.input.source.understates && question.limits_rate()) {
    confirm_older(d, *d.plan, question, findings, control);
  } else if (question.headroom) {
    choose_for_headroom(d, *d.plan, question, findings, control);
  }
}

bool wins_over_listed(const Decision& d, const MeasuredSetting& current) {
  const MeasuredSetting& best = *d.choice.best;
  if (d.choice.is_by_costs) return loses_about_as_little(current, best);
  const Preference prefer = preference_of(d.asked);
  if (prefer == Preference::safe)
    return keeps_aim(d.asked, current) && (current.outlasts || !best.outlasts);
  return pick(d.grid, d.asked, prefer, {&best, &current}) == &current;
}

// A current setting that no axis lists competes with the choice among the listed ones.
void weigh_current(Decision& d, const Question& question, const sweep::Control& control) {
  if (!d.current || !d.current->worst) return;
  if (d.weighing) weigh_unlisted(d, question, control);
  const MeasuredSetting& current = *d.current->worst;
  const bool has_only_costs = d.choice.ground == Ground::least_loss;
  if (has_only_costs ? !is_usable(current) : proved_among(d.asked, {&current}).empty()) return;
  const bool has_rival = is_proved(d.choice);
  if (has_rival && !wins_over_listed(d, current)) return;
  Robustness own;
  if (question.headroom && question.depth >= Depth::choice && !has_only_costs) {
    const Contest alone{.settings = {Contest::Setting{}},
                        .worlds_of = [&](const auto&) { return worlds_of(d, current); },
                        .best_of = std::identity()};
    own.headroom =
        choose_with_headroom(alone, *question.headroom, with_usual_limit(question), control)
            .headroom;
    if (has_rival && own.headroom->factor < d.robustness.headroom.value_or(Headroom()).factor)
      return;
  }
  d.robustness = own;
  d.keeps_unlisted = true;
}

// The plan, if the table was described by it and has only its cells.
const sweep::Plan* plan_of_grid(const Decision& d) {
  const auto is_planned = [&](const MeasuredSetting& point) {
    return static_cast<std::size_t>(point.cell) < d.input.plan->cells;
  };
  return d.input.plan && d.grid.facts.is_planned && std::ranges::all_of(d.grid.points, is_planned)
             ? d.input.plan.get()
             : nullptr;
}

void describe_faults(const scenario::Scenario& world, results::Source& source) {
  for (const auto& fault : list_of(world.world.faults)) {
    const std::string kind = scenario::facts_of_kind(fault.kind).stored.many;
    if (!fault.is_timing_only && !std::ranges::contains(source.faults, kind))
      source.faults.push_back(kind);
  }
  for (const rare::ScriptedFaults& faults : rare::one_offs_in(world)) {
    results::OneOffs& out = source.one_offs.emplace_back();
    out.name = results::format_triggering_fault(faults.name);
    for (const qos::Cause cause : faults.causes) out.causes.emplace_back(name_of(cause));
    out.spans = faults.spans;
  }
}

// cells.csv has ten digits, but a threshold just below 1 may need more.
void restore_digits(const sweep::Plan& plan, std::size_t cell, Decision& d) {
  const std::vector<sweep::ParameterColumn> columns = sweep::parameters_of(plan);
  for (const auto& [axis, value] : sweep::assignments_of(plan, cell)) {
    const auto number = parse_number(value);
    for (std::size_t p = 0; number.ok() && p < columns.size(); ++p) {
      GridValue& shown = d.grid.values[p][d.grid.id_of(*d.choice.best, p)];
      if (columns[p].axis == axis && shown.number > 0.99 && number.value() < 1 &&
          shown.number != number.value())
        shown.text = shown.said = value;
    }
  }
}

}  // namespace

Decision decide(MeasuredTable table, Grid grid, const Question& question, Findings& findings,
                const sweep::Control& control) {
  Decision d = decide_by_rows(std::move(table), asked_by(question), std::move(grid));
  d.plan = plan_of_grid(d);
  if (question.costs && question.scenario && !d.grid.facts.is_run) {
    weigh_settings(d, question, findings, control);
    choose_by_rows(d);
  }
  // If an older table understates its rates, even the verdicts need today's simulation.
  const bool needs_trials =
      question.depth >= (d.input.source.understates ? Depth::verdicts : Depth::choice);
  if (d.choice.best && needs_trials) move_to_headroom(d, question, findings, control);
  if (d.choice.best) d.choice.set = set_arguments_of(d, *d.choice.best);
  if (d.plan == nullptr) return d;
  // An exit code needs the current setting only if no listed one meets the limits.
  if (d.weighing || question.depth >= (d.meets_limits() ? Depth::choice : Depth::verdicts))
    d.current = current_of(d, question, findings, control);
  weigh_current(d, question, control);
  const auto cell = static_cast<std::size_t>(d.choice.best ? d.choice.best->cell : 0);
  describe_faults(world_of_cell(*d.plan, cell).scenario, d.input.source);
  if (d.choice.best) restore_digits(*d.plan, cell, d);
  return d;
}

}  // namespace flatline::conclusion
