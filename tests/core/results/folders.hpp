#pragma once
// Results folders as the tests open them.

#include <filesystem>
#include <set>
#include <string>

#include "results/sha256.hpp"
#include "results/store.hpp"
#include "support/catch.hpp"

namespace flatline::test {

inline const std::string kPlan = results::sha256_hex("plan");
inline const std::string kOtherPlan = results::sha256_hex("another plan");

inline std::set<std::string> names_below(const std::string& folder) {
  std::set<std::string> names;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    names.insert(std::filesystem::relative(entry.path(), folder).string());
  }
  return names;
}

inline results::ResultsFolder opened(const std::string& path, const std::string& plan = kPlan) {
  const Result<results::ResultsFolder> folder = results::ResultsFolder::open(path, plan);
  INFO((folder ? "" : text_of(folder.problems())));
  REQUIRE(folder.ok());
  return folder.value();
}

/// Opened, and ours.
inline results::ResultsFolder taken(const std::string& path, const std::string& plan = kPlan) {
  const results::ResultsFolder folder = opened(path, plan);
  const auto done = folder.take();
  INFO((done ? "" : text_of(done.problems())));
  REQUIRE(done.ok());
  REQUIRE(done.value() == results::ResultsFolder::Taken::ours);
  return folder;
}

/// All that a finished folder holds.
inline const std::set<std::string> kFinishedNames{"cells.csv",    "detection.csv", "mistakes.csv",
                                                  "timeline.csv", "scenario.json", "manifest.json"};

}  // namespace flatline::test
