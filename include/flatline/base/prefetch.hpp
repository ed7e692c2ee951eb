#pragma once
// Reads from far apart in memory wait together if they are announced first.

#include <cstddef>
#include <span>

namespace flatline {

inline constexpr std::size_t kCacheLine = 64;  ///< Bytes.

/// Begins to fetch what lies there into the cache. Any address will do.
inline void prefetch(const void* address) {
  __builtin_prefetch(address);
  // Without this GCC takes a function that only prefetches for one without effect, and drops it.
  __asm__ volatile("");
}

template <typename T, std::size_t kExtent>
void prefetch_all(std::span<T, kExtent> all) {
  const auto bytes = std::as_bytes(all);
  for (std::size_t at = 0; at < bytes.size(); at += kCacheLine) prefetch(&bytes[at]);
  if (!bytes.empty()) prefetch(&bytes.back());
}

}  // namespace flatline
