#pragma once
// Sequence numbers of heartbeats, across restarts of the sender and overflows of its counter.

#include <cstdint>

namespace flatline::trace {

/// Turns the numbers of one sender into one continuous sequence.
class Numbering {
 public:
  /// With `may_leap`, a number far ahead means that so many heartbeats were lost. Without, it means
  /// a restart if there was no time to send so many.
  explicit Numbering(bool may_leap) : may_leap_(may_leap) {}

  struct Numbered {
    std::int64_t seq = 0;
    bool restarted = false;  ///< The sender restarted, so the skipped numbers are no losses.
  };
  /// The continuous number of the next arrival. Times are in ns, and may be from any clock.
  Numbered take(std::int64_t number, std::int64_t at_ns);

  /// How many numbers were skipped while the sender was down.
  [[nodiscard]] std::int64_t skipped() const { return skipped_; }
  [[nodiscard]] bool has_begun() const { return any_; }
  /// The number that follows the last one, for a row that has none. REQUIRES: has_begun().
  [[nodiscard]] std::int64_t next_number() const { return highest_ + 1; }
  /// How long after the last arrival this number is due; 0 if that is unknown or years away.
  [[nodiscard]] std::int64_t due_after_ns(std::int64_t number) const;

 private:
  [[nodiscard]] std::int64_t interval_ns() const;
  [[nodiscard]] bool is_restart(std::int64_t number, std::int64_t waited_ns) const;
  void begin(std::int64_t number, std::int64_t at_ns);
  void see(std::int64_t number);

  bool may_leap_;
  bool any_ = false;
  std::int64_t shift_ = 0, skipped_ = 0;   // `shift_` is added to the written numbers
  std::int64_t first_ = 0, first_ns_ = 0;  // of the first arrival since the last restart
  std::int64_t lowest_ = 0, highest_ = 0;  // as written
  std::int64_t highest_ns_ = 0, last_ns_ = 0;
  std::uint64_t seen_ = 0;  // a bit for each of the last 64 numbers; bit 0 is the highest
};

}  // namespace flatline::trace
