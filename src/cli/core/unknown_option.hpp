#pragma once
// What somebody may have meant by an option that there is not.

#include <string>

#include "cli/core/command.hpp"

namespace flatline::cli {

/// "unknown option --nodes; kubernetes takes it as --set nodes=300". `written`: the option as it
/// stands among the arguments, with its value if that follows an equals sign.
std::string unknown_option(const std::string& written, const Arguments& arguments,
                           const boost::program_options::options_description& options);

/// Throws Failure(kUsage) with the right command line if a KEY=VALUE stands without its --set.
void require_no_bare_setting(const Command& command, const Arguments& arguments,
                             const boost::program_options::options_description& options);

/// Throws Failure(kUsage) with the right command if the unknown option `written` describes a
/// service of one's own, and the line names no product or file: "tune --interval 5s --timeout 15s".
void require_no_own_service(const Command& command, const std::string& written,
                            const Arguments& arguments,
                            const boost::program_options::options_description& options);

}  // namespace flatline::cli
