#pragma once
// A pool of arrays of equal length. They lie side by side in huge pages. The array that was
// returned last is handed out first, because it is still in the cache.

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <type_traits>
#include <vector>

#include "base/huge_pages.hpp"
#include "base/prefetch.hpp"

namespace flatline {

/// Allocates nothing before the first take(), and frees its memory only when it is destroyed.
template <typename T>
class Pool {
 public:
  /// REQUIRES: length > 0.
  explicit Pool(std::size_t length = 1) : length_(length) {}

  [[nodiscard]] std::size_t length() const { return length_; }

  /// The array still holds what its last owner left in it.
  [[nodiscard]] T* take() {
    if (free_.empty()) [[unlikely]]
      grow();
    T* const array = free_.back();
    free_.pop_back();
    return array;
  }
  void give_back(T* array) { free_.push_back(array); }

 private:
  static constexpr std::size_t kLargestBlock = std::size_t{8} << 20;
  struct Free {
    void operator()(T* block) const { std::free(block); }
  };

  void grow() {
    static_assert(std::is_trivially_destructible_v<T>);
    const std::size_t bytes = length_ * sizeof(T);
    const std::size_t more = std::max<std::size_t>(1, std::min(made_, kLargestBlock / bytes));
    std::unique_ptr<T, Free> block(static_cast<T*>(take_pages(more * bytes, kCacheLine)));
    T* const first = block.get();
    std::uninitialized_default_construct_n(first, more * length_);
    blocks_.push_back(std::move(block));
    made_ += more;
    free_.reserve(made_);  // Destructors give back, so that must not throw.
    for (std::size_t i = more; i-- > 0;) free_.push_back(first + i * length_);
  }

  std::size_t length_, made_ = 0;
  std::vector<T*> free_;
  std::vector<std::unique_ptr<T, Free>> blocks_;
};

}  // namespace flatline
