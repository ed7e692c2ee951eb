#pragma once
// A run ends early once a flag is set. A caller that never stops it passes null.

#include <atomic>

namespace flatline::sim {

inline bool is_set(const std::atomic<bool>* flag) {
  return flag != nullptr && flag->load(std::memory_order_relaxed);
}

}  // namespace flatline::sim
