#pragma once
// Sorts recorded values, of which there may be millions.

#include <cstdint>
#include <span>
#include <vector>

namespace flatline::random {

/// Ascending.
void sort_values(std::span<std::int64_t> values);

/// The indexes of the values from the least to the largest. Equal values keep their order.
/// REQUIRES: fewer than 2^32 values.
std::vector<std::uint32_t> order_of(std::span<const std::int64_t> values);

}  // namespace flatline::random
