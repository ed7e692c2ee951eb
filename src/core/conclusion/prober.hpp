#pragma once
// Simulates the recommended setting alone under worse faults, and judges it as a sweep would.

#include <cstdint>
#include <vector>

#include "conclusion/doubts.hpp"
#include "conclusion/judging.hpp"
#include "conclusion/margin_search.hpp"
#include "conclusion/worsening.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

class Prober {
 public:
  /// `worlds`: one for each condition, with the chosen setting as its only cell. A probe ends at
  /// the first that fails, so the worst should come first. `load`: the upper bound of the choice's
  /// false alarms over the limit. All probes share the effort's budget. REQUIRES: `judging`
  /// outlives this.
  Prober(std::vector<sweep::World> worlds, const Judging& judging, double load, Effort effort);

  /// Whether the detector remembers nothing, and no fault strikes a monitor. Rare faults then
  /// neither move its detection time nor change how it takes the next fault.
  [[nodiscard]] bool is_memoryless() const { return is_memoryless_; }
  /// The share of a limit that a margin may use.
  [[nodiscard]] double ceiling() const { return ceiling_; }

  /// The conditions of a probe.
  enum class Conditions : std::uint8_t { worst, others, all };

  /// About how many nanoseconds of a core with 2 GHz a probe takes.
  [[nodiscard]] double planned_ns() const { return planned_ns_; }
  /// All of `worse` are `factor` times as bad. A probe gets at most half of the budget that is
  /// left.
  [[nodiscard]] ProbeResult probe(const std::vector<Worsening>& worse, double factor,
                                  Conditions conditions = Conditions::all);
  [[nodiscard]] bool has_conditions() const { return worlds_.size() > 1; }

 private:
  [[nodiscard]] ProbeResult judge(const sweep::World& world);

  std::vector<sweep::World> worlds_;
  const Judging& judging_;
  Effort effort_;
  double ceiling_;
  double planned_ns_ = 0;
  bool is_memoryless_ = true;
};

}  // namespace flatline::study
