// The queue of membership updates ("news") that SWIM and memberlist attach to their messages. The
// update that was sent least often goes first. A short queue is a sorted list, a long one is Many.
#include "protocol/news.hpp"

#include <boost/container/small_vector.hpp>
#include <utility>
#include <vector>

#include "base/pair_map.hpp"
#include "base/prefetch.hpp"

namespace flatline::protocol {

// Holds many items of news. Items that were passed on equally often share a stack, so writing a
// letter touches only the items that it carries.
class News::Many {
 public:
  explicit Many(Store& store) : store_(&store) {}
  Many(const Many&) = delete;
  Many& operator=(const Many&) = delete;
  ~Many() {
    for (Stack& stack : stacks_) {
      while (stack.top != nullptr) drop_top(stack);
    }
  }

  [[nodiscard]] std::size_t size() const { return latest_.size(); }

  /// The new item comes first among the items that were passed on `times` times.
  void add(const Item& item, std::uint32_t times) {
    const std::uint32_t number = numbers_++;
    if (number % kBits == 0) replaced_.push_back(0);
    if (Latest* const latest = latest_.find(item.about)) {
      const std::uint32_t old = std::exchange(latest->number, number);
      replaced_[old / kBits] |= std::uint64_t{1} << old % kBits;
    } else {
      latest_.add({item.about, number}, store_->rows_);
    }
    if (stacks_.size() <= times) stacks_.resize(times + 1);
    least_times_ = std::min(least_times_, times);
    Stack& stack = stacks_[times];
    make_room(stack);
    stack.top->pieces[stack.in_top++] = {item, number};
    if (numbers_ > kSparse * (size() + kFew)) renumber();
  }

  void expect(std::span<const std::uint32_t> members) const {
    for (const std::uint32_t about : members) latest_.expect(about);
    prefetch_replaced();
    prefetch_end(stacks_[0]);
  }

  void prefetch_messages(std::size_t count) {
    if (count <= fetched_) return;
    fetched_ = static_cast<std::uint32_t>(count);
    prefetch_tops(count);
    prefetch_replaced();
  }

  /// REQUIRES: there are `count` items, and the letter has room for them.
  void write(Letter& letter, std::size_t count, std::uint32_t limit) {
    pass_on(letter, count);
    for (std::size_t times = limit; times < stacks_.size(); ++times) {
      drain(stacks_[times],
            [&](const Piece& piece) { latest_.erase(*latest_.find(piece.item.about)); });
    }
  }

 private:
  static constexpr std::size_t kSparse = 4;  // renumber above this many numbers per live item
  static constexpr std::uint32_t kBits = 64;
  using Piece = Store::Piece;
  using Chunk = Store::Chunk;
  using Latest = Store::Latest;
  // The top piece is passed on first. All chunks but the top one are full, and none is empty.
  struct Stack {
    Chunk* top = nullptr;
    Chunk* second = nullptr;  // top->below, so that both can be prefetched together
    std::uint32_t in_top = Chunk::kPieces;
  };

  [[nodiscard]] static bool is_replaced(const Piece& piece, const std::uint64_t* replaced) {
    return (replaced[piece.number / kBits] >> piece.number % kBits & 1) != 0;
  }
  void prefetch_replaced() const {
    prefetch_all(std::span(replaced_).first(std::min<std::size_t>(replaced_.size(), 64)));
  }
  static void prefetch_end(const Stack& stack) {
    if (stack.top != nullptr) prefetch(stack.top->pieces.data() + stack.in_top);
  }
  // Prefetches the `count` pieces that the next letters will take.
  void prefetch_tops(std::size_t count) const {
    const auto prefetch_last = [&](const Chunk& chunk, std::size_t pieces) {
      const std::size_t taken = std::min(count, pieces);
      prefetch_all(std::span(chunk.pieces).first(pieces).last(taken));
      count -= taken;
    };
    for (std::size_t times = least_times_; times < stacks_.size(); ++times) {
      const Stack& stack = stacks_[times];
      if (stack.top == nullptr) continue;
      // Pieces from the previous stack will be pushed here.
      if (count == 0) return prefetch_all(std::span(stack.top->pieces).subspan(stack.in_top));
      prefetch_last(*stack.top, stack.in_top);
      if (stack.second == nullptr) continue;
      prefetch(&stack.second->below);
      prefetch_last(*stack.second, Chunk::kPieces);
    }
  }

  void make_room(Stack& stack) {
    if (stack.in_top < Chunk::kPieces) return;
    Chunk* const chunk = store_->chunks_.take();
    chunk->below = stack.top;
    stack = {chunk, stack.top, 0};
  }
  void push(Stack& stack, std::span<const Piece> pieces) {
    while (!pieces.empty()) {
      make_room(stack);
      const std::size_t count = std::min<std::size_t>(pieces.size(), Chunk::kPieces - stack.in_top);
      std::copy_n(pieces.data(), count, stack.top->pieces.data() + stack.in_top);
      stack.in_top += static_cast<std::uint32_t>(count);
      pieces = pieces.subspan(count);
    }
  }
  void drop_top(Stack& stack) {
    Chunk* const top = stack.top;
    stack = {stack.second, stack.second != nullptr ? stack.second->below : nullptr, Chunk::kPieces};
    store_->chunks_.give_back(top);
  }
  // Empties the stack from the top, and calls use(piece) for each piece that was not replaced.
  template <typename Use>
  void drain(Stack& stack, Use&& use) {
    for (; stack.top != nullptr; drop_top(stack)) {
      for (std::uint32_t i = stack.in_top; i-- > 0;) {
        if (!is_replaced(stack.top->pieces[i], replaced_.data())) use(stack.top->pieces[i]);
      }
    }
  }
  // Fills `room` from its end with pieces from the top. Returns how much of it stays free.
  std::size_t pop(Stack& stack, std::span<Piece> room) {
    const std::uint64_t* const replaced = replaced_.data();
    Piece* free_end = room.data() + room.size();
    while (free_end != room.data() && stack.top != nullptr) {
      const Piece* const bottom = stack.top->pieces.data();
      const Piece* end = bottom + stack.in_top;
      // No branch here, because the processor cannot predict which pieces were replaced.
      do {
        const bool stays = !is_replaced(*--end, replaced);
        free_end[-1] = *end;
        free_end -= stays ? 1 : 0;
      } while (free_end != room.data() && end != bottom);
      stack.in_top = static_cast<std::uint32_t>(end - bottom);
      if (end == bottom) drop_top(stack);
    }
    return static_cast<std::size_t>(free_end - room.data());
  }

  void pass_on(Letter& letter, std::size_t count) {
    prefetch_messages(count);
    fetched_ -= static_cast<std::uint32_t>(count);
    std::array<Piece, Letter::kMostItems>& passed = store_->passed_;
    // Pieces taken from one stack move to the next, after the next stack has given its own pieces.
    std::span<const Piece> moving;
    std::size_t left = count;
    for (std::size_t times = least_times_; left > 0 || !moving.empty(); ++times) {
      if (times == stacks_.size()) stacks_.emplace_back();
      Stack& stack = stacks_[times];
      if (stack.top == nullptr && moving.empty()) continue;
      const std::size_t before = std::exchange(left, pop(stack, {passed.data(), left}));
      push(stack, std::exchange(moving, {passed.data() + left, before - left}));
    }
    while (count > 0 && stacks_[least_times_].top == nullptr) ++least_times_;
    letter.add_backwards<Piece>({passed.data(), count});
  }

  // Drops the replaced pieces and numbers the rest anew. Otherwise replaced pieces would pile up at
  // the bottom of a stack when news comes faster than it is passed on.
  void renumber() {
    numbers_ = 0;
    std::vector<Piece> kept;
    for (Stack& stack : stacks_) {
      kept.clear();
      drain(stack, [&](const Piece& piece) { kept.push_back(piece); });
      std::reverse(kept.begin(), kept.end());
      for (Piece& piece : kept) piece.number = latest_.find(piece.item.about)->number = numbers_++;
      push(stack, kept);
    }
    replaced_.assign((numbers_ + kBits - 1) / kBits, 0);
  }

  Store* store_;
  std::uint32_t numbers_ = 0;      // numbers handed out so far
  std::uint32_t least_times_ = 0;  // the stacks below are empty
  std::uint32_t fetched_ = 0;      // this many of the next pieces are prefetched
  // One bit for each number, set if newer news has replaced that piece. The piece stays in its
  // stack until it is popped.
  std::vector<std::uint64_t> replaced_;
  PairMap<Latest> latest_;
  boost::container::small_vector<Stack, 17> stacks_;  // by times
};

News::News() = default;
News::~News() = default;

void News::add(const Item& item, Store& store) {
  if (many_) return many_->add(item, 0);
  const auto old = std::find_if(few_.begin(), few_.end(),
                                [&](const Kept& kept) { return kept.item.about == item.about; });
  if (old != few_.end()) few_.erase(old);
  few_.insert(few_.begin(), {item, 0});  // the newest first among equals
  if (few_.size() <= kFew) return;
  many_ = std::make_unique<Many>(store);
  for (; !few_.empty(); few_.pop_back()) many_->add(few_.back().item, few_.back().times);
}

void News::expect(std::span<const std::uint32_t> members) {
  if (many_) many_->expect(members);
}

void News::prefetch_messages(std::size_t items) {
  if (many_) many_->prefetch_messages(std::min(items, many_->size()));
}

void News::expect_many() const {
  prefetch_all(std::span(many_.get(), 1));
}

void News::write_many(Letter& letter, std::size_t room, std::uint32_t limit) {
  many_->write(letter, std::min(room, many_->size()), limit);
  if (many_->size() == 0) many_.reset();
}

// Sorts the list again after its first `passed` items were passed on. Only those with the highest
// count can be out of order.
void News::restore_order(std::size_t passed) {
  const std::uint32_t most = few_[passed - 1].times;
  const auto is_before = [&](const Kept& kept) { return kept.times < most; };
  const auto rest = few_.begin() + static_cast<std::ptrdiff_t>(passed);
  std::rotate(std::partition_point(few_.begin(), rest, is_before), rest,
              std::partition_point(rest, few_.end(), is_before));
}

}  // namespace flatline::protocol
