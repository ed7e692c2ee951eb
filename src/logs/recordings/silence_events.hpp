#pragma once
// Tells the silences of one sender from those that all senders share, as when the recorder
// restarts.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::study {

/// Times count from the record's beginning.
struct Silence {
  Duration from{}, to{};
  std::size_t node = 0;
  double chance = 1;      ///< The probability that it makes a false alarm.
  std::int64_t line = 0;  ///< Of the heartbeat that ends it.

  [[nodiscard]] Duration length() const { return to - from; }
};

/// The time from a sender's first heartbeat to its last.
struct HeardSender {
  std::string name;
  Duration from{}, to{}, interval{};
};

/// A silence of one sender, or of at least four fifths of the senders at once.
struct SilenceEvent {
  enum class Whose : std::uint8_t { one, most, all };
  Whose whose = Whose::one;
  std::string sender;          ///< Of the longest part.
  std::vector<Silence> parts;  ///< One for each sender, the longest first. Not empty.

  [[nodiscard]] bool is_shared() const { return whose != Whose::one; }
  [[nodiscard]] Duration length() const { return parts.front().length(); }
  /// "web-2", "all senders"
  [[nodiscard]] std::string name() const;
};

/// The longest first. Silence::node is an index into `senders`.
std::vector<SilenceEvent> events_of(std::vector<Silence> silences,
                                    const std::vector<HeardSender>& senders);

}  // namespace flatline::study
