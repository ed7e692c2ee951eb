#pragma once
// Shows a status line on stderr while a command works for long without printing.

#include <string>

namespace flatline::cli {

/// From now on, whenever the program has been silent for a while, stderr says what it does and for
/// how long it has run. On a terminal that line disappears before any other output. Only the first
/// call counts, so a command that runs another one decides for both.
void begin_activity(const std::string& command, bool quiet);

/// Shows a step and its progress in the status line for the next few seconds.
void note_activity(const std::string& what, double share);

/// Clears the line and ends its thread. Called before the program ends.
void end_activity();

}  // namespace flatline::cli
