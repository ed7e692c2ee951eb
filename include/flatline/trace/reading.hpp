#pragma once
// How far the readers of this room have come in their files, for a line of progress.

#include <string>

namespace flatline::trace {

/// Told after each piece of a regular file which share of it has been read. A file may be read
/// several times, and by several threads.
using ReadingObserver = void (*)(const std::string& path, double share);

/// Sets the one observer of this process; null removes it.
void observe_reading(ReadingObserver observer);

}  // namespace flatline::trace
