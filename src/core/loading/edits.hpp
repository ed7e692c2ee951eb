#pragma once
// Says in a user's words how a scenario was edited.

#include <map>
#include <string>
#include <vector>

namespace flatline::loading {

/// "changed loss from 1 % to 5 %, and added pauses". Both texts are resolved scenarios. Empty if
/// nothing can be named.
std::string edits_between(const std::string& before, const std::string& after);

/// A resolved scenario without the parts that flatline has chosen, which JSON pointers name.
std::string as_written(const std::string& resolved, const std::vector<std::string>& chosen);

/// The keys of a resolved scenario's protocol, with their values as a table would have them.
std::map<std::string, std::string> protocol_values(const std::string& resolved);

}  // namespace flatline::loading
