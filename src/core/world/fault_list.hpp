#pragma once
// The faults of a world as one list: the kind of each, whom it strikes, when and for how long.
// Code that treats all kinds alike reads this list, so that it cannot forget a kind.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <type_traits>
#include <vector>

#include "flatline/world/faults.hpp"

namespace flatline::world {

enum class FaultKind : std::uint8_t {
  crash,
  stall,
  partition,
  hold_up,
  route_change,
  overload,
  gray_failure,
  clock_step
};

/// One fault. It points into `Of`, which is Faults or const Faults; parts that it lacks are null.
template <typename Of>
struct FaultIn {
  template <typename T>
  using Part = std::conditional_t<std::is_const_v<Of>, const T, T>*;

  FaultKind kind = FaultKind::crash;

  // Whom it strikes: one of these four.
  Part<NodeId> node = nullptr;
  Part<std::vector<NodeId>> together = nullptr;
  Part<FaultTarget> target = nullptr;
  Part<PartitionSides> sides = nullptr;
  Part<Side> leader = nullptr;

  // When it strikes: first at `at`, or at random.
  std::optional<Duration> at;
  Part<Duration> set_time = nullptr;  ///< Where `at` is kept.
  Part<Repeat> repeat = nullptr;
  Part<Duration> mean_time_between = nullptr;
  Part<Variation> variation = nullptr;
  bool is_timing_only = false;  ///< It never strikes.

  // How long it lasts: one of these two. Crashes and steps of clocks have neither.
  Part<random::Distribution> length = nullptr;
  Part<Duration> set_length = nullptr;
  bool has_own_lengths = false;  ///< The nodes `together` begin at once, but each draws its length.

  /// Removes the fault; empty for const Faults. That invalidates the later entries of the same
  /// kind.
  std::function<void()> remove;
  /// Puts a copy behind the fault. That invalidates all entries of the same kind.
  std::function<void()> duplicate;

  [[nodiscard]] bool names_leader() const { return *leader != Side::none; }

  /// Whether it may strike one of these nodes, at random or together with others.
  [[nodiscard]] bool strikes_any(const std::vector<NodeId>& nodes) const {
    const auto has_one = [&](const std::vector<NodeId>& own) {
      return std::ranges::find_first_of(own, nodes) != own.end();
    };
    if (together != nullptr) return has_one(*together);
    return target != nullptr &&
           (has_one(target->nodes) || std::ranges::any_of(target->places, has_one, &Place::nodes));
  }

  /// A fault that repeats until a run of this length ends counts as one that repeats for ever.
  [[nodiscard]] bool recurs(Duration duration) const {
    if (!at) return true;
    const auto [every, times] = *repeat;
    return every.ns > 0 && times != 1 &&
           (times == 0 || times > (duration - *at - nanoseconds(1)).ns / every.ns);
  }

  /// Whether heartbeats of living nodes stay away for as long as it lasts.
  [[nodiscard]] bool silences() const {
    switch (kind) {
      case FaultKind::stall:
      case FaultKind::partition:
      case FaultKind::hold_up:
      case FaultKind::overload:
        return true;
      case FaultKind::crash:
      case FaultKind::route_change:
      case FaultKind::gray_failure:
      case FaultKind::clock_step:
        break;
    }
    return false;
  }
};

/// Of a stall or a partition at set times.
random::Distribution lengths_of(const auto& fault) {
  return fault.random_length ? fault.random_length->of
                             : random::Distribution::constant(fault.length);
}

/// All faults, in the order of FaultKind.
std::vector<FaultIn<Faults>> list_of(Faults& faults);
std::vector<FaultIn<const Faults>> list_of(const Faults& faults);

}  // namespace flatline::world
