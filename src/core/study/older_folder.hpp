#pragma once
// Folders that were begun in an earlier edition, whose numbers differ from today's.

#include <cstdint>
#include <string>

#include "flatline/results/edition.hpp"
#include "flatline/study/answer.hpp"

namespace flatline::study {

/// What a folder says of the work in it.
struct Noted {
  std::string plan_sha256;
  std::string command;
  std::uint64_t edition = results::kEdition;
};
Noted noted_in(const std::string& folder);

/// What a folder calls the plan that is asked for, and whose numbers it holds.
struct KnownPlan {
  std::string sha256;
  std::uint64_t edition = results::kEdition;

  [[nodiscard]] bool is_older() const { return edition < results::kEdition; }
};

/// As today's edition would call it, unless the folder knows the same plan by another name.
KnownPlan known_in(const std::string& folder, const sweep::Plan& plan, const DigestOf& digest);

/// Moves what an earlier edition has done into a folder inside, with tables of its rows, and hands
/// the folder over to the plan as today's edition calls it. Throws Failure(kInputOutput), also if
/// somebody is at work there. Of several shards that come at once (`is_shared`), one does it.
/// REQUIRES: the folder holds begun work of that plan.
void hand_over(const std::string& folder, const sweep::Plan& plan, const KnownPlan& from,
               const std::string& to, bool is_shared);

}  // namespace flatline::study
