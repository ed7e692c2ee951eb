#pragma once
// What comes with flatline: scenarios and recordings, which the build puts into the program.

#include <string>
#include <vector>

namespace flatline::loading {

/// Where the program that runs lies; empty if the system does not tell.
std::string program_path();

/// The file that a user names: `input` itself, or, where nothing of that name lies, the shipped one
/// that it means: "monitoring", or "scenarios/traces/busy-host.csv.gz". The path of a shipped
/// file is one for open_input.
std::string found_file(const std::string& input);

/// The names of the shipped scenarios, in ascending order.
std::vector<std::string> shipped_scenarios();

}  // namespace flatline::loading
