#pragma once
// Finds the step after a sweep whose settings are all too slow.

#include "conclusion/doubts.hpp"
#include "study/folder_table.hpp"

namespace flatline::study {

/// If every listed setting is too slow, this sweeps shorter intervals and waits in memory. If one
/// of them meets the targets, their axes become Conclusion::next.
void add_faster_step(report::Conclusion& conclusion, const FolderTable& table,
                     const Judging& judging, const Effort& effort);

}  // namespace flatline::study
