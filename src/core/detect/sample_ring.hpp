#pragma once
// The last `window` samples. Grows by doubling up to the window: most channels of a short run never
// need it all.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/lanes.hpp"

namespace flatline::detect {

class SampleRing {
 public:
  explicit SampleRing(std::int64_t window) : window_(static_cast<std::size_t>(window)) {}

  /// Takes in a sample; gives back the one that it pushes out, or 0 while the window is not full.
  std::int64_t push(std::int64_t sample) {
    if (samples_.size() < window_) {
      grow_and_add(sample);
      return 0;
    }
    const std::int64_t oldest = samples_[next_];
    samples_[next_] = sample;
    if (++next_ == window_) next_ = 0;
    return oldest;
  }

  /// Whether they hold the same samples in the same order of arrival.
  friend bool operator==(const SampleRing& a, const SampleRing& b) {
    const std::size_t size = a.samples_.size();
    if (size != b.samples_.size() || a.window_ != b.window_) return false;
    std::size_t i = a.next_;
    std::size_t k = b.next_;
    for (std::size_t n = 0; n < size; ++n) {
      if (a.samples_[i] != b.samples_[k]) return false;
      if (++i == size) i = 0;
      if (++k == size) k = 0;
    }
    return true;
  }

  /// push(replacement(i, oldest)) for i from 0 to count - 1, where `oldest` is what it pushes out.
  /// REQUIRES: full().
  template <typename Replacement>
  void slide(std::size_t count, Replacement replacement) {
    for (std::size_t done = 0; done < count;) {
      // Up to the ring's end the loop has no branch, so it can run in vector lanes.
      const std::size_t n = std::min(count - done, window_ - next_);
      std::int64_t* const samples = samples_.data() + next_;
      for (std::size_t i = 0; i < n; ++i) samples[i] = replacement(done + i, samples[i]);
      done += n;
      next_ = next_ + n == window_ ? 0 : next_ + n;
    }
  }

  /// The samples in their order of arrival, in two parts.
  [[nodiscard]] std::array<std::span<const std::int64_t>, 2> parts() const {
    return {std::span(samples_).subspan(next_), std::span(samples_).first(next_)};
  }

  /// Forgets the samples but keeps the storage.
  void clear() {
    samples_.clear();
    next_ = 0;
  }

  /// The least and the largest of the samples and of those that may come.
  [[nodiscard]] std::pair<std::int64_t, std::int64_t> range_with(std::int64_t least,
                                                                 std::int64_t largest) const {
    return lanes::run([samples = std::span(samples_), least, largest] {
      std::int64_t low = least, high = largest;
      for (const std::int64_t sample : samples) {
        low = sample < low ? sample : low;
        high = sample > high ? sample : high;
      }
      return std::pair(low, high);
    });
  }

  [[nodiscard]] std::int64_t size() const { return static_cast<std::int64_t>(samples_.size()); }
  [[nodiscard]] std::int64_t window() const { return static_cast<std::int64_t>(window_); }
  [[nodiscard]] bool full() const { return samples_.size() == window_; }

 private:
  void grow_and_add(std::int64_t sample) {
    constexpr std::size_t kFirst = 16;
    if (samples_.size() == samples_.capacity()) {
      samples_.reserve(std::min(window_, std::max(kFirst, 2 * samples_.size())));
    }
    samples_.push_back(sample);
  }

  std::vector<std::int64_t> samples_;
  std::size_t window_;
  std::size_t next_ = 0;  ///< The oldest sample, once the window is full.
};

}  // namespace flatline::detect
