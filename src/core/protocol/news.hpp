#pragma once
// What a member passes on with its messages: each piece a limited number of times, the one that was
// passed on least often first.

#include <algorithm>
#include <array>
#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <span>

#include "base/pool.hpp"
#include "protocol/beliefs.hpp"

namespace flatline::protocol {

/// A claim as it travels.
struct Item {
  std::uint32_t about = 0;
  Claim claim;
  std::uint32_t from = 0;  ///< Who suspects.
};

/// The beginning of every message between members. Items follow.
struct Head {
  std::uint8_t kind = 0;
  std::uint32_t number = 0;  ///< Of the probe.
  std::uint32_t about = 0;
};

/// A head travels as whole words: a copy reads words, and has to wait where one was written in
/// smaller pieces.
using HeadWords = std::array<std::uint64_t, 2>;
constexpr HeadWords words_of(const Head& head) {
  return {std::uint64_t{head.number} << 32 | head.kind, head.about};
}

/// A message being written. Most carry no item, so the room for them is not touched.
class Letter {
 public:
  static constexpr std::size_t kMostItems = 128;

  explicit Letter(const Head& head) {
    const HeadWords words = words_of(head);
    std::memcpy(bytes_.data(), words.data(), sizeof words);
  }
  void add(const Item& item) {
    std::memcpy(bytes_.data() + size(), &item, sizeof item);
    ++items_;
  }
  /// Adds the items that these begin with, the last first. Whole ones are copied, which is quicker.
  template <typename Holder>
  void add_backwards(std::span<const Holder> holders) {
    static_assert(sizeof(Holder) == sizeof(Item) + kSpare);
    std::byte* end = bytes_.data() + size();
    for (std::size_t i = holders.size(); i-- > 0; end += sizeof(Item))
      std::memcpy(end, &holders[i], sizeof(Holder));
    items_ += holders.size();
  }
  [[nodiscard]] std::size_t items() const { return items_; }
  [[nodiscard]] std::span<const std::byte> bytes() const { return std::span(bytes_).first(size()); }

 private:
  static constexpr std::size_t kSpare = 4;  // bytes after the last item
  [[nodiscard]] std::size_t size() const { return sizeof(HeadWords) + items_ * sizeof(Item); }
  std::size_t items_ = 0;
  std::array<std::byte, sizeof(HeadWords) + kMostItems * sizeof(Item) + kSpare>
      bytes_;  // not initialised
};
static_assert(sizeof(Item) == 12);

inline Head read_head(std::span<const std::byte> payload) {
  const auto word = [&](std::size_t i) {
    std::uint64_t read = 0;
    std::memcpy(&read, payload.data() + i * sizeof read, sizeof read);
    return read;
  };
  const std::uint64_t first = word(0);
  return {static_cast<std::uint8_t>(first), static_cast<std::uint32_t>(first >> 32),
          static_cast<std::uint32_t>(word(1))};
}
inline bool has_items(std::span<const std::byte> payload) {
  return payload.size() > sizeof(HeadWords);
}

inline std::size_t count_items(std::span<const std::byte> payload) {
  return (payload.size() - sizeof(HeadWords)) / sizeof(Item);
}
inline Item read_item(std::span<const std::byte> payload, std::size_t i) {
  Item item;
  std::memcpy(&item, payload.data() + sizeof(HeadWords) + i * sizeof item, sizeof item);
  return item;
}

/// Calls use(item) for each item of a message.
template <typename Use>
void read_items(std::span<const std::byte> payload, Use&& use) {
  for (std::size_t i = 0; i < count_items(payload); ++i) use(read_item(payload, i));
}

class News {
 public:
  /// The room that members of a team borrow while they have much to say.
  class Store {
   public:
    explicit Store(std::size_t members) : rows_(members) {}

   private:
    friend class News;
    struct Piece {
      Item item;
      std::uint32_t number = 0;
    };
    struct alignas(64) Chunk {
      static constexpr std::uint32_t kPieces = 63;
      Chunk* below = nullptr;
      std::array<Piece, kPieces> pieces;
    };
    struct Latest {
      std::uint32_t about = 0, number = 0;
    };
    Pool<Chunk> chunks_;
    Pool<Latest> rows_;
    std::array<Piece, Letter::kMostItems> passed_;  // of the letter that is being written
  };

  News();
  ~News();

  [[nodiscard]] bool empty() const { return few_.empty() && !many_; }

  /// Takes the place of what was to be said of the same member. REQUIRES: always the same
  /// `store`, which outlives this.
  void add(const Item& item, Store& store);
  /// Begins to fetch from memory what adding news of these members reads.
  void expect(std::span<const std::uint32_t> members);

  /// The same for what any use reads first.
  void expect() const {
    if (many_) expect_many();
  }

  /// Starts to load into the cache the first `items` items that the next messages will carry.
  void prefetch_messages(std::size_t items);

  /// Writes up to `room` items into a letter. What was passed on `limit` times is dropped.
  void write(Letter& letter, std::size_t room, std::uint32_t limit) {
    room = std::min(room, Letter::kMostItems - letter.items());
    if (many_) [[unlikely]]
      return write_many(letter, room, limit);
    room = std::min(room, few_.size());
    for (std::size_t i = 0; i < room; ++i) {
      letter.add(few_[i].item);
      ++few_[i].times;
    }
    // Where all were passed on their order is what it was.
    if (room > 0 && room < few_.size()) restore_order(room);
    while (!few_.empty() && few_.back().times >= limit) few_.pop_back();
  }

 private:
  static constexpr std::size_t kFew = 64;
  struct Kept {
    Item item;
    std::uint32_t times = 0;
  };
  class Many;
  void write_many(Letter& letter, std::size_t room, std::uint32_t limit);
  void expect_many() const;
  void restore_order(std::size_t passed);

  // Has all of it from when there are more than kFew until there is none.
  std::unique_ptr<Many> many_;
  // By rising times. With five, a member of SWIM fills three cache lines; more are seldom passed
  // on.
  boost::container::small_vector<Kept, 5> few_;
};

}  // namespace flatline::protocol
