// Searches the draws of a link for late messages and for losses in a row.

#include <algorithm>
#include <array>
#include <bit>
#include <span>

#include "flatline/world/link.hpp"

namespace flatline::world {
namespace {

constexpr std::int64_t kWord = 64;  // messages

// Bit i of the result is set if message i of `word` ends a run of `in_a_row` losses. `before` is
// the previous word.
std::uint64_t ends_of_runs(std::uint64_t before, std::uint64_t word, std::int64_t in_a_row) {
  for (std::int64_t known = 1; known < in_a_row && word != 0;) {
    const std::int64_t step = std::min(known, in_a_row - known);
    word &= word << step | before >> (kWord - step);
    before &= before << step;
    known += step;
  }
  return word;
}

// Two losses in a row are rare, so one pass without branches mostly rules out all runs.
bool has_two_in_a_row(std::uint64_t before, std::span<const std::uint64_t> words) {
  std::uint64_t ends = 0;
  for (const std::uint64_t word : words) {
    ends |= word & (word << 1 | before >> (kWord - 1));
    before = word;
  }
  return ends != 0;
}

// The index of the message that ends the first run of `in_a_row` losses, or the number of messages
// if there is no such run.
std::int64_t first_end(std::uint64_t before, std::span<const std::uint64_t> words,
                       std::int64_t in_a_row) {
  if (in_a_row > 1 && !has_two_in_a_row(before, words)) return std::ssize(words) * kWord;
  std::int64_t passed = 0;
  for (const std::uint64_t word : words) {
    const std::uint64_t ends = ends_of_runs(before, word, in_a_row);
    if (ends != 0) return passed + std::countr_zero(ends);
    passed += kWord;
    before = word;
  }
  return passed;
}

// The losses from message `from` on.
std::int64_t lost_from(std::span<const std::uint64_t> words, std::int64_t from) {
  std::int64_t lost = 0;
  for (auto w = static_cast<std::size_t>(from / kWord); w < words.size(); ++w, from = 0)
    lost += std::popcount(words[w] >> (from % kWord));
  return lost;
}

// The losses of the kWord messages before message `end`, the last in the highest bit.
std::uint64_t word_before(std::uint64_t before, std::span<const std::uint64_t> words,
                          std::int64_t end) {
  const auto w = static_cast<std::size_t>(end / kWord);
  const std::int64_t within = end % kWord;
  if (w > 0) before = words[w - 1];
  return within == 0 ? before : before >> within | words[w] << (kWord - within);
}

}  // namespace

Losing Link::losing(SimInstant t) {
  Losing out;
  if (bursts_) {
    static_cast<void>(bursts_->state.bad_at(t));
    out.until = bursts_->state.until();
  }
  const Chance& now = loss_now();
  out.probability = now.always ? 1 : static_cast<double>(now.threshold) * 0x1p-64;
  return out;
}

Uneventful Link::uneventful(std::uint64_t first, std::int64_t n, const random::Tail& late,
                            std::int64_t in_a_row, std::int64_t lost_before) const {
  const auto in_time = [&](std::int64_t from, std::int64_t count) {
    return static_cast<std::int64_t>(late.count_until(
        delay_draws_, first + static_cast<std::uint64_t>(from), static_cast<std::uint64_t>(count)));
  };
  const Chance& loss = loss_now();
  if (loss.always) return {0, 0, lost_before};
  if (loss.threshold == 0) {
    const std::int64_t messages = in_time(0, n);
    return {messages, 0, messages == 0 ? lost_before : 0};
  }
  Uneventful out;
  std::uint64_t before = ~(UINT64_MAX >> lost_before);
  std::array<std::uint64_t, 16> room{};
  // The steps grow with the distance searched, so that few draws are wasted if the calm ends soon.
  for (bool goes_on = n > 0; goes_on;) {
    const std::int64_t left = n - out.messages;
    const std::int64_t wanted = std::min(4 + out.messages / kWord, (left - 1) / kWord + 1);
    const auto words =
        std::span(room).first(std::min(room.size(), static_cast<std::size_t>(wanted)));
    const auto lost = static_cast<std::int64_t>(loss_draws_.bits_below(
        first + static_cast<std::uint64_t>(out.messages), loss.threshold, words));
    const std::int64_t end =
        in_time(out.messages, std::min(left, first_end(before, words, in_a_row)));
    out.messages += end;
    out.lost += lost - lost_from(words, end);
    before = word_before(before, words, end);
    goes_on = end == std::ssize(words) * kWord && end < left;
  }
  out.lost_at_end = std::countl_one(before);
  return out;
}

}  // namespace flatline::world
