#pragma once
// The options that say how a trace is read, the same for every command that takes one.

#include <boost/program_options.hpp>
#include <optional>
#include <string>

#include "recordings/observed.hpp"

namespace flatline::cli {

/// Adds --column, --unit, --seq-column, --sent-column, --rtt and --target.
void add_column_options(boost::program_options::options_description& options);
trace::ArrivalOptions columns_of(const boost::program_options::variables_map& values);
/// Adds --crash-after.
void add_crash_option(boost::program_options::options_description& options);
/// Throws Failure(kUsage) unless it is a time above 0.
std::optional<Duration> crash_after_of(const boost::program_options::variables_map& values);
/// Adds all of these, and --clocks.
void add_trace_options(boost::program_options::options_description& options);
/// A trace that is known to be readable, and to be no scenario. Throws Failure(kUsage).
study::TraceInput trace_at(const boost::program_options::variables_map& values,
                           const std::string& path);
/// Throws Failure(kUsage) for bad options, Failure(kInputOutput) if the file cannot be had.
study::TraceInput trace_input_of(const boost::program_options::variables_map& values,
                                 const std::string& path);

/// Reads the files. Throws Failure, which leads to `check` if one of them is a configuration.
study::Observed observed_files(const std::vector<study::TraceInput>& files,
                               const study::AlarmInput& input, bool lists_lines = false);

}  // namespace flatline::cli
