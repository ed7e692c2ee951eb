#pragma once
// Calls that differ between systems. Linux has a way of its own for each, and all other systems get
// a portable one. live/platform.cpp does the same for sockets and timers.

#include <sys/types.h>

#include <set>
#include <string>

namespace flatline::platform {

/// The descriptor of a new, empty file without a name; -1 with errno set if there is none.
int anonymous_file();

/// Renames unless `to` is there. Returns 0, or the number of the error.
int rename_to_new(const std::string& from, const std::string& to);

/// The file of the running program; empty if the system does not tell.
std::string program_path();

/// The bytes that this process can get at most: the machine's memory, or a lower limit of its own.
double memory_limit();

/// The cores that this process may use, by its affinity and by the CPU quota of its container.
unsigned usable_cores();

/// From now on, descendants whose parent ends become children of this process. Only Linux can.
void adopt_orphans();
/// Empty on systems that cannot adopt orphans.
std::set<pid_t> own_children();

}  // namespace flatline::platform
