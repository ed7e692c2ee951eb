#pragma once
// What one grantor of a lease has promised, and to whom it may promise it next.

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::protocol {

/// In place of the number of a holder.
inline constexpr std::uint32_t kNobody = UINT32_MAX;

/// A process that wants a lease: the same node is another one after a restart.
struct Asker {
  std::uint32_t holder = kNobody, process = 0;
  bool operator==(const Asker&) const = default;
};

struct LeaseRequest {
  enum class Kind : std::uint32_t { ask, renew, release };
  Kind kind = Kind::ask;
  std::uint32_t process = 0;
  std::uint32_t number = 0;  ///< Of the requests of this process.
  std::uint32_t term = 0;    ///< The number of the lease: no two holders ever have the same.
};

class Grants {
 public:
  /// `is_alone`: there is no other grantor, so whoever gets a grant has the lease.
  explicit Grants(std::size_t holders, bool is_alone = true)
      : is_alone_(is_alone), heard_(holders) {}

  enum class Outcome : std::uint8_t {
    granted,  ///< The holder has the lease until `end`.
    refused,
    outdated  ///< A later request of the same holder has come before, or it gives the lease back.
  };
  Outcome take(std::uint32_t holder, const LeaseRequest& request, LocalInstant now,
               LocalInstant end) {
    const Asker by{holder, request.process};
    Heard& heard = heard_[holder];
    const bool releases = request.kind == LeaseRequest::Kind::release;
    const Heard newest{request.process, request.number};
    if (newest < heard) return Outcome::outdated;
    heard = newest;
    if (releases) {
      ++heard.number;  // what it gives back may come later, and is void
      if (owner_ == by) owner_ = {};
      return Outcome::outdated;
    }
    if (owner_ != by && owner_ != Asker() && now < end_) return Outcome::refused;
    // Who renews has this term from a majority: nobody else ever will. A later term that only a
    // minority has granted must not shut the holder out, or this grantor would be lost for good.
    const bool renews = request.kind == LeaseRequest::Kind::renew;
    const bool repeats = owner_ == by && term_ == highest_term_;
    if (request.term < (renews ? won_term_ : highest_term_ + (repeats ? 0 : 1)))
      return Outcome::refused;
    owner_ = by;
    if (renews) served_ = holder;
    if (renews || is_alone_) won_term_ = request.term;
    term_ = request.term;
    highest_term_ = std::max(highest_term_, term_);
    end_ = end;
    return Outcome::granted;
  }

  [[nodiscard]] std::uint32_t term() const { return term_; }
  [[nodiscard]] std::uint32_t highest_term() const { return highest_term_; }
  [[nodiscard]] Asker owner() const { return owner_; }
  /// The holder that was the last to renew a lease; or kNobody.
  [[nodiscard]] std::uint32_t served() const { return served_; }

  /// As it lies on the disk; how long the lease lasts does not.
  void save(std::vector<std::byte>& disk) const {
    const Saved saved{owner_, served_, term_, won_term_, highest_term_};
    disk.resize(sizeof saved);
    std::memcpy(disk.data(), &saved, sizeof saved);
  }
  void load(const std::vector<std::byte>& disk, LocalInstant end) {
    if (disk.empty()) return;
    Saved saved;
    std::memcpy(&saved, disk.data(), sizeof saved);
    owner_ = saved.owner;
    served_ = saved.served;
    term_ = saved.term;
    won_term_ = saved.won_term;
    highest_term_ = saved.highest_term;
    end_ = end;
  }

 private:
  struct Heard {
    std::uint32_t process = 0, number = 0;
    auto operator<=>(const Heard&) const = default;
  };

  struct Saved {
    Asker owner;
    std::uint32_t served = kNobody, term = 0, won_term = 0, highest_term = 0;
  };

  bool is_alone_;
  Asker owner_;
  std::uint32_t served_ = kNobody;
  std::uint32_t term_ = 0;
  std::uint32_t won_term_ = 0;      // the latest term that is known to have had a majority
  std::uint32_t highest_term_ = 0;  // of all grants, so that no term is granted twice
  LocalInstant end_{};
  std::vector<Heard> heard_;  // of each holder: its newest request
};

}  // namespace flatline::protocol
