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
#include "flatline/results/store.hpp"

extern char** environ;

namespace flatline::cli {
namespace {

constexpr const char* kConverter = "rsvg-convert";

// Whether the converter was there and did it.
bool convert(const std::string& from, const std::string& to) {
  if (kInBrowser) return false;  // A browser starts no programs.
  const std::array<std::string, 6> words{kConverter,       "--zoom=2", "--format=png",
                                         "--output=" + to, from,       ""};
  std::array<char*, words.size()> arguments{};
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    arguments[i] = const_cast<char*>(words[i].c_str());  // which posix_spawnp does not change
  pid_t child = 0;
  if (posix_spawnp(&child, kConverter, nullptr, nullptr, arguments.data(), environ) != 0)
    return false;
  int status = 0;
  while (waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return false;
  }
  return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

}  // namespace

std::vector<std::string> write_pngs(const std::string& folder, const results::Written& page,
                                    bool quiet) {
  namespace fs = std::filesystem;
  const std::string scratch = folder + "/.flatline-png-" + std::to_string(::getpid());
  std::vector<results::OwnFile> pictures;
  for (const std::string& svg : page.paths) {
    if (!svg.ends_with(".svg")) continue;
    std::error_code error;
    const bool is_made = convert(fs::absolute(svg, error).string(), scratch);
    auto png = results::read_file(scratch);
    fs::remove(scratch, error);
    if (!is_made || !png) break;  // What does not work once will not work the next time.
    const bool follows_earlier =
        std::find(page.set_aside.begin(), page.set_aside.end(), svg) != page.set_aside.end();
    pictures.push_back(
        {fs::path(svg).stem().string() + ".png", std::move(png).value(), true, follows_earlier});
  }
  const auto written = results::OwnFiles(folder, "pictures").replace(pictures);
  if (!written) return {};
  tell_of(written.value(), quiet);
  return written.value().paths;
}

}  // namespace flatline::cli
