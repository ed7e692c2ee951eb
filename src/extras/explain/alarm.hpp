#pragma once
// Implements `flatline explain alarm`, which lists the events around one simulated false alarm.

#include <cstdint>
#include <string>

#include "report/answer.hpp"

namespace flatline::study {

/// The events of this row of the folder's mistakes.csv, from 1. Throws Failure.
report::Answer explain_alarm(const std::string& folder, std::int64_t number);

}  // namespace flatline::study
