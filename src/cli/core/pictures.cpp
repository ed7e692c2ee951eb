#include "cli/core/pictures.hpp"

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>

#include "cli/core/command.hpp"
#include "cli/core/file_options.hpp"
#include "flatline/base/words.hpp"
#include "flatline/results/store.hpp"

extern char** environ;

namespace flatline::cli {
namespace {

constexpr const char* kConverter = "rsvg-convert";
constexpr const char* kNoConverter =
    "PNG needs the program rsvg-convert. Install it with one of:\n"
    "  apt install librsvg2-bin\n  brew install librsvg\n  conda install -c conda-forge librsvg";

// What went wrong; empty if the converter did it.
std::string convert(const std::string& from, const std::string& to) {
  if (kInBrowser) return kNoConverter;  // A browser starts no programs.
  const std::array<std::string, 6> words{kConverter,       "--zoom=2", "--format=png",
                                         "--output=" + to, from,       ""};
  std::array<char*, words.size()> arguments{};
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    arguments[i] = const_cast<char*>(words[i].c_str());  // which posix_spawnp does not change
  pid_t child = 0;
  if (posix_spawnp(&child, kConverter, nullptr, nullptr, arguments.data(), environ) != 0)
    return kNoConverter;
  std::string failed = "the converter failed on " + from + ". " + kNoConverter;
  int status = 0;
  while (waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return failed;
  }
  return WIFEXITED(status) && WEXITSTATUS(status) == 0 ? "" : failed;
}

}  // namespace

std::vector<std::string> write_pngs(const std::string& folder, const results::Written& page,
                                    bool quiet, bool required) {
  namespace fs = std::filesystem;
  const std::string scratch = folder + "/.flatline-png-" + std::to_string(::getpid());
  std::vector<results::OwnFile> pictures;
  std::string problem;
  for (const std::string& svg : page.paths) {
    if (!svg.ends_with(".svg")) continue;
    std::error_code error;
    problem = convert(fs::absolute(svg, error).string(), scratch);
    auto png = results::read_file(scratch);
    fs::remove(scratch, error);
    if (problem.empty() && !png) problem = "rsvg-convert made no picture of " + svg;
    if (!problem.empty()) break;  // What does not work once will not work the next time.
    const bool follows_earlier =
        std::find(page.set_aside.begin(), page.set_aside.end(), svg) != page.set_aside.end();
    pictures.push_back(
        {fs::path(svg).stem().string() + ".png", std::move(png).value(), true, follows_earlier});
  }
  const auto written = results::OwnFiles(folder, "pictures").replace(pictures);
  if (required && !problem.empty())
    fail(kInputOutput, "the charts in " + folder + " are written as SVG, but " + problem);
  if (required && !written) fail(kInputOutput, written.problems());
  if (!written) return {};
  tell_of(written.value(), quiet);
  return written.value().paths;
}

std::string picture_hint(const std::string& format) {
  const std::vector<std::string> pictures = split_words("png|svg|jpg|jpeg");
  if (std::find(pictures.begin(), pictures.end(), lower_case(format)) == pictures.end()) return "";
  return "; for the charts of a results folder as SVG and PNG:" + on_a_line({"report", "--png"});
}

}  // namespace flatline::cli
