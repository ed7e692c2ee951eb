// Picks the state in which a cluster has acted, and has the words for what it has done.
#include "results/consequence.hpp"

namespace flatline::results {

std::optional<std::size_t> decisive_state(std::span<const std::string> states,
                                          std::string_view asked) {
  if (asked.empty() && judged_state(states, "first")) {
    for (const char* outcome : {"replaced", "acted"}) {
      if (const auto at = judged_state(states, outcome)) return at;
    }
  }
  return judged_state(states, asked);
}

std::string Consequence::within(const std::string& crashes, const std::string& time,
                                bool is_plural) const {
  if (result == nullptr) return (is_plural ? "detect " : "detects ") + crashes + " within " + time;
  return (is_plural ? "have " : "has ") + (result + (" within " + time)) + " after " + crashes;
}

std::string Consequence::clause(const std::string& crashes, const std::string& time) const {
  if (result == nullptr) return crashes + " are detected within " + time;
  return "the cluster " + within(crashes, time);
}

const Consequence& consequence_of(std::string_view kind, std::string_view state) {
  static constexpr Consequence kElection{"needless election", "a healthy leader is replaced",
                                         "a new leader", "new leader"};
  static constexpr Consequence kTakeover{"needless failover", kElection.mistake, kElection.result,
                                         kElection.heading};
  static constexpr Consequence kFailover{"needless failover", "a healthy node is failed over",
                                         "failed over", "failed over"};
  static constexpr Consequence kLostLease{"lost lease", "a healthy holder loses the lease"};
  const bool is_replaced = state.empty() || state == "replaced";
  const bool has_acted = state.empty() || state == "acted";
  if (kind == "raft" && is_replaced) return kElection;
  if (kind == "quorum" && has_acted) return kFailover;
  if (kind == "lease" && has_acted) return kLostLease;
  return (kind == "vrrp" || kind == "lease") && is_replaced ? kTakeover : kMereDetection;
}

}  // namespace flatline::results
