// flatline driver: prints a file that turns a detector class into a program for --program.

#include <array>
#include <iostream>
#include <string_view>

#include "base/open_input.hpp"
#include "cli/core/command.hpp"
#include "results/store.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

struct Driver {
  std::string_view language, file;
};
constexpr std::array kDrivers{
    Driver{"python", "flatline_driver.py"}, Driver{"javascript", "flatline_driver.js"},
    Driver{"java", "FlatlineDriver.java"}, Driver{"go", "flatline_driver.go"}};

int driver_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  po::variables_map values;
  if (!parse(command, arguments, options, {"language"}, values)) return kOk;
  const std::string language = required(values, "language", command);
  for (const Driver& driver : kDrivers) {
    if (driver.language != language) continue;
    const std::string path = std::string(kBuiltIn) + "tools/drivers/" + std::string(driver.file);
    std::cout << value_or_fail(results::read_file(path), kInputOutput);
    return kOk;
  }
  fail(kUsage, "there is no driver for \"" + language +
                   "\"; expected python, javascript, java or go. For other languages, "
                   "docs/guide/own-detector.md has the lines that a program reads and writes");
}

}  // namespace

const Command commands::driver{
    "driver", "print the file that runs a detector class of your own for --program",
    "driver python|javascript|java|go",
    "  flatline driver python > flatline_driver.py\n"
    "  flatline driver javascript > flatline_driver.js\n"
    "  flatline driver java > FlatlineDriver.java\n"
    "  flatline driver go > flatline_driver.go\n",
    driver_command};

}  // namespace flatline::cli
