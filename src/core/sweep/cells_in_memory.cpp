// Simulates a plan into the table of cells.csv, without a results folder.
#include "sweep/cells_in_memory.hpp"

#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sweep/executor.hpp"
#include "sweep/rows.hpp"

namespace flatline::sweep {
namespace {

// The lines of cells.csv, world by world.
class CellLines {
 public:
  CellLines(const Plan& plan, const ExecuteOptions& options)
      : plan_(plan),
        options_(options),
        header_(results::write_csv({cell_columns(plan), {}})),
        round_(options.together == nullptr ? 0 : options.together->rounds++),
        lines_(plan.worlds.size()) {}

  // Gets the lines of these worlds from other processes, or else simulates them. Returns false if
  // the work is stopped.
  bool fill(std::vector<Portion> worlds, const std::vector<WantedRate>& wanted) {
    std::erase_if(worlds, [&](const Portion& portion) { return take_shared(portion.world); });
    const auto use = [&](const Portion& portion, const World& world, const Measured& measured) {
      std::string lines;
      for (const auto& row : cells_with(plan_, world, measured).rows)
        results::append_csv_row(lines, row);
      keep(portion.world, std::move(lines));
      return Result<std::monostate>(std::monostate{});
    };
    // Nothing is written, so nothing can go wrong.
    return worlds.empty() ||
           run_portions(std::span(&plan_, 1), std::move(worlds),
                        {use, {}, {}, {}, false, Want{.states = wanted}}, options_, true)
                   .value()
                   .outcome == Outcome::finished;
  }

  [[nodiscard]] results::Table table() const {
    std::string all = header_;
    for (const std::string& lines : lines_) all += lines;
    return results::read_csv(all).value();
  }

 private:
  [[nodiscard]] std::string piece_name(std::size_t world) const {
    return "round-" + std::to_string(round_) + "-piece-" + std::to_string(world + 1);
  }

  bool take_shared(std::size_t world) {
    if (options_.together == nullptr) return false;
    auto lines = options_.together->read(piece_name(world));
    if (!lines) return false;
    const auto read = results::read_csv(header_ + *lines);
    if (!read || read.value().rows.size() != plan_.worlds[world].rows) return false;
    lines_[world] = *std::move(lines);
    return true;
  }

  void keep(std::size_t world, std::string lines) {
    const std::lock_guard lock(one_at_a_time_);
    if (options_.together != nullptr) options_.together->write(piece_name(world), lines);
    lines_[world] = std::move(lines);
  }

  const Plan& plan_;
  const ExecuteOptions& options_;
  std::string header_;
  std::size_t round_;
  std::vector<std::string> lines_;
  std::mutex one_at_a_time_;
};

}  // namespace

std::optional<results::Table> cells_in_memory(const Plan& plan, const ExecuteOptions& options,
                                              const std::vector<WantedRate>& wanted) {
  const results::Shard shard =
      options.together == nullptr ? results::Shard{} : options.together->shard;
  std::vector<Portion> own, others;
  for (const Portion& world : all_portions(plan))
    (world.world % shard.of + 1 == shard.number ? own : others).push_back(world);
  CellLines lines(plan, options);
  if (!lines.fill(std::move(own), wanted) || !lines.fill(std::move(others), wanted))
    return std::nullopt;
  return lines.table();
}

results::Table cells_table(const Plan& plan, const World& world, const qos::Tally& tally) {
  Measured measured{{{}, tally}};
  measure(world, {.one_offs = false, .rates = false, .groups = false, .worlds = plan.worlds.size()},
          measured);
  return cells_with(plan, world, measured);
}

}  // namespace flatline::sweep
