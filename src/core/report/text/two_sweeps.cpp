#include "report/text/two_sweeps.hpp"

#include <algorithm>
#include <ranges>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "loading/edits.hpp"
#include "report/text/column_units.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/cost_words.hpp"
#include "results/one_off_columns.hpp"

namespace flatline::report {
namespace {

using conclusion::Conclusion;
using conclusion::MeasuredSetting;

std::string holding(conclusion::Verdict standing) {
  return standing == Verdict::met      ? "holds"
         : standing == Verdict::missed ? "fails"
                                       : "is not proved";
}

std::string choice_sentence(const std::string& side, const Conclusion& own,
                            std::optional<Verdict> in_a, std::optional<Verdict> in_b) {
  const std::string choice = side +
                             (is_proved(own.choice) ? "'s choice, " : "'s nearest setting, ") +
                             name_in_sentence(own.grid, *own.choice.best) + ", ";
  if (!in_a || !in_b) return choice + "is not in " + (in_a ? "B" : "A") + "'s grid.";
  if (in_a == in_b) return choice + holding(*in_a) + " in both.";
  if (side == "A" && in_a == Verdict::met && in_b == Verdict::missed)
    return choice + "no longer holds in B.";
  return choice + holding(*in_a) + " in A, and " + holding(*in_b) + " in B.";
}

// Each sweep has its own costs.
std::string loss_sentence(const std::string& side, const Conclusion& own,
                          const std::optional<MeasuredSetting>& in_a,
                          const std::optional<MeasuredSetting>& in_b) {
  std::vector<std::string> parts;
  for (const auto& [point, where] : {std::pair(&in_a, " in A"), std::pair(&in_b, " in B")}) {
    const std::string share =
        *point ? share_said((*point)->lost.all(), (*point)->lost.is_bound()) : "";
    if (!share.empty()) parts.push_back(share + (parts.empty() ? " of the time" : "") + where);
  }
  return side + "'s choice, " + name_in_sentence(own.grid, *own.choice.best) + ", " +
         (parts.empty() ? "is not in B's grid" : "loses " + joined(parts, ", and ")) + ".";
}

// `a` is judged by the targets of `b`.
PageTable settings_table(const Conclusion& a, const Conclusion& b) {
  const auto times = FigureColumn::of_time(b, *b.choice.best);
  const auto rates = FigureColumn::of_rate(b, *b.choice.best);
  PageTable table;
  table.lead = {capitalised(time_heading(b.grid, " ")) + ", and " + rates.heading() + ":"};
  std::replace(table.lead.front().begin(), table.lead.front().end(), '\n', ' ');
  table.columns = {"",         "time A",   "time B",
                   "alarms A", "alarms B", b.asked.limits.empty() ? "" : "in B"};
  if (!b.asked.limits.empty())
    table.rows.push_back({"B's limits", "", times.limit(), "", rates.limit(), ""});
  const auto add = [&](const std::optional<MeasuredSetting>& old,
                       const std::optional<MeasuredSetting>& now) {
    if (now && now->cell == b.choice.best->cell) table.marked = {table.rows.size()};
    table.rows.push_back({now ? name_in_table(b, *now) : name_in_table(a, *old),
                          old ? times.cell(*old) : "-", now ? times.cell(*now) : "-",
                          old ? rates.cell(*old) : "-", now ? rates.cell(*now) : "-",
                          now && !b.asked.limits.empty() ? verdict_word(b, *now) : ""});
  };
  const std::deque<MeasuredSetting> of_a = settings_of(a.grid), of_b = settings_of(b.grid);
  for (const auto& [old, now] : std::views::zip(same_settings(b, a, of_b), of_b)) add(old, now);
  for (const auto& [old, now] : std::views::zip(of_a, same_settings(a, b, of_a))) {
    if (!now) add(old, std::nullopt);
  }
  if (a.grid.conditions.size() + b.grid.conditions.size() > 2)
    table.note = "Each setting has its worst figures under all conditions.";
  return table;
}

std::optional<MeasuredSetting> choice_in_other(const Conclusion& from, const Conclusion& in) {
  return same_settings(from, in, {*from.choice.best}).front();
}

// An earlier edition did not note what it chose, but the same parts were left out then.
std::string edits_of_user(const Conclusion& before, const Conclusion& after) {
  const auto written = [](const Conclusion& own, const Conclusion& other) {
    const bool has_noted = own.input.manifest.edition >= results::kFirstWithSafeChoice;
    const auto& chosen = (has_noted ? own : other).input.manifest.chosen;
    return loading::as_written(own.input.source.scenario,
                               chosen.value_or(std::vector<std::string>()));
  };
  return loading::edits_between(written(before, after), written(after, before));
}

}  // namespace

Earlier earlier_words(const Conclusion& then, const Conclusion& now) {
  const std::string edits = edits_of_user(then, now);
  Earlier out;
  if (!edits.empty()) out.changes = "You " + edits + ".";
  if (!then.choice.best || then.choice.settings < 2) return out;
  out.choice = name_in_sentence(then.grid, *then.chosen());
  out.was_proved = is_proved(then);
  if (!then.keeps_unlisted) {
    out.here = choice_in_other(then, now);
  } else if (const auto current = current_figures(now, now.grid);
             current && current->name == out.choice) {
    out.here = current->worst;
  }
  return out;
}

std::string earlier_sentences(const Conclusion& c, const Earlier& earlier) {
  Sentences out;
  out.add(earlier.changes);
  if (earlier.choice.empty()) return out.text();
  const std::string choice = std::string("Your last ") +
                             (earlier.was_proved ? "choice, " : "nearest setting, ") +
                             earlier.choice + ", ";
  if (!earlier.here) {
    // flatline lists other values each time, and that is no news.
    if (!c.is_searched()) out.add(choice + "is not in this grid.");
    return out.text();
  }
  const MeasuredSetting& here = *earlier.here;
  if (c.choice.ground == Ground::least_loss) {
    if (const std::string share = share_said(here.lost.all(), here.lost.is_bound()); !share.empty())
      out.add(choice + "now loses " + share + " of the time.");
    return out.text();
  }
  const bool holds = verdict_in(c, here) == Verdict::met;
  const bool fails = verdict_in(c, here) == Verdict::missed;
  if (!earlier.was_proved) {
    out.add(choice + (holds ? "holds now." : fails ? "does not hold." : "is not proved."));
  } else {
    out.add(choice + (!holds ? (fails ? "no longer holds." : "is no longer proved.")
                      : c.robustness.lacks_headroom(here.cell)
                          ? "still holds, but lacks the headroom."
                          : "still holds."));
  }
  return out.text();
}

ChartPage two_sweeps_page(const conclusion::TwoSweeps& sweeps) {
  const Conclusion &own = sweeps.own_a, &a = sweeps.a, &b = sweeps.b;
  const auto standing = [](const Conclusion& c, const std::optional<MeasuredSetting>& point) {
    return point ? std::optional(verdict_in(c, *point)) : std::nullopt;
  };
  const std::string edits = edits_of_user(a, b);
  std::vector<std::string> rules, limits;
  if (own.input.source.targets != b.input.source.targets) rules.emplace_back("targets");
  if (own.asked.question->headroom != b.asked.question->headroom) rules.emplace_back("headroom");
  if (own.asked.question->costs != b.asked.question->costs) rules.emplace_back("costs");
  if (rule_of(own) != rule_of(b)) rules.emplace_back("preference");
  for (const conclusion::Limit& limit : b.asked.limits)
    limits.push_back(limit_words(b.grid, limit));
  ChartPage page;
  const bool has_only_costs = b.choice.ground == Ground::least_loss;
  const auto on_choice = [&](const std::string& side, const Conclusion& of,
                             const std::optional<MeasuredSetting>& in_a,
                             const std::optional<MeasuredSetting>& in_b) {
    return has_only_costs ? loss_sentence(side, of, in_a, in_b)
                          : choice_sentence(side, of, standing(a, in_a), standing(b, in_b));
  };
  page.summary = {edits.empty() ? "" : "From A to B, you " + edits + ".",
                  on_choice("A", own, a.choice.best, choice_in_other(a, b)),
                  on_choice("B", b, choice_in_other(b, a), b.choice.best),
                  rules.empty() ? ""
                                : "A and B differ in their " + joined(rules, " and ") +
                                      ", so they chose by different rules.",
                  has_only_costs ? ""
                  : limits.empty()
                      ? "B has no targets, so a setting holds with at most one false alarm a month."
                      : "Both are judged by B's targets: " + joined(limits, ", and ") + "."};
  std::erase(page.summary, "");
  page.tables = {settings_table(a, b)};
  return page;
}

}  // namespace flatline::report
