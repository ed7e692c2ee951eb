// Picks the state, such as "dead" or "suspected", by which a setting is judged.
#include "results/judged_state.hpp"

#include <algorithm>
#include <array>

namespace flatline::results {

std::optional<std::size_t> judged_state(std::span<const std::string> states,
                                        std::string_view asked) {
  const auto place_of = [&](std::string_view state) -> std::optional<std::size_t> {
    const auto at = std::find(states.begin(), states.end(), state);
    if (at == states.end()) return std::nullopt;
    return static_cast<std::size_t>(at - states.begin());
  };
  if (!asked.empty()) return place_of(asked);
  constexpr std::array<std::string_view, 5> kOrder{"first", "dead", "suspected", "acted",
                                                   "replaced"};
  for (const std::string_view state : kOrder) {
    if (const auto at = place_of(state)) return at;
  }
  return std::nullopt;
}

}  // namespace flatline::results
