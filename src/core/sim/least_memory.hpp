#pragma once
// The least memory that a simulation needs.

#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

/// A sure lower bound of the bytes that one replication holds at once.
double least_bytes_of(const scenario::Scenario& scenario);

}  // namespace flatline::sim
