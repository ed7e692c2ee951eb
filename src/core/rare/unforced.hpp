#pragma once
// Steering cannot force a sender's jitter, or a short window of unusually even gaps. Both cause
// false alarms in marginal settings, which wait hardly longer than the usual gap. So a long run
// without loss and faults counts these false alarms directly.

#include <vector>

#include "rare/senders.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

/// Raises the `rates` of marginal settings to the counted rates, and widens their intervals by the
/// uncertainty of the count.
void add_unforced(const scenario::Scenario& steady, const std::vector<SenderClass>& classes,
                  const std::vector<scenario::JudgedSetting>& settings, double down_to,
                  std::vector<VouchedRate>& rates);

}  // namespace flatline::rare
