#pragma once
// A row of things that come at the back and go at the front: a deque that takes no room while it is
// empty, for there may be millions.

#include <cstddef>
#include <vector>

namespace flatline {

template <typename T>
class Fifo {
 public:
  [[nodiscard]] bool empty() const { return first_ == all_.size(); }
  [[nodiscard]] std::size_t size() const { return all_.size() - first_; }
  /// Whether one more would take more room.
  [[nodiscard]] bool is_full() const { return all_.size() == all_.capacity(); }

  [[nodiscard]] T* begin() { return all_.data() + first_; }
  [[nodiscard]] T* end() { return all_.data() + all_.size(); }
  [[nodiscard]] const T* begin() const { return all_.data() + first_; }
  [[nodiscard]] const T* end() const { return all_.data() + all_.size(); }
  [[nodiscard]] const T& back() const { return all_.back(); }

  void push(const T& item) { all_.push_back(item); }
  /// REQUIRES: `until` is of [begin(), end()].
  void drop_before(const T* until) {
    first_ = static_cast<std::size_t>(until - all_.data());
    if (empty()) return clear();
    // Moving the rest costs less than what has been dropped since it was last done.
    if (first_ <= all_.size() / 2) return;
    all_.erase(all_.begin(), all_.begin() + static_cast<std::ptrdiff_t>(first_));
    first_ = 0;
  }
  void clear() {
    all_.clear();
    first_ = 0;
  }

 private:
  std::vector<T> all_;
  std::size_t first_ = 0;  // those before it are gone
};

}  // namespace flatline
