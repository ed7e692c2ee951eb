#pragma once
// Measures the current setting where no axis of a sweep lists it.

#include "conclusion/doubts.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {

/// Sets Conclusion::current. It stays without figures if it cannot be simulated again, or if that
/// would take over a minute. REQUIRES: the table has its plan.
void add_current(report::Conclusion& conclusion, const FolderTable& table, const Judging& judging,
                 const Effort& effort);

}  // namespace flatline::study
