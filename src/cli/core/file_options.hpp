#pragma once
// Options that name a file to write: --html, --rules, --levels and --record.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "results/own_files.hpp"

namespace flatline::cli {

/// A file that the command line names.
struct NamedPath {
  std::string option;  ///< "--html"; empty for an input.
  std::string path;
};

/// The files of these options.
std::vector<NamedPath> output_files(const boost::program_options::variables_map& values);
/// The files that the command may read, with /dev/stdin for "-".
std::vector<NamedPath> input_files(const boost::program_options::variables_map& values);

/// Throws Failure(kUsage) if `output` is one of the `others`, under any of its names.
void require_distinct(const NamedPath& output, const std::vector<NamedPath>& others);

/// Checks the files of these options before the work. Throws Failure(kUsage) for a file that is an
/// input or is named twice, and Failure(kInputOutput) for one that cannot or must not be written.
void require_output_files(const boost::program_options::variables_map& values);

/// Says on stderr which files were kept or set aside.
void tell_of(const results::Written& written, bool quiet);

/// Writes the file of such an option. Throws Failure(kInputOutput).
void write_output(const std::string& path, std::string bytes, bool quiet);

}  // namespace flatline::cli
