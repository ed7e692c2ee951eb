#pragma once
// What results folders say about themselves: who began them, and in which edition.

#include <cstdint>
#include <string>

#include "results/edition.hpp"
#include "results/store.hpp"

namespace flatline::results {

/// Where they are put unless they are told otherwise.
inline constexpr const char* kResults = "results";

/// The engine of a replayed trace.
inline constexpr const char* kReplay = "replay";

/// The folder in kResults whose results were finished, shown or reported last; empty if there is
/// none.
std::string latest_results();

/// What the manifest or the progress note of a folder records about its run.
struct Noted {
  std::string plan_sha256;
  std::string command;
  std::uint64_t edition = kEdition;
};

Noted noted_in(const std::string& folder);

/// Whether the axes of its scenario were used: `run` leaves them out.
bool was_swept(const Manifest& manifest);

/// A sentence if the numbers in the folder are those of an earlier edition; else empty.
std::string remark_on_edition(const std::string& folder);

/// The folder inside that keeps the rows of an earlier edition; empty if there is none.
std::string earlier_rows(const std::string& folder);

inline constexpr const char* kConclusionFile = "conclusion.json";

}  // namespace flatline::results
