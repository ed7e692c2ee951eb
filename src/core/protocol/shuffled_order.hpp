#pragma once
// Shuffled orders of 0 ... size-1, a new one for each pass of each member. There may be a hundred
// thousand members, so none has a table of its own: all walk through one that is shuffled, each
// from a place and in steps of its own.

#include <cstdint>
#include <vector>

namespace flatline::protocol {

class ShuffledOrder {
 public:
  /// REQUIRES: size > 0.
  explicit ShuffledOrder(std::uint32_t size);

  /// Where somebody stands in an order.
  struct Walk {
    std::uint32_t place = 0, step = 0;
  };
  /// At the beginning of the order that `key` selects.
  [[nodiscard]] Walk begin(std::uint64_t key) const;
  /// The one who stands there, and on to the next. After `size` calls all have come once.
  [[nodiscard]] std::uint32_t next(Walk& walk) const {
    std::uint32_t found;
    do {
      found = shuffled_[walk.place];
      const std::uint32_t place = (walk.place & within_table_) + walk.step;
      walk.place = (walk.place & ~within_table_) + (place < places_ ? place : place - places_);
    } while (found >= size_);
    return found;
  }

 private:
  std::uint32_t size_;
  // A table has a prime number of places: steps of any width lead to all of them. Who is found from
  // size_ on is passed over.
  std::uint32_t places_;
  std::uint32_t within_table_;  // the bits of a place that say where in its table it is
  // Few members make few orders of one table, so they have several.
  std::vector<std::uint32_t> shuffled_;
};

}  // namespace flatline::protocol
