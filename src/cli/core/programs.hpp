#pragma once
// --program: detectors that run as processes. Only this option ever starts one.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "flatline/detect/registry.hpp"
#include "results/program_records.hpp"

namespace flatline::cli {

/// Adds --program and --program-timeout.
void add_program_options(boost::program_options::options_description& options);
/// Both options again, as arguments for another command.
std::vector<std::string> program_arguments(const boost::program_options::variables_map& values);

/// Names each --program to the simulation. To be called before a scenario is read. Starts nothing.
/// Throws Failure(kUsage).
void load_programs(const boost::program_options::variables_map& values);

/// Whether --program has named this label.
bool is_named_program(const std::string& label);

/// The programs will get so many heartbeats each. If that takes long, they say so once they know
/// their pace. 0: each gets only one process.
void expect_heartbeats(double heartbeats);

/// What the programs have answered so far, in the order of their labels. This ends the recording:
/// later answers may come from several threads.
std::vector<results::ProgramRecord> recorded_answers();

bool has_program_failed();
/// The time that all processes have taken so far.
double seconds_in_programs();

}  // namespace flatline::cli
