// Checks the output files that options name, so that none replaces an input or another output.
#include "cli/core/file_options.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <string_view>

#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"

namespace flatline::cli {

namespace po = boost::program_options;
namespace fs = std::filesystem;

namespace {

constexpr std::array<std::string_view, 4> kOutputOptions{"html", "rules", "levels", "record"};

bool is_same_file(const std::string& one, const std::string& other) {
  std::error_code error;
  if (fs::is_other(one, error)) return false;  // A device or a pipe takes any number of writers.
  if (fs::equivalent(one, other, error)) return true;
  const auto whole = [&](const std::string& path) {
    return fs::weakly_canonical(fs::absolute(path, error), error);
  };
  return whole(one) == whole(other) && !error;
}

void require_place(const NamedPath& output) {
  const std::string& path = output.path;
  if (path.empty()) fail(kUsage, output.option + " is empty; expected the name of a file");
  const fs::path folder = fs::path(path).parent_path();
  std::error_code error;
  if (fs::is_directory(path, error)) fail(kInputOutput, path + ": is a folder");
  if (!folder.empty() && !fs::is_directory(folder, error))
    fail(kInputOutput, path + ": there is no folder " + folder.string());
  if (!fs::exists(path, error) && ::access(folder.empty() ? "." : folder.c_str(), W_OK) != 0)
    fail(kInputOutput, path + ": cannot write: " + std::generic_category().message(errno));
}

}  // namespace

std::vector<NamedPath> output_files(const po::variables_map& values) {
  std::vector<NamedPath> out;
  for (const std::string_view option : kOutputOptions) {
    const std::string name(option);
    if (values.contains(name)) out.push_back({"--" + name, option_or(values, name.c_str())});
  }
  return out;
}

std::vector<NamedPath> input_files(const po::variables_map& values) {
  std::vector<NamedPath> out;
  const auto add = [&](const std::string& text) {
    const std::string path = text == "-" ? "/dev/stdin" : text;
    std::error_code error;
    if (fs::is_regular_file(path, error)) out.push_back({"", path});
  };
  // Any other argument may name an input. So a new option needs no entry here.
  for (const auto& [name, value] : values) {
    if (name == "out" || name == "format" || value.defaulted() ||
        std::find(kOutputOptions.begin(), kOutputOptions.end(), name) != kOutputOptions.end())
      continue;
    if (const auto* text = boost::any_cast<std::string>(&value.value())) add(*text);
    if (const auto* texts = boost::any_cast<std::vector<std::string>>(&value.value()))
      std::for_each(texts->begin(), texts->end(), add);
  }
  return out;
}

void require_distinct(const NamedPath& output, const std::vector<NamedPath>& others) {
  for (const NamedPath& other : others) {
    if (!is_same_file(output.path, other.path)) continue;
    if (other.option.empty()) {
      fail(kUsage, output.option + " would replace an input, " + output.path +
                       "; expected another " + output.option);
    }
    fail(kUsage, other.option + " and " + output.option + " would both write " + output.path +
                     "; expected a name of its own for each");
  }
}

void require_output_files(const po::variables_map& values) {
  std::vector<NamedPath> others = input_files(values);
  if (const std::string out = option_or(values, "out"); !out.empty())
    others.push_back({"--out", out});
  for (const NamedPath& output : output_files(values)) {
    require_place(output);
    require_distinct(output, others);
    // A recording never replaces a file, and says so itself.
    if (output.option != "--record")
      value_or_fail(results::check_replaceable(output.path), kInputOutput);
    others.push_back(output);
  }
}

void tell_of(const results::Written& written, bool quiet) {
  if (quiet) return;
  for (const std::string& remark : written.remarks) print_remark(remark);
}

void write_output(const std::string& path, std::string bytes, bool quiet) {
  tell_of(value_or_fail(results::write_own_file(path, std::move(bytes)), kInputOutput), quiet);
}

}  // namespace flatline::cli
