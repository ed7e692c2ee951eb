#pragma once
// How the members of a new corosync ring agree on its services (sync.c), before applications learn
// of the ring. Where links come and go, many rings end before that.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flatline::protocol {

/// Each member sends one message for each barrier, and goes on when it has those of all others.
/// Sets of members have a bit for each place.
class ServiceBarriers {
 public:
  ServiceBarriers(std::size_t members, std::uint64_t ring, std::uint32_t self)
      : ring_(ring), self_(self), reached_(members) {}

  void hear(std::uint32_t member, std::uint64_t barrier) {
    reached_[member] = std::max(reached_[member], barrier);
  }
  [[nodiscard]] std::uint64_t own() const { return reached_[self_]; }
  [[nodiscard]] bool are_passed() const { return own() == kBarriers && missing() == 0; }

  /// The token has come, with the members that are `asked` to send their message again. Returns
  /// whether this member sends own() now.
  bool take_token(std::uint64_t& asked) {
    const std::uint64_t self = std::uint64_t{1} << self_;
    const bool sends = is_ready_ || (asked & self) != 0;
    asked &= ~self;
    if (is_ready_) {
      ++reached_[self_];
      misses_ = 0;
    } else if (++misses_ > kMisses) {
      asked |= missing();
    }
    is_ready_ = own() < kBarriers && missing() == 0;  // A service works after the token has left.
    return sends;
  }

 private:
  static constexpr std::uint64_t kBarriers = 5;  // the list of services, and each of the four
  static constexpr int kMisses = 5;              // miss_count_const

  [[nodiscard]] std::uint64_t missing() const {
    std::uint64_t out = 0;
    for (std::size_t member = 0; member < reached_.size(); ++member)
      out |= static_cast<std::uint64_t>(reached_[member] < own()) << member;
    return out & ring_;
  }

  std::uint64_t ring_;
  std::uint32_t self_;
  std::vector<std::uint64_t> reached_;  // by place
  bool is_ready_ = true;
  int misses_ = 0;
};

}  // namespace flatline::protocol
