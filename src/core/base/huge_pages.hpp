#pragma once
// Memory for what is large and read here and there: in pages of 4 kB the processor looks up where
// each of them lies more often than what is in it.

#include <cstddef>
#include <cstdlib>

namespace flatline {

/// Room for so many bytes, aligned, in huge pages if it is large and the system has them. free()
/// gives it back. Throws std::bad_alloc.
[[nodiscard]] void* take_pages(std::size_t bytes, std::size_t alignment);

/// An allocator for containers that are filled once.
template <typename T>
struct HugePages {
  using value_type = T;
  HugePages() = default;
  template <typename U>
  HugePages(const HugePages<U>&) {}  // NOLINT: allocators convert

  [[nodiscard]] T* allocate(std::size_t n) {
    return static_cast<T*>(take_pages(n * sizeof(T), alignof(T)));
  }
  void deallocate(T* room, std::size_t) { std::free(room); }
  friend bool operator==(const HugePages&, const HugePages&) { return true; }
};

}  // namespace flatline
