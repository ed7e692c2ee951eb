#include "explain/causes.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "explain/causes_found.hpp"
#include "flatline/base/check.hpp"
#include "results/consequence.hpp"
#include "scenario/troubles.hpp"
#include "story/story.hpp"
#include "sweep/rows.hpp"
#include "sweep/tables.hpp"

namespace flatline::study {

namespace {

constexpr std::string_view kByCause = "mistakes_by_";

std::int64_t count_at(const results::Table& table, std::size_t row, std::size_t column) {
  const auto* count = std::get_if<std::int64_t>(&table.rows[row][column]);
  FLATLINE_CHECK(count != nullptr, "mistakes are counts");
  return *count;
}

std::vector<Mistakes> mistakes_of(const results::Table& table,
                                  const std::vector<std::string>& causes) {
  std::vector<Mistakes> out;
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    Mistakes& mistakes = out.emplace_back();
    mistakes.all = count_at(table, r, *table.index_of("mistakes"));
    for (const std::string& cause : causes) {
      mistakes.by.push_back(count_at(table, r, *table.index_of(std::string(kByCause) + cause)));
    }
  }
  return out;
}

// `asked`: the states that count where a detector has them, the most wanted first.
std::vector<CauseRow> rows_of(const results::Table& table, const std::vector<std::string>& asked) {
  const auto text = [&](std::size_t r, std::string_view column) {
    return results::cell_text(table.at(r, column));
  };
  std::vector<CauseRow> out;
  for (std::size_t first = 0; first < table.rows.size(); first = out.size()) {
    std::vector<std::string> states;
    for (std::size_t r = first; r < table.rows.size() && text(r, "cell") == text(first, "cell");
         ++r)
      states.push_back(text(r, "state"));
    const auto wanted =
        std::find_first_of(asked.begin(), asked.end(), states.begin(), states.end());
    const std::size_t counts =
        results::decisive_state(states, wanted == asked.end() ? "" : *wanted).value_or(0);
    const std::string way = table.index_of("watch") ? text(first, "watch") + ", " : "";
    const std::string label = text(first, "label");
    for (const std::string& state : states) {
      out.push_back({way + label + (states.size() > 1 ? ", " + state : ""), text(first, "kind"),
                     label, state, state == states[counts]});
    }
  }
  return out;
}

// The states of the limits on false alarms, and then the product's verdict.
std::vector<std::string> asked_states(const loading::LoadedScenario& loaded) {
  std::vector<std::string> out;
  for (const scenario::Target& target : loaded.scenario.targets) {
    if (target.is_rate()) out.push_back(target.state);
  }
  if (loaded.product) out.push_back(loaded.product->verdict_state());
  return out;
}

// The plan of the scenario as it is, then one for each trouble.
std::vector<sweep::Plan> plans_of(const loading::LoadedScenario& loaded,
                                  const std::vector<scenario::Trouble>& troubles) {
  std::vector<sweep::Plan> plans;
  const auto add = [&](const scenario::Document& document, const scenario::ReadOptions& options) {
    // The scenario as it was read: with its sweep, on which an automatic warm-up depends.
    plans.push_back(value_or_fail(
        sweep::make_plan(document, loaded.scenario, loaded.folder, options, false), kInvalid));
  };
  add(loaded.document, loaded.options);
  for (const scenario::Trouble& trouble : troubles) {
    scenario::ReadOptions options = loaded.options;
    options.idle_faults = trouble.idle_faults;
    add(trouble.document, options);
  }
  return plans;
}

// Puts the worlds of one plan together in the order of their cells.
results::Table put_together(std::vector<std::pair<std::size_t, results::Table>> pieces) {
  std::sort(pieces.begin(), pieces.end(),
            [](const auto& a, const auto& b) { return a.first < b.first; });
  results::Table out = std::move(pieces.front().second);
  for (std::size_t i = 1; i < pieces.size(); ++i) {
    for (auto& row : pieces[i].second.rows) out.rows.push_back(std::move(row));
  }
  return out;
}

std::vector<results::Table> simulate(const std::vector<sweep::Plan>& plans,
                                     const sweep::ExecuteOptions& options) {
  std::vector<std::vector<std::pair<std::size_t, results::Table>>> pieces(plans.size());
  const sweep::Executed done = sweep::execute_in_memory(
      plans,
      [&](std::size_t plan, const sweep::World& world, const qos::Tally& tally) {
        pieces[plan].emplace_back(world.first_cell, sweep::cells_with(plans[plan], world, {{{}, tally}}));
      },
      options);
  if (done.outcome == sweep::Outcome::interrupted)
    fail(kInterrupted, "interrupted; nothing is kept, the same command starts anew");
  std::vector<results::Table> tables;
  for (auto& piece : pieces) tables.push_back(put_together(std::move(piece)));
  return tables;
}

Causes causes_of(const std::vector<results::Table>& tables,
                 const std::vector<scenario::Trouble>& troubles,
                 const std::vector<std::string>& asked) {
  Causes out;
  for (const std::string& column : tables.front().columns) {
    if (column.starts_with(kByCause)) out.names.push_back(column.substr(kByCause.size()));
  }
  out.rows = rows_of(tables.front(), asked);
  out.baseline.rows = mistakes_of(tables.front(), out.names);
  for (std::size_t i = 0; i < troubles.size(); ++i) {
    out.ablations.push_back({troubles[i].name, troubles[i].off, troubles[i].whole,
                             troubles[i].causes, mistakes_of(tables[i + 1], out.names),
                             !troubles[i].idle_faults.empty()});
  }
  return out;
}

// One line per row and ablation, the baseline first of each row.
results::Table rows_of(const Causes& causes) {
  results::Table table{{"kind", "label", "state", "without", "how", "mistakes", "remaining_share"},
                       {}};
  for (const std::string& name : causes.names) table.columns.push_back("mistakes_by_" + name);
  for (std::size_t r = 0; r < causes.rows.size(); ++r) {
    const CauseRow& row = causes.rows[r];
    const std::int64_t all = causes.baseline.rows[r].all;
    const auto add = [&](const Ablation& ablation, results::Cell without, results::Cell how) {
      const Mistakes& mistakes = ablation.rows[r];
      std::vector<results::Cell> cells{row.kind,           row.label,      row.state,
                                       std::move(without), std::move(how), mistakes.all};
      cells.emplace_back();
      if (all > 0) cells.back() = static_cast<double>(mistakes.all) / static_cast<double>(all);
      for (const std::int64_t n : mistakes.by) cells.emplace_back(n);
      table.rows.push_back(std::move(cells));
    };
    add(causes.baseline, {}, {});
    for (const Ablation* ablation : ranking(causes, r))
      add(*ablation, ablation->without, ablation->how);
  }
  return table;
}

}  // namespace

report::Answer explain_causes(const loading::LoadedScenario& loaded, const sweep::ExecuteOptions& execute) {
  const auto troubles =
      value_or_fail(scenario::troubles(loaded.document, loaded.folder, loaded.options), kInvalid);
  const Causes causes =
      causes_of(simulate(plans_of(loaded, troubles), execute), troubles, asked_states(loaded));
  report::Answer answer;
  answer.page = page_of(causes, loaded.scenario);
  for (std::string& line :
       story::simulated_in(std::vector{sweep::World{{}, loaded.scenario, {}, {}}}))
    answer.page.facts.push_back(std::move(line));
  answer.rows = rows_of(causes);
  return answer;
}

}  // namespace flatline::study
