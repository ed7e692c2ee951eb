#pragma once
// A monitor writes one row for each probe. The row says whether the probe came back, and may have
// its round trip.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "trace/heartbeats/senders.hpp"
#include "trace/table/layout.hpp"

namespace flatline::trace {

/// Counts the probes of each sender, and puts their replies into the order of arrival.
class Probes {
 public:
  Probes(const FieldRows& rows, const RowLayout& layout);

  /// The number of the sender's next row.
  [[nodiscard]] std::int64_t rows_of(std::size_t sender) const {
    return sender < targets_.size() ? targets_[sender].rows : 0;
  }
  /// Counts a row, whether it failed or not.
  void count(const Arrival& row);
  /// Takes a row that did not fail. Its `at` is the row's stamp.
  void add(ArrivalAt row, std::optional<std::int64_t> round_trip_ns);
  /// The next arrival that no later row can overtake.
  std::optional<ArrivalAt> take();
  /// Lets all arrivals go, and adds the doubts.
  void finish(std::span<const std::string> senders, std::vector<Doubt>& doubts);
  /// Adds how many probes went to this sender.
  void write_totals(std::size_t sender, TraceFacts& facts) const;

 private:
  struct Target {
    std::int64_t rows = 0, lowest = 0, highest = 0, skipped = 0;
    std::optional<Arrival> last;  // the last row that did not fail, with its stamp
    Duration step = kLongestTime, least_step = kLongestTime;  // between two such rows
    LocalInstant given = LocalInstant::before_all();
    std::vector<ArrivalAt> held;
  };
  void release(Target& target);

  bool stamps_replies_;
  std::vector<Target> targets_;
  std::vector<ArrivalAt> ready_;
  std::size_t taken_ = 0;  // of those that are ready
  LongestTrip longest_;
  std::int64_t failures_ = 0, waits_ = 0;  // runs of failed rows, and those that took longer
};

}  // namespace flatline::trace
