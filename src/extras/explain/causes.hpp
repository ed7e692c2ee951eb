#pragma once
// Why a scenario's detectors make mistakes: counted by cause, and by switching off each source of
// trouble.

#include "product_study/load.hpp"
#include "report/answer.hpp"
#include "sweep/execute.hpp"

namespace flatline::study {

/// Runs the scenario as it is, and once without each source. Throws Failure, also if it is
/// interrupted.
report::Answer explain_causes(const loading::LoadedScenario& loaded, const sweep::ExecuteOptions& execute);

}  // namespace flatline::study
