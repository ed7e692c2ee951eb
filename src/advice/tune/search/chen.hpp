#pragma once
// What Chen, Toueg and Aguilera would configure, beside what simulation found.

#include <string>

#include "tune/tune.hpp"

namespace flatline::study {

/// A sentence with the interval and margin of their procedure; empty unless the detector is one of
/// theirs, both kinds of targets are given, and the scenario is as they assume: independent losses
/// and delays, no faults.
std::string chen_sentence(const TuneRequest& request, const scenario::JudgedSetting& setting);

}  // namespace flatline::study
