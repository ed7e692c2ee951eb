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
  /// At least the memory of the calling process, because the child starts as a copy of it.
  double peak_megabytes = 0;
};

/// Runs the command without its output. Throws std::runtime_error if it fails.
ProcessCost cost_of(std::vector<std::string> command);

}  // namespace flatline::bench
