// flatline status.

#include <chrono>
#include <filesystem>
#include <iostream>

#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/output.hpp"
#include "shards/shards.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

// How long ago the plan was put into the folder.
double seconds_so_far(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  const auto begun = fs::last_write_time(folder + "/plan.json", error);
  if (error) return 0;
  return std::chrono::duration<double>(fs::file_time_type::clock::now() - begun).count();
}

int status_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("missing",
                        "print only the shards that are neither done nor running, as job arrays "
                        "take them: 4,8,15-17");
  add_format(options);
  options.add_options()("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"folder"}, values)) return kOk;
  const std::string folder = required(values, "folder", command);
  if (values.contains("missing")) {
    const std::string missing = study::missing_shards(folder);
    if (!missing.empty()) std::cout << missing << "\n";
    return kOk;
  }
  Delivery delivery;
  delivery.format = format_of(values);
  delivery.quiet = values.contains("quiet");
  return deliver(study::status(folder, seconds_so_far(folder)), delivery);
}

}  // namespace

const Command commands::status{
    "status", "show how much of a sweep is done, and which shards are missing",
    "status FOLDER [options]",
    "  flatline status results/big\n"
    "  sbatch --array=\"$(flatline status results/big --missing)\" big.sh\n",
    status_command};

}  // namespace flatline::cli
