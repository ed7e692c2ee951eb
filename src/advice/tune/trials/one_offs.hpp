#pragma once
// Removes faults that happen only once from the simulations in which `tune` weights each fault by
// its rate, because they have none. Also names those that would cause a false alarm.

#include <string>

#include "tune/trials/trial.hpp"

namespace flatline::study {

/// Whether trials have to keep the one-off faults: they come from a record, a program judges, or
/// members have no other crash to detect.
bool keeps_one_offs(const scenario::Scenario& scenario);

Site without_one_offs(Site site);

/// The faults that without_one_offs() removes, and that make a false alarm in this state: "stall at
/// 10m". Empty if there is none.
std::string tripping_one_offs(const Site& site, const scenario::JudgedSetting& judged,
                              const std::string& state);

}  // namespace flatline::study
