#pragma once
// How long a suspicion of memberlist lasts. The formulas take logarithms, so each result is cached.

#include <cstdint>
#include <span>
#include <vector>

#include "flatline/protocol/memberlist.hpp"

namespace flatline::protocol {

class SuspicionTimes {
 public:
  /// REQUIRES: `settings` outlive this.
  SuspicionTimes(const MemberlistSettings& settings, std::uint32_t most_members)
      : settings_(&settings), most_(most_members) {}

  /// The timeouts in a cluster of this size, indexed by the number of confirmations, up to the last
  /// one that shortens the timeout. Valid until the next call. REQUIRES: members <= most_members.
  [[nodiscard]] std::span<const Duration> among(std::uint32_t members) {
    const std::uint32_t gone = most_ - members;
    if (gone >= by_gone_.size() || by_gone_[gone].empty()) [[unlikely]]
      keep(gone);
    return by_gone_[gone];
  }

 private:
  [[gnu::noinline]] void keep(std::uint32_t gone) {
    if (gone >= by_gone_.size()) by_gone_.resize(gone + 1);
    by_gone_[gone] = computed(most_ - gone);
  }
  [[nodiscard]] std::vector<Duration> computed(std::uint32_t members) const {
    const std::int64_t expected = settings_->suspicion_mult - 2;
    const Duration min =
        suspicion_timeout(settings_->suspicion_mult, members, settings_->probe_interval);
    if (expected <= 0 || std::int64_t{members} - 2 < expected) return {min};
    const Duration max = settings_->suspicion_max_timeout_mult * min;
    std::vector<Duration> times{max};
    for (std::int64_t confirmations = 1; confirmations <= expected; ++confirmations)
      times.push_back(remaining_suspicion(confirmations, expected, {}, min, max));
    return times;
  }

  const MemberlistSettings* settings_;
  std::uint32_t most_;                          // the size of the full cluster
  std::vector<std::vector<Duration>> by_gone_;  // by the number of forgotten members
};

}  // namespace flatline::protocol
