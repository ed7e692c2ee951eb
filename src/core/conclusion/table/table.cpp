#include "conclusion/table/table.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/failure.hpp"
#include "conclusion/table/plan_facts.hpp"
#include "conclusion/table/stored_facts.hpp"
#include "folders/older_tables.hpp"
#include "folders/results_folder.hpp"
#include "results/one_off_columns.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::conclusion {
namespace {

void add_sample(MeasuredTable& table) {
  const auto& samples = summary_of(*table.plan).samples;
  if (samples.size() == 1) std::tie(table.simulated_nodes, table.watched_nodes) = *samples.begin();
}

void describe_by_plan(MeasuredTable& table) {
  table.source = source_of(*table.plan, table.manifest);
  table.facts = facts_of(*table.plan);
  add_sample(table);
}

// For a table without a plan, for a replay, and for an edition whose plan is not today's.
void describe_by_files(MeasuredTable& table, bool is_simulated) {
  table.source = value_or_fail(results::read_source(table.folder), kInputOutput);
  std::error_code error;
  if (std::filesystem::exists(table.folder + "/mistakes.csv", error))
    table.mistakes = results::file_lots(table.folder + "/mistakes.csv");
  if (!is_simulated) return;
  add_sample(table);
  if (summary_of(*table.plan).entries.is_system) table.facts = facts_of(*table.plan);
}

}  // namespace

MeasuredTable table_of_folder(const std::string& folder, std::optional<sweep::Plan> plan) {
  MeasuredTable table{.cells = results::file_lots(folder + "/cells.csv"),
                      .folder = folder,
                      .manifest = value_or_fail(results::read_manifest(folder), kInputOutput)};
  const std::uint64_t edition = table.manifest.edition;
  std::optional<results::Table> estimate = folders::migrate_estimate(folder, table.manifest, plan);
  if (plan) table.plan = std::make_shared<const sweep::Plan>(*std::move(plan));
  const bool is_simulated = table.plan && table.manifest.engine != results::kReplay;
  if (is_simulated && edition >= results::kFirstWithOneOffs) {
    describe_by_plan(table);
  } else {
    describe_by_files(table, is_simulated);
  }
  table.source.understates = table.plan && folders::understates(edition, *table.plan);
  if (estimate) {
    table.source.rows_file = folders::kEstimateFile;
    table.cells = [rows = std::make_shared<results::Table>(*std::move(estimate))](
                      const results::UseLot& use) { return use(*rows); };
  }
  return table;
}

MeasuredTable table_of_folder(const std::string& folder) {
  return table_of_folder(folder, folders::plan_in(folder));
}

MeasuredTable table_of_rows(const sweep::Plan& plan, results::Rows rows) {
  MeasuredTable table{.rows = std::make_shared<const results::Rows>(std::move(rows)),
                      .manifest = folders::manifest_for(plan, {}),
                      .plan = std::make_shared<const sweep::Plan>(plan)};
  table.manifest.complete = true;
  describe_by_plan(table);
  return table;
}

MeasuredTable table_of_replay(const sweep::Plan& plan, results::TableLots cells) {
  results::Manifest manifest =
      folders::manifest_for(plan, {.engine = results::kReplay, .command = ""});
  manifest.complete = true;
  return {.cells = std::move(cells),
          .source = value_or_fail(read_source(manifest, plan.resolved), kInvalid),
          .manifest = manifest};
}

Result<std::monostate> for_each_batch(const MeasuredTable& table,
                                      const std::function<void(results::Rows&)>& use) {
  if (table.rows) {
    results::Rows copy = *table.rows;
    use(copy);
    return std::monostate{};
  }
  int lines = 0;
  return results::whole_settings(table.cells)(
      [&](const results::Table& batch) -> Result<std::monostate> {
        Result<results::Rows> rows = read_rows(batch);
        if (!rows) {
          Problems problems = rows.problems();
          for (Problem& problem : problems) problem.line += problem.line > 1 ? lines : 0;
          return problems;
        }
        lines += static_cast<int>(batch.rows.size());
        use(rows.value());
        return std::monostate{};
      });
}

Facts facts_for(const MeasuredTable& table, std::vector<results::Parameter>& parameters) {
  const auto is_same = [](const results::Parameter& a, const ColumnFacts& b) {
    return a.column == b.parameter.column;
  };
  if (!table.facts ||
      !std::equal(parameters.begin(), parameters.end(), table.facts->columns.begin(),
                  table.facts->columns.end(), is_same))
    return stored_facts(table.source.replayed ? "" : table.source.scenario, parameters);
  for (std::size_t p = 0; p < parameters.size(); ++p)
    parameters[p].varies = std::exchange(parameters[p], table.facts->columns[p].parameter).varies;
  name_pointers(parameters);
  return *table.facts;
}

}  // namespace flatline::conclusion
