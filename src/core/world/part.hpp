#pragma once
// A link transmits a run of messages in parts. The scratch arrays of a part lie on the stack,
// because a copy in each of the many links would take too much memory.

#include <array>
#include <cstddef>

namespace flatline::world {

/// The number of messages in a part.
inline constexpr std::size_t kPart = 256;

template <typename Value>
using ForPart = std::array<Value, kPart>;

}  // namespace flatline::world
