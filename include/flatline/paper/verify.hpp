#pragma once
// A results folder is its own archive: this makes it again, and compares.

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "flatline/study/answer.hpp"

namespace flatline::study {

struct VerifyRequest {
  std::string folder;
  std::map<std::string, std::string> plugins;  ///< The SHA-256 of each that is loaded, by its name.
  /// Runs the folder's scenario.json into a new folder: with its axes or not, with detection.csv or
  /// not.
  std::function<void(const std::string& out, bool with_axes, bool with_detection)> repeat;
};

enum class Repeated : std::uint8_t {
  same,
  different,   ///< An input or a table was changed, or the tables come out otherwise.
  cannot_tell  ///< An earlier edition counted, or the results are incomplete.
};

struct Verified {
  Repeated outcome{};
  Answer answer;
};

/// Changes nothing in the folder. Throws Failure if it is none of results, or lacks a plug-in.
Verified verify(const VerifyRequest& request);

}  // namespace flatline::study
