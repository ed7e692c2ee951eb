#pragma once
// Measures one world. A caller that has counted it adds to that count with measure(), and any
// other takes evaluate.hpp. work_size.hpp has the price.

#include <cmath>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "qos/measures.hpp"
#include "sweep/estimated.hpp"
#include "sweep/execute.hpp"
#include "sweep/groups.hpp"
#include "sweep/never_trusted.hpp"
#include "sweep/strands.hpp"

namespace flatline::sweep {

/// What is needed beyond the count.
struct Want {
  bool trust = true;     ///< The nodes that a setting never trusts.
  bool times = true;     ///< Crash experiments or a long run, if the times are vague.
  bool one_offs = true;  ///< Which one-off faults trip each row.
  bool rates = true;     ///< The estimate, if the scenario has "down_to".
  bool groups = true;    ///< The worst group, if the watched nodes differ.
  std::vector<WantedRate> states = {};  ///< Empty: all rows get the promised precision.
  std::vector<bool> only_timed = {};    ///< By cell, or empty: those that need no estimate.

  std::size_t worlds = 1;        ///< So many share the budgets for times.
  bool is_one_of_many = false;   ///< It is one trial of a search, so its long run stays cheap.
  bool is_patient = false;       ///< More crashes narrow the interval of the 99 % time.
  double most_ns = HUGE_VAL;     ///< The estimate ends short of its goal after this work.
  double give_up_ns = HUGE_VAL;  ///< An estimate that takes more gives no rows at all.

  bool times_last = false;  ///< The estimate comes before the times.
  /// Sees the rows after the first of those two, and tells whether the other can be left out.
  std::function<bool(const std::vector<std::vector<results::Row>>&)> is_settled = {};
  /// Sees the rows of the count, and tells whether they need no longer run for their times.
  std::function<bool(const std::vector<std::vector<results::Row>>&)> knows_times = {};
};

struct Measured {
  Sum count;
  std::optional<qos::Tally> crashes = {};
  std::optional<Estimated> rates = {};
  Trips trips = {};
  NeverTrusted never_trusted = {};
  std::vector<qos::MeasuredRow> long_times = {};  ///< See long_times.hpp.
  std::vector<WorstGroup> worst = {};  ///< By row of a tally. Where nodes are alike, their average.
};

/// Tables are also made where no program may start, so a detector that trusts any heartbeat takes
/// the place of a program.
sim::JudgedSetting without_program(sim::JudgedSetting setting);

/// The ordinary run. It chooses its own engine. Empty if it is stopped.
std::optional<qos::Tally> count_world(const World& world, const Control& control = {});

/// Adds what is wanted to a count, and spends that work. REQUIRES: if it estimates, the scenario
/// has no rare::obstacle_in().
std::expected<void, Skipped> measure(const World& world, const Want& want, Measured& measured,
                                     Budget& budget, const Control& control);

}  // namespace flatline::sweep
