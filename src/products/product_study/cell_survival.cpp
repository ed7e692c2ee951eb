// Adds the column survives_s to a product's results: the longest pause that each setting survives.

#include "product_study/cell_survival.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "base/failure.hpp"
#include "detect/program.hpp"
#include "folders/older_folder.hpp"
#include "folders/results_folder.hpp"
#include "product_study/product.hpp"
#include "product_study/product_folder.hpp"
#include "product_study/survival.hpp"
#include "results/consequence.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {

std::optional<systems::System> product_of(const results::Source& source) {
  const std::string name = folders::product_in(source);
  if (!systems::System::is_known(name)) return std::nullopt;
  auto system = systems::System::find(name);
  if (!system || (!source.product && system.value().name() != source.name)) return std::nullopt;
  return std::move(system).value();
}

std::shared_ptr<CellSurvival> CellSurvival::of(const std::string& folder) {
  const auto source = results::read_source(folder);
  const auto manifest = results::read_manifest(folder);
  if (!source || !manifest || source.value().replayed) return nullptr;
  const std::optional<systems::System> product = product_of(source.value());
  if (!product) return nullptr;
  try {
    return std::make_shared<CellSurvival>(folders::stored_plan(folder, manifest.value()),
                                          product->dial().state);
  } catch (const Failure&) {
    return nullptr;  // The stored rows can still be shown.
  }
}

CellSurvival::CellSurvival(sweep::Plan plan, std::string state)
    : plan_(std::move(plan)), state_(std::move(state)) {}

const CellSurvival::Survived& CellSurvival::survived(std::int64_t cell) {
  const auto [entry, is_new] = known_.try_emplace(cell);
  const auto number = static_cast<std::size_t>(cell);
  if (!is_new || number >= plan_.cells) return entry->second;
  sweep::World world = sweep::world_of_cell(plan_, number);
  if (detect::is_program(*world.cells.front().judged.info)) return entry->second;
  std::vector<std::string> states;
  for (const sim::JudgedRow& row : sweep::judged_rows(world))
    states.emplace_back(name_of(row.state));
  if (const auto verdict = results::decisive_state(states, state_)) {
    world.scenario.detectors = {{world.cells.front().judged}};
    entry->second = {states[*verdict],
                     tolerance_of(world.scenario, state_, Interruption::stop).survives_s()};
  }
  return entry->second;
}

std::string CellSurvival::text(std::int64_t cell) {
  const Survived& one = survived(cell);
  return one.state.empty() ? "-" : survives_text(one.seconds);
}

// These limits allow about three seconds of simulation.
std::size_t CellSurvival::most_listed() const {
  constexpr std::size_t kOfTeams = 8, kOfOthers = 64;
  return plan_.base.team ? kOfTeams : kOfOthers;
}

results::TableLots CellSurvival::beside(const results::TableLots& rows) {
  return [this, rows](const results::UseLot& use) {
    return rows([&](const results::Table& batch) {
      results::Table out = batch;
      out.columns.emplace_back("survives_s");
      for (std::size_t r = 0; r < out.rows.size(); ++r) {
        results::Cell& value = out.rows[r].emplace_back();
        const auto cell = results::cell_number(batch.at(r, "cell"));
        if (!cell || *cell >= static_cast<double>(most_listed())) continue;
        const Survived& one = survived(static_cast<std::int64_t>(*cell));
        if (one.state == results::cell_text(batch.at(r, "state")))
          value = results::cell_of(one.seconds);
      }
      return use(out);
    });
  };
}

std::string CellSurvival::left_out() const {
  if (plan_.cells <= most_listed()) return "";
  return std::format(
      "The survived pause is simulated for the first {} of {} settings. --summary shows it for the "
      "best ones.",
      most_listed(), plan_.cells);
}

}  // namespace flatline::study
