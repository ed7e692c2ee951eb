#pragma once
// Prefetching lets the cache misses of scattered reads overlap.

#include <cstddef>
#include <span>

namespace flatline {

inline constexpr std::size_t kCacheLine = 64;  ///< Bytes.

/// Starts to load this address into the cache. The address need not be valid.
inline void prefetch(const void* address) {
  __builtin_prefetch(address);
  // Without this, GCC treats a function that only prefetches as having no effect, and removes it.
  __asm__ volatile("");
}

template <typename T, std::size_t kExtent>
void prefetch_all(std::span<T, kExtent> all) {
  const auto bytes = std::as_bytes(all);
  for (std::size_t at = 0; at < bytes.size(); at += kCacheLine) prefetch(&bytes[at]);
  if (!bytes.empty()) prefetch(&bytes.back());
}

}  // namespace flatline
