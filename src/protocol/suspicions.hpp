#pragma once
// Whom a member suspects, and until when it waits for a contradiction.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "flatline/base/number_map.hpp"
#include "flatline/base/pair_map.hpp"
#include "flatline/base/prefetch.hpp"
#include "flatline/base/time.hpp"

namespace flatline::protocol {

/// Fills one cache line.
struct Suspicion {
  std::uint32_t about = 0;
  std::uint16_t expected = 0;   ///< So many confirmations make it as short as it gets.
  std::uint16_t shared_by = 0;  ///< The first who said so, and who confirmed it.
  LocalInstant since{}, due{};  ///< Only Suspicions::set_due() changes the latter.
  Duration min{};
  std::uint64_t number = 0;  ///< Given by Suspicions, in the order in which they came.
  std::array<std::uint32_t, 6> first_sharers{};  ///< Suspicions knows the others.
};

class Suspicions {
 public:
  using Rows = PairMap<Suspicion>::Rows;
  /// REQUIRES: `rows` outlive this.
  explicit Suspicions(Rows& rows) : rows_(&rows) {}

  [[nodiscard]] Suspicion* find(std::uint32_t about) { return all_.find(about); }
  void expect(std::uint32_t about) const { all_.expect(about); }
  /// Begins to fetch what noting a due reads.
  void expect_due() const {
    for (std::size_t at = dues_.size(); at > 0; at /= 2) prefetch(&dues_[at - 1]);
  }
  /// REQUIRES: there is none of that member.
  Suspicion& add(const Suspicion& suspicion) {
    all_.add(suspicion, *rows_).number = added_++;
    note(suspicion.about, suspicion.due);
    return *find(suspicion.about);
  }
  void set_due(Suspicion& suspicion, LocalInstant due) {
    suspicion.due = due;
    const std::uint32_t about = suspicion.about;
    note(about, due);
    pop_outdated(about);
  }
  void drop(std::uint32_t about) {
    Suspicion* const suspicion = find(about);
    if (suspicion == nullptr) return;
    if (suspicion->shared_by > kFirstSharers) later_sharers_.erase(*later_sharers_.find(about));
    all_.erase(*suspicion);
    pop_outdated(about);
  }

  [[nodiscard]] bool is_shared_by(const Suspicion& suspicion, std::uint32_t member) {
    const auto is_among = [&](std::span<const std::uint32_t> sharers) {
      return std::find(sharers.begin(), sharers.end(), member) != sharers.end();
    };
    if (suspicion.shared_by <= kFirstSharers)
      return is_among({suspicion.first_sharers.data(), suspicion.shared_by});
    return is_among(suspicion.first_sharers) ||
           is_among(later_sharers_.find(suspicion.about)->members);
  }
  void share(Suspicion& suspicion, std::uint32_t member) {
    const std::size_t place = suspicion.shared_by++;
    if (place < kFirstSharers) {
      suspicion.first_sharers[place] = member;
      return;
    }
    if (place == kFirstSharers) later_sharers_.add({suspicion.about, {}});
    later_sharers_.find(suspicion.about)->members.push_back(member);
  }

  /// When the first is due; never() if there is none.
  [[nodiscard]] LocalInstant first_due() const { return first_.at; }
  /// The members whose suspicion is due at `now`. The one that was first suspected comes first.
  [[nodiscard]] std::vector<std::uint32_t> overdue(LocalInstant now) {
    std::vector<std::pair<std::uint64_t, std::uint32_t>> found;
    collect(0, now, [&](const Due& due) { expect(due.about); });
    collect(0, now, [&](const Due& due) {
      if (const Suspicion* const each = behind(due)) found.emplace_back(each->number, each->about);
    });
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    std::vector<std::uint32_t> members;
    members.reserve(found.size());
    for (const auto& [number, about] : found) members.push_back(about);
    return members;
  }

 private:
  static constexpr std::size_t kFirstSharers = Suspicion{}.first_sharers.size();
  struct Sharers {
    std::uint32_t about = 0;
    std::vector<std::uint32_t> members;
  };
  struct Due {
    LocalInstant at{};
    std::uint32_t about = 0;
  };
  struct IsLater {
    bool operator()(const Due& a, const Due& b) const { return a.at > b.at; }
  };

  // The suspicion that is still due then, or nullptr.
  const Suspicion* behind(const Due& due) {
    const Suspicion* const suspicion = find(due.about);
    return suspicion != nullptr && suspicion->due == due.at ? suspicion : nullptr;
  }
  void note(std::uint32_t about, LocalInstant due) {
    dues_.push_back({due, about});
    std::push_heap(dues_.begin(), dues_.end(), IsLater{});
    if (due <= first_.at) first_ = dues_.front();
    // One long suspicion at the top must not keep all that came and went below it.
    if (dues_.size() <= 4 * all_.size()) return;
    dues_.clear();
    all_.for_each([&](const Suspicion& each) { dues_.push_back({each.due, each.about}); });
    std::make_heap(dues_.begin(), dues_.end(), IsLater{});
    first_ = dues_.front();
  }
  void pop_outdated(std::uint32_t changed) {
    if (first_.about != changed) return;
    if (all_.size() == 0) dues_.clear();
    while (!dues_.empty() && behind(dues_.front()) == nullptr) {
      std::pop_heap(dues_.begin(), dues_.end(), IsLater{});
      dues_.pop_back();
    }
    first_ = dues_.empty() ? Due{LocalInstant::never()} : dues_.front();
  }
  template <typename Use>
  void collect(std::size_t at, LocalInstant now, const Use& use) const {
    if (at >= dues_.size() || dues_[at].at > now) return;
    use(dues_[at]);
    collect(2 * at + 1, now, use);
    collect(2 * at + 2, now, use);
  }

  Due first_{LocalInstant::never()};  // a copy of the top, which is asked for after every change
  Rows* rows_;
  PairMap<Suspicion> all_;
  NumberMap<Sharers> later_sharers_;
  std::vector<Due> dues_;  // a heap; any but its top may be outdated
  std::uint64_t added_ = 0;
};

}  // namespace flatline::protocol
