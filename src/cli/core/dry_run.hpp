#pragma once
// What `sweep --dry-run` prints.

#include "cli/core/view.hpp"
#include "loading/loading.hpp"
#include "sweep/execute.hpp"

namespace flatline::cli {

inline const char* name_of(sweep::Engine engine) {
  return engine == sweep::Engine::stream ? "stream" : "event";
}

/// Lists the simulations of a plan, and what they will cost.
void print_plan(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                sweep::Engine engine, const View& view);

}  // namespace flatline::cli
