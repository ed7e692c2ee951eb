#pragma once
// The distribution of detection times, exactly and mergeably. A crash that could have come at any
// moment of a span gives detection times uniform over an interval; the histogram adds that whole
// interval, in integers, with two bin updates. Its cumulative distribution is exact at every bin
// edge, and merging is integer addition, so threads, shards and their order cannot change a digit.

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace flatline::qos {

/// Sums of nanoseconds over many pairs pass 63 bits.
using Wide = __int128;

/// Instants (ns, >= 0) with weights, 64 bins per octave from about 1 us up (one bin below). The
/// first few intervals are only listed: bins would take ten times the room, and short runs of many
/// settings spend their time on memory.
class DetectionHistogram {
 public:
  DetectionHistogram() = default;
  DetectionHistogram(const DetectionHistogram& other) { *this = other; }
  DetectionHistogram& operator=(const DetectionHistogram& other);
  DetectionHistogram(DetectionHistogram&&) noexcept = default;
  DetectionHistogram& operator=(DetectionHistogram&&) noexcept = default;

  /// Adds weight 1 per nanosecond of [low, high). REQUIRES: 0 <= low <= high.
  void add_interval(std::int64_t low, std::int64_t high) {
    if (!bins_) [[unlikely]]
      return list({low, high, 1});
    Bins& bins = *bins_;
    const Place from = bins.place_of(static_cast<std::uint64_t>(low));
    from.bin->begin(from.offset);
    const Place to = bins.place_of(static_cast<std::uint64_t>(high));
    to.bin->end(to.offset);
  }

  /// The same with a weight per nanosecond.
  void add_interval(std::int64_t low, std::int64_t high, std::int64_t weight) {
    if (!bins_) [[unlikely]]
      return list({low, high, weight});
    Bins& bins = *bins_;
    bins.add_end(low, weight);
    bins.add_end(high, -weight);
  }

  /// Adds [low[i], high[i]) for all i, each with this weight. REQUIRES: as add_interval(); equal
  /// sizes.
  void add_intervals(std::span<const std::int64_t> low, std::span<const std::int64_t> high,
                     std::int64_t weight = 1);

  void merge(const DetectionHistogram& other);

  /// Whether the same times have been added, however the intervals were cut.
  bool operator==(const DetectionHistogram& other) const;

  /// One point of the cumulative distribution: the weight of instants below `edge`.
  struct Point {
    std::int64_t edge = 0;
    Wide below = 0;
  };
  /// The distribution at every bin edge from the last edge with nothing below to the first with
  /// everything below.
  [[nodiscard]] std::vector<Point> cumulative() const;

  /// A bin in which intervals begin or end.
  struct Filled {
    std::size_t bin = 0;
    std::int64_t count = 0;  ///< Intervals that begin in it, less those that end.
    Wide offsets = 0;        ///< The same sum of their distances from its lower edge.
    bool operator==(const Filled&) const = default;
  };
  /// Appends all such bins, in ascending order.
  void append_filled(std::vector<Filled>& out) const;

  /// The lower edge of a bin.
  static std::int64_t edge_of(std::size_t bin) {
    if (bin == 0) return 0;
    const std::size_t octave = (bin - 1) >> kSubBits;
    const auto sub = static_cast<std::int64_t>((bin - 1) & ((1u << kSubBits) - 1));
    const auto power = static_cast<int>(octave) + kFirstOctave;
    return (std::int64_t{1} << power) + (sub << (power - kSubBits));
  }
  /// The bin that holds an instant. REQUIRES: it is not negative.
  static std::size_t bin_of(std::int64_t instant);

  /// Gives every number to `go`, which reads or writes it (tally_bytes.cpp).
  template <typename Go>
  void exchange(Go& go) {
    if (bins_) return exchange(go, *bins_);
    // A writer must change nothing, so it gets a copy.
    Bins bins;
    bins.add(listed_);
    exchange(go, bins);
    if constexpr (!Go::kWrites) {
      listed_.clear();
      if (!bins.empty()) bins_ = std::make_unique<Bins>(std::move(bins));
    }
  }

  static constexpr int kSubBits = 6;
  static constexpr int kFirstOctave = 10;

 private:
  struct Bin {
    std::int64_t count = 0;  // intervals begun minus intervals ended in this bin
    // Of where in the bin they begin (minus end), from the bin's lower edge: the two halves of a
    // Wide, which would be aligned and make the bin a third larger.
    std::uint64_t offset_low = 0;
    std::int64_t offset_high = 0;

    void begin(std::uint64_t offset) {
      ++count;
      offset_low += offset;
      offset_high += offset_low < offset ? 1 : 0;
    }
    void end(std::uint64_t offset) {
      --count;
      offset_high -= offset_low < offset ? 1 : 0;
      offset_low -= offset;
    }
    void add_sum(std::int64_t ends, Wide offsets) {
      const auto low = static_cast<std::uint64_t>(offsets);
      count += ends;
      offset_low += low;
      offset_high += static_cast<std::int64_t>(offsets >> 64) + (offset_low < low ? 1 : 0);
    }
    [[nodiscard]] Wide offset_sum() const { return (Wide{offset_high} << 64) + offset_low; }
    bool operator==(const Bin&) const = default;
    void merge(const Bin& other) { add_sum(other.count, other.offset_sum()); }
    template <typename Go>
    void exchange(Go& go) {
      Wide offsets = offset_sum();
      go(count);
      go(offsets);
      offset_low = static_cast<std::uint64_t>(offsets);
      offset_high = static_cast<std::int64_t>(offsets >> 64);
    }
  };
  using Octave = std::array<Bin, std::size_t{1} << kSubBits>;
  static constexpr std::size_t kOctaves = 64 - kFirstOctave;

  struct Place {
    Bin* bin;
    std::uint64_t offset;  // unsigned: a sign to extend would cost as much as the addition
  };

  struct Interval {
    std::int64_t low = 0, high = 0, weight = 0;
  };

  struct Bins {
    Bin first;
    std::array<std::unique_ptr<Octave>, kOctaves> octaves;

    // Bin 0 is [0, 2^10); then 64 bins for each octave [2^k, 2^(k+1)): the bits below the sub-bin
    // are the offset.
    Place place_of(std::uint64_t value) {
      if (value >> kFirstOctave == 0) [[unlikely]]
        return {&first, value};
      const unsigned octave = 63u ^ static_cast<unsigned>(__builtin_clzll(value));
      const unsigned shift = octave - kSubBits;
      std::unique_ptr<Octave>& bins = octaves[octave - kFirstOctave];
      if (!bins) [[unlikely]]
        bins = std::make_unique<Octave>();
      const std::uint64_t sub = value >> shift;  // the leading one included
      return {bins->data() + (sub - (std::uint64_t{1} << kSubBits)), value - (sub << shift)};
    }
    // The weight is positive where an interval begins, negative where it ends.
    void add_end(std::int64_t value, std::int64_t weight) {
      const Place place = place_of(static_cast<std::uint64_t>(value));
      place.bin->add_sum(weight, Wide{weight} * static_cast<std::int64_t>(place.offset));
    }
    void add_ends(std::span<const std::int64_t> values, std::int64_t weight);
    void add_near_ends(std::span<const std::int64_t> values, std::int64_t weight, unsigned octave);
    void add(std::span<const Interval> intervals);
    void merge(const Bins& other);
    void append_filled(std::vector<Filled>& out) const;
    [[nodiscard]] bool empty() const;
  };

  template <typename Go>
  static void exchange(Go& go, Bins& bins) {
    bins.first.exchange(go);
    for (std::unique_ptr<Octave>& octave : bins.octaves) {
      bool is_there = octave && *octave != Octave{};
      go(is_there);
      if (!is_there) continue;
      if (!octave) octave = std::make_unique<Octave>();
      for (Bin& bin : *octave) bin.exchange(go);
    }
  }

  static constexpr std::size_t kMostListed = 64;
  void list(Interval interval);
  // Puts what is listed into bins, for good.
  Bins& bins();

  std::unique_ptr<Bins> bins_;
  std::vector<Interval> listed_;  // empty once there are bins
};

}  // namespace flatline::qos
