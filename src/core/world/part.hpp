#pragma once
// A link works on a run of messages part by part. What it notes about a part lies on the stack and
// not in the link, because links are many.

#include <array>
#include <cstddef>

namespace flatline::world {

/// Messages of a run taken at a time.
inline constexpr std::size_t kPart = 256;

template <typename Value>
using ForPart = std::array<Value, kPart>;

}  // namespace flatline::world
