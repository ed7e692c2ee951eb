#pragma once
// The heartbeats of a trace as fits take them.

#include <vector>

#include "flatline/fit/trace_fit.hpp"
#include "flatline/recordings/trace_scan.hpp"

namespace flatline::study {

/// A sender's heartbeats, and what a look through them has told.
struct Scanned {
  TraceInput input;
  TraceScan scan;
};

/// `interval`: the nominal one; 0: as the trace tells.
fit::Record record_of(const Scanned& one, Duration interval);

/// The heartbeats of several senders as if one had sent them all, one record after the other: what
/// delays, losses and pauses are like in their network is then known from all of them. Each record
/// is moved onto one common grid, so that nothing leaps where two of them meet.
fit::Record joined_record(const std::vector<Scanned>& senders, Duration interval);

}  // namespace flatline::study
