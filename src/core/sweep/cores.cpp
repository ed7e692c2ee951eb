// Runs parallel loops, which may be nested, on a shared number of threads.
#include "sweep/cores.hpp"

#include <future>
#include <vector>

namespace flatline::sweep {

bool Cores::take() {
  int idle = idle_;
  while (idle > 0 && !idle_.compare_exchange_weak(idle, idle - 1)) continue;
  return idle > 0;
}

// The thread that ends last keeps its core for the caller. All others release theirs.
void Cores::for_each(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::atomic<std::size_t> next = 0, working = 1;
  const std::function<void()> work = [&] {
    std::vector<std::future<void>> others;
    for (std::size_t i = next++; i < count; i = next++) {
      if (i + 1 < count && take()) {
        ++working;
        others.push_back(std::async(std::launch::async, work));
      }
      job(i);
    }
    if (--working > 0) release();
    for (std::future<void>& other : others) other.get();
  };
  work();
}

}  // namespace flatline::sweep
