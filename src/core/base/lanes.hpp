#pragma once
// Vectorised loops. A loop is written once, in plain C++, and compiled for each instruction set.
// Only the loop gets the wider instructions: a whole file compiled with them would crash on an
// older machine.

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <type_traits>

#include "base/instruction_set.hpp"

#if defined(__x86_64__)
#define FLATLINE_V3 __attribute__((target("avx2,bmi2,fma,popcnt")))
#define FLATLINE_V4 \
  __attribute__((target("avx2,bmi2,popcnt,avx512f,avx512bw,avx512cd,avx512dq,avx512vl")))
#endif

namespace flatline::lanes {

#if defined(__x86_64__)
template <typename Loop>
FLATLINE_V3 __attribute__((flatten)) auto run_v3(Loop loop) {
  return loop();
}
template <typename Loop>
FLATLINE_V4 __attribute__((flatten)) auto run_v4(Loop loop) {
  return loop();
}
#endif

/// Calls loop() with the instruction set in use. Capture by value: the compiler must assume that a
/// store changes what a reference names, and then it leaves the loop scalar.
template <typename Loop>
auto run(Loop loop) {
#if defined(__x86_64__)
  const InstructionSet set = instruction_set();
  if (set == InstructionSet::x86_64_v4) return run_v4(loop);
  if (set == InstructionSet::x86_64_v3) return run_v3(loop);
#endif
  return loop();
}

/// Whether any value(i) with i below n is negative. It looks at all of them, without a branch.
template <typename Value>
bool any_negative(std::size_t n, Value value) {
  return run([=] {
    std::int64_t signs = 0;
    for (std::size_t i = 0; i < n; ++i) signs |= value(i);
    return signs < 0;
  });
}

/// Bit i of the result is the sign of value(first + i). For use inside run(). REQUIRES: n <= 64.
template <typename Value>
std::uint64_t signs_of(std::size_t first, std::size_t n, Value value) {
  std::uint64_t word = 0;
  for (std::uint64_t i = 0; i < n; ++i)
    word |= (static_cast<std::uint64_t>(value(first + i)) >> 63) << i;
  return word;
}

/// Copies n instants to another type of instant. The caller knows that both clocks show the same
/// time.
template <typename From, typename To>
void copy_instants(const From* from, std::size_t n, To* to) {
  static_assert(sizeof(From) == sizeof(from->ns) && sizeof(To) == sizeof(From) &&
                std::is_trivially_copyable_v<To>);
  if (n > 0) std::memcpy(static_cast<void*>(to), from, n * sizeof(To));
}

}  // namespace flatline::lanes
