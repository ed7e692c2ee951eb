#pragma once
// Verifies a results folder: runs its scenario again, and compares the tables.

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "report/answer.hpp"

namespace flatline::study {

struct VerifyRequest {
  std::string folder;
  std::map<std::string, std::string> plugins;  ///< The SHA-256 of each loaded plug-in, by name.
  /// Runs the folder's scenario.json into the new folder `out`. The flags say whether to sweep the
  /// axes, and whether to write detection.csv.
  std::function<void(const std::string& out, bool with_axes, bool with_detection)> repeat;
};

enum class Repeated : std::uint8_t {
  same,
  different,   ///< An input or a table was changed, or the new tables differ.
  cannot_tell  ///< The results are from an earlier edition, or incomplete.
};

struct Verified {
  Repeated outcome{};
  report::Answer answer;
};

/// Changes nothing in the folder. Throws Failure if it is not a results folder, or if a plug-in is
/// missing.
Verified verify(const VerifyRequest& request);

}  // namespace flatline::study
