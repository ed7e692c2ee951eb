#pragma once
// Selects the node state, such as "suspected" or "dead", by which a detector's setting is judged.
// Answers follow this rule, except that they judge `raft` by "replaced" and `quorum` by "acted".

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace flatline::results {

/// The index in `states` of the state that counts. That is `asked`, if it is given. Otherwise it is
/// the state that a cluster acts on: the first that is present of "first", "dead", "suspected",
/// "acted" and "replaced". Empty if there is no such state.
std::optional<std::size_t> judged_state(std::span<const std::string> states,
                                        std::string_view asked = {});

}  // namespace flatline::results
