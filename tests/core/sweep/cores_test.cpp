// Tests nested parallel loops that share a limited number of threads.

#include "sweep/cores.hpp"

#include <algorithm>
#include <stdexcept>
#include <thread>
#include <vector>

#include "support/catch.hpp"

namespace flatline::sweep {
namespace {

TEST_CASE("nested loops run each job once, on no more threads than there are cores") {
  constexpr std::size_t kEach = 30;
  Cores cores(2);
  std::atomic<int> running = 0, too_many = 0;
  std::vector<int> calls(kEach * kEach);
  cores.for_each(kEach, [&](std::size_t outer) {
    cores.for_each(kEach, [&](std::size_t inner) {
      if (++running > 3) ++too_many;
      ++calls[outer * kEach + inner];
      std::this_thread::yield();
      --running;
    });
  });
  CHECK(too_many == 0);
  CHECK(std::count(calls.begin(), calls.end(), 1) == std::ssize(calls));
}

TEST_CASE("a job that throws ends the loop with its exception") {
  const auto job = [](std::size_t i) {
    if (i == 5) throw std::runtime_error("failed");
  };
  CHECK_THROWS_AS(Cores(2).for_each(9, job), std::runtime_error);
}

}  // namespace
}  // namespace flatline::sweep
