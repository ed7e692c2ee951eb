#pragma once
// Numbers in a row, and the first from a place on that is large enough: found in steps that grow
// with the logarithm of the way, however far it is.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace flatline::world {

class Summits {
 public:
  [[nodiscard]] std::size_t size() const { return levels_[0].size() - gone_; }

  void push(std::int64_t height) {
    std::size_t place = levels_[0].size();
    for (std::size_t level = 0;; ++level, place /= kWidth) {
      if (level == levels_.size()) levels_.push_back({highest(levels_[level - 1], 0)});
      std::vector<std::int64_t>& heights = levels_[level];
      if (place == heights.size()) {
        heights.push_back(height);
      } else {
        heights[place] = std::max(heights[place], height);
      }
      if (heights.size() <= kWidth) return;
    }
  }

  /// The first place from `from` on with at least this height; size() if there is none.
  [[nodiscard]] std::size_t first_reaching(std::int64_t height, std::size_t from) const {
    std::size_t level = 0, place = from + gone_;
    while (place < levels_[level].size()) {
      if (levels_[level][place] >= height) {
        if (level == 0) return place - gone_;
        --level;
        place *= kWidth;
        continue;
      }
      ++place;
      while (place % kWidth == 0 && level + 1 < levels_.size()) {
        ++level;
        place /= kWidth;
      }
    }
    return size();
  }

  /// Forgets the first n.
  void drop(std::size_t n) {
    gone_ += n;
    if (gone_ < kWidth * kWidth || 2 * gone_ < levels_[0].size()) return;
    const std::vector<std::int64_t> left(levels_[0].begin() + static_cast<std::ptrdiff_t>(gone_),
                                         levels_[0].end());
    *this = {};
    for (const std::int64_t height : left) push(height);
  }

 private:
  static constexpr std::size_t kWidth = 16;

  static std::int64_t highest(const std::vector<std::int64_t>& heights, std::size_t from) {
    return *std::max_element(
        heights.begin() + static_cast<std::ptrdiff_t>(from),
        heights.begin() + static_cast<std::ptrdiff_t>(std::min(heights.size(), from + kWidth)));
  }

  // Each number of a level is the highest of kWidth numbers of the level below.
  std::vector<std::vector<std::int64_t>> levels_ = {{}};
  std::size_t gone_ = 0;
};

}  // namespace flatline::world
