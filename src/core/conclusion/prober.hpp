#pragma once
// Simulates the recommended setting alone under worse faults, and judges it as a sweep would.

#include <atomic>
#include <cstdint>
#include <vector>

#include "conclusion/margin_search.hpp"
#include "conclusion/worsening.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/judging.hpp"
#include "sweep/cores.hpp"

namespace flatline::study {

class Prober {
 public:
  /// `worlds`: one for each condition, with the chosen setting as its only cell. A probe ends at
  /// the first that fails, so the worst should come first. `load`: the upper
  /// bound of the choice's false alarms over the limit. `spread`: that bound over their mean, or 1.
  /// `stop` may be null. REQUIRES: `judging`, `stop` and `cores` outlive this.
  Prober(std::vector<sweep::World> worlds, const Judging& judging, double load, double spread,
         const std::atomic<bool>* stop, sweep::Cores& cores);

  /// Whether the detector remembers nothing, and no fault strikes a monitor. Rare faults then
  /// neither move its detection time nor change how it takes the next fault.
  [[nodiscard]] bool is_memoryless() const { return is_memoryless_; }
  /// The share of a limit that a margin may use.
  [[nodiscard]] double ceiling() const { return ceiling_; }

  /// The conditions of a probe.
  enum class Conditions : std::uint8_t { worst, others, all };

  /// About how many nanoseconds of a core with 2 GHz a probe takes.
  [[nodiscard]] double planned_ns() const;
  /// All of `worse` are `factor` times as bad. May be called from several threads.
  [[nodiscard]] ProbeResult probe(const std::vector<Worsening>& worse, double factor,
                                  Conditions conditions = Conditions::all) const;
  [[nodiscard]] bool has_conditions() const { return worlds_.size() > 1; }

 private:
  [[nodiscard]] ProbeResult judge(const sweep::World& world, int steps) const;

  std::vector<sweep::World> worlds_;
  const Judging& judging_;
  double ceiling_, spread_;
  const std::atomic<bool>* stop_;
  sweep::Cores* cores_;
  bool is_memoryless_ = true, is_affordable_ = true;
};

}  // namespace flatline::study
