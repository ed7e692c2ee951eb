// Typed rows, held against the text of cells.csv. All comparisons are exact.

#include "sweep/evaluate.hpp"

#include <atomic>
#include <map>

#include "results/row_cells.hpp"
#include "support/catch.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/rows.hpp"
#include "sweep/rows_in_memory.hpp"

namespace flatline::sweep {
namespace {

// It has two groups of nodes, two states and a one-off fault.
Plan plan_with_all_columns(bool is_estimated) {
  const auto document = scenario::Document::parse(R"({
    "name": "rows", "nodes": {"w": 2, "slow": 1, "m": 1}, "duration": "2h", "seed": 5,
    "link": {"delay": {"exponential": {"mean": "50ms"}}, "loss": 0.05},
    "faults": [{"stall": {"nodes": "slow", "mean_time_between": "10m", "length": "1s..3s"}},
               {"stall": {"node": "w/0", "at": "1h", "length": "3s"}}],
    "watch": {"push": {"from": ["w", "slow"], "to": "m", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}, "dead_after": "1s"}],
    "sweep": {"timeout": ["2500ms", "5s"]}})",
                                                  "test.json");
  const auto base = scenario::read_scenario(document.value(), ".");
  const Plan plan = make_plan(document.value(), base.value(), ".", {}, true).value();
  return is_estimated ? with_estimate(plan, "1/day") : plan;
}

// The order of the columns does not count.
std::map<std::string, std::vector<std::string>> by_column(const results::Table& table) {
  const results::Table plain = results::read_csv(write_csv(table)).value();
  std::map<std::string, std::vector<std::string>> columns;
  for (const std::vector<results::Cell>& row : plain.rows) {
    for (std::size_t c = 0; c < row.size(); ++c)
      columns[plain.columns[c]].push_back(results::cell_text(row[c]));
  }
  return columns;
}

}  // namespace

TEST_CASE("rows in memory are those that a folder would hold") {
  for (const bool is_estimated : {false, true}) {
    CAPTURE(is_estimated);
    const Plan plan = plan_with_all_columns(is_estimated);
    const results::Table stored =
        results::read_csv(cells_csv(plan, pieces_in_memory(plan, {}).value())).value();
    const results::Rows read = read_rows(stored).value(), typed = rows_in_memory(plan, {}).value();
    REQUIRE(typed.rows.size() == 4);
    CHECK(by_column(table_of(typed)) == by_column(stored));
    CHECK(by_column(table_of(read)) == by_column(stored));
    const results::Row& first = typed.rows.front();
    CHECK(first.worst_group == "slow");
    CHECK(first.tripping_faults == read.rows.front().tripping_faults);
    CHECK(first.tripping_faults.size() == 1);
    CHECK(first.down_to == (is_estimated ? "1/day" : ""));
  }
}

TEST_CASE("evaluate gives the figures of a sweep, and spends its work") {
  const Plan plan = plan_with_all_columns(false);
  const results::Rows swept = rows_in_memory(plan, {}).value();
  Budget budget;
  const Evaluated found = evaluate(plan.world(0), {}, budget, {.jobs = 2});
  REQUIRE(found.value().size() == 2);
  CHECK(budget.used_ns() > 0);
  std::size_t next = 0;
  for (const SettingRows& setting : found.value()) {
    for (results::Row row : setting) {
      round_as_stored(row);
      const results::Row& wanted = swept.rows.at(next++);
      CHECK(row.state == wanted.state);
      CHECK(row.mistakes() == wanted.mistakes());
      CHECK(row.of(results::Measure::detection_mean).mean ==
            wanted.of(results::Measure::detection_mean).mean);
    }
  }
  CHECK(next == swept.rows.size());
}

TEST_CASE("evaluate says why it has no rows") {
  const World world = plan_with_all_columns(true).world(0);
  Budget nothing(1), unlimited;
  CHECK(evaluate(world, {}, nothing, {}) == std::unexpected(Skipped::too_costly));
  const std::atomic stop = true;
  CHECK(evaluate(world, {}, unlimited, {.stop = &stop}) == std::unexpected(Skipped::stopped));
}

}  // namespace flatline::sweep
