#pragma once
// The heartbeats of a file, split by sender in one pass and packed into little memory.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "trace/heartbeats/arrivals.hpp"

namespace flatline::trace {

/// An arrival and its line in the file.
struct ArrivalAt {
  Arrival arrival;
  std::int64_t line = 0;
};

/// Arrivals of one sender, in about ten bytes each.
class PackedArrivals {
 public:
  void add(const ArrivalAt& one);
  [[nodiscard]] std::int64_t size() const { return size_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_.capacity(); }

  /// Returns the arrivals in order. REQUIRES: they outlive the cursor, and none is added.
  class Cursor {
   public:
    explicit Cursor(const PackedArrivals& all) : all_(&all) {}
    std::optional<ArrivalAt> next();

   private:
    std::int64_t take();

    const PackedArrivals* all_;
    std::size_t at_ = 0;
    ArrivalAt last_;
    std::int64_t delay_ns_ = 0;
  };

 private:
  void put(std::int64_t value);

  std::string bytes_;
  std::int64_t size_ = 0;
  ArrivalAt last_;
  std::int64_t delay_ns_ = 0;
};

struct SenderTrace {
  std::string name;  ///< "" if the file does not name it.
  PackedArrivals arrivals;
  /// The facts of the whole file. Only the first sender has the repairs.
  TraceFacts facts;
};

/// What all senders together may take in memory.
inline constexpr std::size_t kMostPackedBytes = std::size_t{200} << 20;

/// Reads all heartbeats of a file and splits them by sender, in the order in which the senders
/// appear. Empty if the file has one sender and exceeds kMostPackedBytes: use ArrivalReader then.
/// Fails as ArrivalReader does, and if several senders exceed that limit.
Result<std::vector<std::shared_ptr<const SenderTrace>>> read_senders(const std::string& path,
                                                                     const ArrivalOptions& options);

}  // namespace flatline::trace
