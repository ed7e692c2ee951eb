#pragma once
// Whole processes of the flatline program, measured from outside.

#include <string>
#include <vector>

namespace flatline::bench {

class TemporaryFolder {
 public:
  TemporaryFolder();
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;
  ~TemporaryFolder();
  [[nodiscard]] std::string operator/(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

struct ProcessCost {
  double cpu_seconds = 0;  ///< In the program and in the kernel.
  /// At least what this process holds at the moment, because the child begins as its copy.
  double peak_megabytes = 0;
};

/// Runs the command without its output. Throws std::runtime_error if it fails.
ProcessCost cost_of(std::vector<std::string> command);

}  // namespace flatline::bench
