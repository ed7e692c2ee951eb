#pragma once
// One entry of the faults with its laws compiled, as a maker of sources.

#include <optional>
#include <string>
#include <vector>

#include "flatline/world/faults.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::world {

struct Process {
  std::optional<Duration> at;  // empty: at random
  Repeat repeat;
  std::optional<Diurnal> diurnal;
  std::optional<Bursty> bursty;
  random::Sampler gap;         // at the highest rate
  random::Sampler calm, busy;  // sojourns
  random::Sampler length;
  OnWake on_wake = OnWake::send;
  double mean_gap_s = 0;  // at random: from an end to the next start
  std::optional<random::Sampler> slow_start;  // of a crash
  double drains_in = 0;  // of an overload: its backlog lasts so many times its length
  bool is_memoryless = false;  // its gaps are exponential

  // From one start to the next, on average; nothing if the process ends by itself.
  [[nodiscard]] std::optional<double> cycle_s() const;
};

/// At random.
Process random_process(Duration mean_time_between, const Variation& variation,
                       const random::Distribution& length);
/// At a set time.
Process scheduled_process(Duration at, const Repeat& repeat, const random::Distribution& length);
Process scheduled_process(Duration at, const Repeat& repeat, const random::Sampler& length);
Process process_of(const Strikes& strikes, const random::Distribution& length);

/// Of a stall or a partition at set times. A fault of the leader is split into its repetitions, so
/// the name has the time. REQUIRES: it has a random length.
std::string stream_of_lengths(const auto& fault) {
  return fault.random_length->stream + "/" + std::to_string(fault.at.ns);
}

/// The rate at `t`, divided by the rate at the peak.
double share_of_peak(const Diurnal& law, SimInstant t);

/// The truth's streams and where its time starts.
struct Origin {
  const random::StreamFactory& streams;
  SimInstant begin;
};

/// The intervals of a process; its streams are "STREAM/gap", "STREAM/length" and so on.
IntervalSource source_of(const Process& process, const Origin& origin, const std::string& stream);

}  // namespace flatline::world
