#pragma once
// The interval of a product's heartbeats: how `tune` chooses it, and what its messages cost.

#include <memory>
#include <optional>
#include <string>

#include "tune/products/ladders.hpp"

namespace flatline::study {

/// The start of a ladder with another interval, if the user has left the interval open and the
/// targets call for another one. It is the longest that meets them, and that takes no larger share
/// of the wait than the default does.
std::optional<LadderStart> with_chosen_interval(const TuneRequest& request,
                                                const Question& question,
                                                const std::shared_ptr<const ClusterSetup>& setup,
                                                const systems::System& today,
                                                SettingEvaluator& evaluator);

/// What the heartbeats of all nodes cost with this setting. Nothing if the product does not say.
std::optional<Traffic> traffic_of(const systems::System& system, std::size_t nodes);

/// "Traffic: 2 messages and 260 bytes a second in all, or 67 MB a month per node."
std::string traffic_sentence(const Traffic& traffic, std::size_t nodes);

}  // namespace flatline::study
