#include "sweep/rows_in_memory.hpp"

#include <mutex>
#include <ranges>
#include <utility>

#include "results/row_cells.hpp"
#include "sweep/executor.hpp"
#include "sweep/tables.hpp"
#include "sweep/world_rows.hpp"

namespace flatline::sweep {
namespace {

std::vector<results::Row> rows_as_stored(const Plan& plan, const World& world,
                                         const Measured& measured) {
  std::vector<results::Row> rows;
  for_each_row(plan, world, measured, 0, [&](results::Row& row, const auto& name, const auto&) {
    row.cell = std::get<std::int64_t>(name[0]);
    row.kind = results::cell_text(name[1]);
    row.label = results::cell_text(name[2]);
    for (const results::Cell& value : name | std::views::drop(results::kLeadingColumns.size()))
      row.parameters.push_back(results::cell_text(value));
    round_as_stored(row);
    rows.push_back(std::move(row));
  });
  for (const std::span<results::Row> setting : by_setting(rows)) mark_counting(setting);
  return rows;
}

results::Rows described(const Plan& plan, std::vector<results::Row> rows) {
  const std::vector<std::string> columns = parameter_columns(plan);
  return describe_rows(std::move(rows),
                       {columns.begin() + results::kLeadingColumns.size(), columns.end()},
                       results::cause_names());
}

// The rows that processes leave for each other, as the text of cells.csv.
class Exchange {
 public:
  Exchange(const Plan& plan, Together& together)
      : plan_(plan), together_(together), round_(together.rounds++) {}

  // Empty unless somebody has left all rows of the world.
  [[nodiscard]] std::vector<results::Row> take(std::size_t world) const {
    const auto table = results::read_csv(together_.read(name_of(world)).value_or(""));
    if (!table || table.value().rows.size() != plan_.worlds[world].rows) return {};
    Result<results::Rows> read = read_rows(table.value());
    return read ? std::move(read).value().rows : std::vector<results::Row>();
  }

  void leave(std::size_t number, const World& world, const Measured& measured) {
    const std::string csv = write_csv(cells_with(plan_, world, measured));
    const std::lock_guard lock(one_at_a_time_);
    together_.write(name_of(number), csv);
  }

 private:
  [[nodiscard]] std::string name_of(std::size_t world) const {
    return "round-" + std::to_string(round_) + "-piece-" + std::to_string(world + 1);
  }

  const Plan& plan_;
  Together& together_;
  std::size_t round_;
  std::mutex one_at_a_time_;
};

}  // namespace

std::expected<results::Rows, Skipped> rows_in_memory(const Plan& plan,
                                                     const ExecuteOptions& options,
                                                     const std::vector<WantedRate>& wanted) {
  std::optional<Exchange> exchange;
  if (options.together != nullptr) exchange.emplace(plan, *options.together);
  std::vector<std::vector<results::Row>> by_world(plan.worlds.size());
  const auto keep = [&](const Portion& portion, const World& world, const Measured& measured) {
    by_world[portion.world] = rows_as_stored(plan, world, measured);
    if (exchange) exchange->leave(portion.world, world, measured);
    return Result<std::monostate>(std::monostate{});
  };
  // A process does its own worlds first, and then those that nobody else has done.
  const results::Shard shard = exchange ? options.together->shard : results::Shard{};
  for (const bool is_own : {true, false}) {
    std::vector<Portion> open = all_portions(plan);
    std::erase_if(open, [&](const Portion& one) {
      if ((one.world % shard.of + 1 == shard.number) != is_own) return true;
      if (exchange) by_world[one.world] = exchange->take(one.world);
      return !by_world[one.world].empty();
    });
    if (open.empty()) continue;
    // Nothing is written, so nothing can go wrong.
    const Result<Executed> done =
        run_portions(std::span(&plan, 1), std::move(open),
                     {.keep = keep, .want = Want{.states = wanted}}, options, true);
    if (done.value().outcome != Outcome::finished) return std::unexpected(Skipped::stopped);
  }
  return described(
      plan, by_world | std::views::join | std::views::as_rvalue | std::ranges::to<std::vector>());
}

results::Rows stored_rows(const Plan& plan, const World& world, const Measured& measured) {
  return described(plan, rows_as_stored(plan, world, measured));
}

}  // namespace flatline::sweep
