// Prints the simulations of a plan and their cost, for --dry-run.
#include "cli/core/dry_run.hpp"

#include <algorithm>
#include <iostream>
#include <string>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/searched.hpp"
#include "cli/core/terminal.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::cli {

void print_plan(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                sweep::Engine engine, const View& view) {
  // Making a world takes the longer the more combinations there are.
  constexpr std::size_t kManyCells = 100'000, kListedOfMany = 10;
  std::size_t index = 0;
  for (const sweep::WorldOutline& outline : plan.worlds) {
    if (plan.cells > kManyCells && index == kListedOfMany) {
      std::cout << "...\n";
      break;
    }
    const sweep::World world = plan.world(index);
    std::cout << "simulation " << index++ << ":";
    for (std::size_t i = 0; i < world.values.size(); ++i) {
      // The waits of pings share a world.
      const auto differs = [&](const sweep::Cell& cell) {
        return !cell.values.empty() && cell.values[i] != world.values[i];
      };
      if (!world.values[i].empty() && std::ranges::none_of(world.cells, differs))
        print_as("table", " " + plan.world_axes[i] + "=" + world.values[i]);
    }
    std::cout << " combinations " << outline.first_cell << ".."
              << outline.first_cell + outline.cells - 1 << ", warm-up "
              << format_duration(world.warm_up) << ", " << readable_count(outline.heartbeats)
              << " heartbeats\n";
  }
  const double heartbeats = sweep::planned_heartbeats(plan);
  const sweep::WorkSize size = size_of(plan);
  double seconds = estimated_seconds(plan, engine, view, {/*is_brief=*/false, size});
  seconds += std::min(budget::kSearchNs * 1e-9, seconds / (1 - share_of_search(plan)) - seconds);
  std::cout << plan.worlds.size() << (plan.worlds.size() == 1 ? " simulation, " : " simulations, ")
            << plan.cells << (plan.cells == 1 ? " combination, " : " combinations, ")
            << readable_count(heartbeats) << " heartbeats, " << time_on_one_core(seconds)
            << "\nengine: " << name_of(engine) << "\n";
  if (share_of_search(plan) > 0)
    print_text(
        "That time includes a search. These settings only stand in for those that it chooses.");
  if (plan.estimates_by_itself && has_estimate(plan))
    print_text(std::string(share_of_search(plan) > 0 ? "It also includes" : "That time includes") +
               " an estimate down to " + *plan.base.down_to +
               ". With --down-to none, false alarms are only counted.");
  if (const scenario::NodeSample* sample = plan.base.node_sample.get()) {
    std::cout << "sample: " << readable_count(static_cast<double>(sample->simulated)) << " of "
              << readable_count(static_cast<double>(sample->watched)) << " watched nodes\n";
  }
  if (const std::string text = size_sentences(plan, size); !text.empty()) print_text(text);
  if (const std::string hint = fleet_hint(loaded, plan, seconds); !hint.empty()) print_text(hint);
}

}  // namespace flatline::cli
