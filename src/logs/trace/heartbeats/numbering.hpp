#pragma once
// Numbers of heartbeats, whose senders start again from 0, and whose counters overflow.

#include <cstdint>

namespace flatline::trace {

/// Makes the numbers of one sender go on.
class Numbering {
 public:
  /// `may_leap`: a number far ahead means that so many were lost. Else it is another beginning, if
  /// there was no time to send as many.
  explicit Numbering(bool may_leap) : may_leap_(may_leap) {}

  struct Numbered {
    std::int64_t seq = 0;
    bool restarted = false;  ///< The sender began again: what came before was not lost.
  };
  /// The number of the arrival after all those before it. Times may be from any clock, in ns.
  Numbered take(std::int64_t number, std::int64_t at_ns);

  /// How many places were passed over because nobody was there to send.
  [[nodiscard]] std::int64_t skipped() const { return skipped_; }
  [[nodiscard]] bool has_begun() const { return any_; }
  /// The number that follows the last one, for a row that has none. REQUIRES: has_begun().
  [[nodiscard]] std::int64_t next_number() const { return highest_ + 1; }
  /// How long after the last arrival this number is due; 0 if that is not known, or years.
  [[nodiscard]] std::int64_t due_after_ns(std::int64_t number) const;

 private:
  [[nodiscard]] std::int64_t interval_ns() const;
  [[nodiscard]] bool is_restart(std::int64_t number, std::int64_t waited_ns) const;
  void begin(std::int64_t number, std::int64_t at_ns);
  void see(std::int64_t number);

  bool may_leap_;
  bool any_ = false;
  std::int64_t shift_ = 0, skipped_ = 0;   // of the numbers given out
  std::int64_t first_ = 0, first_ns_ = 0;  // since the sender began
  std::int64_t lowest_ = 0, highest_ = 0;  // as written
  std::int64_t highest_ns_ = 0, last_ns_ = 0;
  std::uint64_t seen_ = 0;  // of the last 64 up to the highest, which is bit 0
};

}  // namespace flatline::trace
