#include "base/instruction_set.hpp"

#include <algorithm>
#include <array>
#include <atomic>

#include "flatline/base/check.hpp"

namespace flatline::lanes {
namespace {

constexpr std::array<std::string_view, 3> kSetNames{"portable", "x86-64-v3", "x86-64-v4"};

struct Available {
  std::array<InstructionSet, kSetNames.size()> sets{InstructionSet::portable};
  std::size_t count = 1;
};

Available look() {
  Available found;
#if defined(__x86_64__)
  // The compiler's support library also asks whether the system saves the wide registers.
  __builtin_cpu_init();
  const bool v3 = __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2") &&
                  __builtin_cpu_supports("fma");
  const bool v4 = v3 && __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512bw") &&
                  __builtin_cpu_supports("avx512cd") && __builtin_cpu_supports("avx512dq") &&
                  __builtin_cpu_supports("avx512vl");
  if (v3) found.sets[found.count++] = InstructionSet::x86_64_v3;
  if (v4) found.sets[found.count++] = InstructionSet::x86_64_v4;
#endif
  return found;
}

// The number of the set in use. No thread needs to see more than that number.
constexpr int kNotPicked = -1;
constinit std::atomic<int> set_in_use{kNotPicked};

}  // namespace

std::string_view name_of(InstructionSet set) {
  return kSetNames[static_cast<std::size_t>(set)];
}

std::optional<InstructionSet> instruction_set_named(std::string_view name) {
  const auto found = std::find(kSetNames.begin(), kSetNames.end(), name);
  if (found == kSetNames.end()) return std::nullopt;
  return static_cast<InstructionSet>(found - kSetNames.begin());
}

std::span<const InstructionSet> available_instruction_sets() {
  static const Available found = look();
  return {found.sets.data(), found.count};
}

InstructionSet instruction_set() {
  int in_use = set_in_use.load(std::memory_order_relaxed);
  if (in_use == kNotPicked) [[unlikely]] {
    const auto widest = static_cast<int>(available_instruction_sets().back());
    // Another thread may have forced a set in between: that one stands.
    if (set_in_use.compare_exchange_strong(in_use, widest, std::memory_order_relaxed))
      in_use = widest;
  }
  return static_cast<InstructionSet>(in_use);
}

void use_instruction_set(InstructionSet set) {
  const auto available = available_instruction_sets();
  FLATLINE_CHECK(std::find(available.begin(), available.end(), set) != available.end(),
                 "an instruction set of this machine");
  set_in_use.store(static_cast<int>(set), std::memory_order_relaxed);
}

}  // namespace flatline::lanes
