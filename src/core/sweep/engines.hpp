#pragma once
// The engines by name.

#include "flatline/sim/run.hpp"
#include "flatline/sweep/execute.hpp"

namespace flatline::sweep {

inline auto runner(Engine engine) {
  if (engine == Engine::stream) return sim::run_stream;
  return engine == Engine::event ? sim::run_events : sim::run_reference;
}

}  // namespace flatline::sweep
