#pragma once
// Whom a member suspects, and until when it waits for a contradiction.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/number_map.hpp"
#include "base/pair_map.hpp"
#include "flatline/base/time.hpp"
#include "protocol/deadline_list.hpp"

namespace flatline::protocol {

/// Fills half a cache line: a partition makes millions of them.
struct Suspicion {
  std::uint32_t about = 0;
  std::uint32_t members = 0;  ///< Of the cluster when it began, as the suspecting member saw it.
  LocalInstant since{};
  std::uint16_t missing = 0;  ///< So many more confirmations make it as short as it gets.

  // These are for Suspicions alone.
  std::uint16_t sharers = 0;
  std::uint32_t place = 0;  // among the dues
  std::array<std::uint32_t, 2> first_sharers{};
};
static_assert(sizeof(Suspicion) == 32);

class Suspicions {
 public:
  using Rows = PairMap<Suspicion>::Rows;
  /// REQUIRES: `rows` outlive this.
  explicit Suspicions(Rows& rows) : rows_(&rows) {}

  [[nodiscard]] Suspicion* find(std::uint32_t about) { return all_.find(about); }
  void expect(std::uint32_t about) const { all_.expect(about); }
  /// Begins to fetch what noting a due touches.
  void expect_due() const { deadlines_.expect(); }
  void expect_due(const Suspicion& suspicion) const { deadlines_.expect(suspicion.place); }
  /// REQUIRES: there is none of that member.
  Suspicion& add(Suspicion suspicion, LocalInstant due) {
    deadlines_.close_gaps(
        [&](std::uint32_t about, std::uint32_t place) { find(about)->place = place; });
    suspicion.place = deadlines_.add(suspicion.about, due);
    return all_.add(suspicion, *rows_);
  }
  void set_due(const Suspicion& suspicion, LocalInstant due) {
    deadlines_.move(suspicion.place, due);
  }
  void drop(std::uint32_t about) {
    Suspicion* const suspicion = find(about);
    if (suspicion == nullptr) return;
    if (suspicion->sharers > kFirstSharers) later_sharers_.erase(*later_sharers_.find(about));
    deadlines_.remove(suspicion->place);
    all_.erase(*suspicion);
  }

  /// REQUIRES: somebody shares it.
  [[nodiscard]] bool is_shared_by(const Suspicion& suspicion, std::uint32_t member) {
    const auto [first, second] = suspicion.first_sharers;
    if (suspicion.sharers <= kFirstSharers) return (first == member) | (second == member);
    const auto& later = later_sharers_.find(suspicion.about)->members;
    return first == member || second == member ||
           std::find(later.begin(), later.end(), member) != later.end();
  }
  void share(Suspicion& suspicion, std::uint32_t member) {
    const std::size_t place = suspicion.sharers++;
    if (place < kFirstSharers) {
      // The first takes both places, so that a search need not ask how many there are.
      suspicion.first_sharers[place] = suspicion.first_sharers.back() = member;
      return;
    }
    if (place == kFirstSharers) later_sharers_.add({suspicion.about, {}});
    later_sharers_.find(suspicion.about)->members.push_back(member);
  }

  /// When the first is due; never() if there is none.
  [[nodiscard]] LocalInstant first_due() { return deadlines_.first(); }
  /// The members whose suspicion is due at `now`. The one that was first suspected comes first.
  [[nodiscard]] std::vector<std::uint32_t> overdue(LocalInstant now) const {
    return deadlines_.ended(now);
  }

 private:
  static constexpr std::size_t kFirstSharers = Suspicion{}.first_sharers.size();
  struct Sharers {
    std::uint32_t about = 0;
    std::vector<std::uint32_t> members;
  };

  DeadlineList deadlines_;
  PairMap<Suspicion> all_;
  Rows* rows_;
  NumberMap<Sharers> later_sharers_;
};

}  // namespace flatline::protocol
