#include "base/huge_pages.hpp"

#include <sys/mman.h>

#include <algorithm>
#include <new>

namespace flatline {

void* take_pages(std::size_t bytes, std::size_t alignment) {
  constexpr std::size_t kHugePage = std::size_t{1} << 21;
  const bool is_large = bytes >= kHugePage;
  const std::size_t unit = is_large ? kHugePage : std::max(alignment, alignof(std::max_align_t));
  const std::size_t whole = (bytes + unit - 1) / unit * unit;
  void* const room = std::aligned_alloc(unit, whole);
  if (room == nullptr) throw std::bad_alloc();
#ifdef MADV_HUGEPAGE
  // If it fails, the pages are small.
  if (is_large) madvise(room, whole, MADV_HUGEPAGE);
#endif
  return room;
}

}  // namespace flatline
