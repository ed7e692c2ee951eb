#pragma once
// Steering cannot force the jitter of a sender, nor a short window of unusually even gaps. Settings
// that wait hardly longer than the usual gaps err through these. Their false alarms are counted in
// a long run without loss and faults.

#include <vector>

#include "flatline/rare/estimate.hpp"
#include "rare/senders.hpp"

namespace flatline::rare {

/// Raises the `rates` of such settings to what the count shows, and widens them by what it leaves
/// open.
void add_unforced(const scenario::Scenario& steady, const std::vector<SenderClass>& classes,
                  const std::vector<scenario::JudgedSetting>& settings, double down_to,
                  std::vector<Rate>& rates);

}  // namespace flatline::rare
