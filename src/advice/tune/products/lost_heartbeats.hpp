#pragma once
// How a product with a short timeout can still survive a lost heartbeat.

#include <optional>
#include <string>

#include "tune/products/ladders.hpp"

namespace flatline::study {

/// A setting that survives a lost heartbeat, by a shorter interval or by more frequent checks.
struct SpareHeartbeat {
  LadderStart start;
  bool may_be_taken = false;  ///< The user has left open what it changes.
  std::string sentence;       ///< Names it otherwise.
};

/// Nothing unless the search has shortened the timeout until `chosen` survives no lost heartbeat,
/// and such a setting does as well by the targets. `today`: what runs.
std::optional<SpareHeartbeat> with_spare_heartbeat(const TuneRequest& request,
                                                   const systems::System& today,
                                                   SettingEvaluator::Id chosen,
                                                   SettingEvaluator& evaluator);

}  // namespace flatline::study
