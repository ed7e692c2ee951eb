#pragma once
// Finds and words which known pauses (a vMotion, say) a setting tolerates without a false alarm.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "product_study/tolerance.hpp"
#include "systems/troubles.hpp"

namespace flatline::study {

struct Survival {
  std::vector<systems::Silence> survived;  ///< Ascending by length.
  std::optional<systems::Silence> next;    ///< The shortest silence that is not survived.
  /// The two stops that the answer names: the longest one that is survived, and the shortest one
  /// that is not.
  std::optional<systems::Silence> below = {}, above = {};
  bool is_close = false;  ///< `above` is survived in most cases, though not in 99 of 100.
};

/// Calls `cuts` at most once, and only if a named cut could be survived. With `lacks_jvm`, `below`
/// and `above` are never garbage collections.
Survival survival_of(const Tolerance& stops, const std::function<Tolerance()>& cuts,
                     bool lacks_jvm = false);

/// "That is enough for a vMotion (0.5 s), but not for a snapshot of the machine (4 s)."
std::string survival_sentence(const Survival& survival);

/// Two digits, rounded down: "0.8 s", "40 s", "9 min 30 s". Without a value: "any length".
std::string survives_text(std::optional<double> survives_s);

}  // namespace flatline::study
