#include "loading/shipped.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/open_input.hpp"
#include "base/platform.hpp"

namespace flatline::loading {
namespace {

namespace fs = std::filesystem;

std::string shipped_folder() {
  return std::string(kBuiltIn) + "scenarios";
}

bool is_readable_file(const fs::path& path) {
  std::error_code error;
  return fs::exists(path, error) && !fs::is_directory(path, error);
}

}  // namespace

std::string program_path() {
  return platform::program_path();
}

std::string found_file(const std::string& input) {
  if (input.empty() || input == "-" || input.front() == '/' || is_readable_file(input))
    return input;
  const bool is_path = input.find('/') != std::string::npos;
  if (is_path && !input.starts_with("scenarios/")) return input;
  // A file of one's own that is missing ("monitoring.json") must not be replaced in silence.
  const std::string path =
      is_path ? std::string(kBuiltIn) + input : shipped_folder() + "/" + input + ".json";
  return is_in_memory(path) ? path : input;
}

std::vector<std::string> shipped_scenarios() {
  std::vector<std::string> names;
  for (const std::string& file : built_in_files()) {
    const fs::path path = file;
    if (path.parent_path() == shipped_folder()) names.push_back(path.stem().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

}  // namespace flatline::loading
