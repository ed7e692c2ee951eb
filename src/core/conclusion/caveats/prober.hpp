#pragma once
// Simulates the recommended setting alone under worse faults, and judges it as a sweep would.

#include <cstdint>
#include <vector>

#include "conclusion/caveats/margin_search.hpp"
#include "conclusion/trials/worsening.hpp"
#include "conclusion/verdict/question.hpp"
#include "sweep/control.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// About how much work a probe of this world takes.
double probe_ns(sweep::World world, const Question& question);

class Prober {
 public:
  /// `worlds`: one for each condition, with the chosen setting as its only cell. A probe ends at
  /// the first that fails, so the worst should come first. `load`: the upper bound of the choice's
  /// false alarms over the limit. All probes share the budget. REQUIRES: the references
  /// outlive this.
  Prober(std::vector<sweep::World> worlds, const Question& question, double load,
         sweep::Budget& budget, const sweep::Control& control);

  /// Whether the detector remembers nothing, and no fault strikes a monitor. Rare faults then
  /// neither move its detection time nor change how it takes the next fault.
  [[nodiscard]] bool is_memoryless() const { return is_memoryless_; }
  /// The share of a limit that a margin may use.
  [[nodiscard]] double ceiling() const { return ceiling_; }

  /// The conditions of a probe.
  enum class Conditions : std::uint8_t { worst, others, all };

  /// All of `worse` are `factor` times as bad. A probe gets at most half of the budget that is
  /// left.
  [[nodiscard]] ProbeResult probe(const std::vector<Worsening>& worse, double factor,
                                  Conditions conditions = Conditions::all);
  [[nodiscard]] bool has_conditions() const { return worlds_.size() > 1; }

 private:
  [[nodiscard]] ProbeResult try_world(const sweep::World& world);

  std::vector<sweep::World> worlds_;
  const Question& question_;
  sweep::Budget& budget_;
  const sweep::Control& control_;
  double ceiling_;
  double planned_ns_ = 0;
  bool is_memoryless_ = true;
};

}  // namespace flatline::conclusion
