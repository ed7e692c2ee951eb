#pragma once
// Recorded delays taken in stretches, and what stalls of the two ends had added to them when they
// were recorded.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/divisor.hpp"

namespace flatline::world {

/// What is known of each place of a record, in the order in which it was made.
struct RecordedPlaces {
  /// The draw that selects its value from the law of the delay; empty: the delay is no record.
  std::vector<std::uint64_t> draws;
  /// What a stall of sender or monitor added, ns; empty: nothing anywhere.
  std::vector<std::int64_t> sender_stalls, monitor_stalls;

  [[nodiscard]] std::size_t size() const {
    return draws.empty() ? std::max(sender_stalls.size(), monitor_stalls.size()) : draws.size();
  }
  [[nodiscard]] bool has_stalls() const {
    return !sender_stalls.empty() || !monitor_stalls.empty();
  }
  [[nodiscard]] Duration stalled(std::size_t place) const {
    return {(sender_stalls.empty() ? 0 : sender_stalls[place]) +
            (monitor_stalls.empty() ? 0 : monitor_stalls[place])};
  }
};

/// A record in the order in which it was made.
struct OrderedRecord {
  Duration length{}, spacing{};                  ///< See Stretches.
  std::shared_ptr<const RecordedPlaces> places;  ///< One copy for all links.
};

/// Where a link is in its record: a function of time alone.
class RecordReader {
 public:
  /// Stretch k begins at the place of the record that draw k of the stream `name` picks.
  RecordReader(OrderedRecord record, const random::StreamFactory& streams, const std::string& name);
  [[nodiscard]] std::size_t place_at(SimInstant t);
  /// place_at() of many instants. REQUIRES: places.size() == instants.size().
  void places_at(std::span<const SimInstant> instants, std::span<std::size_t> places);
  [[nodiscard]] const OrderedRecord& record() const { return record_; }

 private:
  void find_stretch(SimInstant t);

  OrderedRecord record_;
  random::Stream places_;
  Divisor length_, spacing_, size_;  // of the record
  Duration phase_{};            // of the stretch that goes on at instant zero
  SimInstant begin_{}, end_{};  // of the stretch asked for last
  std::uint64_t first_ = 0;     // the place where it begins
};

}  // namespace flatline::world
