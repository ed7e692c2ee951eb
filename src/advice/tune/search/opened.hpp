#pragma once
// What --search adds to a scenario before its waits are searched.

#include "loading/loading.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

/// It gets further detectors and axes over their windows, and loses the axes of waits that may take
/// other values. Throws Failure.
loading::LoadedScenario opened(loading::LoadedScenario loaded, const TuneRequest& request);

}  // namespace flatline::study
