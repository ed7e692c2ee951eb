#pragma once
// Repeats a replay of recorded heartbeats when `run` or `sweep` is given its scenario.json.

#include <boost/program_options.hpp>
#include <optional>

namespace flatline::cli {

/// Repeats the replay that the file stores, and gives the exit code; nothing if it stores none.
/// `values` are those of run or sweep.
std::optional<int> replay_again(const boost::program_options::variables_map& values);

}  // namespace flatline::cli
