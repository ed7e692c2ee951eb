#pragma once
// Converts the heartbeats of a trace into the input of a fit.

#include <vector>

#include "fit/trace_fit.hpp"
#include "recordings/trace_scan.hpp"

namespace flatline::study {

/// A sender's heartbeats, and the result of scanning them.
struct Scanned {
  TraceInput input;
  TraceScan scan;
};

/// `interval` is the nominal interval. With 0 it is taken from the trace.
fit::Record record_of(const Scanned& one, Duration interval);

/// Joins the records of several senders end to end, so that one fit learns delays, losses and
/// pauses from all of them. Each record is moved onto a common grid, so that there is no jump
/// between two records. Records with holes and without numbers have no grid to go by.
fit::Record joined_record(const std::vector<Scanned>& senders, Duration interval);

}  // namespace flatline::study
