#include "sim/least_memory.hpp"

#include <algorithm>
#include <cstdint>
#include <variant>

#include "flatline/sim/run.hpp"
#include "sim/accounting/pair_account.hpp"

namespace flatline::sim {

double least_bytes_of(const scenario::Scenario& scenario) {
  const auto senders = static_cast<double>(scenario.push.from.size());
  if (scenario.team) {
    // A member that gossips keeps a counter and an instant for every member.
    const bool gossips = std::holds_alternative<protocol::GossipSettings>(scenario.watch);
    return gossips ? senders * senders * (sizeof(std::uint32_t) + sizeof(std::int64_t)) : 0;
  }
  // The pairs of a coupled world all run at once. Elsewhere only those of one sender have to.
  const auto monitors = static_cast<double>(scenario.push.most_monitors());
  const bool are_alike = scenario.push.hearers.empty();
  const double pairs = needs_events(scenario) && are_alike ? senders * (monitors - 1) : 0;
  return std::max(pairs, monitors - 1) * sizeof(PairAccount);
}

}  // namespace flatline::sim
