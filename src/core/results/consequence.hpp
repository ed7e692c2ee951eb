// What a cluster does about a silent node. Answers judge and name that, and not the first
// suspicion.
#pragma once

#include <cstdint>

#include "results/judged_state.hpp"

namespace flatline::results {

/// As judged_state(), but the end of an election or of a failover counts in place of "first".
/// Tables up to edition 11 keep the rule of judged_state().
std::optional<std::size_t> decisive_state(std::span<const std::string> states,
                                          std::string_view asked = {});

struct Consequence {
  const char* alarm = "false alarm";
  const char* mistake = "a healthy node is called dead";
  /// Null if a crash is only detected: "a new leader", as a cluster has it, and a column's heading.
  const char *result = nullptr, *heading = nullptr;

  /// "detects 99 % of crashes within 2 s", "has a new leader within 2 s after 99 % of crashes".
  [[nodiscard]] std::string within(const std::string& crashes, const std::string& time,
                                   bool is_plural = false) const;
  /// The same with a subject: "99 % of crashes are detected within 2 s", "the cluster has ...".
  [[nodiscard]] std::string clause(const std::string& crashes, const std::string& time) const;
};
inline constexpr Consequence kMereDetection;

/// For rows of this kind, such as "raft". An empty state is the decisive one.
const Consequence& consequence_of(std::string_view kind, std::string_view state);

}  // namespace flatline::results
