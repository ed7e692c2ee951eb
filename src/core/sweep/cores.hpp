#pragma once
// Lets nested loops share a number of threads.

#include <atomic>
#include <cstddef>
#include <functional>

namespace flatline::sweep {

class Cores {
 public:
  /// `idle`: how many further threads may run now.
  explicit Cores(unsigned idle) : idle_(static_cast<int>(idle)) {}

  /// A thread of the caller has run out of work.
  void release() { ++idle_; }
  /// Calls job(0) to job(count - 1) on this thread, and on others while cores are idle. A job may
  /// call this again. If a job throws, so does this, once all threads have ended.
  void for_each(std::size_t count, const std::function<void(std::size_t)>& job);

 private:
  bool take();

  std::atomic<int> idle_;
};

}  // namespace flatline::sweep
