#pragma once
// The options that `tune` and `check` share.

#include <boost/program_options.hpp>
#include <vector>

#include "systems/troubles.hpp"

namespace flatline::cli {

/// Adds --survives and --why.
void add_advice_options(boost::program_options::options_description& options);

/// What --survives names. Throws Failure(kUsage).
std::vector<systems::Silence> silences_of(const boost::program_options::variables_map& values);

}  // namespace flatline::cli
