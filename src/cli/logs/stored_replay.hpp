#pragma once
// run and sweep with the scenario.json of a replay: they repeat it.

#include <boost/program_options.hpp>
#include <optional>

namespace flatline::cli {

/// Repeats the replay that the file stores, and gives the exit code; nothing if it stores none.
/// `values` are those of run or sweep.
std::optional<int> replay_again(const boost::program_options::variables_map& values);

}  // namespace flatline::cli
