#pragma once
// --shard: which part of the work this process does.

#include <boost/program_options.hpp>
#include <optional>

#include "cli/core/command.hpp"
#include "results/store.hpp"

namespace flatline::cli {

/// Adds --shard.
void add_shard_option(boost::program_options::options_description& options);

/// What it says; with auto the number comes from the scheduler. Throws Failure(kUsage).
std::optional<results::Shard> shard_of(const boost::program_options::variables_map& values);

/// The arguments without it: what all shards share.
Arguments without_shard(const Arguments& arguments);

}  // namespace flatline::cli
