#pragma once
// The options that say how logs are read, the same for every command that takes them.

#include <boost/program_options.hpp>
#include <optional>
#include <string>

#include "recordings/alarm_count.hpp"
#include "recordings/alarm_log.hpp"

namespace flatline::cli {

/// Adds --kind, --down and --up.
void add_alarm_options(boost::program_options::options_description& options);
/// What they and --system say. Throws Failure(kUsage) for bad options.
study::AlarmInput alarms_of(const boost::program_options::variables_map& values);
/// What --kind says. Throws Failure(kUsage) unless it is one of the `known` words.
std::optional<trace::Kind> kind_of(const boost::program_options::variables_map& values,
                                   const std::string& known);

/// Adds --in and --on.
void add_extent_options(boost::program_options::options_description& options);
/// What they say. Throws Failure(kUsage) for bad options.
study::SaidExtent extent_of(const boost::program_options::variables_map& values);

}  // namespace flatline::cli
