#pragma once
// Reports how far the readers have come in their files, for a line of progress.

#include <string>

namespace flatline::trace {

/// Called after each chunk of a regular file, with the share that has been read. A file may be read
/// several times, and by several threads.
using ReadingObserver = void (*)(const std::string& path, double share);

/// Sets the one observer of this process; null removes it.
void observe_reading(ReadingObserver observer);

}  // namespace flatline::trace
