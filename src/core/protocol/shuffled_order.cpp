#include "protocol/shuffled_order.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

#include "flatline/base/draws.hpp"

namespace flatline::protocol {
namespace {

constexpr std::uint32_t kSmallest = 1024;  // places of all tables

bool is_prime(std::uint32_t number) {
  for (std::uint32_t i = 2; i <= number / i; ++i) {
    if (number % i == 0) return false;
  }
  return number > 1;
}

std::uint64_t stirred(std::uint64_t x) {
  for (int round = 0; round < 3; ++round) x = (x ^ x >> 32) * 0xd6e8feb86659fd93u;
  return x ^ x >> 32;
}

}  // namespace

ShuffledOrder::ShuffledOrder(std::uint32_t size) : size_(size), places_(size) {
  while (!is_prime(places_)) ++places_;
  within_table_ = std::bit_ceil(places_) - 1;
  shuffled_.resize(std::max(kSmallest, within_table_ + 1));
  for (std::uint32_t table = 0; table < shuffled_.size(); table += within_table_ + 1) {
    std::uint32_t* const places = &shuffled_[table];
    std::iota(places, places + places_, 0u);
    for (std::uint32_t i = places_; i > 1; --i)
      std::swap(places[i - 1], places[uniform_below(stirred(table + i), i)]);
  }
}

ShuffledOrder::Walk ShuffledOrder::begin(std::uint64_t key) const {
  const std::uint64_t tables = shuffled_.size() / (within_table_ + 1);
  const std::uint64_t begin = uniform_below(stirred(key), tables * places_);
  const std::uint64_t place = begin / places_ * (within_table_ + 1) + begin % places_;
  const std::uint64_t step = 1 + uniform_below(stirred(~key), places_ - 1);
  return {static_cast<std::uint32_t>(place), static_cast<std::uint32_t>(step)};
}

}  // namespace flatline::protocol
