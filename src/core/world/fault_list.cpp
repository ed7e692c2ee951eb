// Presents the separate lists of world::Faults as one list whose entries all have the same form.
#include "world/fault_list.hpp"

#include <cstddef>

namespace flatline::world {
namespace {

template <typename Of, typename Fault>
void bind_targets(FaultIn<Of>& out, Fault& fault) {
  if constexpr (requires { fault.node; }) out.node = &fault.node;
  if constexpr (requires { fault.nodes; }) out.together = &fault.nodes;
  if constexpr (requires { fault.target; }) out.target = &fault.target;
  if constexpr (requires { fault.sides; }) out.sides = &fault.sides;
  if constexpr (requires { fault.leader; }) out.leader = &fault.leader;
  if (out.target != nullptr) out.leader = &out.target->leader;
  if (out.sides != nullptr) out.leader = &out.sides->leader;
}

// `timing` is a fault, or its Strikes.
template <typename Of, typename Timing>
void bind_times(FaultIn<Of>& out, Timing& timing) {
  if constexpr (requires { timing.at; }) {
    out.at = timing.at;
    out.repeat = &timing.repeat;
  }
  if constexpr (requires { timing.at.ns; }) {
    out.set_time = &timing.at;
  } else if constexpr (requires { timing.at; }) {
    if (timing.at) out.set_time = &*timing.at;
  }
  if constexpr (requires { timing.variation; }) {
    out.mean_time_between = &timing.mean_time_between;
    out.variation = &timing.variation;
  }
  if constexpr (requires { timing.is_timing_only; }) out.is_timing_only = timing.is_timing_only;
  if constexpr (requires { timing.length.ns; }) {
    if (timing.random_length) {
      out.length = &timing.random_length->of;
      if constexpr (requires { timing.whole_host; }) out.has_own_lengths = !timing.whole_host;
    } else {
      out.set_length = &timing.length;
    }
  } else if constexpr (requires { timing.length; }) {
    if (out.kind != FaultKind::clock_step) out.length = &timing.length;
  }
}

template <typename Of, typename Kept>
void add_all(std::vector<FaultIn<Of>>& list, FaultKind kind, Kept& kept) {
  for (auto& fault : kept) {
    FaultIn<Of>& out = list.emplace_back();
    out.kind = kind;
    bind_targets(out, fault);
    if constexpr (requires { fault.strikes; }) {
      bind_times(out, fault.strikes);
    } else {
      bind_times(out, fault);
    }
    if constexpr (!std::is_const_v<Of>) {
      const auto at = &fault - kept.data();
      out.remove = [&kept, at] { kept.erase(kept.begin() + at); };
      out.duplicate = [&kept, at] { kept.insert(kept.begin() + at, *(kept.begin() + at)); };
    }
  }
}

template <typename Of>
std::vector<FaultIn<Of>> listed(Of& faults) {
  // This fails to compile if Faults gets a member that is missing here.
  auto& [set_crashes, crashes, set_stalls, stalls, set_partitions, partitions, route_changes,
         hold_ups, overloads, gray_failures, clock_steps] = faults;
  std::vector<FaultIn<Of>> list;
  add_all(list, FaultKind::crash, set_crashes);
  add_all(list, FaultKind::crash, crashes);
  add_all(list, FaultKind::stall, set_stalls);
  add_all(list, FaultKind::stall, stalls);
  add_all(list, FaultKind::partition, set_partitions);
  add_all(list, FaultKind::partition, partitions);
  add_all(list, FaultKind::hold_up, hold_ups);
  add_all(list, FaultKind::route_change, route_changes);
  add_all(list, FaultKind::overload, overloads);
  add_all(list, FaultKind::gray_failure, gray_failures);
  add_all(list, FaultKind::clock_step, clock_steps);
  return list;
}

}  // namespace

std::vector<FaultIn<Faults>> list_of(Faults& faults) {
  return listed(faults);
}

std::vector<FaultIn<const Faults>> list_of(const Faults& faults) {
  return listed(faults);
}

}  // namespace flatline::world
