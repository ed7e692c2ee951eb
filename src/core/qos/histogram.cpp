#include "flatline/qos/histogram.hpp"

#include <algorithm>

#include "qos/cumulative.hpp"

namespace flatline::qos {
namespace {

// Fewer ends are added one by one.
constexpr std::size_t kWorthwhile = 32;

}  // namespace

DetectionHistogram& DetectionHistogram::operator=(const DetectionHistogram& other) {
  if (this == &other) return *this;
  bins_.reset();
  listed_.clear();
  merge(other);
  return *this;
}

void DetectionHistogram::list(Interval interval) {
  constexpr std::size_t kFirstRoom = 4, kGrowth = 4;
  if (listed_.size() == kMostListed) return bins().add({&interval, 1});
  if (listed_.size() == listed_.capacity())
    listed_.reserve(std::max(kFirstRoom, kGrowth * listed_.size()));
  listed_.push_back(interval);
}

DetectionHistogram::Bins& DetectionHistogram::bins() {
  if (!bins_) {
    bins_ = std::make_unique<Bins>();
    bins_->add(std::exchange(listed_, {}));
  }
  return *bins_;
}

void DetectionHistogram::Bins::add(std::span<const Interval> intervals) {
  for (const Interval& interval : intervals) {
    add_end(interval.low, interval.weight);
    add_end(interval.high, -interval.weight);
  }
}

bool DetectionHistogram::Bins::empty() const {
  return first == Bin{} && std::none_of(octaves.begin(), octaves.end(),
                                        [](const auto& one) { return one != nullptr; });
}

void DetectionHistogram::merge(const DetectionHistogram& other) {
  if (other.bins_) return bins().merge(*other.bins_);
  // A copy, because `other` may be this.
  for (const Interval& each : std::vector(other.listed_))
    add_interval(each.low, each.high, each.weight);
}

void DetectionHistogram::Bins::merge(const Bins& other) {
  first.merge(other.first);
  for (std::size_t i = 0; i < kOctaves; ++i) {
    if (!other.octaves[i]) continue;
    if (!octaves[i]) {
      octaves[i] = std::make_unique<Octave>(*other.octaves[i]);
      continue;
    }
    for (std::size_t j = 0; j < octaves[i]->size(); ++j)
      (*octaves[i])[j].merge((*other.octaves[i])[j]);
  }
}

bool DetectionHistogram::operator==(const DetectionHistogram& other) const {
  std::vector<Filled> own, others;
  append_filled(own);
  other.append_filled(others);
  return own == others;
}

std::vector<DetectionHistogram::Point> DetectionHistogram::cumulative() const {
  std::vector<Filled> bins;
  append_filled(bins);
  return points_of(bins);
}

void DetectionHistogram::append_filled(std::vector<Filled>& out) const {
  if (bins_) return bins_->append_filled(out);
  if (listed_.empty()) return;
  // A bit for each bin puts the ends in order, much sooner than sorting would.
  constexpr std::size_t kWord = 64, kBins = 1 + (kOctaves << kSubBits);
  static_assert(2 * kMostListed <= 256, "a byte tells the place of a bin");
  std::array<std::uint64_t, kBins / kWord + 1> masks{};
  std::array<std::uint16_t, 2 * kMostListed> bin_of_end{};
  std::size_t ends = 0;
  for (const Interval& interval : listed_) {
    for (const std::int64_t end : {interval.low, interval.high}) {
      const std::size_t bin = bin_of(end);
      bin_of_end[ends++] = static_cast<std::uint16_t>(bin);
      masks[bin / kWord] |= std::uint64_t{1} << bin % kWord;
    }
  }
  const std::size_t first = out.size();
  std::array<std::uint8_t, kBins> places{};
  for (std::size_t word = 0; word < masks.size(); ++word) {
    for (std::uint64_t mask = masks[word]; mask != 0; mask &= mask - 1) {
      const std::size_t bin = word * kWord + static_cast<std::size_t>(__builtin_ctzll(mask));
      places[bin] = static_cast<std::uint8_t>(out.size() - first);
      out.emplace_back().bin = bin;
    }
  }
  ends = 0;
  const auto add_end = [&](std::int64_t end, std::int64_t weight) {
    const std::size_t bin = bin_of_end[ends++];
    Filled& filled = out[first + places[bin]];
    filled.count += weight;
    filled.offsets += Wide{weight} * (end - edge_of(bin));
  };
  for (const Interval& interval : listed_) {
    add_end(interval.low, interval.weight);
    add_end(interval.high, -interval.weight);
  }
  const auto cancels = [](const Filled& bin) { return bin.count == 0 && bin.offsets == 0; };
  out.erase(std::remove_if(out.begin() + static_cast<std::ptrdiff_t>(first), out.end(), cancels),
            out.end());
}

void DetectionHistogram::Bins::append_filled(std::vector<Filled>& out) const {
  const auto append = [&](std::size_t index, const Bin& bin) {
    Filled& filled = out.emplace_back();
    filled.bin = index;
    filled.count = bin.count;
    filled.offsets = bin.offset_sum();
  };
  if (first != Bin{}) append(0, first);
  for (std::size_t i = 0; i < kOctaves; ++i) {
    if (!octaves[i]) continue;
    // A mask first: the processor cannot guess which bins are filled.
    const Octave& octave = *octaves[i];
    std::uint64_t mask = 0;
    for (std::size_t j = octave.size(); j-- > 0;) {
      const Bin& bin = octave[j];
      const auto bits = static_cast<std::uint64_t>(bin.count | bin.offset_high) | bin.offset_low;
      mask = 2 * mask + (bits != 0 ? 1 : 0);
    }
    for (; mask != 0; mask &= mask - 1) {
      const auto j = static_cast<std::size_t>(__builtin_ctzll(mask));
      append(1 + (i << kSubBits) + j, octave[j]);
    }
  }
}

std::size_t DetectionHistogram::bin_of(std::int64_t instant) {
  const auto value = static_cast<std::uint64_t>(instant);
  if (value >> kFirstOctave == 0) return 0;
  const unsigned octave = 63u ^ static_cast<unsigned>(__builtin_clzll(value));
  const auto sub = static_cast<std::size_t>(value >> (octave - kSubBits)) - (1u << kSubBits);
  return 1 + (std::size_t{octave - kFirstOctave} << kSubBits) + sub;
}

void DetectionHistogram::add_intervals(std::span<const std::int64_t> low,
                                       std::span<const std::int64_t> high, std::int64_t weight) {
  if (!bins_ && listed_.size() + low.size() <= kMostListed) {
    for (std::size_t i = 0; i < low.size(); ++i) list({low[i], high[i], weight});
    return;
  }
  if (low.size() < kWorthwhile && weight == 1) {
    // One loop without products: runs are short where many heartbeats come twice.
    bins();
    for (std::size_t i = 0; i < low.size(); ++i) add_interval(low[i], high[i]);
    return;
  }
  bins().add_ends(low, weight);
  bins().add_ends(high, -weight);
}

// Many ends mostly lie in one octave, that of a typical one: add_near_ends() is faster there.
void DetectionHistogram::Bins::add_ends(std::span<const std::int64_t> values, std::int64_t weight) {
  // Offsets in octave 40 are below 2^34: 2^13 of them fit the 48 bits that add_near_ends() has.
  constexpr unsigned kLastOctave = 40;
  constexpr std::size_t kAtOnce = 1 << 13;
  while (values.size() >= kWorthwhile) {
    const std::span<const std::int64_t> part = values.first(std::min(values.size(), kAtOnce));
    values = values.subspan(part.size());
    std::array<std::int64_t, 3> samples{part.front(), part[part.size() / 2], part.back()};
    std::sort(samples.begin(), samples.end());
    const auto typical = static_cast<std::uint64_t>(samples[1]);
    const unsigned octave = 63u ^ static_cast<unsigned>(__builtin_clzll(typical | 1));
    if (octave >= kFirstOctave && octave <= kLastOctave) {
      add_near_ends(part, weight, octave);
    } else {
      for (const std::int64_t value : part) add_end(value, weight);
    }
  }
  for (const std::int64_t value : values) add_end(value, weight);
}

// Sums up in one word per bin, the count above the offsets, and adds each word to its bin at last.
// Two sets of words take turns: neighbours often share a bin, and would wait for each other.
void DetectionHistogram::Bins::add_near_ends(std::span<const std::int64_t> values,
                                             std::int64_t weight, unsigned octave) {
  constexpr std::size_t kBins = std::size_t{1} << kSubBits;
  constexpr int kCountShift = 48;
  constexpr std::uint64_t kOne = std::uint64_t{1} << kCountShift;
  const unsigned shift = octave - kSubBits;
  const std::uint64_t offset_bits = (std::uint64_t{1} << shift) - 1;
  std::array<std::uint64_t, kBins> even{}, odd{};
  const auto add = [&](std::array<std::uint64_t, kBins>& words, std::int64_t value) {
    const auto bits = static_cast<std::uint64_t>(value);
    const std::uint64_t bin = (bits >> shift) - kBins;
    if (bin >= kBins) [[unlikely]] {  // in another octave; below this one, it has wrapped around
      add_end(value, weight);
      return;
    }
    words[bin] += (bits & offset_bits) + kOne;
  };
  std::size_t i = 0;
  for (; i + 1 < values.size(); i += 2) {
    add(even, values[i]);
    add(odd, values[i + 1]);
  }
  if (i < values.size()) add(even, values[i]);
  for (std::size_t bin = 0; bin < kBins; ++bin) {
    if ((even[bin] | odd[bin]) == 0) continue;
    const std::uint64_t edge = (std::uint64_t{1} << octave) + (std::uint64_t{bin} << shift);
    const std::uint64_t count = (even[bin] >> kCountShift) + (odd[bin] >> kCountShift);
    const std::uint64_t offsets = (even[bin] & (kOne - 1)) + (odd[bin] & (kOne - 1));
    place_of(edge).bin->add_sum(weight * static_cast<std::int64_t>(count), weight * Wide{offsets});
  }
}

}  // namespace flatline::qos
