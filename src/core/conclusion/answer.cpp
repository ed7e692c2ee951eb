#include "conclusion/answer.hpp"

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "conclusion/caveats/caveats.hpp"
#include "conclusion/caveats/worse_worlds.hpp"
#include "conclusion/choice/alternatives.hpp"
#include "conclusion/choice/decide.hpp"
#include "conclusion/choice/stored_choice.hpp"
#include "conclusion/curves/whole_curves.hpp"
#include "conclusion/forecast.hpp"
#include "conclusion/steps/next_step.hpp"
#include "conclusion/trials/further_work.hpp"
#include "loading/add_ons.hpp"

namespace flatline::conclusion {
namespace {

// Tells an onlooker which step begins, and how much of the remaining work it takes.
class Steps {
 public:
  Steps(const Onlooker& onlooker, const MeasuredTable& table, const Question& question)
      : tell_(question.depth == Depth::page ? onlooker.on_step : nullptr) {
    if (tell_ && table.plan && !table.source.replayed)
      work_ = planned_conclusion(*table.plan, question.has_margins);
  }

  void begin(Step step) const {
    if (!tell_) return;
    tell_(step, step == Step::headroom ? work_.choice / std::max(1.0, work_.all())
                : step == Step::curves ? work_.curves / std::max(1.0, work_.curves + work_.margins)
                                       : 1);
  }

 private:
  std::function<void(Step, double)> tell_;
  PlannedConclusion work_{.choice = 1, .curves = 1, .margins = 1};
};

// Renews the parts that follow from the others without a simulation.
Conclusion& summed_up(Conclusion& c, const Question& question) {
  c.to_decide = way_to_decide(c, question);
  c.alternatives = alternatives_of(c);
  return c;
}

void add_unlisted_values(Conclusion& c, const Question& question, Findings& findings,
                         const sweep::Control& control) {
  if (c.choice.is_by_costs) return;
  const UnlistedValues& values = find_once(
      findings.unlisted, [&] { return unlisted_values(c, with_usual_limit(question), control); });
  if (values.between) c.curves.between = setting_at(c, *values.between);
  if (values.safer) c.curves.safer = setting_at(c, *values.safer);
  if (c.unlisted()) c.next = next_step(c, question);
}

}  // namespace

Conclusion answer(Origin origin, Question question, const sweep::Control& control,
                  const Onlooker& onlooker) {
  // One table.
  MeasuredTable table = measured_table(std::move(origin), question, control, onlooker);
  question = for_table(std::move(question), table);
  KeptFindings findings(table, question);
  const Steps steps(onlooker, table, question);

  // One verdict a row.
  Grid grid = value_or_fail(read_grid(table, asked_by(question)), kInputOutput);

  // The choice.
  steps.begin(Step::headroom);
  Conclusion c{decide(std::move(table), std::move(grid), question, findings, control)};
  c.caveats = caveats_of(c, question, findings, control);
  c.next = next_step(c, question);
  if (question.depth < Depth::page || !c.input.plan || control.is_stopped())
    return std::move(summed_up(c, question));

  // What the screen and the page add. None of it changes a verdict or the choice.
  if (!c.keeps_unlisted && !c.choice.is_by_costs) c.curves.safer = longest_wait(c);
  onlooker.on_choice(summed_up(c, question));

  steps.begin(Step::curves);
  constexpr double kShareOfLines = 0.5;
  c.curves.lines = lines_of(c, control.part(0, kShareOfLines));
  add_unlisted_values(c, question, findings, control.part(kShareOfLines, 1 - kShareOfLines));
  c.assumptions = assumptions_of(c, question);
  summed_up(c, question);

  steps.begin(Step::margins);
  // If headroom has chosen, the screen shows that, and need not wait for the margins.
  if (c.robustness.chosen) onlooker.on_screen(c);
  if (!c.choice.is_by_costs) c.margins = margins_of(c, question, findings, control);
  onlooker.on_screen(c);
  if (!control.is_stopped()) findings.keep(c.input, question);
  return c;
}

MeasuredTable measured_table(Origin origin, const Question& question, const sweep::Control& control,
                             const Onlooker& onlooker) {
  constexpr double kShareOfCrashes = 0.5;
  if (auto* const job = std::get_if<folders::Job>(&origin)) {
    complete(*job);
    origin = table_of_folder(job->folder.path(), std::move(job->plan));
  }
  // Most tables need no further work, so that step begins with its first progress.
  sweep::Control of_crashes = control.silent();
  of_crashes.on_progress = [&, has_begun = false](const sweep::Progress& progress) mutable {
    if (!std::exchange(has_begun, true) && onlooker.on_step)
      onlooker.on_step(Step::crashes, kShareOfCrashes);
    control.report(progress.done);
  };
  MeasuredTable table =
      with_further_work(std::get<MeasuredTable>(std::move(origin)), question, of_crashes);
  if (const auto survival =
          table.folder.empty() ? std::nullopt : loading::add_on::survival_in(table.folder))
    table.survives = survival->text;
  onlooker.on_table(table);
  return table;
}

Conclusion with_unlisted_values(Conclusion c, const sweep::Control& control) {
  const Question& question = *c.asked.question;
  Findings findings;
  if (!c.keeps_unlisted && !c.choice.is_by_costs) c.curves.safer = longest_wait(c);
  add_unlisted_values(c, question, findings, control);
  return std::move(summed_up(c, question));
}

Shown shown_in(const std::string& folder) {
  Shown shown{.question = question_in(folder), .cell = stored_choice(folder)};
  if (shown.cell || (!shown.question.headroom && !shown.question.costs)) return shown;
  shown.question.depth = Depth::shown_choice;
  const Conclusion c = answer(table_of_folder(folder), shown.question, {});
  shown.cell = c.choice.is_by_costs ? c.choice.best->cell : c.robustness.chosen;
  return shown;
}

Conclusion as_shown(MeasuredTable table, const Shown& shown) {
  Asked asked = asked_by(for_table(shown.question, table));
  Grid grid = value_or_fail(read_grid(table, asked), kInputOutput);
  Conclusion c{decide_by_rows(std::move(table), std::move(asked), std::move(grid), shown.cell)};
  // The page may have had other targets, or more crash experiments.
  for (const MeasuredSetting& point :
       shown.cell ? settings_of(c.grid) : std::deque<MeasuredSetting>()) {
    if (point.cell == shown.cell) c.choice.best = point;
  }
  return std::move(summed_up(c, shown.question));
}

}  // namespace flatline::conclusion
