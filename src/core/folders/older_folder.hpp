#pragma once
// Recognises a results folder begun by an earlier flatline whose numbers differ from today's (an
// earlier "edition"), and moves its work into a subfolder.

#include <cstdint>
#include <string>

#include "folders/results_folder.hpp"
#include "results/edition.hpp"
#include "results/source.hpp"

namespace flatline::folders {

/// The digest under which a folder knows the requested plan, and the edition of the folder's
/// numbers.
struct KnownPlan {
  std::string sha256;
  std::uint64_t edition = results::kEdition;
  /// The same scenario, but other targets or "down_to": "none" have brought another estimate.
  bool has_other_depth = false;
  [[nodiscard]] bool is_older() const { return edition < results::kEdition; }
};

/// Returns the plan's digest in the current edition, unless the folder holds the same plan under an
/// older digest.
KnownPlan known_in(const std::string& folder, const sweep::Plan& plan, const DigestOf& digest);

/// Moves the work of an earlier edition into a subfolder, and writes its tables there. The folder
/// then belongs to the plan with the current digest `to`. If several shards start at once
/// (`is_shared`), only one of them does this. Throws Failure(kInputOutput), also if another process
/// works in the folder. REQUIRES: the folder holds unfinished work of that plan.
void hand_over(const std::string& folder, const sweep::Plan& plan, const KnownPlan& from,
               const std::string& to, bool is_shared);

/// Writes the tables of an earlier edition's shards. False if they have not finished each world.
bool finish_older(const results::ResultsFolder& folder, const sweep::Plan& plan,
                  std::uint64_t edition);

/// A sentence if the folder's scenario has fixed defaults that one of its axes changes, or "".
std::string doubt_on_defaults(const std::string& folder, std::uint64_t edition);

/// The name of the product behind these results, or "". Up to edition 5, only the command tells.
std::string product_in(const results::Source& source);

}  // namespace flatline::folders
