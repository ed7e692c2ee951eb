#include "cli/pictures.hpp"

#include <spawn.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <filesystem>

#include "cli/command.hpp"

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

std::vector<std::string> write_pngs(const std::vector<std::string>& svg_files) {
  std::vector<std::string> out;
  for (const std::string& svg : svg_files) {
    std::filesystem::path png = svg;
    png.replace_extension(".png");
    // A name of its own until it is whole.
    const std::string unfinished = png.string() + ".tmp";
    std::error_code error;
    if (!convert(std::filesystem::absolute(svg, error).string(), unfinished)) {
      std::filesystem::remove(unfinished, error);
      return out;  // What does not work once will not work the next time.
    }
    std::filesystem::rename(unfinished, png, error);
    if (!error) out.push_back(png.string());
  }
  return out;
}

}  // namespace flatline::cli
