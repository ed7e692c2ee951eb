#include "conclusion/two_sweeps.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/words.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/further_crashes.hpp"
#include "conclusion/standing.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/shortlist.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/text/column_units.hpp"
#include "report/text/conclusion_json.hpp"
#include "study/answer.hpp"
#include "study/edits.hpp"
#include "study/failure.hpp"

namespace flatline::study {
namespace {

using report::Conclusion;
using report::GridPoint;

// What makes up a setting, by column. Durations are in seconds.
using Values = std::map<std::string, std::string>;

// Finds the settings of one sweep in another, whose axes may differ.
class Matcher {
 public:
  Matcher(const Conclusion& from, const Conclusion& in) : from_(from), in_(in) {
    const Values given = protocol_values(in.input.source.scenario),
                 earlier = protocol_values(from.input.source.scenario);
    for (const Conclusion* side : {&from, &in}) {
      for (const report::ColumnFacts& column : side->grid.facts.columns) {
        if (given.contains(column.key) && earlier.contains(column.key) &&
            is_of_protocol(*side, column))
          axes_[column.key] = {earlier.at(column.key), given.at(column.key)};
      }
      for (const report::GridDetector& detector : side->grid.detectors) {
        for (const std::size_t p : detector.named)
          named_.insert(key_of(*side, side->grid.facts.columns[p]));
      }
    }
    for (const GridPoint& point : settings_of(in.grid))
      settings_.emplace(values_of(in, point), point);
  }

  [[nodiscard]] std::optional<GridPoint> find(const GridPoint& point) const {
    const auto found = settings_.find(values_of(from_, point));
    return found == settings_.end() ? std::nullopt : std::optional(found->second);
  }

 private:
  static bool is_of_protocol(const Conclusion& c, const report::ColumnFacts& column) {
    return !column.parameter.is_condition &&
           std::ranges::none_of(c.grid.table.labels, [&](const std::string& label) {
             return column.parameter.column.starts_with(label + ".");
           });
  }

  static std::string key_of(const Conclusion& c, const report::ColumnFacts& column) {
    return is_of_protocol(c, column) ? column.key : "detector." + column.parameter.name;
  }

  // A detector is known by its label. If the other sweep lacks that, it may have been renamed.
  [[nodiscard]] std::string identity_of(const Conclusion& c, const GridPoint& point) const {
    const report::GridDetector& own = c.grid.detectors[point.detector];
    const auto& others = (&c == &from_ ? in_ : from_).grid.detectors;
    const bool is_in_both = std::ranges::count(others, own.label, &report::GridDetector::label) > 0;
    return is_in_both ? own.label : "kind " + own.kind;
  }

  [[nodiscard]] Values values_of(const Conclusion& c, const GridPoint& point) const {
    Values out{{"", identity_of(c, point)}};
    for (const auto& [key, values] : axes_) out[key] = &c == &from_ ? values.first : values.second;
    const std::vector<report::ColumnFacts>& columns = c.grid.facts.columns;
    for (std::size_t p = 0; p < columns.size(); ++p) {
      const std::string& text = c.grid.value_of(point, p).text;
      const std::string key = key_of(c, columns[p]);
      // Any other key of a detector is an edit of the scenario, like one of its faults.
      if (!text.empty() && !columns[p].parameter.is_condition &&
          (is_of_protocol(c, columns[p]) || named_.contains(key)))
        out[key] = text;
    }
    return out;
  }

  const Conclusion &from_, &in_;
  std::set<std::string> named_;  // The keys that are part of a setting's name in either sweep.
  // The keys that either sweep varies, with their values in both scenarios.
  std::map<std::string, std::pair<std::string, std::string>> axes_;
  std::map<Values, GridPoint> settings_;
};

// It has the verdicts that a sweep with these targets would have, but no headroom.
Conclusion judged_by(const std::string& folder, const Judging& judging, const Effort& effort) {
  FolderTable table = table_of_folder(folder);
  add_further_crashes(table, judging, effort);
  return conclude(table, judging, nullptr);
}

// The choice is that of the folder's page, which a report with other options may have made.
Conclusion shown_in(const std::string& folder, const Effort& effort, bool needs_figures) {
  const std::optional<std::size_t> shown = report::stored_choice(folder);
  Conclusion c = shown && !needs_figures ? judged_by(folder, judging_in(folder, {}), effort)
                                         : choice_in(table_of_folder(folder), effort);
  const auto is_shown = [&](const GridPoint& one) {
    return shown == static_cast<std::size_t>(one.cell);
  };
  for (const report::ShortRow& row : shortlist_of(c)) {
    if (is_shown(row.at) && !is_shown(*c.choice.best) && !row.roles.empty() &&
        row.roles.front() < report::Role::now)
      c.asked.prefer = static_cast<Preference>(row.roles.front());
  }
  for (const GridPoint& point : settings_of(c.grid)) {
    if (is_shown(point)) c.choice.best = point;
  }
  return c;
}

std::string holding(report::Standing standing) {
  return standing == Standing::met      ? "holds"
         : standing == Standing::missed ? "fails"
                                        : "is not proved";
}

std::string choice_sentence(const std::string& side, const Conclusion& own,
                            std::optional<Standing> in_a, std::optional<Standing> in_b) {
  const std::string choice = side +
                             (is_proved(own.choice) ? "'s choice, " : "'s nearest setting, ") +
                             name_in_sentence(own.grid, *own.choice.best) + ", ";
  if (!in_a || !in_b) return choice + "is not in " + (in_a ? "B" : "A") + "'s grid.";
  if (in_a == in_b) return choice + holding(*in_a) + " in both.";
  if (side == "A" && in_a == Standing::met && in_b == Standing::missed)
    return choice + "no longer holds in B.";
  return choice + holding(*in_a) + " in A, and " + holding(*in_b) + " in B.";
}

// `a` is judged by the targets of `b`.
report::PageTable settings_table(const Conclusion& a, const Conclusion& b) {
  const auto times = report::FigureColumn::of_time(b, *b.choice.best);
  const auto rates = report::FigureColumn::of_rate(b, *b.choice.best);
  report::PageTable table;
  table.lead = {report::capitalised(time_heading(b.grid, " ")) + ", and " + rates.heading() + ":"};
  std::replace(table.lead.front().begin(), table.lead.front().end(), '\n', ' ');
  table.columns = {"",         "time A",   "time B",
                   "alarms A", "alarms B", b.asked.limits.empty() ? "" : "in B"};
  if (!b.asked.limits.empty())
    table.rows.push_back({"B's limits", "", times.limit(), "", rates.limit(), ""});
  const auto add = [&](const std::optional<GridPoint>& old, const std::optional<GridPoint>& now) {
    if (now && now->cell == b.choice.best->cell) table.marked = {table.rows.size()};
    table.rows.push_back({now ? name_in_table(b, *now) : name_in_table(a, *old),
                          old ? times.cell(*old) : "-", now ? times.cell(*now) : "-",
                          old ? rates.cell(*old) : "-", now ? rates.cell(*now) : "-",
                          now && !b.asked.limits.empty() ? verdict_word(b, *now) : ""});
  };
  const Matcher in_a(b, a), in_b(a, b);
  for (const GridPoint& now : settings_of(b.grid)) add(in_a.find(now), now);
  for (const GridPoint& old : settings_of(a.grid)) {
    if (!in_b.find(old)) add(old, std::nullopt);
  }
  if (a.grid.conditions.size() + b.grid.conditions.size() > 2)
    table.note = "Each setting has its worst figures under all conditions.";
  return table;
}

}  // namespace

std::optional<report::Earlier> earlier_sweep(const std::string& folder, const Conclusion& now,
                                             const Effort& effort) {
  try {
    const Conclusion then = shown_in(folder, effort, false);
    const std::string edits = edits_between(then.input.source.scenario, now.input.source.scenario);
    report::Earlier out;
    if (!edits.empty()) out.changes = "You " + edits + ".";
    if (!then.choice.best || then.choice.settings < 2) return out;
    out.choice = name_in_sentence(then.grid, *then.choice.best);
    out.here = Matcher(then, now).find(*then.choice.best);
    out.was_proved = is_proved(then.choice);
    return out;
  } catch (const Failure&) {
    return std::nullopt;
  }
}

std::optional<report::ChartPage> compare_sweeps(const std::string& folder_a,
                                                const std::string& folder_b, const Effort& effort) {
  for (const std::string* folder : {&folder_a, &folder_b}) {
    const auto manifest = results::read_manifest(*folder);
    if (!manifest || manifest.value().engine == kReplay || manifest.value().swept == false ||
        !report::read_source(*folder))
      return std::nullopt;
  }
  const Conclusion own = shown_in(folder_a, effort, true);
  const Conclusion b = shown_in(folder_b, effort, true);
  if (!own.choice.best || !b.choice.best || own.choice.settings + b.choice.settings < 3)
    return std::nullopt;
  Judging judging = judging_in(folder_a, {});
  const Judging of_b = judging_in(folder_b, {});
  const bool has_same_targets = own.input.source.targets == b.input.source.targets;
  judging.targets = of_b.targets;
  Conclusion a = has_same_targets ? own : judged_by(folder_a, judging, effort);
  for (const GridPoint& point : settings_of(a.grid)) {
    if (is_same_setting(a.grid, point, *own.choice.best)) a.choice.best = point;
  }
  if (!a.choice.best) return std::nullopt;
  const auto standing = [](const Conclusion& c, const std::optional<GridPoint>& point) {
    return point ? std::optional(standing_in(c, *point)) : std::nullopt;
  };
  const std::string edits = edits_between(a.input.source.scenario, b.input.source.scenario);
  std::vector<std::string> rules, limits;
  if (!has_same_targets) rules.emplace_back("targets");
  if (judging.headroom != of_b.headroom) rules.emplace_back("headroom");
  if (rule_of(own) != rule_of(b)) rules.emplace_back("preference");
  for (const report::Limit& limit : b.asked.limits) limits.push_back(limit_words(b.grid, limit));
  report::ChartPage page;
  page.summary = {edits.empty() ? "" : "From A to B, you " + edits + ".",
                  choice_sentence("A", own, standing(a, a.choice.best),
                                  standing(b, Matcher(a, b).find(*a.choice.best))),
                  choice_sentence("B", b, standing(a, Matcher(b, a).find(*b.choice.best)),
                                  standing(b, b.choice.best)),
                  rules.empty() ? ""
                                : "A and B differ in their " + joined(rules, " and ") +
                                      ", so they chose by different rules.",
                  limits.empty()
                      ? "B has no targets, so a setting holds with at most one false alarm a month."
                      : "Both are judged by B's targets: " + joined(limits, ", and ") + "."};
  std::erase(page.summary, "");
  page.tables = {settings_table(a, b)};
  return page;
}

}  // namespace flatline::study
