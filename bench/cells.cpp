#include "cells.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <vector>

namespace flatline::bench {
namespace {

class TemporaryFolder {
 public:
  TemporaryFolder() : path_(std::filesystem::temp_directory_path() / "flatline-cells-XXXXXX") {
    if (::mkdtemp(path_.data()) == nullptr) throw std::runtime_error("cannot create " + path_);
  }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;
  ~TemporaryFolder() {
    std::error_code error;
    std::filesystem::remove_all(path_, error);
  }
  [[nodiscard]] std::string operator/(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

// The peak is at least what this process holds at the moment, because the child begins as its copy.
ProcessCost cost_of(std::vector<std::string> command) {
  std::vector<char*> words;
  words.reserve(command.size() + 1);
  for (std::string& word : command) words.push_back(word.data());
  words.push_back(nullptr);
  const pid_t child = ::fork();
  if (child == 0) {
    ::dup2(::open("/dev/null", O_WRONLY), STDOUT_FILENO);
    ::execvp(words.front(), words.data());
    ::_exit(EXIT_FAILURE);
  }
  int status = 0;
  rusage usage{};
  if (child < 0 || ::wait4(child, &status, 0, &usage) != child || status != 0)
    throw std::runtime_error(command[0] + " " + command[1] + " failed");
  const auto seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + 1e-6 * static_cast<double>(time.tv_usec);
  };
  return {seconds(usage.ru_utime) + seconds(usage.ru_stime),
          static_cast<double>(usage.ru_maxrss) / 1024};
}

ProcessCost sweep_into(const TemporaryFolder& folder, const std::string& program, int losses) {
  std::ofstream(folder / "cells.json") << R"({
  "name": "many cells",
  "duration": "10m",
  "nodes": {"worker": 1, "monitor": 1},
  "link": {"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}, "plus": "5ms"}, "loss": 0.01},
  "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s", "jitter": {"ratio": 0.1}}},
  "detectors": [{"fixed_timeout": {"timeout": "3s"}}],
  "sweep": {
    "loss": {"from": 0.001, "to": 0.2, "scale": "log", "points": )" +
                                              std::to_string(losses) + R"(},
    "timeout": {"from": "1.1s", "to": "30s", "scale": "log", "points": 1000}
  }
})";
  return cost_of({program, "sweep", folder / "cells.json", "-j1", "-q", "--out", folder / "out"});
}

}  // namespace

ProcessCost cost_of_cells(const std::string& program, int losses) {
  return sweep_into(TemporaryFolder(), program, losses);
}

ProcessCost cost_of_page(const std::string& program, int losses) {
  const TemporaryFolder folder;
  sweep_into(folder, program, losses);
  return cost_of({program, "report", folder / "out", "-q"});
}

}  // namespace flatline::bench
