#pragma once
// The members that one member of memberlist considers dead, and since when.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/pair_map.hpp"
#include "flatline/base/time.hpp"

namespace flatline::protocol {

class DeadMembers {
  struct Dead {
    std::uint32_t about = 0;
    bool reaped = false, forgotten = false;
    LocalInstant since{};
  };

 public:
  using Rows = PairMap<Dead>::Rows;

  /// REQUIRES: the member is not in the list. Every call passes the same `rows`, which outlive this
  /// object.
  void add(std::uint32_t about, LocalInstant now, Rows& rows) {
    all_.add({about, false, false, now}, rows);
  }
  /// The same for a member of which a new process has never heard.
  void add_unknown(std::uint32_t about, Rows& rows) {
    all_.add({about, true, true, LocalInstant::before_all()}, rows);
    ++reaped_;
    ++forgotten_;
  }
  /// REQUIRES: the member is in the list.
  void remove(std::uint32_t about) {
    Dead& dead = *all_.find(about);
    if (dead.reaped) --reaped_;
    if (dead.forgotten) --forgotten_;
    all_.erase(dead);
  }
  void expect(std::uint32_t about) const { all_.expect(about); }

  [[nodiscard]] bool died_since(std::uint32_t about, LocalInstant from) {
    const Dead* const dead = all_.find(about);
    return dead != nullptr && dead->since >= from;
  }

  /// Members that died before `before` no longer count towards the size of the cluster.
  void reap(LocalInstant before, bool forgets) {
    all_.for_each([&](Dead& dead) {
      if (dead.reaped || dead.since >= before) return;
      dead.reaped = true;
      ++reaped_;
      dead.forgotten = forgets;
      if (forgets) ++forgotten_;
    });
  }
  [[nodiscard]] std::uint32_t reaped() const { return reaped_; }
  [[nodiscard]] bool has_forgotten() const { return forgotten_ > 0; }
  [[nodiscard]] bool is_forgotten(std::uint32_t about) {
    const Dead* const dead = has_forgotten() ? all_.find(about) : nullptr;
    return dead != nullptr && dead->forgotten;
  }
  /// Those that died at `from` or later, in ascending order.
  [[nodiscard]] std::vector<std::uint32_t> since(LocalInstant from) {
    std::vector<std::uint32_t> out;
    all_.for_each([&](const Dead& dead) {
      if (dead.since >= from) out.push_back(dead.about);
    });
    std::ranges::sort(out);
    return out;
  }

 private:
  std::uint32_t reaped_ = 0, forgotten_ = 0;
  PairMap<Dead> all_;
};

}  // namespace flatline::protocol
